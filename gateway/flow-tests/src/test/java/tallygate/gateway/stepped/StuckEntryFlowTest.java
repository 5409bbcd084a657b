package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.imitation.StripeEvents;

/**
 * Money that no route takes, or that has no order, is reported once per cause and goes out when the cause is removed.
 */
@Tag("slow")
@Tag("mysql")
@Isolated
class StuckEntryFlowTest {
    private static final String TYPO = "events: [payment_intent.suceeded],";

    private SteppedGateway gateway;

    private static String config(String endpoint, String route) {
        return """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], %s route: orders }]
            statements: { shop: { format: stripe, recover: statement } }
            routes:
              orders: { %s handler: { kind: http, url: "RECEIVER/orders" } }
              points: { events: ["effect:paid"], handler: { kind: http, url: "RECEIVER/points" } }
              plugin: { events: ["!refund.*"], handler: { kind: http, url: "RECEIVER/plugin", format: original } }
            """.formatted(endpoint, route);
    }

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, config("", TYPO));
        gateway.receiver()
                .respond(
                        "/orders",
                        call -> Reply.of(call.json().path("bizId").asText().isEmpty() ? 425 : 204));
    }

    @AfterEach
    void stop() throws Exception {
        try (var closing = gateway) {
            assertThat(closing.command("ledger", "verify").exit()).isZero();
        }
    }

    private void send(String... events) throws Exception {
        for (String event : events) {
            assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        }
        settle();
    }

    private void settle() {
        gateway.advance(Duration.ofSeconds(60));
    }

    private void reload(String endpoint, String route) throws Exception {
        gateway.reload(config(endpoint, route));
        settle();
    }

    private String renewal(String id, String customer) {
        return gateway.payment(id, 1900).replaceFirst("\"metadata\":\\{.*?}", "\"customer\":\"" + customer + "\"");
    }

    private void reconcileARowOf(String order) {
        String day = gateway.now().minus(Duration.ofDays(2)).toString().substring(0, 10);
        gateway.post("/api/v1/statements/shop?name=report.csv&day=" + day, """
            balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id,payment_metadata[order_id]
            txn_%2$s,%1$s 10:00:00,usd,12.00,1.00,11.00,charge,ch_%2$s,pi_%2$s,%2$s
            """.formatted(day, order));
        gateway.post("/api/v1/statements/shop/" + day + "/run", "{}");
        settle();
    }

    private List<JsonNode> open() {
        return gateway.get("/api/v1/discrepancies?status=open")
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    private void accept() {
        JsonNode report = open().getFirst();
        var response = gateway.post(
                "/api/v1/discrepancies/" + report.path("id").asText() + "/resolve",
                "{\"version\":" + report.path("version") + ",\"reason\":\"as intended\"}");
        assertThat(response.status()).as(response.body()).isBetween(200, 204);
    }

    @Test
    void aRefundThatAStatementListsUnderARoundedIdIsNotBookedAgain() throws Exception {
        reload("", "");
        String refund = StripeEvents.moneyBack("re_8836178914139993", "refund", "A", 300, "succeeded");
        send(gateway.payment("A", 1200), StripeEvents.event("evt_refund", "refund.created", gateway.now(), refund));
        // A row from before the account opened would be left to the shop.
        String day = gateway.now().toString().substring(0, 10);
        String time = gateway.now().toString().substring(11, 19);
        gateway.advance(Duration.ofDays(2));
        var upload = gateway.post("/api/v1/statements/shop?name=report.csv&day=" + day, """
            balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id,payment_metadata[order_id]
            txn_1,%s %s,usd,-3.00,0,-3.00,refund,re_8836178914139990,pi_A,A
            """.formatted(day, time));
        assertThat(upload.status()).as(upload.body()).isBetween(200, 202);
        gateway.post("/api/v1/statements/shop/" + day + "/run", "{}");
        settle();

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A", 900L));
        assertThat(open()).extracting(item -> item.path("kind").asText()).contains("refund-unknown");
    }

    @Test
    void aTypoInEventsIsReportedOnceAndItsPaymentsGoOutWhenItIsCorrected() throws Exception {
        String first = gateway.payment("A", 1200);
        send(first, gateway.payment("B", 800));
        gateway.restart();
        send(gateway.payment("C", 500));
        assertThat(open()).singleElement().satisfies(report -> {
            assertThat(report.path("kind").asText()).isEqualTo("not-routed");
            assertThat(report.path("detail").asText())
                    .contains("3, for USD 25.00", "events", "payment_intent.suceeded");
        });

        reload("", "events: [payment_intent.succeeded],");
        send(first);

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A", 1200L, "B", 800L, "C", 500L));
        assertThat(gateway.receiver().requests("/orders"))
                .extracting(call -> call.json().path("eventId").asText() + " " + call.key())
                .containsExactlyInAnyOrder("evt_A shop:paid:pi_A", "evt_B shop:paid:pi_B", "evt_C shop:paid:pi_C");
        assertThat(open()).isEmpty();
        assertThat(gateway.ledgerSum()).isEqualTo(2500);
    }

    @Test
    void anAddedRouteGetsThemAndAnAcceptedCauseStaysWhereItIs() throws Exception {
        send(gateway.payment("accepted", 100));
        accept();
        send(gateway.payment("later", 200));
        assertThat(open()).isEmpty();

        reload("", "events: [another.typo],");
        String reported = gateway.payment("reported", 400);
        send(reported);
        assertThat(open()).hasSize(1);
        reload("additional-routes: [points],", "events: [another.typo],");
        gateway.restart();
        send(reported, gateway.payment("routed", 800));

        assertThat(gateway.receiver().orders("/points")).isEqualTo(Map.of("reported", 400L, "routed", 800L));
        assertThat(gateway.number("SELECT COUNT(*) FROM callback_conflict")).isZero();
        assertThat(open()).isEmpty();
    }

    @Test
    void aStatementDoesNotSendAnAcceptedPaymentEither() throws Exception {
        send(gateway.payment("A", 1200));
        accept();
        reload("opened: 2020-01-01,", "");

        reconcileARowOf("A");

        assertThat(gateway.receiver().requests("/orders")).isEmpty();
        assertThat(open())
                .singleElement()
                .satisfies(report -> assertThat(report.path("detail").asText()).contains("delivered only on request"));
    }

    @Test
    void renewalsWithoutAnOrderGoOutOnceOrderFieldNamesIt() throws Exception {
        reload("", "");
        send(renewal("1", "cus_1"), renewal("2", "cus_1"), renewal("3", "cus_2"));
        assertThat(open()).singleElement().satisfies(report -> {
            assertThat(report.path("kind").asText()).isEqualTo("no-order");
            assertThat(report.path("detail").asText()).contains("3, for USD 57.00", "order-field");
        });

        reload("order-field: customer,", "");

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("cus_1", 3800L, "cus_2", 1900L));
        assertThat(open()).isEmpty();
    }

    @Test
    void acceptedEntriesAndThoseOfAnEarlierVersionGetNoOrderUnasked() throws Exception {
        reload("", "");
        assertThat(gateway.stripe("shop", renewal("old", "cus_1"))).isEqualTo(200);
        gateway.runUntilIdle().execute("DELETE FROM retention_mark WHERE name = 'stuck-entries'");
        settle();
        assertThat(open()).isEmpty();
        send(renewal("accepted", "cus_2"));
        accept();

        reload("order-field: customer,", "");

        assertThat(gateway.receiver().orders("/orders")).isEmpty();
        assertThat(open()).isEmpty();
    }

    @Test
    void acceptingARefundWithoutAnOrderHidesNoPayment() throws Exception {
        reload("", "");
        send("""
            {"id":"evt_re","type":"refund.created","data":{"object":{"id":"re_1","object":"refund","payment_intent":"pi_old",\
            "amount":500,"currency":"usd","status":"succeeded"}}}\
            """);
        accept();

        send(renewal("1", "cus_1"));
        assertThat(open())
                .singleElement()
                .satisfies(report -> assertThat(report.path("detail").asText()).contains("1, for USD 19.00"));

        accept();
        send(renewal("2", "cus_2"));
        assertThat(open()).isEmpty();
    }

    @Test
    void aHeldCopysReportKeepsItsIdentityWhenMessagesAreReworded() throws Exception {
        gateway.reload(config("opened: 2020-01-01,", "").replace("route: orders", "route: plugin"));
        Rewording.set(true);
        try {
            reconcileARowOf("A");
        } finally {
            Rewording.set(false);
        }

        assertThat(open())
                .map(report -> report.path("reference").asText())
                .as("as version 0.12.0 stored it")
                .containsExactly("shop recovered by reconciliation, but this route needs the original callback");
    }

    @Test
    void aHeldCopyIsReportedUntilItsWebhookComes() throws Exception {
        gateway.reload(config("opened: 2020-01-01,", "").replace("route: orders", "route: plugin"));
        reconcileARowOf("A");

        assertThat(open()).singleElement().satisfies(report -> {
            assertThat(report.path("kind").asText()).isEqualTo("copy-held");
            assertThat(report.path("detail").asText()).contains("1, for USD 12.00", "needs the original callback");
        });

        send(gateway.payment("A", 1200));

        assertThat(gateway.receiver().requests("/plugin")).hasSize(1);
        assertThat(open()).isEmpty();
    }

    @Test
    void aCopyThatLacksItsEventTypeGoesOutOnceTheRouteSelectsItsEffect() throws Exception {
        reload("opened: 2020-01-01,", "events: [payment_intent.succeeded],");
        reconcileARowOf("A");
        assertThat(open()).hasSize(1);
        assertThat(gateway.receiver().orders("/orders")).isEmpty();

        reload("opened: 2020-01-01,", "events: ['effect:*'],");

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A", 1200L));
        assertThat(open()).isEmpty();
    }

    private void resolveTheHeldDelivery() throws Exception {
        String held = gateway.column("SELECT id FROM async_task WHERE wait_reason = 5")
                .getFirst();
        var result = gateway.command("deliveries", "resolve", held, "--reason", "booked in the shop");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).doesNotContain("rejected");
        settle();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plugin", "orders"})
    void aHeldCopyThatWasBookedByHandCountsInTheLedgerAndIsNotSent(String route) throws Exception {
        gateway.reload(config("opened: 2020-01-01,", "events: [payment_intent.succeeded],")
                .replace("route: orders", "route: " + route));
        reconcileARowOf("A");

        resolveTheHeldDelivery();
        reload("opened: 2020-01-01,", "");

        assertThat(gateway.ledgerSum()).isEqualTo(1200);
        assertThat(open()).isEmpty();
        assertThat(gateway.receiver().requests("/")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVeryOldPaymentThatWasBookedByHandCountsOnceAndIsNotSent(boolean wasDelivered) throws Exception {
        reload("", "");
        String payment = gateway.payment("A", 1200);
        if (wasDelivered) {
            send(payment);
        }
        long now = gateway.now().getEpochSecond();
        send(payment.replace("evt_A", "evt_old")
                .replaceAll("\"created\":\\d+", "\"created\":" + (now - 500 * 86_400L)));

        resolveTheHeldDelivery();
        send(payment.replace("evt_A", "evt_again"));

        assertThat(gateway.ledgerSum()).isEqualTo(1200);
        assertThat(open()).isEmpty();
        assertThat(gateway.receiver().requests("/")).hasSize(wasDelivered ? 1 : 0);
    }

    @Test
    void aReleasedCopyThatThePluginRefusesDoesNotBlockTheWebhook() throws Exception {
        gateway.reload(config("opened: 2020-01-01,", "").replace("route: orders", "route: plugin"));
        gateway.receiver().respond("/plugin", call -> Reply.of(call.body().contains("evt_A") ? 200 : 400));
        reconcileARowOf("A");
        String copy = gateway.column("SELECT id FROM async_task").getFirst();
        assertThat(gateway.command("deliveries", "release", "--reason", "the shop lacks it", copy)
                        .exit())
                .isZero();
        gateway.runUntilIdle();

        assertThat(gateway.stripe("shop", gateway.payment("A", 1200))).isEqualTo(200);
        gateway.runUntilIdle();

        assertThat(gateway.receiver().requests("/plugin"))
                .anyMatch(call -> call.body().contains("evt_A"));
    }

    @Test
    void aPluginNeedsNoOrderAndNoEventThatItsRouteExcludes() throws Exception {
        gateway.reload(config("", "").replace("route: orders", "route: plugin"));

        send(renewal("1", "cus_1"), """
            {"id":"evt_re","type":"refund.created","data":{"object":{"id":"re_1","object":"refund","payment_intent":"pi_1",\
            "amount":500,"currency":"usd","status":"succeeded"}}}\
            """);

        assertThat(gateway.receiver().requests("/plugin")).hasSize(1);
        assertThat(open()).isEmpty();
    }

    private String refund(String id, String type, String status) {
        String refund = StripeEvents.moneyBack(id, "refund", "A", 1200, status);
        return StripeEvents.event("evt_" + id + "_" + status, type, gateway.now(), refund);
    }

    @ParameterizedTest
    @CsvSource({"route: plugin, true", "route: plugin, false", "'route: orders, additional-routes: [plugin]', true"})
    void aRefundedCopyIsReportedAgainWhenItsRefundFails(String routes, boolean isRefundedAgain) throws Exception {
        gateway.reload(config("opened: 2020-01-01,", "")
                .replace("route: orders", routes)
                .replace("events: [\"!refund.*\"],", ""));
        reconcileARowOf("A");
        send(refund("re_1", "refund.created", "succeeded"));
        assertThat(gateway.ledger()).isEqualTo(Map.of("A", 0L));
        assertThat(open()).isEmpty();

        send(refund("re_1", "refund.failed", "failed"));
        assertThat(gateway.ledger()).isEqualTo(Map.of("A", 1200L));
        assertThat(open()).singleElement().asString().contains("copy-held", "pi_A of USD 12.00", "Refund it again");

        send(isRefundedAgain ? refund("re_2", "refund.created", "succeeded") : gateway.payment("A", 1200));
        assertThat(gateway.ledger()).isEqualTo(Map.of("A", isRefundedAgain ? 0L : 1200L));
        assertThat(open()).isEmpty();
        assertThat(gateway.receiver().requests("/plugin")).hasSize(3);
    }

    @Test
    void aFailedRefundOfACopyThatTheShopHasIsNotReported() throws Exception {
        gateway.reload(config("opened: 2020-01-01,", "").replace("route: orders", "route: plugin"));
        reconcileARowOf("A");
        gateway.post(
                "/api/v1/tasks/" + gateway.number("SELECT id FROM async_task") + "/shop-has-it",
                "{\"reason\":\"paid\"}");

        send(refund("re_1", "refund.created", "succeeded"));
        send(refund("re_1", "refund.failed", "failed"));

        assertThat(gateway.ledger()).isEqualTo(Map.of("A", 1200L));
        assertThat(open()).isEmpty();
    }

    /** A provider without event ids gives its webhook the id that the queried copy has. */
    @Test
    void aCopyThatWasBookedUnsentDoesNotUseUpItsWebhooksId() throws Exception {
        gateway.reload(config("opened: 2020-01-01,", "").replace("route: orders", "route: plugin"));
        reconcileARowOf("A");
        String id = gateway.column("SELECT event_id FROM async_task").getFirst();
        send(refund("re_1", "refund.created", "succeeded"));
        assertThat(gateway.ledger()).isEqualTo(Map.of("A", 0L));

        String webhook = gateway.payment("A", 1200).replace("evt_A", id);
        send(webhook, webhook);

        assertThat(gateway.receiver().requests("/plugin")).hasSize(1);
        assertThat(gateway.ledger()).isEqualTo(Map.of("A", 0L));
    }
}
