package tallygate.gateway.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tallygate.blackbox.RunningGateway;
import tallygate.gateway.cli.Main;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.cli.TestCommands.Result;
import tallygate.imitation.StripeCallback;

/**
 * Runs every management command against the packaged gateway: text output, JSON output and bad input. Add new commands
 * here.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
class EveryCommandIT {
    private static final String SECRET = "whsec_every0123456789";
    private static final List<String> GROUPS =
            List.of("payments", "ledger", "deliveries", "jobs", "routes", "audit", "user", "token", "keys", "rejected");
    private static final Duration SOON = Duration.ofSeconds(120);

    private final Set<String> ran = new TreeSet<>();
    private RunningGateway gateway;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        gateway = new RunningGateway(folder, """
            endpoints:
              - { name: shop, provider: stripe, secrets: ["%s"], route: orders }
              - { name: idle, provider: stripe, secrets: ["%s"], route: done }
            routes:
              orders:
                handler: { kind: http, url: "http://127.0.0.1:1/", timeout: 1s }
                retry: { schedule: [50ms], jitter: 0%% }
              done: { handler: { kind: log } }
            """.formatted(SECRET, SECRET)).awaitReady();
        for (int i = 0; i < 6; i++) {
            send("shop", StripeCallback.of("evt_" + i, SECRET), 200);
        }
        StripeCallback copied = StripeCallback.of("evt_done", SECRET);
        send("idle", copied, 200);
        send("idle", copied, 200);
        send("shop", StripeCallback.of("evt_forged", "whsec_of_somebody_else"), 401);
        await().atMost(SOON).untilAsserted(() -> {
            assertThat(cell("SELECT COUNT(*) FROM async_task WHERE status = 3")).isEqualTo("6");
            assertThat(cell("SELECT COUNT(*) FROM async_task WHERE status = 2")).isEqualTo("1");
            assertThat(cell("SELECT COUNT(*) FROM rejected_callback")).isEqualTo("1");
            assertThat(cell("SELECT SUM(copies) FROM callback_copy")).isEqualTo("1");
        });
    }

    @AfterAll
    void stop() {
        gateway.close();
    }

    private void send(String endpoint, StripeCallback callback, int status) throws Exception {
        assertThat(gateway.callback("/callbacks/" + endpoint, callback.body(), callback.headers())
                        .statusCode())
                .isEqualTo(status);
    }

    private String cell(String sql) throws Exception {
        try (Connection connection = gateway.sql();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            assertThat(row.next()).as(sql).isTrue();
            return String.valueOf(row.getString(1));
        }
    }

    private String task(String event) throws Exception {
        return cell("SELECT id FROM async_task WHERE event_id = '" + event + "'");
    }

    private Result run(String... words) {
        ran.add(words[0] + " " + words[1]);
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--config", gateway.config().toString()));
        Result result = TestCommands.run(all.toArray(String[]::new));
        return new Result(result.exit(), result.out().strip(), result.err().strip());
    }

    /** Runs a command and checks that its output is text, not JSON or null values. */
    private String runForText(String... words) {
        Result result = run(words);
        assertThat(result.exit())
                .as("%s: %s %s", Arrays.asList(words), result.out(), result.err())
                .isZero();
        assertThat(result.out()).as("%s", Arrays.asList(words)).isNotBlank().doesNotContain("{\"", "null");
        return result.out();
    }

    private JsonNode json(String... words) throws IOException {
        String[] all = Arrays.copyOf(words, words.length + 1);
        all[words.length] = "--json";
        Result result = run(all);
        assertThat(result.exit())
                .as("%s: %s %s", Arrays.asList(words), result.out(), result.err())
                .isZero();
        return result.json();
    }

    private void refused(int exit, String... words) {
        Result result = run(words);
        assertThat(result.exit())
                .as("%s: %s %s", Arrays.asList(words), result.out(), result.err())
                .isEqualTo(exit);
        assertThat(result.out()).as("%s", Arrays.asList(words)).isEmpty();
        assertThat(result.err()).as("%s", Arrays.asList(words)).startsWith("tallygate: ");
    }

    @Test
    @Order(1)
    void tasks() throws Exception {
        String one = task("evt_0");
        assertThat(runForText("deliveries", "list", "--status", "failed", "--from", "2026-01-01"))
                .contains(one, "order-evt_0");
        assertThat(json("deliveries", "list", "--order", "order-evt_1").path("items"))
                .hasSize(1);
        assertThat(runForText("deliveries", "list", "--to", "2026-01-01")).isEqualTo("none");
        assertThat(runForText("deliveries", "show", task("evt_done")))
                .containsPattern("STATUS +delivered")
                .containsPattern("DUPLICATES +1\nLAST-DUPLICATE-FROM +127.0.0.1");
        assertThat(json("deliveries", "show", task("evt_done"))
                        .path("copies")
                        .path("count")
                        .asInt())
                .isEqualTo(1);
        assertThat(runForText("deliveries", "timeline", task("evt_done")))
                .contains("Webhook received", "Duplicate acknowledged", "Delivered");
        assertThat(runForText("deliveries", "request", one, "--body", "bizId")).contains("order-evt_0");
        assertThat(runForText("deliveries", "selection", one, "--select", "starts_with(bizId, 'order-')"))
                .contains("true", "evt_0", "is selected");
        assertThat(json("deliveries", "selection", one, "--select", "payload.site == 'a'")
                        .at("/events/0/result")
                        .asText())
                .isEqualTo("unknown");
        refused(Exit.DATA, "deliveries", "selection", one, "--select", "bizId ==");
        assertThat(runForText("deliveries", "attempts", one)).contains("http://127.0.0.1:1");
        assertThat(runForText(
                        "deliveries", "list", "--order-prefix", "order-evt_d", "--event-type", "payment_intent.*"))
                .contains("ORDER", "order-evt_done")
                .doesNotContain(one);
        assertThat(json("deliveries", "timeline", one).path("items")).isNotEmpty();
        assertThat(runForText("deliveries", "retry", one, "--reason", "receiver is back"))
                .contains("pending");
        assertThat(json("deliveries", "resolve", task("evt_1"), "--reason", "paid by hand")
                        .path("status")
                        .asText())
                .isEqualTo("compensated");
        assertThat(runForText("deliveries", "resend", task("evt_done"), "--reason", "printer lost it"))
                .contains("approval ");
        refused(Exit.DATA, "deliveries", "list", "--from", "yesterday");
        refused(Exit.USAGE, "deliveries", "show", "abc");
        refused(Exit.DATA, "deliveries", "show", "4711");
        refused(Exit.REFUSED, "deliveries", "resolve", task("evt_1"), "--reason", "again");
        refused(Exit.REFUSED, "deliveries", "release", task("evt_1"), "--reason", "not held");
        refused(Exit.USAGE, "deliveries", "resolve", task("evt_2"));
    }

    @Test
    @Order(2)
    void jobs() throws Exception {
        assertThat(runForText("jobs", "causes")).contains("orders");
        JsonNode plan = json("jobs", "plan", "--route", "orders", "--from", "2026-01-01");
        String job = plan.path("id").asText();
        String count = plan.path("total").asText();
        assertThat(runForText("jobs", "plan", "--task", task("evt_3"))).contains("nothing is retried yet");
        assertThat(runForText("jobs", "list")).contains(job);
        assertThat(runForText("jobs", "show", job)).contains(job);
        // On a running route, the first failure would stop the job before the test does.
        runForText("routes", "pause", "orders", "--reason", "keep the job running");
        refused(Exit.DATA, "jobs", "start", job, "--count", "1000", "--reason", "r");
        assertThat(runForText("jobs", "start", job, "--count", count, "--pace", "1", "--reason", "r"))
                .contains(job);
        assertThat(runForText("jobs", "pause", job)).contains("paused");
        assertThat(runForText("jobs", "resume", job)).contains("runs");
        assertThat(runForText("jobs", "stop", job)).contains("stopped");
        refused(Exit.REFUSED, "jobs", "stop", job);
        runForText("routes", "resume", "orders", "--reason", "job stopped");
        refused(Exit.USAGE, "jobs", "plan");
        refused(Exit.DATA, "jobs", "show", "4711");
    }

    @Test
    @Order(3)
    void lanes() throws Exception {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(runForText("routes", "list")).contains("IN-FLIGHT", "active"));
        assertThat(json("routes", "list").path("items")).isNotEmpty();
        assertThat(runForText("routes", "pause", "orders", "--reason", "the shop moves"))
                .contains("paused by", "the shop moves");
        assertThat(runForText("routes", "show", "orders")).contains("orders  paused");
        assertThat(runForText("routes", "resume", "orders", "--reason", "it is back"))
                .doesNotContain("paused");
        assertThat(runForText("routes", "retry-now", "orders")).contains("orders");
        refused(Exit.DATA, "routes", "show", "nowhere");
        refused(Exit.USAGE, "routes", "pause", "orders");
    }

    @Test
    @Order(4)
    void usersAndTokens() throws Exception {
        assertThat(runForText("user", "add", "lin", "--role", "operator")).contains("one-time password");
        assertThat(runForText("user", "list")).containsPattern("lin +operator");
        assertThat(runForText("user", "role", "lin", "finance", "--reason", "moved"))
                .contains("finance");
        assertThat(runForText("user", "reset", "lin")).contains("one-time password");
        assertThat(runForText("user", "sessions", "lin")).isEqualTo("none");
        assertThat(runForText("user", "disable", "lin")).contains("disabled");
        assertThat(runForText("user", "enable", "lin")).contains("may sign in");
        refused(Exit.DATA, "user", "sign-out", "lin", "00");
        refused(Exit.REFUSED, "user", "add", "lin");
        refused(Exit.DATA, "user", "role", "nobody", "admin", "--reason", "r");
        assertThat(runForText("token", "add", "ci", "--permission", "read")).startsWith("tg_");
        String token = json("token", "list").path("items").path(0).path("id").asText();
        assertThat(runForText("token", "list")).contains("ci");
        assertThat(runForText("token", "revoke", token)).contains("revoked");
        refused(Exit.REFUSED, "token", "revoke", token);
        refused(Exit.DATA, "token", "add", "x", "--permission", "everything");
    }

    @Test
    @Order(5)
    void keysAndRefusedRequests() throws Exception {
        String key = json("keys", "list", "--endpoint", "idle")
                .path("keys")
                .path(0)
                .path("id")
                .asText();
        assertThat(runForText("keys", "list", "--endpoint", "idle")).contains(key);
        assertThat(runForText("keys", "signed", "--endpoint", "idle", "--key", key))
                .contains("evt_done", "1 webhook signed");
        assertThat(runForText("keys", "try", "--endpoint", "idle")).startsWith("SAFE");
        assertThat(runForText(
                        "keys",
                        "revoke",
                        "--endpoint",
                        "idle",
                        "--key",
                        key,
                        "--from",
                        "2026-01-01T00:00:00Z",
                        "--reason",
                        "leaked"))
                .contains("waits for a second person");
        refused(Exit.REFUSED, "keys", "rewrap", "--reason", "no key is configured");
        refused(Exit.USAGE, "keys", "rewrap");
        refused(Exit.DATA, "keys", "list", "--endpoint", "nowhere");
        String request =
                json("rejected", "list").path("items").path(0).path("id").asText();
        assertThat(runForText("rejected", "list", "--endpoint", "shop")).contains("signature-mismatch", "REASON");
        assertThat(runForText("rejected", "show", request)).contains("signature-mismatch");
        Result again = run("rejected", "verify", request);
        assertThat(again.exit()).as("it still is forged").isEqualTo(Exit.REFUSED);
        refused(Exit.USAGE, "rejected", "verify");
        refused(Exit.DATA, "rejected", "show", "4711");
    }

    @Test
    @Order(6)
    void auditsEveryAction() throws Exception {
        assertThat(runForText("audit", "list")).contains("paid by hand", "the shop moves", "leaked");
        assertThat(json("audit", "list", "--limit", "2").path("items")).hasSize(2);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(runForText("audit", "verify")).endsWith("intact"));
        refused(Exit.DATA, "audit", "list", "--limit", "0");
    }

    @Test
    @Order(7)
    void ledger() throws Exception {
        Instant lateEvening = Instant.now()
                .minus(Duration.ofDays(10))
                .truncatedTo(ChronoUnit.DAYS)
                .plus(Duration.ofHours(23));
        String day = LocalDate.ofInstant(lateEvening, ZoneOffset.UTC).toString();
        send("idle", StripeCallback.signed("""
            {"id":"evt_yen","type":"payment_intent.succeeded","created":%d,"data":{"object":{"id":"pi_yen",\
            "amount_received":500,"currency":"jpy","metadata":{"order_id":"=1+1,x"}}}}\
            """.formatted(lateEvening.getEpochSecond()), SECRET), 200);
        send("idle", StripeCallback.signed("""
            {"id":"evt_back","type":"refund.created","created":%d,"data":{"object":{"id":"re_1","status":"succeeded",\
            "amount":250,"currency":"usd","payment_intent":"pi_evt_done"}}}\
            """.formatted(lateEvening.getEpochSecond()), SECRET), 200);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(runForText("ledger", "export", "--from", day, "--through", day))
                        .contains(
                                "occurred_at,account,provider,order_id,payment_id,kind,amount,currency,effect_key,delivery")
                        .contains(day
                                + "T23:00:00Z,idle,stripe,\"'=1+1,x\",pi_yen,paid,500,JPY,idle:paid:pi_yen,delivered")
                        .contains(",order-evt_done,pi_evt_done,refunded,-2.50,USD,idle:refunded:re_1,delivered"));
        assertThat(runForText("ledger", "totals", "--from", day, "--through", day))
                .containsPattern(day + " +idle +USD +0.00 +2.50 +0.00 +-2.50");
        assertThat(json("ledger", "totals", "--from", day, "--through", day, "--zone", "Asia/Tokyo")
                        .path("totals"))
                .as("there it is the next day")
                .isEmpty();
        assertThat(json("ledger", "totals", "--account", "idle").path("totals").findValuesAsText("netMinor"))
                .containsExactly("500", "-250", "1099");

        assertThat(runForText("payments", "show", "=1+1,x")).contains("net JPY 500");
        assertThat(runForText("payments", "list", "1+1,X")).contains("=1+1,x", "500");
        assertThat(run("payments", "query", "A-1").err()).contains("account idle cannot be asked by order number");
        assertThat(runForText("ledger", "assign", "=1+1,x", "A-1", "--dry-run")).contains("A-1", "500");
        assertThat(runForText("ledger", "assign", task("evt_yen"), "A-1", "--reason", "typo"))
                .contains("approv");
        assertThat(runForText("ledger", "void", task("evt_back"), "--reason", "forged"))
                .contains("approv");
        assertThat(runForText(
                        "ledger",
                        "adjust",
                        "--endpoint",
                        "shop",
                        "--order",
                        "A-2",
                        "--kind",
                        "paid",
                        "--amount",
                        "1.50",
                        "--currency",
                        "EUR",
                        "--reason",
                        "cash"))
                .contains("approv");
        assertThat(json("ledger", "verify").path("differences")).isEmpty();
        refused(Exit.REFUSED, "ledger", "rebuild", "nobody:pi_1", "--reason", "typo");
        refused(Exit.DATA, "ledger", "export", "--from", "yesterday");
        refused(Exit.DATA, "ledger", "totals", "--from", "2026-02-01", "--through", "2026-01-01");
    }

    @Test
    @Order(8)
    void noneIsLeftOut() {
        Set<String> all = new TreeSet<>();
        CommandLine root = Main.commandLine();
        for (String group : GROUPS) {
            CommandLine parent = root.getSubcommands().get(group);
            parent.getSubcommands().values().forEach(command -> all.add(group + " " + command.getCommandName()));
        }
        assertThat(ran).containsAll(all);
    }

    @Test
    @Order(9)
    void reloadReportsSuccessAndProblems() throws IOException {
        assertThat(json("reload").path("detail").asText()).startsWith("reloaded");
        gateway.write("routes: { orders: { handler: { kind: pigeon } } }");
        Result rejected = run("reload", "--json");
        assertThat(rejected.exit()).isEqualTo(Exit.DATA);
        assertThat(rejected.err()).contains("nothing changed", "routes.orders.handler.kind");
    }
}
