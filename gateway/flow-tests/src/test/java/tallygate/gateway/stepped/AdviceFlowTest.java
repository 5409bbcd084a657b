package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test does what a discrepancy advises, and then compares the receiver and the ledger with the provider. */
@Tag("slow")
@Tag("mysql")
class AdviceFlowTest {
    private final StringBuilder statement = new StringBuilder(
            "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id,payment_metadata[order_id]\n");

    /** What the provider holds for each order. */
    private final Map<String, Long> provider = new HashMap<>();

    private SteppedGateway gateway;
    private LocalDate day;
    private int sequence;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints:
              - { name: shop, provider: stripe, secrets: [SECRET], route: orders }
              - { name: other, provider: stripe, secrets: [SECRET], route: orders }
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            statements: { shop: { format: stripe, recover: never } }
            """);
        restartWithoutApprovals(Files.readString(gateway.configFile()));
        day = LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).plusDays(2);
        gateway.assumeSwitched().skip(Duration.ofDays(4));
    }

    private void restartWithoutApprovals(String written) throws Exception {
        Path config = gateway.configFile();
        Files.writeString(config, written.replace("server: {", "server: { management: { approvals: 'off' },"));
        gateway.restart().runUntilIdle();
        // Commands add a management section of their own to this file.
        Files.writeString(config, written);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource({"true,1", "true,2", "false,2"})
    void oneOfTwoPaymentsIsRefunded(boolean isLost, int refunded) throws Exception {
        send(pay(1, "A", 10_000));
        sendOrRequest(pay(2, "A", 10_000), isLost);
        assertThat(advice("paid-twice")).contains("Refund one of them");

        send(refund(1, refunded, "A", 10_000));

        assertEndsRight();
    }

    @ParameterizedTest
    @CsvSource({"1,true", "2,true", "1,false", "2,false"})
    void theRefundOfALaterDayEndsTheAdvice(int refunded, boolean isListed) throws Exception {
        post("statements/shop", "orderId,status,amount\nA,paid,100\n");
        send(pay(1, "A", 10_000));
        send(pay(2, "A", 10_000));
        reconcile();
        assertThat(open()).map(one -> one.path("kind").asText()).containsExactlyInAnyOrder("paid-twice", "amount-over");

        LocalDate paidOn = day;
        day = day.plusDays(1);
        statement.setLength(statement.indexOf("\n") + 1);
        send(refund(1, refunded, "A", 10_000));
        if (isListed) {
            reconcile();
        } else {
            post("statements/shop/" + paidOn + "/run", "{}");
        }
        day = paidOn;

        assertThat(open()).isEmpty();
        assertThat(isComplete()).isTrue();
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(provider);
    }

    @Test
    void theAdviceLastsWhileTheOrderHoldsMoreThanOnePayment() throws Exception {
        for (int payment = 1; payment <= 3; payment++) {
            send(pay(payment, "A", 10_000));
        }
        send(refund(1, 1, "A", 10_000));
        send(refund(2, 2, "A", 4000));
        reconcile();
        assertThat(advice("paid-twice"))
                .contains("transaction pi_2", "EUR 140.00 has been refunded, and EUR 160.00 remains");

        send(refund(3, 3, "A", 6000));

        assertEndsRight();
    }

    @Test
    void anAcceptedSecondPaymentStaysAcceptedAfterItsRefund() throws Exception {
        send(pay(1, "A", 10_000));
        sendOrRequest(pay(2, "A", 10_000), false);
        act("paid-twice", "resolve");

        send(refund(1, 2, "A", 10_000));

        assertEndsRight();
        assertThat(gateway.post("/api/v1/statements/shop/" + day + "/run", "{}").body())
                .contains("\"accepted\":1");
    }

    @Test
    void aCorrectionThatTheRouteLeavesOutIsBookedByHand() throws Exception {
        restartWithoutApprovals(Files.readString(gateway.configFile())
                .replace("orders: { handler", "orders: { events: ['effect:paid'], handler"));
        pay(1, "A", 10_000);
        send(paymentEvent(1, "B", 10_000));
        command("ledger assign " + gateway.number("SELECT MIN(id) FROM async_task") + " A");

        Map<String, Long> receiver = gateway.receiver().orders("/orders");
        Pattern.compile("EUR (\\S+) on order (\\w+)")
                .matcher(advice("correction-undelivered"))
                .results()
                .forEach(step -> receiver.merge(
                        step.group(2),
                        new BigDecimal(step.group(1)).movePointRight(2).longValueExact(),
                        Long::sum));
        receiver.values().removeIf(net -> net == 0);
        act("correction-undelivered", "resolve");
        reconcile();

        assertThat(receiver).isEqualTo(provider);
        assertThat(gateway.receiver().orders("/orders"))
                .as("nothing more was sent")
                .isEqualTo(Map.of("B", 10_000L));
        assertThat(open()).isEmpty();
    }

    @Test
    void aSecondPaymentIsRecoveredOnlyOnRequest() throws Exception {
        restartWithoutApprovals(Files.readString(gateway.configFile()).replace("recover: never", "recover: statement"));
        send(pay(1, "A", 10_000));
        pay(2, "A", 10_000);
        reconcile();

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A", 10_000L));
        assertThat(advice("callback-missing")).contains("before you refund anything", "only on request");
        assertThat(gateway.post("/api/v1/statements/shop/" + day + "/run", "{}").body())
                .contains("\"paid-twice\":1");

        act("callback-missing", "deliver");
        reconcile();
        assertThat(advice("paid-twice")).contains("Refund one of them");
        send(refund(1, 2, "A", 10_000));
        assertEndsRight();
    }

    @Test
    void aSecondPaymentThatWasAcceptedWithoutItsWebhookStaysAccepted() throws Exception {
        send(pay(1, "A", 3000));
        pay(2, "A", 7000);
        reconcile();
        // As version 0.6.0 reported it.
        gateway.execute("UPDATE discrepancy SET kind = 'paid-twice'");
        act("paid-twice", "resolve");

        reconcile();

        assertThat(open()).isEmpty();
        assertThat(isComplete()).isTrue();
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A", 3000L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPaymentOfAnOrderThatAnotherAccountHasCollectedIsRefunded(boolean isOwn) throws Exception {
        gateway.stripe("other", paymentEvent(9, "A", 10_000));
        gateway.runUntilIdle();
        provider.put("A", 10_000L);
        sendOrRequest(pay(1, "A", 10_000), true);
        assertThat(advice("paid-elsewhere")).contains("Refund one of them");

        if (isOwn) {
            send(refund(1, 1, "A", 10_000));
        } else {
            gateway.stripe(
                    "other",
                    event("refund.created", "'id':'re_9','object':'refund','amount':10000,'payment_intent':'pi_9'"));
            gateway.runUntilIdle();
            provider.merge("A", -10_000L, Long::sum);
        }

        assertEndsRight();
    }

    @ParameterizedTest
    @CsvSource({"cancelled,paid-after-close", "failed,order-failed"})
    void aPaymentOfAnEndedOrderIsRefunded(String status, String kind) throws Exception {
        post("statements/shop", "orderId,status,amount\nA," + status + ",100\n");
        sendOrRequest(pay(1, "A", 10_000), true);
        assertThat(advice(kind)).contains("refund it");

        send(refund(1, 1, "A", 10_000));

        assertEndsRight();
    }

    @Test
    void anExcessOverTheOrdersTotalIsRefunded() throws Exception {
        post("statements/shop", "orderId,status,amount\nA,paid,90\n");
        sendOrRequest(pay(1, "A", 10_000), false);
        assertThat(advice("amount-over")).contains("EUR 100.00 was paid, but its total is EUR 90.00", "refund it");

        send(refund(1, 1, "A", 400));
        reconcile();
        assertThat(advice("amount-over")).contains("EUR 96.00 remains");
        send(refund(2, 1, "A", 600));

        assertEndsRight();
    }

    @Test
    void anExcessThatTheReceiverNeverGotIsNotToBeRefunded() throws Exception {
        pay(1, "A", 10_000);
        sendOrRequest(paymentEvent(1, "A", 9000), false);

        assertThat(advice("amount-over")).contains("Check with the provider").doesNotContain("excess");
    }

    @Test
    void aFailedRefundIsTakenBackAndMadeAgain() throws Exception {
        send(pay(1, "A", 10_000));
        send(refund(1, 1, "A", 700));
        list("refund_failure,re_1", 1, "A", 700);
        reconcile();

        adjust("A", 7, quoted("refund-failed", "--kind refund-reversed --reference \\w+"));
        send(refund(2, 1, "A", 700));

        assertEndsRight();
    }

    @Test
    void aPaymentThatWasEnteredOnTheWrongOrderIsMovedWithItsRefund() throws Exception {
        pay(1, "A", 10_000);
        adjust("B", 100, "--kind paid --reference pi_1");
        send(refund(1, 1, "A", 700));
        reconcile();
        assertThat(isComplete()).isFalse();

        command(quoted("order-conflict", "ledger assign \\d+ A"));

        assertEndsRight();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRefundThatWasEnteredOnTheWrongOrderIsReplacedByItsRow(boolean isThatOrderPaid) throws Exception {
        send(pay(1, "A", 10_000));
        if (isThatOrderPaid) {
            send(pay(2, "B", 5000));
        }
        refund(1, 1, "A", 700);
        adjust("B", 7, "--kind refunded --reference re_1");
        reconcile();
        assertThat(isComplete()).isFalse();

        command(quoted("order-conflict", "ledger void \\d+"));
        reconcile();
        act("refund-unknown", "deliver");
        send(refund(2, 1, "A", 300));

        assertEndsRight();
    }

    @Test
    void anotherOrderNumberIsAcceptedOnceForAPaymentAndItsRefunds() throws Exception {
        pay(1, "A", 10_000);
        refund(1, 1, "A", 700);
        adjust("cart-1", 100, "--kind paid --reference pi_1");
        adjust("cart-1", 7, "--kind refunded --reference re_1");
        provider.put("cart-1", provider.remove("A"));
        reconcile();

        act("order-conflict", "resolve");

        assertEndsRight();
    }

    @Test
    void anAdjustmentWithoutAReferenceCountsOnce() throws Exception {
        send(pay(1, "A", 10_000));
        refund(1, 1, "A", 700);
        adjust("A", 7, "--kind refunded");
        reconcile();
        assertThat(advice("refund-unknown")).containsPattern("Adjustment \\d+ has the same amount");

        act("refund-unknown", "deliver");
        reconcile();
        act("booked-by-hand", "resolve");

        assertEndsRight();
    }

    @Test
    void anAnnouncedRefundIsEntered() throws Exception {
        send(pay(1, "A", 10_000));
        refund(1, 1, "A", 700);
        announceRefunds(700);
        assertThat(advice("unbooked-event")).contains("ledger adjust");

        adjust("A", 7, "--kind refunded --reference re_1");
        gateway.advance(Duration.ofMinutes(2));

        assertEndsRight();
    }

    @Test
    void aWaitingRefundAsksOneQuestionAndItsReleaseShowsTheAnswer() throws Exception {
        send(pay(1, "A", 5000));
        refund(1, 1, "A", 700);
        adjust("A", 7, "--kind refunded --reference re_1");
        send(refund(2, 1, "A", 1200));
        announceRefunds(1900);

        String printed = command("deliveries release " + quoted("booked-by-hand", "(?<=release delivery )\\d+"));

        assertThat(printed).contains("Another movement", "7.00", "12.00").doesNotContain("held because");
        gateway.advance(Duration.ofMinutes(2));
        assertEndsRight();
    }

    private void assertEndsRight() throws Exception {
        reconcile();
        for (var order : provider.entrySet()) {
            assertThat(gateway.number(
                            "SELECT SUM(delta_minor) FROM ledger_entry WHERE order_id = '" + order.getKey() + "'"))
                    .as(order.getKey())
                    .isEqualTo(order.getValue());
        }
        provider.values().removeIf(net -> net == 0);
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(provider);
        assertThat(open()).isEmpty();
        assertThat(isComplete()).isTrue();
    }

    private void sendOrRequest(String payment, boolean isLost) throws Exception {
        if (isLost) {
            reconcile();
            assertThat(advice("callback-missing")).contains("before you refund anything");
            act("callback-missing", "deliver");
            reconcile();
        } else {
            send(payment);
        }
        reconcile();
    }

    /** Moves the money at the provider, and returns the webhook. */
    private String pay(int payment, String order, long minor) {
        list("charge,ch_" + payment, payment, order, minor);
        return paymentEvent(payment, order, minor);
    }

    private String paymentEvent(int payment, String order, long minor) {
        return event(
                "payment_intent.succeeded",
                "'id':'pi_%d','object':'payment_intent','amount_received':%d,'metadata':{'order_id':'%s'}"
                        .formatted(payment, minor, order));
    }

    private String refund(int refund, int payment, String order, long minor) {
        list("refund,re_" + refund, payment, order, -minor);
        return event(
                "refund.created",
                "'id':'re_%d','object':'refund','amount':%d,'payment_intent':'pi_%d'"
                        .formatted(refund, minor, payment));
    }

    private void announceRefunds(long total) throws Exception {
        send(event(
                "charge.refunded",
                "'id':'ch_1','object':'charge','captured':true,'payment_intent':'pi_1','amount_refunded':" + total));
        gateway.advance(Duration.ofMinutes(2));
    }

    private void list(String categoryAndId, int payment, String order, long minor) {
        provider.merge(order, minor, Long::sum);
        statement.append("txn_%1$d,%2$s 10:%1$02d:00,eur,%3$s,0,%3$s,%4$s,pi_%5$d,%6$s\n"
                .formatted(++sequence, day, BigDecimal.valueOf(minor, 2), categoryAndId, payment, order));
    }

    private String event(String type, String fields) {
        long time = day.atTime(10, sequence).toEpochSecond(ZoneOffset.UTC);
        return "{'id':'evt_%d','type':'%s','livemode':true,'created':%d,'data':{'object':{'status':'succeeded','currency':'eur',%s}}}"
                .formatted(++sequence, type, time, fields)
                .replace('\'', '"');
    }

    private void send(String event) throws Exception {
        assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        gateway.runUntilIdle();
    }

    private void adjust(String order, int euros, String options) throws Exception {
        command("ledger adjust --endpoint shop --currency EUR --order %s --amount %d --at %s %s"
                .formatted(order, euros, day, options));
    }

    private String command(String line) throws Exception {
        var result = gateway.command((line + " --reason advised").split(" "));
        assertThat(result.exit()).as(result.err()).isZero();
        gateway.advance(Duration.ofSeconds(15));
        return result.out();
    }

    private void reconcile() {
        post("statements/shop/" + day, statement.toString());
        post("statements/shop/" + day + "/run", "{}");
        gateway.runUntilIdle();
    }

    private List<JsonNode> open() {
        return gateway.get("/api/v1/discrepancies?status=open")
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    private JsonNode only(String kind) {
        List<JsonNode> open = open();
        assertThat(open).as("%s", open).map(one -> one.path("kind").asText()).containsExactly(kind);
        return open.getFirst();
    }

    private String advice(String kind) {
        return only(kind).path("detail").asText();
    }

    private String quoted(String kind, String pattern) {
        var found = Pattern.compile(pattern).matcher(advice(kind));
        assertThat(found.find()).as(advice(kind)).isTrue();
        return found.group();
    }

    private void act(String kind, String action) {
        JsonNode one = only(kind);
        post(
                "discrepancies/" + one.path("id").asText() + "/" + action,
                "{\"version\":" + one.path("version") + ",\"reason\":\"advised\"}");
        gateway.advance(Duration.ofSeconds(15));
    }

    private boolean isComplete() {
        return gateway.get("/api/v1/books/shop?from=" + day)
                .json()
                .path("complete")
                .asBoolean();
    }

    private void post(String path, String body) {
        SteppedGateway.Response response = gateway.post("/api/v1/" + path, body);
        assertThat(response.status()).as(response.body()).isBetween(200, 202);
    }
}
