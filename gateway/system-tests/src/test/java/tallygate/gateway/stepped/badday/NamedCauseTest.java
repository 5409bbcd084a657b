package tallygate.gateway.stepped.badday;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.database.Database;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.stepped.RaisedAlerts;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.imitation.StripeCallback;
import tallygate.project.Repository;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** A message names the cause of a fault, and following its advice repairs it. */
@Tag("slow")
class NamedCauseTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" }, retry: { schedule: [2h, 2h] } } }
        alerts: { language: zh, channels: [{ name: ops, kind: webhook, url: "RECEIVER/alerts" }] }
        sagas:
          participants: { store: { url: "RECEIVER" } }
          definitions:
            checkout:
              steps:
                - { name: stock, participant: store, action: /freeze, pivot: true }
                - { name: ship, participant: store, action: /ship }
        """;
    private static final StubReceiver.Reply REDIRECT = new StubReceiver.Reply(
            302, Map.of("Location", "https://me:hidden@shop.example/sign-in?token=hidden#hidden"), "");

    @TempDir
    private Path folder;

    private SteppedGateway gateway;

    @AfterEach
    void stop() throws Exception {
        System.clearProperty("tallygate.home");
        gateway.close();
    }

    private void start(String config) throws Exception {
        gateway = new SteppedGateway(folder, config);
    }

    private void pay(String order) throws Exception {
        gateway.stripe("shop", gateway.payment(order, 100));
        gateway.runUntilIdle();
    }

    private String firstTask() {
        return gateway.get("/api/v1/tasks").json().at("/items/0/id").asText();
    }

    private void asRoot(String sql) throws SQLException {
        try (Connection root = gateway.database().connectAsRoot();
                Statement statement = root.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void aReloadThatCannotReadTheSagasNamesTheDatabasesError() throws Exception {
        start(CONFIG);
        asRoot("ALTER TABLE saga_definition RENAME COLUMN body TO elsewhere");
        try {
            SteppedGateway.Response refused = gateway.post("/api/v1/reload", "{}");
            assertThat(refused.status()).isEqualTo(422);
            assertThat(refused.body()).contains("reload again", "error 1054");
        } finally {
            asRoot("ALTER TABLE saga_definition RENAME COLUMN elsewhere TO body");
        }
        assertThat(gateway.post("/api/v1/reload", "{}").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        database-down        | UPDATE ON node         | 1290 | read-only | 只读
        database-down        | UPDATE ON node         | 1205 | disk      | 磁盘
        callbacks-not-stored | INSERT ON async_task   | 1114 | full      | 已满
        booking-stalled      | INSERT ON ledger_entry | 1142 | privilege | 权限
        """)
    void anAlertNamesTheDatabasesError(String kind, String write, int code, String english, String chinese)
            throws Exception {
        start(CONFIG);
        asRoot("CREATE TRIGGER fault BEFORE %s FOR EACH ROW SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = %d,"
                        .formatted(write, code)
                + " MESSAGE_TEXT = 'row value'");
        try {
            for (int i = 0; i < 10; i++) {
                if (!kind.equals("database-down")) {
                    pay("A" + i);
                }
                gateway.advance(Duration.ofSeconds(7));
            }
            assertThat(RaisedAlerts.facts(gateway, kind))
                    .isNotEmpty()
                    .allSatisfy(facts -> assertThat(new AlertWording(Language.CHINESE).facts(facts))
                            .anyMatch(fact -> fact.contains(chinese)));
        } finally {
            asRoot("DROP TRIGGER fault");
        }

        assertThat(gateway.receiver().requests("/alerts").stream()
                        .flatMap(message -> message.json().path("alerts").valueStream())
                        .filter(alert -> alert.path("kind").asText().equals(kind)))
                .isNotEmpty()
                .allSatisfy(alert -> {
                    String error = alert.at("/facts/error").asText();
                    assertThat(error).contains(english, "error " + code);

                    assertThat(alert.toString()).doesNotContain("row value");
                });
    }

    @Test
    void aRefusedPasswordIsNamedInBothLanguages() throws Exception {
        start(CONFIG);
        var real = gateway.database().settings();
        var wrong = new DatabaseSettings(real.url(), real.username(), "wrong", real.timeouts(), 2);
        try (var stores = Database.open(wrong, System::nanoTime)) {
            Sentence error = Sentence.messageOf(catchThrowable(stores.vault()::status));
            assertThat(error.english()).contains("refuses the user name or password", "requires TLS");
            assertThat(error.in(Language.CHINESE)).contains("拒绝了用户名或密码", "要求 TLS");
        }
    }

    @Test
    void runbooksOpenWithoutASessionAndWithoutTheDatabase() throws Exception {
        start(CONFIG);
        Path manual = Files.createDirectory(folder.resolve("config")).resolve("docs");
        Files.createSymbolicLink(manual, Repository.root().resolve("docs"));
        System.setProperty("tallygate.home", folder.toString());
        var console = new Console(gateway);
        List<String> runbooks =
                List.of("/alerts/runbooks/database-down", "/alerts/runbooks/discrepancies/paid-but-undone");
        assertThat(runbooks).allMatch(page -> console.get(page).status() == 200);
        assertThat(console.get("/alerts").status()).isEqualTo(303);
        assertThat(console.get("/alerts/runbooks/any%20text").status()).isEqualTo(404);

        var inChinese = new RawRequest(
                "GET",
                "http",
                "127.0.0.1",
                runbooks.getFirst(),
                List.of(new Header("Cookie", "tallygate-language=zh-Hans; tallygate-theme=dark")),
                new byte[0],
                "127.0.0.1");
        assertThat(gateway.node()
                        .admin()
                        .dispatcher(SteppedGateway.TOKEN)
                        .handle(inChinese, InputStream.nullInputStream()))
                .isInstanceOfSatisfying(
                        AdminResponse.Whole.class,
                        page -> assertThat(new String(page.http().body(), UTF_8))
                                .contains("磁盘已满", "data-theme=\"dark\""));

        console.signIn();
        asRoot("RENAME TABLE user_session TO unreadable");
        try {
            assertThat(console.get("/alerts").status()).isEqualTo(503);
            assertThat(runbooks).allMatch(page -> console.get(page).status() == 200);
            assertThat(console.get(runbooks.getFirst()).body()).contains("disk").doesNotContain("on-call", "Sign out");
        } finally {
            asRoot("RENAME TABLE unreadable TO user_session");
            Files.delete(manual);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"envelope", "original"})
    void aRedirectNamesItsTarget(String format) throws Exception {
        start(CONFIG.replace("kind: http,", "kind: http, format: " + format + ","));
        gateway.receiver().respond("/orders", _ -> REDIRECT);
        gateway.receiver().respond("/freeze", _ -> REDIRECT);
        pay("A");
        String saga = startSaga();
        var console = new Console(gateway);
        console.signIn();

        assertThat(List.of(
                        console.get("/tasks/" + firstTask()).body(),
                        console.get("/sagas/" + saga).body(),
                        gateway.command("check-receiver", "--route", "orders").out()))
                .allSatisfy(text -> assertThat(text)
                        .contains("Location: https://shop.example/sign-in")
                        .doesNotContain("me:hidden", "=hidden", "#hidden"));
    }

    private String startSaga() {
        gateway.post("/api/v1/sagas", "{\"saga\": \"checkout\", \"key\": \"S\", \"bizId\": \"S\", \"payload\": {}}");
        return gateway.runUntilIdle()
                .get("/api/v1/sagas")
                .json()
                .at("/items/0/sagaId")
                .asText();
    }

    private static String withKey(String id, String letter) {
        String key = Base64.getEncoder().encodeToString(letter.repeat(32).getBytes(UTF_8));
        return CONFIG + "privacy: { keys: [{ id: %s, key: \"%s\" }] }\n".formatted(id, key);
    }

    @Test
    void aLostPayloadKeyHasAWayOut() throws Exception {
        start(withKey("first", "a"));
        gateway.receiver().respond("/orders", 503);
        pay("waiting");
        String waiting = firstTask();
        assertThat(gateway.command("check-config", "--connect").exit()).isZero();

        for (String config : List.of(withKey("first", "b"), CONFIG)) {
            gateway.writeConfig(config);
            var refused = gateway.command("check-config", "--connect");
            assertThat(refused.out()).contains("privacy.keys", "another id", "serve would not start");
            assertThat(refused.exit()).isEqualTo(Exit.CONFIG);
        }

        gateway.writeConfig(withKey("second", "b"));
        assertThat(gateway.command("check-config", "--connect").exit()).isZero();
        assertThat(gateway.column("SELECT wrapped_by FROM payload_key")).containsExactly("first");

        gateway.restart().receiver().respond("/orders", 200);
        pay("new");
        gateway.command("routes", "retry-now", "orders");
        gateway.advance(Duration.ofMinutes(1));
        assertThat(gateway.receiver().requests("/orders")).hasSize(2);
        assertThat(gateway.get("/api/v1/alerts").body()).contains("payload-unreadable");

        var resolved = gateway.command("deliveries", "resolve", waiting, "--reason", "entered in the shop");
        assertThat(resolved.exit()).as(resolved.toString()).isZero();
        for (int i = 0; i < 4; i++) {
            gateway.advance(Duration.ofMinutes(1));
        }
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("payload-unreadable");
    }

    @ParameterizedTest
    @ValueSource(strings = {"envelope", "original"})
    void retryNowWorksAfterTheClockHasGoneBack(String format) throws Exception {
        start(CONFIG.replace("kind: http,", "kind: http, format: " + format + ","));
        gateway.receiver().respond("/orders", 500);
        gateway.receiver().respond("/ship", 409);
        pay("A");
        String saga = startSaga();
        moveAhead("async_task", "created_at", "updated_at", "next_retry_time");
        moveAhead("task_attempt", "ended_at");
        moveAhead("saga_instance", "created_at", "updated_at", "next_retry_time");
        gateway.receiver().respond("/orders", 200);
        gateway.receiver().respond("/ship", 200);

        gateway.command("routes", "retry-now", "orders");
        var retried = gateway.post("/api/v1/sagas/" + saga + "/retry", "{\"reason\": \"repaired\"}");
        assertThat(retried.status()).as(retried.body()).isEqualTo(200);
        gateway.advance(Duration.ofSeconds(5));

        assertThat(gateway.receiver().requests("/orders")).hasSize(2);
        assertThat(gateway.get("/api/v1/sagas").json().at("/items/0/status").asText())
                .isEqualTo("completed");
    }

    /** As if the rows had been written while the database's clock was seven minutes ahead. */
    private void moveAhead(String table, String... columns) throws SQLException {
        for (String column : columns) {
            asRoot("UPDATE %1$s SET %2$s = %2$s + INTERVAL 7 MINUTE".formatted(table, column));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {420, -420})
    void toleranceAcceptsWhatAWrongClockRejected(int secondsAhead) throws Exception {
        start(CONFIG);
        var signed = StripeCallback.signed(
                gateway.payment("A", 100), SteppedGateway.SECRET, gateway.now().minusSeconds(secondsAhead));
        gateway.webhook("/callbacks/shop", signed.headers(), signed.body());
        gateway.advance(Duration.ofSeconds(2));
        String advice = "raise the endpoint";
        var console = new Console(gateway);

        assertThat(List.of(
                        gateway.command("rejected", "verify", "1").out(),
                        gateway.command("rejected", "verify", "--endpoint", "shop")
                                .out(),
                        gateway.post("/api/v1/rejected/1/verify", "{}").body(),
                        console.get(console.press("/rejected/1", "Re-verify")).body(),
                        console.get(console.press("/rejected", "Re-verify", "endpoint=shop"))
                                .body()))
                .allSatisfy(text -> assertThat(text).containsOnlyOnce(advice).contains("tolerance"));

        gateway.reload(CONFIG.replace("route: orders", "route: orders, tolerance: 10m"));
        assertThat(gateway.command("rejected", "verify", "--endpoint", "shop").out())
                .contains("1 accepted")
                .doesNotContain(advice);
        assertThat(gateway.runUntilIdle().receiver().orders("/orders")).containsOnlyKeys("A");
    }
}
