package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.schema.OldSchema;

/** The packaged gateway starts on the database of a running node of version 0.12.0. */
@Tag("slow")
@Tag("F-53")
class OlderNodeIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final TestDatabase database = TestDatabases.embedded();
    private final OldSchema old = new OldSchema(database, 72);

    @TempDir
    private Path folder;

    OlderNodeIT() throws SQLException {}

    @BeforeEach
    void startTheOlderNode() {
        old.execute("""
            INSERT INTO node (node, incarnation, name, version, config_digest, started_at, heartbeat_at, lease_until)
            VALUES (0, 1, 'old', '0.12.0', '', UTC_TIMESTAMP(3), UTC_TIMESTAMP(3), UTC_TIMESTAMP(3) + INTERVAL 30 SECOND)
            """);
    }

    private String config(String endpoint) {
        return """
            database: { url: "%s", username: %s, password: "%s", accept-findings: [innodb_flush_log_at_trx_commit, innodb_doublewrite] }
            endpoints: [{ name: %s, provider: stripe, secrets: ["%s"], route: orders }]
            routes: { orders: { handler: { kind: log } } }
            """.formatted(
                        database.settings().url(),
                        database.settings().username(),
                        database.settings().password(),
                        endpoint,
                        Sender.SECRET);
    }

    private void awaitWaiting(RunningGateway gateway) {
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> {
            old.execute(
                    "UPDATE node SET heartbeat_at = UTC_TIMESTAMP(3), lease_until = heartbeat_at + INTERVAL 30 SECOND");
            return gateway.get("/readyz").body().contains("waits for older nodes to stop");
        });
    }

    @Test
    void waitsAndAsksProvidersToRetryUntilTheOlderNodeHasStopped() throws Exception {
        var sender = new Sender();
        try (var gateway = new RunningGateway(folder, config("shop"))) {
            awaitWaiting(gateway);
            assertThat(gateway.stop()).as("a waiting node can be stopped").isIn(0, 143);

            gateway.startAgain();
            awaitWaiting(gateway);
            assertThat(gateway.get("/readyz").statusCode()).isEqualTo(503);
            assertThat(gateway.get("/livez").statusCode()).isEqualTo(200);
            assertThat(sender.send(gateway, "evt_1").status()).isEqualTo(503);
            assertThat(gateway.wholeLog()).contains("event=WAITING_FOR_OLDER_NODES nodes=[old (0.12.0)]");
            assertThat(old.column("SELECT version FROM tallygate_schema")).doesNotContain("73");

            old.execute("UPDATE node SET lease_until = UTC_TIMESTAMP(3)");

            gateway.awaitReady();
            assertThat(sender.send(gateway, "evt_1").status()).isEqualTo(200);
        }
    }

    @Test
    void aConfigurationThatContradictsTheDataIsRefusedWhileTheOlderNodeCanGoOn() throws Exception {
        old.execute("INSERT INTO async_task (source, provider, route, event_id) VALUES ('before', 'stripe', 'orders',"
                + " 'evt_1')");

        try (var gateway = new RunningGateway(folder, config("renamed"))) {
            await().atMost(TIMEOUT).until(() -> !gateway.isAlive());

            assertThat(gateway.stop()).isEqualTo(78);
            assertThat(gateway.wholeLog()).contains("accounts [before] have unfinished");
            assertThat(old.column("SELECT version FROM tallygate_schema")).doesNotContain("73");
        }
    }
}
