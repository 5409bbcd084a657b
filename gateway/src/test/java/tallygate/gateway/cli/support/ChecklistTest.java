package tallygate.gateway.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.cli.TestCommands.Result;
import tallygate.gateway.cli.check.ChecklistPointsTest;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.identity.Role;

/** The checklist as an operator runs it, on a real database. */
class ChecklistTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String RESTORED = "restore-tried=A. on the spare server";
    private static final String[] ATTESTED = {
        "--attest", "saga-idempotent=A. looked at both schemas", "--attest", "saga-intermediate=A. read the views"
    };

    private final TestDatabases.TestDatabase database = TestDatabases.embedded();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    private String endpoints = "";
    private String key = "privacy: { keys: [{ id: k1, key: \"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=\" }] }\n";

    private Result run(String... more) throws IOException {
        Path file = folder.resolve("tallygate.yaml");
        Files.writeString(
                file,
                "database: { url: \"" + database.settings().url() + "\", username: \""
                        + database.settings().username() + "\", password: \""
                        + database.settings().password() + "\" }\ndata-dir: \"" + folder + "\"\n"
                        + ChecklistPointsTest.YAML + key + endpoints);
        List<String> words = new ArrayList<>(List.of("checklist", "--config", file.toString()));
        words.addAll(List.of(more));
        return TestCommands.run(words.toArray(String[]::new));
    }

    private static String[] json(String... more) {
        List<String> words = new ArrayList<>(List.of(ATTESTED));
        words.add("--json");
        words.addAll(List.of(more));
        return words.toArray(String[]::new);
    }

    private static List<String> open(Result run) throws IOException {
        List<String> open = new ArrayList<>();
        for (JsonNode point : JSON.readTree(run.out()).path("points")) {
            assertThat(point.path("evidence").path("en").asText()).isNotBlank();
            assertThat(point.path("evidence").path("zh").asText()).isNotBlank();
            if (point.path("verdict").asText().equals("not-held")) {
                open.add(point.path("key").asText());
                assertThat(point.path("todo").path("zh").asText()).isNotBlank();
            }
        }
        return open;
    }

    private void sql(String sql) throws SQLException {
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void measured() throws SQLException {
        for (String step : List.of("stock", "payment")) {
            sql("INSERT INTO saga_timeout (saga_type, step_name, direction, p99_millis, samples, before_millis,"
                    + " timeout_millis) VALUES ('order-create', '" + step + "', 0, 200, 100, 5000, 800)");
        }
    }

    @Test
    void aFreshDatabaseLacksTheRestoreAndTheMeasurementsOnly() throws Exception {
        Result run = run(json());
        assertThat(run.exit()).as(run.err()).isEqualTo(Exit.REFUSED);
        assertThat(open(run)).containsExactly("restore-tried", "saga-timeouts");
    }

    @Test
    void passesWhenCompleteAndDetectsManualChanges() throws Exception {
        measured();
        Result whole = run(json("--attest", RESTORED));
        assertThat(open(whole)).as(whole.out()).isEmpty();
        assertThat(whole.exit()).isEqualTo(Exit.OK);
        assertThat(whole.out()).contains("k_due = status,lane,next_retry_time").contains("EXPLAIN: ");

        sql("ALTER TABLE async_task DROP INDEX k_due");
        sql("ALTER TABLE saga_instance DROP INDEX uk_saga");
        sql("INSERT INTO compensation_dead_letter (saga_id, step_seq, step_name, request_id, tries, last_error,"
                + " created_at) VALUES ('s', 1, 'stock', 's:c:s1', 4, 'no', UTC_TIMESTAMP(3) - INTERVAL 2 DAY)");
        Result broken = run(json("--attest", RESTORED));
        assertThat(broken.exit()).isEqualTo(Exit.REFUSED);
        assertThat(open(broken)).containsExactly("scan-index", "saga-idempotent", "saga-dead-letter");
    }

    @Test
    void reportsEndpointsThatAreNotReadyForRealPayments() throws Exception {
        key = "";
        endpoints = """
            endpoints:
              - { name: cards, provider: stripe, secrets: [whsec_0123456789], api-key: sk_test_0123456789, route: mails }
              - { name: adyen, provider: adyen, secrets: ["%s"], route: mails }
              - { name: ipn, provider: paypal-ipn, route: mails }
            """.formatted("5A".repeat(32));
        Result run = run(json());

        assertThat(open(run)).startsWith("live-keys", "reconciliation", "encryption");
        assertThat(run.out()).contains("test keys: cards.").doesNotContain("sk_test");
    }

    @Test
    void asksForApprovalsOnceASecondUserCanAct() throws Exception {
        endpoints = "server: { management: { approvals: \"off\" } }\n";
        assertThat(open(run(json()))).doesNotContain("approvals");
        addUser("ann", Role.ADMIN);
        addUser("vic", Role.VIEWER);
        assertThat(open(run(json()))).doesNotContain("approvals");

        addUser("fay", Role.FINANCE);
        assertThat(open(run(json()))).contains("approvals");
        assertThat(open(run(json("--attest", "approvals=A. owns both accounts"))))
                .doesNotContain("approvals");

        endpoints = "";
        assertThat(open(run(json()))).doesNotContain("approvals");
    }

    @Test
    void namesTheTokensThatExceedTheirMakersRights() throws Exception {
        addUser("ann", Role.ADMIN);
        addUser("vic", Role.VIEWER);
        sql("""
            INSERT INTO api_token (id, name, token_digest, permissions, owner)
            VALUES (1, 'deploy', 'a', 'users', 'vic'), (2, 'reader', 'b', 'read', 'vic'), (3, 'child', 'c', 'audit', 'token:deploy'),
                   (4, 'own', 'd', 'users', 'ann')
            """);

        assertThat(run().out())
                .contains("[advised] tokens", "vic is disabled or demoted, and may know deploy (1), child (3)\n");
        sql("UPDATE api_token SET revoked_at = UTC_TIMESTAMP(3) WHERE id IN (1, 3)");
        assertThat(run().out()).contains("[passed] tokens");
    }

    private void addUser(String name, Role role) throws SQLException {
        sql("INSERT INTO user_account (name, role, password_hash) VALUES ('" + name + "', '" + role.word() + "', '')");
    }

    @Test
    void advisesThePublicUrlAndTheHeartbeatWithoutFailing() throws Exception {
        measured();
        Result text = run(ATTESTED[0], ATTESTED[1], ATTESTED[2], ATTESTED[3], "--attest", RESTORED);

        assertThat(text.exit()).isEqualTo(Exit.OK);
        assertThat(text.out())
                .contains("[advised] public-url", "→ Set server.callbacks.public-url")
                .contains("[advised] heartbeat", "→ Set alerts.heartbeat-url");
        assertThat(JSON.readTree(run(json()).out()).findValuesAsText("verdict"))
                .isSubsetOf("held", "not-held", "not-applicable");
    }

    @Test
    void printsInTheChosenLanguage() throws Exception {
        assertThat(run("--lang", "zh").out()).contains("[未通过] restore-tried").contains("项未通过");
        assertThat(run().out()).contains("[failed] restore-tried").contains("checks failed");
    }

    @Test
    void rejectsAttestationOfAutomaticChecks() throws Exception {
        Result run = run("--attest", "audit=I looked");
        assertThat(run.exit()).isEqualTo(Exit.USAGE);
        assertThat(run.err()).contains("saga-idempotent");
    }
}
