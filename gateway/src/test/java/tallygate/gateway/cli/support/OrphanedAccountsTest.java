package tallygate.gateway.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.database.GatewayStoreRig;
import tallygate.gateway.database.TestDatabases;

class OrphanedAccountsTest {
    private static OrphanedAccounts with(GatewayStoreRig rig, String endpoint) {
        String yaml =
                "endpoints: [{ %s, provider: stripe, secrets: [x], route: r }]\nroutes: { r: { handler: { kind: log } } }"
                        .formatted(endpoint);
        GatewayConfig config = ((Loading.Loaded) GatewayConfig.parse(yaml, Path.of("."), Map.of())).config();
        return OrphanedAccounts.find(rig.stores().accounts(), config.endpoints(), Instant.now());
    }

    @Test
    void tellsARenamedAccountFromARemovedOneAndFromAnApplicationsOwnTasks() {
        try (var rig = new GatewayStoreRig(TestDatabases.embedded())) {
            rig.execute("INSERT INTO async_task (source, provider, event_id)"
                    + " VALUES ('eu', 'stripe', 'a'), ('cn', 'alipay', 'b'), ('crm', '', 'c')");

            assertThat(with(rig, "name: eu")).isEqualTo(new OrphanedAccounts(List.of(), List.of("cn")));
            assertThat(with(rig, "name: europe")).isEqualTo(new OrphanedAccounts(List.of("eu"), List.of("cn")));
            assertThat(with(rig, "name: europe, formerly: [eu]").renamed()).isEmpty();
        }
    }
}
