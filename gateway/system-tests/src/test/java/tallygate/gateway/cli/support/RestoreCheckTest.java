package tallygate.gateway.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.cli.TestCommands.Result;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.check.RestoredQueries;
import tallygate.project.InstalledPrograms;

/** Restores a mariadb-dump backup and checks that later events are reported as missing. */
class RestoreCheckTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path DUMP = Path.of("/usr/bin/mariadb-dump");

    private static final String REST = """
        endpoints:
          - { name: cards, provider: stripe, secrets: ["${env:UNSET_STRIPE_SECRET}"], api-key: "${file:absent}", route: orders }
          - { name: bank, provider: paystack, opened: 2026-01-01, secrets: ["${env:UNSET_PAYSTACK_SECRET}"], route: orders }
          - { name: plain, provider: paystack, secrets: ["${env:UNSET_PAYSTACK_SECRET}"], route: orders }
        routes:
          orders: { handler: { kind: http, url: "http://127.0.0.1:9000/", secret: "${env:UNSET_SECRET}" } }
          queue: { handler: { kind: amqp, url: "${env:UNSET_URL}", queue: payments } }
        alerts:
          channels: [{ name: ops, kind: email, url: "${env:UNSET_URL}", from: a@example.com, to: [b@example.com] }]
        statements:
          cards: { format: stripe, recover: ask }
          bank:
            format: csv
            zone: UTC
            csv: { transaction: Reference, time: Booked, amount: Amount, order: Order, currency: EUR, unit: major }
        """;

    private static final String SAGAS = """
        sagas:
          participants: { shop: { url: "http://127.0.0.1:9000/" } }
          definitions:
            checkout:
              steps:
                - { name: pay, await-payment: { within: 30m, amount: /payload/amountMinor, currency: USD } }
                - { name: ship, participant: shop, action: /ship, pivot: true }
        """;
    private static final String[] STEPS = {"serve --paused", "Recover the payments", "routes resume"};

    private final TestDatabases.TestDatabase database = TestDatabases.embedded();

    private String rest = REST;
    private String sagas = "";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    private Result check(String... more) throws IOException {
        return run("restore-check", more);
    }

    private Result run(String command, String... more) throws IOException {
        Path file = folder.resolve("tallygate.yaml");
        Files.writeString(
                file,
                "database: { url: \"" + database.settings().url() + "\", username: \""
                        + database.settings().username() + "\", password: \""
                        + database.settings().password() + "\" }\ndata-dir: \"" + folder + "\"\n" + rest + sagas);
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of("--config", file.toString()));
        words.addAll(List.of(more));
        return TestCommands.run(words.toArray(String[]::new));
    }

    private void sql(String sql) throws SQLException {
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void event(String account, String id, int status) throws SQLException {
        sql("INSERT INTO async_task (source, endpoint, route, event_id, status, payload) VALUES ('" + account + "', '"
                + account + "', 'orders', '" + id + "', " + status + ", '{}')");
    }

    private void tool(String name, Path in, Path out, String... more) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                name,
                "--no-defaults",
                "--host=127.0.0.1",
                "--port=" + database.port(),
                "--user=root",
                "--password=root"));
        command.addAll(List.of(more));
        command.add(database.settings().url().replaceFirst(".*/", ""));
        Process process = new ProcessBuilder(command)
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(name).isZero();
    }

    private static JsonNode account(JsonNode all, String name) {
        for (JsonNode one : all.path("accounts")) {
            if (one.path("account").asText().equals(name)) {
                return one;
            }
        }
        throw new AssertionError("no account " + name + " in " + all);
    }

    @Test
    @Tag("full")
    void reportsEachAccountsGapAndRecoveryMethod() throws Exception {
        Optional<Path> dump = InstalledPrograms.program(DUMP);
        assumeTrue(dump.isPresent(), DUMP + " is not there");
        event("cards", "evt_1", 2);
        event("bank", "b-1", 0);
        event("shop", "own-1", 1);
        sql("INSERT INTO event_gap_mark (source, confirmed_until) VALUES ('cards', UTC_TIMESTAMP(3) - INTERVAL 1"
                + " HOUR)");
        Path backup = folder.resolve("backup.sql");
        Path nothing = Files.createFile(folder.resolve("nothing"));
        tool("mariadb-dump", nothing, backup, "--single-transaction", "--routines");

        event("cards", "evt_2", 2);
        event("bank", "b-2", 2);
        event("plain", "p-1", 2);
        assertThat(account(JSON.readTree(check("--json").out()), "cards")
                        .path("lastEventId")
                        .asText())
                .isEqualTo("evt_2");

        tool("mariadb", backup, folder.resolve("out"));
        Result run = check("--json", "--audit-head", "41");
        assertThat(run.exit()).as(run.err()).isEqualTo(Exit.REFUSED);
        JsonNode all = JSON.readTree(run.out());
        assertThat(account(all, "cards").path("lastEventId").asText()).isEqualTo("evt_1");
        assertThat(account(all, "cards").path("fetch").asText()).isEqualTo("event-list");
        assertThat(account(all, "bank").path("lastEventId").asText()).isEqualTo("b-1");
        assertThat(account(all, "bank").path("fetch").asText()).isEqualTo("statement");
        assertThat(account(all, "bank").path("todo").path("zh").asText()).contains("reconcile import --account bank");
        assertThat(account(all, "plain").path("lastEventId").asText()).isEmpty();
        assertThat(account(all, "plain").path("fetch").asText()).isEqualTo("by-hand");
        assertThat(account(all, "shop").path("fetch").asText()).isEqualTo("own-tasks");
        assertThat(all.path("audit").path("missing").asLong()).isEqualTo(41);
        assertThat(all.path("goesOn").path("pending").asLong()).isEqualTo(1);
        assertThat(all.path("goesOn").path("leased").asLong()).isEqualTo(1);
        assertThat(all.path("highestNumbers").path("audit_log").asLong()).isZero();
    }

    /** Two checkouts wait, one has gone on, and one has completed. */
    private void checkouts() throws SQLException {
        sagas = SAGAS;
        sql("""
            INSERT INTO saga_instance (saga_id, saga_type, version, biz_id, payload, status, waits_until)
            VALUES ('a', 'checkout', 1, 'A', '{}', 1, '2020-01-01'), ('b', 'checkout', 1, 'B', '{}', 1, '2999-01-01'),
                   ('c', 'checkout', 1, 'C', '{}', 1, NULL), ('d', 'checkout', 1, 'D', '{}', 2, NULL)
            """);
    }

    @Test
    void countsTheWaitingCheckoutsAndGivesTheSteps() throws Exception {
        Result without = check();
        assertThat(without.out()).doesNotContain("checkout", "--paused");

        checkouts();

        Result with = check();
        assertThat(with.out()).contains("2 checkouts wait").containsSubsequence(STEPS);
        assertThat(with.exit()).isEqualTo(without.exit());
        assertThat(check("--lang", "zh").out()).contains("2 个结账 Saga", "serve --paused");
        assertThat(JSON.readTree(check("--json").out())
                        .at("/goesOn/waitingCheckouts")
                        .asLong())
                .isEqualTo(2);
    }

    @Test
    @Tag("full")
    void loadingTheScriptPrintsTheWaitingCheckouts() throws Exception {
        assumeTrue(InstalledPrograms.program(DUMP).isPresent(), DUMP + " is not there");
        Path nothing = Files.createFile(folder.resolve("nothing"));
        Path backup = folder.resolve("backup.sql");
        Path script = folder.resolve("restore.sql");
        Path printed = folder.resolve("printed");
        checkouts();
        tool("mariadb-dump", nothing, backup, "--single-transaction");
        sql("DELETE FROM saga_instance");

        Result written = run("restore-script", "--output", script.toString(), backup.toString());
        assertThat(written.out())
                .as(written.err())
                .contains("waiting_checkouts")
                .containsSubsequence(STEPS);
        tool("mariadb", script, printed);
        assertThat(printed).hasContent("waiting_checkouts\n2");

        sagas = "";
        assertThat(run("restore-script", "--output", script.toString(), backup.toString())
                        .out())
                .contains("Wrote")
                .doesNotContain("checkout", "--paused");
        tool("mariadb", script, printed);
        assertThat(printed).isEmptyFile();
    }

    @Test
    @Tag("full")
    void aRestoreEndsAllSessionsAndListsTheAccessThatIsBack() throws Exception {
        assumeTrue(InstalledPrograms.program(DUMP).isPresent(), DUMP + " is not there");
        Path backup = folder.resolve("backup.sql");
        Path script = folder.resolve("restore.sql");
        sql("""
            INSERT INTO user_account (id, name, role, password_hash, disabled)
            VALUES (1, 'lin', 'admin', '', FALSE), (2, 'gone', 'admin', '', TRUE)
            """);
        sql("""
            INSERT INTO user_session (session_key, user_id, created_at, seen_at, confirmed_at, ends_at, origin, agent)
            VALUES ('key', 1, UTC_TIMESTAMP(), UTC_TIMESTAMP(), UTC_TIMESTAMP(), '2999-01-01', '', '')
            """);
        sql("""
            INSERT INTO api_token (id, name, token_digest, permissions, owner, revoked_at)
            VALUES (1, 'export', 'a', 'read', 'lin', NULL), (2, 'dead', 'b', 'read', 'lin', '2020-01-01')
            """);
        tool("mariadb-dump", Files.createFile(folder.resolve("nothing")), backup, "--single-transaction");
        sql("UPDATE user_account SET disabled = TRUE");

        run("restore-script", "--output", script.toString(), backup.toString());
        tool("mariadb", script, folder.resolve("out"));

        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement();
                var sessions = statement.executeQuery("SELECT 1 FROM user_session")) {
            assertThat(sessions.next()).isFalse();
        }
        assertThat(check().out())
                .contains("as of the backup: 1 user can", "user lin: admin", "token export (1): read, made by lin")
                .doesNotContain("user gone", "token dead");
        JsonNode report = JSON.readTree(check("--json").out());
        assertThat(report.path("users").findValuesAsText("name")).containsExactly("lin");
        assertThat(report.path("tokens").findValuesAsText("name")).containsExactly("export");
    }

    @Test
    void theSchemaOfAnOlderDumpHasNoWaitingCheckouts() throws Exception {
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TEMPORARY TABLE saga_instance SELECT 1 AS status");
            try (ResultSet count = statement.executeQuery(RestoredQueries.WAITING_CHECKOUTS)) {
                assertThat(count.next()).isTrue();
                assertThat(count.getLong(1)).isZero();
            }
        }
    }

    @Test
    void reportsAnEventListThatIsTooShort() throws Exception {
        event("cards", "evt_1", 2);
        sql("UPDATE async_task SET created_at = created_at - INTERVAL 90 DAY");
        JsonNode cards = account(JSON.readTree(check("--json").out()), "cards");
        assertThat(cards.path("fetch").asText()).isEqualTo("event-list-too-short");
        assertThat(cards.path("gapSeconds").asLong()).isGreaterThan(89L * 86_400);
    }

    @Test
    void printsInTheChosenLanguage() throws Exception {
        event("cards", "evt_1", 2);
        assertThat(check().out())
                .contains("[cards] last event evt_1")
                .contains("gap check")
                .contains("--audit-head");
        assertThat(check("--lang", "zh").out()).contains("[cards] 最后事件 evt_1").contains("掉单检查");
    }

    @Test
    void onlyCommandsThatCallAProviderNeedItsSecrets() throws IOException {
        Path statement = Files.writeString(
                folder.resolve("bank.csv"), "Reference,Booked,Amount,Order\nt1,2026-03-01T09:00:00Z,1.00,A1\n");
        Result imported = run("reconcile import --account bank --day 2026-03-01", statement.toString());
        assertThat(imported.exit()).as(imported.err()).isZero();
        assertThat(run("reconcile run --account bank --day 2026-03-01").out()).contains("new discrepancies 1");
        assertThat(run("checklist --json").out()).contains("[ops]", "queue done-when=");
        assertThat(run("import-tasks --table old --route absent").err()).contains("[orders, queue]");

        for (String command :
                List.of("run --day 2026-03-01", "fetch --day 2026-03-01", "backfill --since 2026-03-01T00:00:00Z")) {
            Result refused = run("reconcile " + command + " --account cards");
            assertThat(refused.exit()).isEqualTo(Exit.CONFIG);
            assertThat(refused.err()).contains("api-key", "UNSET_STRIPE_SECRET").doesNotContain("PAYSTACK");
        }
    }

    @Test
    void saysThatAnUnchangedShopGetsWebhooksAgain() throws Exception {
        event("cards", "evt_1", 2);
        assertThat(check().out()).contains("no action needed").doesNotContain("format: original");

        rest = REST.replace("secret: \"${env:UNSET_SECRET}\"", "format: original");

        assertThat(check().out())
                .contains("the shop behind orders will get those webhooks again")
                .doesNotContain("no action needed");
        assertThat(account(JSON.readTree(check("--json").out()), "cards").path("forwardedAgain"))
                .hasToString("[\"orders\"]");
    }

    @ParameterizedTest
    @CsvSource({
        "absent.sql, '', restore.sql, absent.sql does not exist",
        "., '', restore.sql, cannot be read: Is a directory",
        "dump.sql, binlog.000001, restore.sql, binlog.000001 does not exist",
        "dump.sql, '', absent/restore.sql, restore.sql: its folder does not exist",
        "dump.sql, '', dump.sql/restore.sql, restore.sql: Not a directory"
    })
    void aFileThatCannotBeUsedGetsASentence(String dump, String log, String output, String sentence)
            throws IOException {
        Files.writeString(folder.resolve("dump.sql"), "-- a dump");

        Result refused = run(
                "restore-script",
                "--output=" + folder.resolve(output),
                folder.resolve(dump).toString(),
                folder.resolve(log).toString());

        assertThat(refused.exit()).isNotZero();
        assertThat(refused.err()).contains(sentence).doesNotContain("Exception");
    }
}
