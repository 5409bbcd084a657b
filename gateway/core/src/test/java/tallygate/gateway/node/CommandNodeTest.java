package tallygate.gateway.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.TestDatabases;

class CommandNodeTest {
    @Test
    void aFinishedCommandIsNotListedAsANodeThatIsDown() {
        try (Connections connections = TestDatabases.embedded().open()) {
            NodeStore nodes = new MySqlNodeStore(connections.urgent(), List.of());
            NodeLease gateway = nodes.join(new NodeStore.Registration("web-7", "1", ""), Duration.ofHours(1));
            NodeLease command = nodes.join(new NodeStore.Registration("command/7", "1", ""), Duration.ofHours(1));
            assertThat(nodes.nodes()).map(NodeStore.NodeRow::name).contains("web-7", "command/7");

            nodes.leave(command, 0);
            nodes.leave(gateway, 0);

            assertThat(nodes.nodes())
                    .map(NodeStore.NodeRow::name)
                    .contains("web-7")
                    .doesNotContain("command/7");
        }
    }
}
