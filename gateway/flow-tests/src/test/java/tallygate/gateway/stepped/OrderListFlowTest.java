package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.imitation.StripeEvents;

/** The shop's order list against the payments of order A. */
@Tag("slow")
@Tag("mysql")
class OrderListFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
        statements: { shop: { format: stripe, recover: never } }
        """;

    private static final String ACTIVITY =
            "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id,payment_metadata[order_id]\n";

    private SteppedGateway gateway;
    private LocalDate first;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        gateway.assumeSwitched();
        first = LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).plusDays(5);
        gateway.skip(Duration.ofDays(10));
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource({"Cancelled,paid-after-close", "Failed,order-failed", "On hold,effect-missing"})
    void anUnpaidOrderAgreesOnceItsPaymentIsRefundedInFull(String status, String kind) throws Exception {
        list(status, "45.00", 0);
        pay(0, 4500, "45.00", "eur");
        refund(1, 4499);
        run(0);
        assertThat(openKinds()).containsExactly(kind);

        refund(2, 1);
        run(2);

        assertThat(openKinds()).isEmpty();
        assertThat(isComplete(0)).isTrue();
    }

    @Test
    void aRefundWithoutItsWebhookIsReportedOnce() throws Exception {
        list("Cancelled", "45.00", 0);
        pay(0, 4500, "45.00", "eur");

        upload(ACTIVITY + "txn_r," + first.plusDays(1) + " 10:00:00,eur,-45.00,0,-45.00,refund,re_1,pi_0,A\n");
        run(1);

        assertThat(openKinds()).containsExactly("refund-unknown");
    }

    @ParameterizedTest
    @CsvSource({"Cancelled,paid-after-close", "Failed,order-failed", "On hold,effect-missing", "Completed,amount-over"})
    void aListCountsThroughItsLastDayAndUntilItIsRemoved(String status, String kind) throws Exception {
        list(status, "40.00", 1);
        pay(2, 4500, "45.00", "eur");
        assertThat(openKinds()).isEmpty();

        String later = list(status, status.equals("Completed") ? "40.00" : "45.00", 2);
        run(2);
        assertThat(openKinds()).containsExactly(kind);

        remove(later);
        assertThat(openKinds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"open,45,effect-missing", "paid,145,order-unpaid", "paid,40,amount-over"})
    void removingAListResolvesItsDiscrepanciesOnOtherDays(String status, int total, String kind) throws Exception {
        String undated = upload("orderId,status,amount\nA," + status + "," + total + "\n");
        pay(0, 4500, "45.00", "eur");
        assertThat(openKinds()).containsExactly(kind);

        remove(undated);

        assertThat(openKinds()).isEmpty();
        assertThat(isComplete(0)).isTrue();
    }

    @Test
    void anOrderWithoutAPaidDateExtendsTheListByItsOwnDate() throws Exception {
        upload("Order,Status,Paid Date,Order Date\nB,cancelled,%1$s 09:00,%1$s 09:00\nA,pending,,%2$s 09:00\n"
                .formatted(first, first.plusDays(1)));
        pay(1, 4500, "45.00", "eur");

        assertThat(openKinds()).containsExactly("effect-missing");
    }

    @Test
    void theRestOfAnOrderMayBePaidAfterTheList() throws Exception {
        list("Partially paid", "45.00", 0);
        pay(0, 1500, "15.00", "eur");
        pay(2, 3000, "30.00", "eur");
        run(0);

        assertThat(openKinds()).isEmpty();
        assertThat(isComplete(0)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "Total,45,45.00,eur,''",
        "Total,145.00,45.00,eur,order-unpaid",
        "Total,44.99,45.00,eur,amount-over",
        "Total,4500.00,4500,jpy,''",
        "Total,4501,4500,jpy,order-unpaid",
        "Total,4.500,4.500,kwd,''",
        "amountMinor,4500,45.00,eur,''",
        "amountMinor,4501,45.00,eur,order-unpaid"
    })
    void aTotalWithoutACurrencyIsInThatOfThePayment(
            String column, String total, String paid, String currency, String kind) throws Exception {
        upload("orderId,status," + column + "\nA,paid," + total + "\n");
        pay(0, 4500, paid, currency);

        assertThat(String.join(" ", openKinds())).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({"120.00,'',EUR 120.00", "120.00,EUR,EUR 120.00", "100.00,USD,cannot be compared"})
    void anAcceptedDifferenceFromTheTotalLetsTheDayClose(String total, String currency, String detail)
            throws Exception {
        upload("orderId,status,amount,currency,paidAt\nA,paid,%s,%s,%s 09:00\n".formatted(total, currency, first));
        pay(0, 10_000, "100.00", "eur");
        assertThat(openKinds()).containsExactly("order-unpaid");
        assertThat(openField("detail")).contains(detail, "EUR 100.00");
        assertThat(isComplete(0)).isFalse();

        accept();
        run(0);
        assertThat(isComplete(0)).isTrue();
        post("books/shop/close?from=" + first, "{}");
    }

    @Test
    void aDayNamesTheOrderThatItWaitsFor() throws Exception {
        list("Partially paid", "45.00", 0);
        pay(0, 1500, "15.00", "eur");
        assertThat(gateway.get("/api/v1/books/shop?from=" + first).body())
                .contains("Order A is partly paid", "order list");
    }

    @ParameterizedTest
    @CsvSource({"Partially paid", "Completed"})
    void aPartPaymentWithoutItsWebhookIsReported(String status) {
        list(status, "45.00", 0);
        upload(ACTIVITY + "txn_0," + first + " 10:00:00,eur,15.00,0,15.00,charge,ch_0,pi_0,A\n");
        run(0);
        assertThat(openKinds()).containsExactly("callback-missing");
    }

    @ParameterizedTest
    @CsvSource({"Cancelled", "Failed", "On hold"})
    void anUnpaidOrderSaysWhatRemainsOfItsPayment(String status) throws Exception {
        list(status, "100.00", 0);
        pay(0, 10_000, "100.00", "eur");
        refund(1, 1000);
        run(1);
        assertThat(openField("detail")).contains("EUR 90.00 remains").doesNotContain("after");
    }

    @ParameterizedTest
    @CsvSource({"amount,50,50.00", "amount,4.125,4.125", "amountMinor,5000,5000 minor units"})
    void anOrderWithoutAPaymentShowsItsListedTotal(String column, String total, String shown) throws Exception {
        upload("orderId,status,%s,paidAt\nA,paid,%s,%s 09:00\n".formatted(column, total, first));
        upload(ACTIVITY + "txn_0," + first + " 10:00:00,eur,-1.00,0,-1.00,fee,,,\n");
        run(0);
        assertThat(openField("detail")).contains(shown);
        accept();
        assertThat(gateway.get("/api/v1/books/shop/export?format=csv&sheet=accepted&from=" + first)
                        .body())
                .contains("," + shown + ",");
    }

    private String openField(String name) {
        return gateway.get("/api/v1/discrepancies?status=open")
                .json()
                .findPath(name)
                .asText();
    }

    private void accept() {
        post(
                "discrepancies/" + openField("id") + "/resolve",
                "{\"version\":" + openField("version") + ",\"reason\":\"agreed\"}");
    }

    /** Order A is of the first day, and another order of the last. */
    private String list(String status, String total, int lastDay) {
        return upload("Order Number,Order Status,Order Date,Order Total\nA,%s,%s 09:00,%s\nB,Cancelled,%s 09:00,1.00\n"
                .formatted(status, first, total, first.plusDays(lastDay)));
    }

    /** Sends the webhook, and reconciles a statement with its row. */
    private void pay(int day, int minor, String major, String currency) throws Exception {
        send("payment_intent.succeeded", day, """
            "id":"pi_%d","object":"payment_intent","amount_received":%d,"currency":"%s","metadata":{"order_id":"A"}\
            """.formatted(day, minor, currency));
        upload(ACTIVITY
                + "txn_%1$d,%2$s 10:00:00,%3$s,%4$s,0,%4$s,charge,ch_%1$d,pi_%1$d,A\n"
                        .formatted(day, first.plusDays(day), currency, major));
        run(day);
    }

    private void refund(int day, int minor) throws Exception {
        send("refund.created", day, """
            "id":"re_%d","object":"refund","amount":%d,"currency":"eur","payment_intent":"pi_0"\
            """.formatted(day, minor));
    }

    private void send(String type, int day, String fields) throws Exception {
        var created = first.plusDays(day).atTime(10, 0).toInstant(ZoneOffset.UTC);
        String event = StripeEvents.liveEvent("evt_" + day, type, created, "\"status\":\"succeeded\"," + fields);
        assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        gateway.runUntilIdle();
    }

    /** Returns the file's digest. */
    private String upload(String content) {
        return post("statements/shop", content).path("sha256").asText();
    }

    private void remove(String sha256) {
        post("statement-files/shop/" + sha256 + "/remove", "{\"reason\":\"wrong file\"}");
    }

    private void run(int day) {
        post("statements/shop/" + first.plusDays(day) + "/run", "{}");
    }

    private JsonNode post(String path, String body) {
        SteppedGateway.Response response = gateway.post("/api/v1/" + path, body);
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        return response.json();
    }

    private boolean isComplete(int day) {
        return gateway.get("/api/v1/books/shop?from=" + first.plusDays(day))
                .json()
                .path("complete")
                .asBoolean();
    }

    private List<String> openKinds() {
        return gateway.get("/api/v1/discrepancies?status=open").json().findValuesAsText("kind");
    }
}
