package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.task.store.BackoffStore;

/** Operators' corrections, from the command to the receiver. */
@Tag("slow")
@Tag("mysql")
class CorrectionFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: %1$s }]
        routes:
          %1$s: { handler: { kind: http, url: "RECEIVER/orders" }, %2$s }
        """;

    @TempDir
    private Path folder;

    private SteppedGateway gateway;
    private StripeShop shop;

    private void start(String settings) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG.formatted("orders", settings));
        shop = new StripeShop(gateway);
    }

    @AfterEach
    void stop() throws SQLException {
        try (SteppedGateway running = gateway) {
            assertThat(LedgerDifferences.in(running.stores().ledgerCheck())).isEmpty();
        }
    }

    private Map<String, Long> received() {
        return gateway.receiver().orders("/orders");
    }

    private String adjustRefund(String order, String amount) throws Exception {
        return shop.approved("ledger adjust --endpoint shop --kind refunded --currency EUR --order %s --amount %s"
                .formatted(order, amount)
                .split(" "));
    }

    @Test
    void adjustmentsWithoutAPaymentAreListedApartWithTheirDeliveries() throws Exception {
        start("");
        adjustRefund("A", "7.00");
        adjustRefund("B", "9.00");

        assertThat(received()).isEqualTo(Map.of("A", -700L, "B", -900L));
        assertThat(gateway.command("payments", "list").out().lines().filter(line -> line.contains("EUR")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("EUR -9.00").containsIgnoringCase("delivered"),
                        line -> assertThat(line).contains("EUR -7.00").containsIgnoringCase("delivered"));
    }

    @Test
    void anAdjustmentWaitsIfARefundWithoutAnOrderHasItsAmount() throws Exception {
        start("");
        shop.charge("A", 4500);
        shop.refund("A", "re_1", 700);
        gateway.advance(Duration.ofHours(1));
        assertThat(shop.net("")).isEqualTo(3800);

        adjustRefund("A", "7.00");

        assertThat(shop.open(LedgerFindings.BOOKED_BY_HAND))
                .singleElement()
                .asString()
                .contains("refunded:re_1");
        assertThat(shop.net("A")).isZero();
        assertThat(received()).doesNotContainKey("A");
    }

    /** Elsewhere the order's number may have been used again, by a live payment whose webhook is lost. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAdjustmentJoinsATestPaymentOnlyOnATestEndpoint(boolean isTest) throws Exception {
        gateway = new SteppedGateway(
                folder,
                CONFIG.formatted("orders", "")
                        .replace("secrets:", isTest ? "environment: test, secrets:" : "secrets:"));
        shop = new StripeShop(gateway);
        gateway.stripe("shop", """
            {"id":"evt_1","type":"payment_intent.succeeded","livemode":false,"created":%d,"data":{"object":
              {"id":"pi_1","object":"payment_intent","amount_received":5000,"currency":"eur","metadata":{"order_id":"A"}}}}
            """.formatted(gateway.now().getEpochSecond()));
        gateway.advance(Duration.ofSeconds(4));

        if (!isTest) {
            var refused = gateway.command(
                    "ledger adjust --endpoint shop --kind refunded --currency EUR --order A --amount 7 --reason lost"
                            .split(" "));
            assertThat(refused.exit()).isNotZero();
            assertThat(refused.err()).contains("only test payments", "--payment");
        }
        assertThat(adjustRefund("A", isTest ? "7.00" : "7.00 --payment pi_live"))
                .doesNotContain("live money");

        assertThat(gateway.number("SELECT SUM(delta_minor) FROM ledger_entry WHERE is_test"))
                .isEqualTo(isTest ? 4300 : 5000);
        assertThat(gateway.receiver()
                        .requests("/orders")
                        .getLast()
                        .json()
                        .path("test")
                        .asBoolean())
                .isEqualTo(isTest);
        assertThat(adjustRefund("B", "9.00").contains("live money")).isEqualTo(isTest);
    }

    @ParameterizedTest
    @ValueSource(strings = {"once", "every-event"})
    void oneVoidReversesAPaymentOfThreeEventsAndCanBeUndone(String effects) throws Exception {
        start("effects: " + effects);
        shop.checkout("A", 4500);
        String task = shop.task("session_A");

        var preview = gateway.command("ledger", "void", task, "--dry-run");
        assertThat(preview.out()).as(preview.err()).contains("payment-reversed", "EUR -45.00");
        assertThat(gateway.number("SELECT COUNT(*) FROM approval")).isZero();
        assertThat(shop.net("A")).isEqualTo(4500);

        assertThat(shop.approved("ledger", "void", task)).contains("New entries: EUR -45.00 → A");
        assertThat(shop.net("A")).isZero();
        assertThat(received()).isEmpty();
        long reversal = gateway.number("SELECT MAX(id) FROM async_task WHERE event_type = 'tallygate.correction'");
        assertThat(gateway.get("/api/v1/tasks/" + reversal + "/timeline").json().findValues("kind"))
                .extracting(JsonNode::asText)
                .containsOnlyOnce("created");

        shop.approved("ledger", "adjust", "--undo-void", shop.task("charge_A"));
        assertThat(shop.net("A")).isEqualTo(4500);
        assertThat(received()).isEqualTo(Map.of("A", 4500L));
        assertThat(gateway.command("ledger", "adjust", "--undo-void", task, "--reason", "again")
                        .err())
                .contains("is not voided");
    }

    @Test
    void theConsoleShowsTheResultingEntriesBeforeAnythingIsRequested() throws Exception {
        start("effects: once");
        shop.checkout("A", 4500);
        String review = "/tasks/" + shop.task("session_A") + "/correction?action=";

        assertThat(gateway.get(review + "assign-order&orderId=%3Cb%3E").body())
                .containsSubsequence(
                        "Affected entries that count now",
                        ">A<",
                        "EUR 45.00",
                        "New entries",
                        ">A<",
                        "EUR −45.00",
                        ">&lt;b&gt;<",
                        "EUR 45.00")
                .doesNotContain("<b>");
        assertThat(gateway.get(review + "void").body()).containsSubsequence("New entries", "EUR −45.00", "/void\"");
        assertThat(gateway.number("SELECT COUNT(*) FROM approval")).isZero();
        assertThat(shop.net("A")).isEqualTo(4500);
    }

    @Test
    void failedDeliveriesShowTheLedgersAmount() throws Exception {
        start("effects: every-event");
        gateway.receiver().respond("/orders", 400);
        shop.checkout("A", 4500);

        assertThat(gateway.get("/api/v1/causes").body()).containsOnlyOnce("EUR").contains("{\"EUR\":4500}");
        assertThat(gateway.number("SELECT COUNT(*) FROM async_task WHERE status = 3"))
                .isEqualTo(3);
    }

    @Test
    void undeliveredAmountsKeepTestMoneyApart() throws Exception {
        start("effects: once");
        gateway.receiver()
                .respond(
                        "/orders",
                        call -> Reply.of(call.json().path("bizId").asText().endsWith("400") ? 400 : 500));
        for (int status : new int[] {400, 500}) {
            gateway.stripe("shop", """
                {"id":"evt_%1$d","type":"payment_intent.succeeded","livemode":false,"created":%2$d,"data":{"object":{"id":"pi_%1$d",\
                "object":"payment_intent","amount_received":700,"currency":"eur","status":"succeeded","metadata":{"order_id":"T%1$d"}}}}\
                """.formatted(status, gateway.now().getEpochSecond()));
            gateway.runUntilIdle();
        }
        // Test events that follow live ones would be held.
        for (int status : new int[] {400, 500}) {
            shop.checkout("A" + status, 4500);
        }

        assertThat(gateway.get("/api/v1/causes").body())
                .contains("\"money\":{\"EUR\":4500},\"testMoney\":{\"EUR\":700}");
        assertThat(gateway.get("/tasks?status=failed").body())
                .contains("EUR:4500", "test: EUR 7.00")
                .doesNotContain("52.00");
        assertThat(gateway.stores().backoff().waiting("orders").amounts())
                .containsExactly(new BackoffStore.Amount("EUR", 4500, 0));
    }

    @Test
    void anAdjustmentIsDeliveredOnceAlthoughItsWebhookComesLater() throws Exception {
        start("events: ['effect:*']");
        shop.checkout("A", 4500);
        String[] adjust =
                "ledger adjust --endpoint shop --order A --kind refunded --amount 5.25 --currency EUR --payment pi_A --reference re_1"
                        .split(" ");

        assertThat(shop.approved(adjust)).contains("EUR -5.25", "order A", "delivered to: orders");
        assertThat(received()).isEqualTo(Map.of("A", 3975L));

        shop.refund("A", "re_1", 525);
        assertThat(shop.net("A")).isEqualTo(3975);
        assertThat(received()).isEqualTo(Map.of("A", 3975L));
    }

    @Test
    void anAdjustmentThatTheShopHasBookedIsOnlyEntered() throws Exception {
        start("effects: once");
        shop.approved(
                "ledger adjust --endpoint shop --order B --kind paid --amount 700 --currency JPY --at 2026-01-31 --booked"
                        .split(" "));

        assertThat(gateway.receiver().requests("/orders")).isEmpty();
        assertThat(gateway.command("ledger", "export", "--from", "2026-01-31", "--through", "2026-01-31")
                        .out())
                .contains(",paid,700,JPY,", ",resolved,");
        assertThat(gateway.stores().auditChain().unexplained(10)).isEmpty();
    }

    @Test
    void aWrongAdjustmentIsRefusedWithItsCause() throws Exception {
        start("effects: once");
        shop.checkout("A", 4500);
        Map<String, String> causes = Map.of(
                "--endpoint shop --order A --kind paid --amount 1.005 --currency EUR", "number of decimals",
                "--endpoint shop --order A --kind paid --amount -1 --currency EUR", "must be positive",
                "--endpoint shop --order A --kind authorised --amount 1 --currency EUR", "must be one of paid",
                "--endpoint shop --order A --kind paid --amount 1 --currency EURO", "ISO 4217",
                "--endpoint shop --order A --kind paid --amount 1 --currency EUR --at 2999-01-01", "future",
                "--endpoint other --order A --kind paid --amount 1 --currency EUR", "no endpoint other",
                "--endpoint shop --order A --kind paid --amount 45 --currency EUR --reference pi_A",
                        "already has paid:pi_A",
                "--endpoint shop --order B --kind refunded --amount 1 --currency EUR --payment pi_A",
                        "booked on order A",
                "--dry-run", "Give either");
        for (Map.Entry<String, String> wrong : causes.entrySet()) {
            var result = gateway.command(("ledger adjust --reason typo " + wrong.getKey()).split(" "));
            assertThat(result.exit()).isNotZero();
            assertThat(result.err()).as(wrong.getKey()).contains(wrong.getValue());
        }
        assertThat(gateway.number("SELECT COUNT(*) FROM approval")).isZero();
    }

    @Test
    void theExportFindsALateCorrectionOfAnOldPayment() throws Exception {
        start("effects: once");
        shop.checkout("A", 4500);
        gateway.advance(Duration.ofDays(60));
        String since = gateway.now().toString();
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");

        List<String> lines = gateway.command("ledger", "export", "--entered-since", since)
                .out()
                .lines()
                .toList();
        assertThat(lines.getFirst()).endsWith(",entered_at");
        assertThat(lines.subList(1, lines.size())).hasSize(2).allMatch(line -> line.contains("-correction-"));
        assertThat(gateway.get("/api/v1/ledger/entries?enteredBefore=" + since)
                        .json()
                        .path("items")
                        .findValuesAsText("effectKey"))
                .containsExactly("shop:paid:pi_A");
        var totals = gateway.get("/api/v1/ledger/totals?enteredSince=" + since);
        assertThat(totals.status()).isEqualTo(400);
        assertThat(totals.body()).contains("cannot be filtered by when it was entered");
    }

    @Test
    void aRouteThatLeavesOutReversalsGetsADiscrepancyInstead() throws Exception {
        start("events: ['effect:paid']");
        shop.checkout("A", 4500);
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");

        assertThat(received()).isEqualTo(Map.of("A", 4500L));
        assertThat(shop.open("correction-undelivered"))
                .singleElement()
                .asString()
                .contains("route orders", "EUR -45.00 on order A", "EUR 45.00 on order B");
    }

    @ParameterizedTest
    @ValueSource(strings = {"assign", "void"})
    void anOrderIsNotShownAsDeliveredIfAnEntryIsLeftToAnOperator(String correction) throws Exception {
        gateway = new SteppedGateway(
                folder,
                CONFIG.formatted("orders", "effects: once").replace("kind: http", "kind: http, format: original"));
        shop = new StripeShop(gateway);
        shop.checkout("A", 4500);
        assertThat(gateway.command("payments", "show", "A").out()).contains("· delivered");

        String task = shop.task("intent_A");
        shop.approved(("ledger " + correction + " " + task + (correction.equals("assign") ? " B" : "")).split(" "));

        for (String order : correction.equals("assign") ? List.of("A", "B") : List.of("A")) {
            assertThat(gateway.command("payments", "show", order)
                            .out()
                            .lines()
                            .findFirst()
                            .orElseThrow())
                    .endsWith("· manual");
        }
    }

    @Test
    void aVoidIsReportedForARouteThatForwardsOriginals() throws Exception {
        gateway = new SteppedGateway(
                folder,
                CONFIG.formatted("orders", "effects: once").replace("kind: http", "kind: http, format: original"));
        shop = new StripeShop(gateway);
        shop.checkout("A", 4500);
        shop.approved("ledger", "void", shop.task("intent_A"));

        assertThat(gateway.receiver().requests("/orders")).hasSize(3);
        assertThat(shop.open("correction-undelivered"))
                .singleElement()
                .asString()
                .contains("should have: none of this money on order A");
    }

    @Test
    void aRouteThatGainsSelectStillGetsTheReversalOfWhatItHad() throws Exception {
        start("effects: once");
        shop.checkout("A", 4500);
        gateway.reload(CONFIG.formatted("orders", "select: \"payload.data.object.metadata.site == 'games'\""));
        shop.approved("ledger", "void", shop.task("intent_A"));

        assertThat(received()).isEmpty();
        assertThat(shop.open("not-selected")).isEmpty();
    }

    @Test
    void aRenamedRouteKeepsWhatItHadSelectedAfterThePayloadsHaveExpired() throws Exception {
        String select = "select: \"payload.data.object.metadata.site == 'books'\"";
        start(select);
        shop.checkout("A", 4500);
        gateway.execute(LedgerDifferences.ALLOW_EXPIRY);
        gateway.execute("DELETE FROM async_task");
        gateway.reload(CONFIG.formatted("books", select));
        shop.refund("A", "re_1", 500);

        assertThat(received()).isEqualTo(Map.of("A", 4000L));
    }

    @Test
    void theRefundOfARenamedAdditionalRouteIsReportedAndGoesToNoOtherRoute() throws Exception {
        String config = """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: rest, additional-routes: [%1$s] }]
            routes:
              rest: { handler: { kind: http, url: "RECEIVER/rest" }, select: "payload.data.object.metadata.site != 'books'" }
              %1$s: { handler: { kind: http, url: "RECEIVER/orders" }, select: "payload.data.object.metadata.site == 'books'" }
            """;
        gateway = new SteppedGateway(folder, config.formatted("books"));
        shop = new StripeShop(gateway);
        shop.checkout("A", 4500);
        gateway.execute(LedgerDifferences.ALLOW_EXPIRY);
        gateway.execute("DELETE FROM async_task");
        gateway.reload(config.formatted("books-v2"));
        shop.refund("A", "re_1", 500);
        gateway.advance(Duration.ofMinutes(6));

        assertThat(gateway.receiver().requests("/rest")).isEmpty();
        assertThat(shop.open("selection-conflict")).singleElement().asString().contains("Route books", "refund_re_1");
    }
}
