package tallygate.gateway.stepped;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupAlertTest {
    private static final String RENEW =
            "REPLACE INTO duty (name, lease_until) VALUES ('backup', UTC_TIMESTAMP() + INTERVAL 1 HOUR)";

    private static List<String> alerts(SteppedGateway gateway) {
        return gateway.get("/api/v1/alerts").json().findValuesAsText("kind");
    }

    @Test
    void alertsWhileTheAutomaticBackupIsOverdue(@TempDir Path folder) throws Exception {
        try (var gateway = new SteppedGateway(folder, "routes: { orders: { handler: { kind: log } } }\n")) {
            assertThat(alerts(gateway.skip(ofMinutes(90)).skip(ofMinutes(20)))).doesNotContain("backup-stale");

            gateway.execute(RENEW);
            assertThat(alerts(gateway.skip(ofMinutes(55)))).doesNotContain("backup-stale");
            assertThat(alerts(gateway.skip(ofMinutes(10)).skip(ofMinutes(20)))).contains("backup-stale");

            gateway.execute(RENEW);
            assertThat(alerts(gateway.skip(ofMinutes(10)).skip(ofMinutes(10)))).doesNotContain("backup-stale");
        }
    }
}
