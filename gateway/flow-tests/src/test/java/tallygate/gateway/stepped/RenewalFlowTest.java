package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.task.TaskId;

/** A Stripe subscription whose order only its Checkout names. */
@Tag("slow")
@Tag("mysql")
class RenewalFlowTest {
    private static final String SESSION = "/v1/checkout/sessions?subscription=sub_old";
    private static final String WITH_KEY = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders, api-key: rk_live_1, api-url: RECEIVER }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
        """;

    private SteppedGateway gateway;
    private int events;
    private String subscription = "sub_1";

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders, additional-routes: [renewals] }]
            routes:
              orders: { handler: { kind: http, url: "RECEIVER/orders" } }
              renewals: { select: "payload.data.object.metadata.order_id == 'B-2'", handler: { kind: http, url: "RECEIVER/renewals" } }
            statements: { shop: { format: stripe } }
            """);
        gateway.advance(Duration.ofSeconds(5));
        send(
                "checkout.session.completed",
                "'id':'cs_1','client_reference_id':'A-1','invoice':'in_1','subscription':'sub_1'");
        pay(1, "");
    }

    @AfterEach
    void stop() throws Exception {
        try (var closing = gateway) {
            assertThat(closing.command("ledger", "verify").exit()).isZero();
        }
    }

    private void send(String type, String fields) throws Exception {
        String json =
                "{'id':'evt_%d','type':'%s','created':%d,'data':{'object':{'currency':'eur','customer':'cus_1',%s}}}"
                        .formatted(++events, type, gateway.now().getEpochSecond(), fields);
        assertThat(gateway.stripe("shop", json.replace('\'', '"'))).isEqualTo(200);
    }

    private void invoice(int period) throws Exception {
        send(
                "invoice.paid",
                "'id':'in_%1$d','payment_intent':'pi_%1$d','subscription':'%2$s','status':'paid','amount_paid':500"
                        .formatted(period, subscription));
    }

    private void pay(int period, String order) throws Exception {
        send(
                "payment_intent.succeeded",
                "'id':'pi_%1$d','latest_charge':'ch_%1$d','amount_received':500,'metadata':{'order_id':'%2$s'}"
                        .formatted(period, order));
        invoice(period);
        gateway.advance(Duration.ofMinutes(1));
    }

    @Test
    void eachPeriodHasItsOwnOrderRouteAndStatementRow() throws Exception {
        pay(2, "B-2");
        gateway.restart();
        pay(3, "");
        var csv = new StringBuilder(
                "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id\n");
        for (int period = 3; period > 0; period--) {
            csv.append("txn_%1$d,%2$s,eur,5.00,0,5.00,charge,ch_%1$d\n"
                    .formatted(period, gateway.now().toString().substring(0, 19).replace('T', ' ')));
        }
        Path file = Files.writeString(gateway.configFile().resolveSibling("balance.csv"), csv);
        gateway.command("reconcile", "run", "--account", "shop", file.toString());

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A-1", 1000L, "B-2", 500L));
        assertThat(gateway.receiver().orders("/renewals")).isEqualTo(Map.of("B-2", 500L));
        assertThat(gateway.column("SELECT CONCAT(r.txn, ' ', t.provider_txn_id) FROM statement_row r JOIN async_task t"
                        + " ON t.id = r.task_id"))
                .containsExactlyInAnyOrder("ch_1 pi_1", "ch_2 pi_2", "ch_3 pi_3");
        assertThat(gateway.column("SELECT detail FROM discrepancy")).isEmpty();
    }

    @Test
    void anEarlierPeriodDoesNotExplainAnInvoiceWhosePaymentIsMissing() throws Exception {
        invoice(2);
        gateway.advance(Duration.ofMinutes(2));
        assertThat(gateway.column("SELECT CONCAT(kind, ' ', biz_id) FROM discrepancy"))
                .containsExactly("unbooked-event A-1");
    }

    @Test
    void eachPeriodIsListedFoundAndMovedAlone() throws Exception {
        pay(2, "");
        pay(3, "");
        var second = new TaskId(
                gateway.number("SELECT id FROM async_task WHERE source = 'shop' AND provider_txn_id = 'pi_2'"));
        gateway.stores()
                .approvals(false)
                .request(new OperatorAction.AssignOrder(second, "C-3"), new Actor("operator", "cli"), "another plan");
        gateway.advance(Duration.ofMinutes(1));

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A-1", 1000L, "C-3", 500L));
        assertThat(listed("")).containsExactly("A-1", "C-3", "A-1");
        assertThat(listed("?q=cus_1")).containsExactly("A-1", "C-3", "A-1");
        assertThat(listed("?q=cus_1&limit=1")).hasSize(1);
        assertThat(listed("?q=ch_2")).containsExactly("C-3");
    }

    private void assign(int period, String order) throws Exception {
        var task = new TaskId(gateway.number(
                "SELECT MIN(id) FROM async_task WHERE source = 'shop' AND provider_txn_id = 'pi_" + period + "'"));
        gateway.stores()
                .approvals(false)
                .request(new OperatorAction.AssignOrder(task, order), new Actor("operator", "cli"), "another plan");
        gateway.advance(Duration.ofMinutes(1));
    }

    private void knows(String path, String json) {
        gateway.receiver().respond(path, _ -> Reply.json(json.replace('\'', '"')));
    }

    private void requireOrders() {
        gateway.receiver()
                .respond(
                        "/orders",
                        call -> Reply.of(
                                call.json().has("effect")
                                                && call.json()
                                                        .path("bizId")
                                                        .asText()
                                                        .isEmpty()
                                        ? 425
                                        : 204));
    }

    /** Continues with a subscription whose Checkout only the API has. */
    private void olderSubscription(String checkoutOrder, String invoiceOrder) throws Exception {
        subscription = "sub_old";
        knows("/v1/", "{'data':[]}");
        knows("/v1/payment_intents/", "{'id':'pi_2'}");
        knows(
                "/v1/invoice_payments",
                "{'data':[{'invoice':{'parent':{'subscription_details':{'subscription':'sub_old','metadata':{'order_id':'%s'}}}}}]}"
                        .formatted(invoiceOrder));
        knows(
                SESSION,
                "{'data':[{'id':'cs_0','subscription':'sub_old','metadata':{'order_id':'%s'}}]}"
                        .formatted(checkoutOrder));
        gateway.reload(WITH_KEY);
    }

    @Test
    void anOlderSubscriptionIsLookedUpOnceWhenTheReceiverAsks() throws Exception {
        olderSubscription("O-1", "");
        pay(2, "");
        assertThat(gateway.receiver().requests(SESSION)).isEmpty();

        requireOrders();
        pay(3, "");
        gateway.restart();
        pay(4, "");

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A-1", 500L, "O-1", 1500L));
        assertThat(gateway.receiver().requests(SESSION)).hasSize(1);
    }

    @Test
    void theOrderOfAnInvoiceOutranksThatOfTheCheckout() throws Exception {
        olderSubscription("O-1", "I-1");
        requireOrders();
        pay(2, "");

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A-1", 500L, "I-1", 500L));
    }

    /** Refunds a payment that is older than the gateway. Its invoice has these fields in the API. */
    private void refundOlder(String payment, String invoice) throws Exception {
        knows("/v1/invoice_payments", "{'data':[{'id':'inpay_1','invoice':{%s}}]}".formatted(invoice));
        send(
                "refund.created",
                "'id':'re_%1$s','object':'refund','status':'succeeded','payment_intent':'pi_%1$s','amount':200"
                        .formatted(payment));
        gateway.advance(Duration.ofSeconds(5));
    }

    @Test
    void aRefundTakesTheOrderThatTheWebhooksOfItsPaymentWouldHaveGiven() throws Exception {
        olderSubscription("", "");
        knows(
                SESSION,
                "{'data':[{'id':'cs_0','subscription':'sub_old','invoice':'in_0','client_reference_id':'O-1'}]}");
        refundOlder("own", "'id':'in_7','subscription':'sub_old','metadata':{'order_id':'I-7'}");
        refundOlder(
                "newer",
                "'id':'in_8','parent':{'subscription_details':{'subscription':'sub_old'}},'metadata':{'orderId':'I-8'}");
        refundOlder("single", "'id':'in_9','metadata':{'order_id':'I-9'}");
        // The first invoice and the Checkout are one payment, where client_reference_id ranks before orderId.
        refundOlder("first", "'id':'in_0','subscription':'sub_old','metadata':{'orderId':'I-0'}");
        refundOlder("plain", "'id':'in_6','subscription':'sub_old'");

        assertThat(gateway.receiver().orders("/orders"))
                .isEqualTo(Map.of("A-1", 500L, "I-7", -200L, "I-8", -200L, "I-9", -200L, "O-1", -400L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"metadata.cart", "/data/object/metadata/cart"})
    void theOrderFieldIsReadFromAFetchedInvoice(String field) throws Exception {
        olderSubscription("", "");
        knows(SESSION, "{'data':[{'id':'cs_0','subscription':'sub_old','metadata':{'cart':'O-1'}}]}");
        gateway.reload(WITH_KEY.replace("route:", "order-field: " + field + ", route:"));
        refundOlder("own", "'id':'in_7','subscription':'sub_old','metadata':{'cart':'I-7'}");
        refundOlder("plain", "'id':'in_6','subscription':'sub_old'");

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A-1", 500L, "I-7", -200L, "O-1", -200L));
    }

    @Test
    void oneAssignmentServesASubscriptionThatHasNoOrderAnywhere() throws Exception {
        olderSubscription("", "");
        requireOrders();
        pay(2, "");
        gateway.advance(Duration.ofMinutes(20));
        assertThat(gateway.receiver().requests(SESSION)).hasSize(1);

        pay(3, "");
        assign(2, "O-1");
        pay(4, "");

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A-1", 500L, "O-1", 1500L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"C-3", "N-5"})
    void anOrderNamedAfterAnAssignmentWasCarriedOverIsReported(String decided) throws Exception {
        assign(1, "C-3");
        pay(2, "");
        send(
                "invoice.payment_succeeded",
                "'id':'in_2','payment_intent':'pi_2','subscription':'sub_1','status':'paid','amount_paid':500,'metadata':{'order_id':'N-5'}");
        gateway.advance(Duration.ofMinutes(1));

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("C-3", 1000L));
        assertThat(gateway.column("SELECT detail FROM discrepancy WHERE kind = 'order-conflict'"))
                .singleElement()
                .asString()
                .contains("earlier period", "C-3", "N-5");

        assign(2, decided);

        assertThat(gateway.receiver().orders("/orders"))
                .isEqualTo(decided.equals("C-3") ? Map.of("C-3", 1000L) : Map.of("C-3", 500L, "N-5", 500L));
        assertThat(gateway.column("SELECT detail FROM discrepancy WHERE resolved_at IS NULL"))
                .isEmpty();
    }

    @Test
    void anAssignmentCarriesOverButMovesNoOtherPeriod() throws Exception {
        pay(2, "");
        assign(1, "C-3");
        pay(3, "");
        pay(4, "B-2");
        assign(1, "D-4");
        pay(5, "");
        send("invoice.payment_failed", "'id':'in_6','subscription':'sub_1'");
        send("customer.subscription.deleted", "'id':'sub_1'");
        gateway.advance(Duration.ofMinutes(1));

        assertThat(gateway.receiver().orders("/orders"))
                .isEqualTo(Map.of("A-1", 500L, "B-2", 500L, "C-3", 500L, "D-4", 1000L));
        assertThat(gateway.column(
                        "SELECT biz_id FROM async_task WHERE source = 'shop' AND provider_txn_id IN ('in_6', 'sub_1')"))
                .containsExactly("D-4", "D-4");
        // A rebuild reads the assignment from the task.
        var third = new TaskId(
                gateway.number("SELECT id FROM async_task WHERE source = 'shop' AND provider_txn_id = 'pi_3'"));
        assertThat(gateway.stores()
                        .admin()
                        .find(third)
                        .orElseThrow()
                        .payment()
                        .ledger()
                        .assignedOrder())
                .isEqualTo("C-3");
        assertThat(gateway.column("SELECT detail FROM discrepancy")).isEmpty();
    }

    private List<String> listed(String query) {
        return gateway.get("/api/v1/payments" + query).json().findValuesAsText("orderId");
    }
}
