package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.admin.Management;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.project.Repository;

@Tag("mysql")
class DatabaseConnectionsTest {
    private static final String CONFIG = """
        endpoints:
          - { name: shop, provider: stripe, secrets: ["SECRET"], route: orders }
        routes:
          orders: { handler: { kind: http, url: "RECEIVER/orders" } }
        """;

    private static final String SAGA = """
        sagas:
          participants:
            stock: { url: "RECEIVER/saga", secret: "SECRET" }
          definitions:
            order: { version: 1, steps: [ { name: stock, participant: stock, action: /freeze, compensation: /unfreeze } ] }
        """;

    @TempDir
    private Path folder;

    @Test
    void aNodeNeedsAsManyConnectionsAsTheManualSays() throws Exception {
        try (var gateway = new SteppedGateway(folder, CONFIG)) {
            gateway.node().managementUrl();
            int most = gateway.stores().connections().dedicatedConnections()
                    + gateway.node()
                            .gateway()
                            .configuration()
                            .config()
                            .database()
                            .poolSize();
            assertThat(Repository.text(Path.of("docs/en/capacity.md"))).contains("| " + most + " per node");
            assertThat(Repository.text(Path.of("docs/zh/capacity.md"))).contains("每个节点 " + most + " 个");
        }
    }

    @Test
    @Tag("full")
    void theFirstWebhookAfterAQuietTimeFindsItsConnectionsOpen() throws Exception {
        try (var gateway = new SteppedGateway(folder, CONFIG)) {
            Duration quiet = Duration.ofSeconds(gateway.number("SELECT @@wait_timeout") + 2);
            await().pollDelay(quiet).atMost(Duration.ofMinutes(1)).until(() -> true);
            assertThat(gateway.stripe("shop", gateway.payment("A-1", 100))).isEqualTo(200);
            assertThat(gateway.runUntilIdle().receiver().requests("/orders")).hasSize(1);
            assertThat(gateway.log()).doesNotContain("reconnecting");
        }
    }

    @Test
    @Tag("full")
    void logsALockWaitWhoseHolderTheRunbookFinds() throws Exception {
        try (var gateway = new SteppedGateway(folder, CONFIG);
                Connection holder = gateway.database().connectAsRoot();
                Statement sql = holder.createStatement()) {
            assertThat(gateway.stripe("shop", gateway.payment("A-1", 100))).isEqualTo(200);
            holder.setAutoCommit(false);
            sql.execute("INSERT INTO payment (payment_key) VALUES ('shop:pi_A-1')");
            gateway.runDueJobs();
            assertThat(gateway.log()).contains("call=\"book\" lock wait");

            String query = Repository.text(Path.of("docs/en/runbooks/database.md"))
                    .replaceFirst("(?s).*## Lock waits.*?```sql(.*?);.*", "$1");
            try (var found = sql.executeQuery("SELECT 1 FROM (" + query + ") holders WHERE id = CONNECTION_ID()")) {
                assertThat(found.next()).isTrue();
            }
            holder.rollback();
            assertThat(gateway.advance(Duration.ofSeconds(10)).receiver().requests("/orders"))
                    .hasSize(1);
        }
    }

    @Test
    void followsARotatedPassword() throws Exception {
        TestDatabase database = TestDatabases.embedded();
        DatabaseSettings shared = database.settings();
        String user = "rotating_" + ProcessHandle.current().pid();
        String account = user + "@'127.0.0.1'";
        String rotate = "ALTER USER " + account + " IDENTIFIED BY '%s'";
        RootSql.execute(database, "CREATE USER " + account + " IDENTIFIED BY 'pw-1'", "GRANT ALL ON * TO " + account);
        var own = new DatabaseSettings(shared.url(), user, "pw-1", shared.timeouts(), shared.poolSize());
        try (var gateway = new SteppedGateway(folder, CONFIG + SAGA, new TestDatabase(own, database.root()))) {
            reload(gateway, "pw-1", "pw-2");
            assertLogsIn(gateway, "reloaded before the server has changed");
            RootSql.execute(database, rotate.formatted("pw-2"));
            assertLogsIn(gateway, "reloaded");

            // Checking the saga needs the database, and the pool trusts a connection that it has just used.
            RootSql.execute(database, rotate.formatted("pw-late"));
            database.killConnections();
            edit(gateway, "pw-2", "pw-late");
            await().until(() -> gateway.node().reload() instanceof Management.Reload.Applied);
            assertLogsIn(gateway, "reloaded while locked out");

            Path file = Files.writeString(folder.resolve("password"), "pw-late\n");
            assertThat(reload(gateway, "pw-late", "${file:password}")).doesNotContain("restart");
            Files.writeString(file, "pw-3\n");
            RootSql.execute(database, rotate.formatted("pw-3"));
            assertLogsIn(gateway, "only the file has changed");

            Files.writeString(file, "pw-of-another");
            assertThat(reload(gateway, user, "another")).contains("after a restart: database.password");
            assertLogsIn(gateway, "another user waits for a restart");

            Files.writeString(gateway.configFile(), "[ half edited");
            Files.writeString(file, "pw-4");
            RootSql.execute(database, rotate.formatted("pw-4"));
            assertLogsIn(gateway, "the configuration is broken");
            assertThat(gateway.log()).doesNotContain("pw-");
        } finally {
            RootSql.execute(database, "DROP USER " + account);
        }
    }

    private static void edit(SteppedGateway gateway, String before, String after) throws Exception {
        Files.writeString(
                gateway.configFile(), Files.readString(gateway.configFile()).replace(before, after));
    }

    private static String reload(SteppedGateway gateway, String before, String after) throws Exception {
        edit(gateway, before, after);
        Management.Reload result = gateway.node().reload();
        assertThat(result).isInstanceOf(Management.Reload.Applied.class);
        return result.toString();
    }

    /** The probe opens a new connection. */
    private static void assertLogsIn(SteppedGateway gateway, String when) {
        assertThat(gateway.stores().connections().probeCommit().isFatal())
                .as(when)
                .isFalse();
    }
}
