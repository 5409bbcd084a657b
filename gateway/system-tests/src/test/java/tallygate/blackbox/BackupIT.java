package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static tallygate.gateway.database.RootSql.execute;
import static tallygate.gateway.database.RootSql.query;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.blackbox.BackedUpServer.Kind;
import tallygate.deploy.Deployment;
import tallygate.deploy.Deployment.Said;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.database.AgedInstallation;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.imitation.StripeCallback;
import tallygate.imitation.StripeCheckout;
import tallygate.project.Repository;

/** The commands of backup.md beside a shop's tables, and with bad input. */
@Tag("full")
class BackupIT {
    /** An installation may still have this from the manual of 0.12.0. */
    private static final String COMPRESS =
            "ALTER TABLE async_task MODIFY payload LONGBLOB COMPRESSED NULL DEFAULT ('') COMMENT 'the exact bytes of"
                    + " the body; NULL: emptied by retention'";

    @TempDir
    private Path folder;

    private BackedUpServer installation(Kind kind) throws Exception {
        var server = new BackedUpServer(kind, folder);
        AgedInstallation.build(server.database(), 100);
        Files.writeString(
                folder.resolve("tallygate.yaml"),
                AgedInstallation.configuration(server.database(), "http://orders.invalid/"));
        return server;
    }

    private static void assertSucceeds(Said said) {
        assertThat(said.exit()).as(said.text()).isZero();
    }

    private static void assertRefused(Said said, String cause) {
        assertThat(said.text()).contains(cause);
        assertThat(said.exit()).isEqualTo(65);
    }

    @Test
    void restoresOnMariaDb() throws Exception {
        restoresEveryTaskAcrossAnUpgradeAndLeavesTheShopsTablesAlone(Kind.MARIADB);
    }

    @Test
    void restoresCompressedPayloadsFromTheDumpAndTheLog() throws Exception {
        try (BackedUpServer server = installation(Kind.MARIADB)) {
            TestDatabase database = server.database();
            String insert = "INSERT INTO async_task (route, payload, event_id) VALUES ('mail', REPEAT('ab', 2000), ";
            execute(database, COMPRESS, insert + "'long-dumped')");
            assertSucceeds(server.backUp());
            execute(database, insert + "'long-logged')", "UPDATE async_task SET attempts = 2", "FLUSH BINARY LOGS");
            Map<String, String> before = server.checksums();
            execute(database, "SET SESSION sql_log_bin = 0", "DELETE FROM async_task");

            assertSucceeds(server.restore(""));

            server.assertRestored(before);
            assertThat(query(database, "SELECT payload FROM async_task_view WHERE event_id LIKE 'long-%'"))
                    .containsExactly("ab".repeat(2000), "ab".repeat(2000));
        }
    }

    /** Half of the events come before the dump, so the log changes rows of both the dump and the log. */
    @Test
    void restoresCheckoutsFromTheShortLogThatComposeKeeps() throws Exception {
        try (BackedUpServer server = installation(Kind.MARIADB);
                var receiver = new Receiver()) {
            TestDatabase database = server.database();
            String config = AgedInstallation.configuration(database, "http://127.0.0.1:" + receiver.port() + "/")
                    .replace(
                            "route: orders }\n  - { name: adyen",
                            "route: orders, additional-routes: [plugin] }\n  - { name: adyen")
                    .replace(
                            "kind: log }",
                            "kind: log } }\n"
                                    + "  plugin: { handler: { kind: http, format: original, url: \"http://127.0.0.1:"
                                    + receiver.port() + "/plugin\" }");
            var random = new Random(1);
            List<StripeCheckout.Event> events = IntStream.range(0, 20)
                    .boxed()
                    .flatMap(number -> StripeCheckout.of("c" + number, random).events().stream())
                    .collect(Collectors.toCollection(ArrayList::new));
            Collections.shuffle(events, random);
            try {
                for (String line :
                        Deployment.text("compose/mariadb.cnf").lines().toList()) {
                    if (line.matches("binlog_(row_image|annotate_row_events) .*")) {
                        execute(database, "SET GLOBAL " + line);
                    }
                }
                try (var gateway = new RunningGateway(folder, config).awaitReady()) {
                    deliver(gateway, database, events.subList(0, events.size() / 2));
                    assertSucceeds(server.backUp());
                    deliver(gateway, database, events.subList(events.size() / 2, events.size()));
                    gateway.stop();
                }
                assertThat(receiver.calls())
                        .filteredOn(call -> call.path().startsWith("/plugin"))
                        .hasSameSizeAs(events);
                // What retention does later.
                execute(
                        database,
                        "UPDATE async_task SET payload = '' WHERE id % 3 = 0",
                        "DELETE FROM async_task WHERE id % 7 = 0");
                Map<String, String> before = server.checksums();
                execute(database, "SET SESSION sql_log_bin = 0", "DELETE FROM async_task", "DELETE FROM payment");

                assertSucceeds(server.restore(""));

                server.assertRestored(before);
                assertThat(query(database, "SELECT CONCAT(@@binlog_row_image, ' ', @@binlog_annotate_row_events + 0)"))
                        .containsExactly("NOBLOB 0");
            } finally {
                execute(database, "SET GLOBAL binlog_row_image = DEFAULT, GLOBAL binlog_annotate_row_events = DEFAULT");
            }
        }
    }

