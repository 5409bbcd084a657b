package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class QuietStopIT {
    private static final String WAITING =
            "SELECT 1 FROM information_schema.processlist WHERE state LIKE 'Waiting for table%' AND db = DATABASE()";

    @Test
    void aStopDuringABackgroundJobsQueryLogsNoStackTrace(@TempDir Path folder) throws Exception {
        String config = """
            endpoints: [{ name: shop, provider: stripe, secrets: [whsec_blackbox0123456789], route: orders }]
            routes: { orders: { handler: { kind: log } } }
            """;
        try (var gateway = new RunningGateway(folder, config).awaitReady();
                Connection connection = gateway.sql();
                Statement sql = connection.createStatement()) {
            sql.execute("LOCK TABLES discrepancy WRITE");
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                try (ResultSet waiting = sql.executeQuery(WAITING)) {
                    return waiting.next();
                }
            });

            assertThat(gateway.stop()).as("exit code after SIGTERM").isIn(0, 143);
            assertThat(gateway.wholeLog()).contains("left after the drain").doesNotContain("stack_trace");
        }
    }
}
