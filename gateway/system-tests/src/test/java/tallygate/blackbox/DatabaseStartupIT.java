package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.deploy.ServedMetrics;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/** The packaged gateway against a server that is unsafe or unreachable. */
@Tag("full")
class DatabaseStartupIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final TestDatabase DATABASE = TestDatabases.embedded();

    @TempDir
    private Path folder;

    private static String config(TestDatabase database, String accepted) {
        return """
            database: { url: "%s", username: %s, password: "%s", accept-findings: [%s] }
            endpoints: [{ name: shop, provider: stripe, secrets: ["%s"], route: orders }]
            routes: { orders: { handler: { kind: log } } }
            """.formatted(
                        database.settings().url(),
                        database.settings().username(),
                        database.settings().password(),
                        accepted,
                        Sender.SECRET);
    }

    @Test
    void exitsWith78OnAnUnsafeSettingUntilItIsAcceptedByName() throws Exception {
        new Rows(DATABASE).asRoot("SET GLOBAL innodb_flush_log_at_trx_commit = 2");
        try (var gateway = new RunningGateway(folder, config(DATABASE, "innodb_doublewrite"))) {
            await().atMost(TIMEOUT).until(() -> !gateway.isAlive());
            assertThat(gateway.stop()).isEqualTo(78);

            gateway.write(config(DATABASE, "innodb_flush_log_at_trx_commit"));
            gateway.startAgain();
            gateway.awaitReady();
            assertThat(gateway.get("/metrics").body().lines().filter(line -> line.startsWith("tallygate_")))
                    .contains("tallygate_ready 1.0", "tallygate_database_up 1.0")
                    // Without TLS there is no certificate to expire.
                    .filteredOn(line -> !line.startsWith("tallygate_http_certificate_expiry"))
                    .noneMatch(line -> line.endsWith(" NaN"));
        } finally {
            new Rows(DATABASE).asRoot("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
        }
    }

    @Test
    @Tag("nightly")
    void outagesAtStartupAndLaterReachTheChannelAndPrometheus() throws Exception {
        try (var channel = new Receiver();
                var gate = new DatabaseGate(DATABASE.port(), DatabaseGate.State.CLOSED);
                var gateway = new RunningGateway(
                        folder,
                        config(DATABASE.through(gate.port()), "")
                                + "alerts: { channels: [{ name: ops, kind: webhook, url: 'http://127.0.0.1:%d/' }] }\n"
                                        .formatted(channel.port()))) {
            awaitMessage(channel);
            ServedMetrics.assertFiring(
                    gateway.get("/metrics").body(), folder, "TallygateNotReady", "TallygateDatabaseDown");

            gate.be(DatabaseGate.State.OPEN);
            gateway.awaitReady();
            await().atMost(TIMEOUT).until(() -> gateway.metric("tallygate_alerts_open") == 0);
            ServedMetrics.assertFiring(gateway.get("/metrics").body(), folder);

            gate.be(DatabaseGate.State.HANGING);
            await().atMost(TIMEOUT).until(() -> gateway.metric("tallygate_alerts_open") > 0);
            assertThat(channel.calls())
                    .as("it has returned within its quiet time")
                    .hasSize(1);
            ServedMetrics.assertFiring(gateway.get("/metrics").body(), folder, "TallygateDatabaseDown");
        }
    }

    private static void awaitMessage(Receiver channel) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(channel.calls())
                        .filteredOn(call -> call.body().contains("\"alerts\":[{\"kind\":\"database-down\""))
                        .hasSize(1));
    }
}
