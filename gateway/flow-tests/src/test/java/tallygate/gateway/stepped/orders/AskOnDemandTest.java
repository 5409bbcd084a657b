package tallygate.gateway.stepped.orders;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.identity.Role;
import tallygate.gateway.reconcile.store.OrderStore.NotAsked;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.badday.Console;

/** An operator asks a provider about an order: with the command, through the API and in the console. */
@Tag("slow")
@Tag("mysql")
class AskOnDemandTest {
    private static final String ORDER = "ORDER-1001";
    private static final String BUTTON = "Ask the provider";

    @TempDir
    private Path folder;

    private final List<OrderProvider> providers = new ArrayList<>();
    private ReportingShop shop;
    private SteppedGateway gateway;

    /** The accounts are called till1, till2 and so on. Returns the first. */
    private OrderProvider open(int accounts, String settings, String more) throws Exception {
        for (int i = 1; i <= accounts; i++) {
            providers.add(OrderProvider.of("wechatpay-v3", "till" + i));
        }
        shop = new ReportingShop(folder, providers, settings, more);
        gateway = shop.gateway;
        return providers.getFirst();
    }

    private OrderProvider open(int accounts) throws Exception {
        return open(accounts, "route: orders", "");
    }

    @AfterEach
    void close() throws Exception {
        shop.close();
    }

    private SteppedGateway.Response ask(String json) {
        return gateway.post("/api/v1/orders/query", json.replace('\'', '"'));
    }

    private String token(String permission) throws Exception {
        return gateway.command("token", "add", "may-" + permission, "--permission", permission)
                .out()
                .strip();
    }

    private Console signIn(Role role) {
        var console = new Console(gateway, role.word(), role);
        console.signIn();
        return console;
    }

    private List<String> audited() throws Exception {
        return gateway.column(
                "SELECT CONCAT(object_id, ' ', reason) FROM audit_log WHERE action = 'order-query' ORDER BY id");
    }