    private static void deliver(RunningGateway gateway, TestDatabase database, List<StripeCheckout.Event> events)
            throws Exception {
        for (StripeCheckout.Event event : events) {
            var callback = StripeCallback.signed(event.json(), AgedInstallation.STRIPE_SECRET);
            assertThat(gateway.callback("/callbacks/stripe", callback.body(), callback.headers())
                            .statusCode())
                    .isEqualTo(200);
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() -> query(database, "SELECT id FROM async_task WHERE route = 'plugin' AND status IN (0, 1)")
                        .isEmpty());
    }

    @Test
    @Tag("nightly")
    void restoresOnMySql() throws Exception {
        restoresEveryTaskAcrossAnUpgradeAndLeavesTheShopsTablesAlone(Kind.MYSQL);
    }

    private void restoresEveryTaskAcrossAnUpgradeAndLeavesTheShopsTablesAlone(Kind kind) throws Exception {
        try (BackedUpServer server = installation(kind)) {
            TestDatabase database = server.database();
            execute(
                    database,
                    "CREATE DATABASE shop",
                    "CREATE TABLE shop.async_task (stock INT) SELECT 100 AS stock",
                    "CREATE TABLE stock (id INT PRIMARY KEY, n INT) SELECT 1 AS id, 100 AS n",
                    "CREATE TRIGGER sold AFTER UPDATE ON stock FOR EACH ROW BEGIN INSERT INTO async_task (route,"
                            + " event_id, payload) VALUES ('mail', CONCAT('sold-', NEW.n), X'00ff0a27'); UPDATE"
                            + " shop.async_task SET stock = stock - 1; END");
            assertSucceeds(server.backUp());
            execute(database, "UPDATE stock SET n = n - 1", "FLUSH BINARY LOGS");
            try (Database stores = new Database(database.open())) {
                stores.connections().migrate();
            }
            execute(
                    database,
                    "UPDATE stock SET n = n - 1",
                    "UPDATE async_task SET status = 4 WHERE status = 3",
                    "DELETE FROM async_task WHERE source = 'shop' AND event_id LIKE 'evt%'",
                    "SET SESSION binlog_format = STATEMENT",
                    "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ",
                    "UPDATE shop.async_task SET stock = stock - 1");
            Map<String, String> before = server.checksums();
            execute(database, "DROP TABLE async_task");

            Said refused = server.restore("");
            assertRefused(refused, "DROP async_task");
            Matcher stop = Pattern.compile("--stop-at [^ ,]+").matcher(refused.text());
            assertThat(stop.find()).isTrue();
            assertSucceeds(server.restore(stop.group()));

            server.assertRestored(before);
            assertThat(query(database, "SELECT HEX(payload) FROM async_task WHERE event_id LIKE 'sold-%'"))
                    .containsExactly("00FF0A27", "00FF0A27");
            assertThat(query(database, "SELECT n FROM stock")).containsExactly("98");
            assertThat(query(database, "SELECT stock FROM shop.async_task")).containsExactly("97");
            assertThat(query(database, "SELECT COUNT(*) FROM async_task_view")).containsExactly("92");
        }
    }

