package tallygate.gateway.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.jdbc.JdbcSession;

@Tag("full")
@Tag("mysql")
class SlowMigrationTest {
    @Test
    void aStatementMayOutlastTheLimitOnSilentSessions() throws SQLException {
        var script = MigrationScript.parse(
                "V999__slow.sql", "INSERT INTO lane (lane, route) VALUES (7 + SLEEP(@@wait_timeout + 2), 'slow');");
        try (Connection connection = TestDatabases.embedded().connect();
                var session = new JdbcSession(connection)) {
            assertThat(new Migrations(session, OlderNodes.REFUSE_IF_ALIVE).apply(List.of(script)))
                    .isOne();
            assertThat(session.prepare("SELECT lane FROM lane WHERE route = 'slow'")
                            .number())
                    .isEqualTo(7);
        }
    }
}