    @ParameterizedTest
    @CsvSource({"''", "'asking: { open-orders: off }'"})
    void theCommandRecoversAYoungPaymentOfAnUnreportedOrderOnce(String setting) throws Exception {
        OrderProvider till = open(1, "route: orders", setting);
        Instant paidAt = gateway.now().truncatedTo(ChronoUnit.SECONDS);
        till.pay(ORDER, 1990, paidAt);

        var first = gateway.command("payments", "query", ORDER);
        gateway.runUntilIdle();
        var second = gateway.command("payments", "query", ORDER, "--json");
        till.notifyPayment(ORDER);
        shop.waits(ofSeconds(10));

        assertThat(first.out().strip())
                .isEqualTo("till1: Paid CNY 19.90 at " + paidAt
                        + ". No webhook had been accepted, so the payment was recovered.");
        assertThat(second.out()).contains("\"answer\":\"known\"", "\"amountMinor\":1990", "\"paidAt\":\"" + paidAt);
        assertThat(List.of(first.exit(), second.exit())).containsOnly(0);
        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, 1990L)).isEqualTo(gateway.ledger());
        assertThat(audited()).containsExactly("ORDER-1001 till1", "ORDER-1001 till1");
        shop.assertQuiet();
    }

    @Test
    void everyDefiniteAnswerSucceedsAndOneFailureDoesNot() throws Exception {
        open(3).set(ORDER, OrderProvider.State.UNPAID);
        providers.get(1).set(ORDER, OrderProvider.State.CLOSED);

        var definite = gateway.command("payments", "query", ORDER);
        providers.get(1).setFault(OrderProvider.Fault.ERROR);
        var failed = gateway.command("payments", "query", ORDER);

        assertThat(definite.out().lines())
                .containsExactly(
                        "till1: The order is not paid yet.",
                        "till2: The order is closed at this account, and no money has stayed there.",
                        "till3: The provider does not know this order.");
        assertThat(definite.exit()).isZero();
        assertThat(failed.out()).contains("till1: The order is not paid yet.", "till2: The query failed (", "503");
        assertThat(failed.exit()).isEqualTo(1);
        assertThat(gateway.post("/api/v1/orders/query?lang=zh", "{\"orderId\":\"" + ORDER + "\",\"account\":\"till1\"}")
                        .json()
                        .findValuesAsText("text"))
                .containsExactly("till1：订单尚未支付。");
        shop.assertQuiet();
    }

    @Test
    void saysWhyAPaymentDoesNotReachTheShop() throws Exception {
        OrderProvider till = open(1, "route: plugin", "");
        till.pay(ORDER, 1990);
        till.pay("ORDER-OLD", 500, gateway.now().minus(ofDays(30)));

        assertThat(gateway.command("payments", "query", ORDER).out()).contains("was recovered", "copy-held");
        assertThat(gateway.command("payments", "query", "ORDER-OLD").out()).contains("CNY 5.00", "is not delivered");
        assertThat(gateway.runUntilIdle().receiver().requests("/plugin")).isEmpty();
    }

    @Test
    void otherCallsGoOnWhileAProviderIsSlow() throws Exception {
        open(1);
        var waiting = new Phaser(2);
        gateway.receiver().respond("/api/till1/", _ -> {
            waiting.arriveAndAwaitAdvance();
            waiting.arriveAndAwaitAdvance();
            return Reply.of(503);
        });
        var answer = CompletableFuture.supplyAsync(() -> ask("{'orderId':'ORDER-1001'}"));
        try {
            waiting.awaitAdvanceInterruptibly(waiting.arrive(), 1, TimeUnit.MINUTES);
            assertThat(gateway.get("/api/v1/payments").status()).isEqualTo(200);
            assertThat(answer).isNotDone();
        } finally {
            waiting.forceTermination();
        }

        assertThat(answer.get().json().findValuesAsText("answer")).containsExactly("no-answer");
    }

    @Test
    void refusesWhatItCannotAskAndSaysWhy() throws Exception {
        open(4);

        assertThat(List.of(
                        "{}",
                        "{'orderId':' '}",
                        "{'orderId':'" + "单".repeat(86) + "'}",
                        "{'orderId':'A'}",
                        "{'orderId':'A','account':'none'}"))
                .map(this::refusal)
                .containsExactly(
                        "400 orderId: is required",
                        "400 orderId: is required",
                        "400 orderId: must not be longer than 255 bytes",
                        "400 account: is required, because there are too many accounts to ask them all. Name one of"
                                + " till1, till2, till3, till4",
                        "400 account: is not the account of any endpoint");
        for (String permission : List.of("read", "shop")) {
            assertThat(gateway.call("POST", "/api/v1/orders/query", "{\"orderId\":\"A\"}", token(permission))
                            .status())
                    .isEqualTo(403);
        }

        gateway.reload("""
            endpoints:
              - %s
              - { name: cards, provider: stripe, secrets: [SECRET], route: orders }
              - { name: seoul, provider: toss, route: orders }
            routes: { orders: { handler: { kind: log } } }
            """.formatted(providers.getFirst().endpoint("route: orders, order-field: attach")));
        assertThat(refusal("{'orderId':'A'}"))
                .isEqualTo("409 The provider of account cards cannot be asked by order number."
                        + " Account seoul has no keys for its provider's API."
                        + " Account till1 has an order-field, so its provider does not know the order by this number.");
        assertThat(refusal("{'orderId':'A','account':'seoul'}"))
                .isEqualTo("409 Account seoul has no keys for its provider's API.");
        assertThat(gateway.command("payments", "query", "A").exit()).isEqualTo(1);
        assertThat(signIn(Role.OPERATOR).get("/payments?q=A").body())
                .contains("No payment matches")
                .doesNotContain(BUTTON);
        assertThat(providers).allSatisfy(till -> assertThat(till.queries()).isEmpty());
        assertThat(audited()).isEmpty();
    }

    private String refusal(String json) {
        var response = ask(json);
        return response.status() + " " + response.json().path("detail").asText();
    }

    @Test
    void theOrderShowsItsQueriesBeforeAndAfterItHasAPayment() throws Exception {
        OrderProvider till = open(1);
        till.set(ORDER, OrderProvider.State.UNPAID);
        shop.report(ORDER, "open");
        var console = signIn(Role.OPERATOR);
        assertThat(console.get("/order?orderId=" + ORDER).body())
                .contains("till1: Not asked yet. The next query is due at", BUTTON);

        shop.waits(ofSeconds(40));
        JsonNode queries = gateway.get("/api/v1/order?orderId=" + ORDER)
                .json()
                .path("queries")
                .path(0);
        assertThat(List.of("account", "asked", "answer"))
                .map(field -> queries.path(field).asText())
                .containsExactly("till1", "1", "unpaid");
        assertThat(queries.path("askedAt").asText())
                .isLessThan(queries.path("nextAt").asText());
        assertThat(gateway.command("payments", "show", ORDER).out())
                .contains("till1: The order is not paid yet. Queries so far: 1.");
        assertThat(gateway.get("/payments?q=" + ORDER).status())
                .as("leads to the order")
                .isEqualTo(303);

        till.pay(ORDER, ReportingShop.PRICE);
        ask("{'orderId':'ORDER-1001'}");
        String task = gateway.runUntilIdle().column("SELECT id FROM async_task").getFirst();
        assertThat(gateway.get("/api/v1/tasks/" + task + "/timeline").body())
                .contains("order-query", "till1: recovered");
        assertThat(List.of("/tasks/" + task, "/order?orderId=" + ORDER))
                .allSatisfy(page -> assertThat(console.get(page).body())
                        .contains("till1: No webhook had been accepted")
                        .doesNotContain(BUTTON));
    }

    @Test
    void anEmptySearchOffersToAskAndTheAnswerAppearsOnTheOrdersPage() throws Exception {
        open(1).pay(ORDER, 1990);
        var console = signIn(Role.OPERATOR);

        String page = console.press("/payments?q=" + ORDER, BUTTON, "");

        assertThat(page).startsWith("/order?orderId=" + ORDER);
        assertThat(console.get(page).body()).contains("till1: Paid CNY 19.90 at ", "Paid · net CNY 19.90");
        gateway.runUntilIdle();
        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, 1990L));
        assertThat(gateway.column("SELECT actor FROM audit_log WHERE action = 'order-query'"))
                .containsExactly("operator");
    }

    @Test
    void aPaymentThatTwoAccountsShowIsRecoveredOnceOneIsChosen() throws Exception {
        open(2).pay(ORDER, 1990);
        providers.getLast().trades.putAll(providers.getFirst().trades);
        var console = signIn(Role.OPERATOR);

        String page = console.press("/payments?q=" + ORDER, BUTTON, "account=");
        assertThat(console.get(page).body())
                .contains("Another account may get the webhook", "<option value=\"till2\">");
        assertThat(gateway.runUntilIdle().ledger()).isEmpty();

        console.press(page, BUTTON, "account=till2");
        gateway.runUntilIdle();
        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, 1990L));
    }

    @Test
    void theConsoleAsksOnlyForOperatorsAndKeepsTextAsText() throws Exception {
        open(4);
        var console = signIn(Role.OPERATOR);
        String search = "/payments?q=%3Cb%3EA-1";

        assertThat(signIn(Role.VIEWER).get(search).body())
                .contains("No payment matches")
                .doesNotContain(BUTTON, "0.4.0");
        assertThat(console.get("/payments?q=lin%40example.org").body()).doesNotContain(BUTTON);
        assertThat(console.get(search).body())
                .contains("<option value=\"till4\">")
                .doesNotContain("<b>A-1");
        assertThat(console.get(console.press("/payments?q=" + ORDER, BUTTON, "account=till4"))
                        .body())
                .contains("till4: The provider does not know this order.");
        assertThat(providers).map(till -> till.queries().size()).containsExactly(0, 0, 0, 1);

        ask("{'orderId':'<b>A-1','account':'till1'}");
        gateway.execute("UPDATE order_question SET answer = 'no-answer', detail = '<i>{0}'");
        assertThat(gateway.get("/order?orderId=%3Cb%3EA-1").body())
                .contains("(&lt;i&gt;{0})")
                .doesNotContain("<b>A-1", "<i>{0}");
    }

    @Test
    void theApiDescribesTheHeaderOfAReport() throws Exception {
        open(1);

        assertThat(gateway.get("/api/v1/openapi.json")
                        .json()
                        .at("/paths/~1api~1v1~1orders/post/responses/2XX/headers/Tallygate-Asking/description")
                        .asText())
                .contains(Stream.of(NotAsked.values()).map(NotAsked::code).toList());
    }
}