    @Test
    void aManagedAdministratorRestoresADumpAndOtherwiseLosesNothing() throws Exception {
        for (Kind kind : Kind.values()) {
            try (BackedUpServer server = installation(kind)) {
                TestDatabase database = server.database();
                execute(
                        database,
                        "DROP USER IF EXISTS managed",
                        "CREATE USER managed IDENTIFIED BY 'managed'",
                        "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, ALTER, LOCK TABLES, CREATE VIEW ON"
                                + " tallygate.* TO managed");
                assertSucceeds(server.backUp());
                Map<String, String> dumped = server.checksums();
                execute(database, "UPDATE async_task SET attempts = 5");
                Map<String, String> changed = server.checksums();
                String load = (kind == Kind.MYSQL ? "mysql" : "mariadb") + " < restore.sql";
                String script = "tallygate restore-script backups/*/dump.sql.gz ";
                String logs = query(database, "SELECT @@log_bin_basename").getFirst() + ".* && ";

                assertThat(server.shell("managed", "managed", script + logs + load)
                                .text())
                        .contains("ERROR 1227");
                assertThat(server.checksums()).isEqualTo(changed);

                execute(database, "REVOKE CREATE VIEW ON tallygate.* FROM managed");
                assertThat(server.shell("managed", "managed", script + "&& " + load)
                                .text())
                        .contains("ERROR 1142");
                assertThat(server.checksums()).isEqualTo(changed);

                execute(database, "GRANT CREATE VIEW ON tallygate.* TO managed");
                assertSucceeds(server.shell("managed", "managed", load));
                server.assertRestored(dumped);
                assertThat(query(database, "SELECT COUNT(*) FROM async_task_view"))
                        .containsExactly("100");
            }
        }
    }

    @Test
    void aDumpWithoutLogsNeedsNoGlobalPrivilege() throws Exception {
        for (Kind kind : Kind.values()) {
            try (BackedUpServer server = installation(kind)) {
                execute(server.database(), "REVOKE RELOAD, REPLICATION CLIENT, REPLICATION SLAVE ON *.* FROM backup");
                assertThat(server.backUp().text()).contains("RELOAD");

                assertSucceeds(server.backUpWithoutLogs());

                Map<String, String> dumped = server.checksums();
                execute(server.database(), "UPDATE async_task SET attempts = 5");
                assertSucceeds(server.shell(
                        "root", "root", "tallygate restore-script backups/*/dump.sql.gz && mysql < restore.sql"));
                server.assertRestored(dumped);
            }
        }
    }

    @Test
    void incompleteInputFailsAndChangesNothing() throws Exception {
        try (BackedUpServer server = installation(Kind.MARIADB)) {
            TestDatabase database = server.database();
            execute(database, "REVOKE SHOW VIEW ON tallygate.* FROM backup");
            assertThat(server.backUp().exit()).isNotZero();
            assertThat(server.shell("root", "root", "ls backups/*").text()).isEqualTo("dump.sql\n");
            assertRefused(
                    server.shell("root", "root", "mv backups/*/dump.sql cut.sql; tallygate restore-script cut.sql"),
                    "Dump completed");

            execute(database, "GRANT SHOW VIEW ON tallygate.* TO backup");
            assertSucceeds(server.backUp());
            execute(database, "FLUSH BINARY LOGS", "UPDATE async_task SET attempts = 2", "FLUSH BINARY LOGS");
            assertSucceeds(server.copyLogs());
            String logs = "cp backups/*/binlog.* . && middle=$(ls binlog.* | sed -n 2p) && ";
            String script = " && tallygate restore-script backups/*/dump.sql.gz binlog.*";

            assertRefused(server.shell("root", "root", logs + "rm $middle" + script), "is missing");
            assertRefused(
                    server.shell("root", "root", logs + "truncate -s 5000 $middle" + script), "damaged or cut short");
            assertRefused(
                    server.shell(
                            "root",
                            "root",
                            logs + "printf ruined | dd of=$middle bs=1 seek=5000 conv=notrunc" + script),
                    "damaged or cut short");
            assertThat(folder).isDirectoryNotContaining("glob:**/restore*");
        }
    }

    @Test
    void theDriverTrustsAPemBundleAsTheManualConvertsIt() throws Exception {
        try (BackedUpServer server = installation(Kind.MYSQL)) {
            String authority = query(server.database(), "SELECT @@datadir").getFirst() + "ca.pem";
            // The server's own certificate names no host.
            String parameters = Repository.text(Path.of("docs/en/database.md"))
                    .replaceFirst("(?s).*\n(\\?sslMode=\\S+).*", "$1")
                    .replace("VERIFY_IDENTITY", "VERIFY_CA")
                    .replace("/etc/tallygate", folder.toString());
            String check = "PATH=$JAVA_HOME/bin:$PATH; rm -f db-ca.p12\n" + Manual.block("database.md", "sh", "keytool")
                    + "TALLYGATE__DATABASE__URL='%s' tallygate check-config --connect"
                            .formatted(server.database().settings().url() + parameters);
            String other = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=other -keyout other.key > ca.pem\n";

            assertThat(server.shell("root", "root", other + check).exit()).isEqualTo(Exit.UNAVAILABLE);
            assertSucceeds(server.shell("root", "root", "cat " + authority + " >> ca.pem\n" + check));
        }
    }
}
