package tallygate.gateway.stepped;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.stepped.EarlierRows.REJECT_HELD;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.task.PaymentFlag;
import tallygate.imitation.AlipayMessages;

/** The books of an Alipay shop under {@code format: original}. It responds {@code failure} to {@code TRADE_CLOSED}. */
@Tag("slow")
@Tag("mysql")
class AlipayShopFlowTest {
    private static final String LACKS_TYPE =
            "recovered without its webhook's event type: release it if the route should get it";
    private static final AlipayMessages ALIPAY = AlipayMessages.withNewKey();

    private final StringBuilder rows = new StringBuilder();
    private SteppedGateway gateway;
    private LocalDate day;
    private int notices;

    private static String config() {
        return """
            endpoints:
              - { name: shop, provider: alipay, public-key: "%s", environment: live, opened: 2020-01-01, route: plugin,
                  additional-routes: [books] }
            routes:
              plugin: { handler: { kind: http, url: RECEIVER/plugin, format: original }, retry: { schedule: [1s] } }
              books: { events: ["effect:*"], handler: { kind: http, url: RECEIVER/books } }
            statements: { shop: { format: alipay, recover: statement } }
            """.formatted(ALIPAY.publicKey());
    }

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, config());
        day = LocalDate.ofInstant(gateway.runUntilIdle().now(), ZoneOffset.UTC).minusDays(3);
        gateway.receiver()
                .respond(
                        "/plugin",
                        call -> new Reply(
                                200,
                                Map.of(),
                                call.body().contains("TRADE_SUCCESS")
                                                && !call.body().contains("unknown")
                                        ? "success"
                                        : "failure"));
    }

    @AfterEach
    void stop() throws Exception {
        try (var closing = gateway) {
            assertThat(closing.command("ledger", "verify").exit()).isZero();
        }
    }

    private void notify(String order, String status, Map<String, String> more) throws Exception {
        var fields = new TreeMap<>(more);
        fields.put("trade_status", status);
        String body = ALIPAY.notification("n" + ++notices, gateway.now(), "2026" + order, order, "50.00", fields);
        var response = gateway.webhook("/callbacks/shop", AlipayMessages.HEADERS, body.getBytes(UTF_8));
        assertThat(response.body()).isEqualTo("success");
        gateway.runUntilIdle();
    }

    private void listPayment(String order) {
        rows.append("2026%1$s,%1$s,交易,%2$s 10:00:00,50.00,50.00,\n".formatted(order, day));
    }

    private void listRefund(String order, int yuan) {
        rows.append("2026%1$s,%1$s,退款,%2$s 11:00:00,-%3$d.00,-%3$d.00,R%1$s\n".formatted(order, day, yuan));
    }

    private void pay(String order) throws Exception {
        listPayment(order);
        notify(order, "TRADE_SUCCESS", Map.of("gmt_payment", day + " 10:00:00"));
    }

    private void notifyRefund(String order, String status, int yuan) throws Exception {
        notify(
                order,
                status,
                Map.of(
                        "gmt_payment", day + " 10:00:00",
                        "gmt_refund", day + " 11:00:00.320",
                        "out_biz_no", "R" + order,
                        "refund_fee", yuan + ".00"));
    }

    private void importBill() {
        var response = gateway.post(
                "/api/v1/statements/shop/" + day + "?name=bill.csv",
                "#支付宝业务明细查询\n#业务明细列表\n支付宝交易号,商户订单号,业务类型,完成时间,订单金额（元）,商家实收（元）,退款批次号/请求号\n" + rows + "#业务明细列表结束\n");
        assertThat(response.status()).as(response.body()).isBetween(200, 204);
        rows.setLength(0);
    }

    /** The second run finds what the first has recovered. Meanwhile even an idle node reports what is held. */
    private JsonNode reconcile() {
        gateway.advance(Duration.ofSeconds(30));
        gateway.post("/api/v1/statements/shop/" + day + "/run", "{}");
        gateway.advance(Duration.ofMinutes(2));
        return gateway.post("/api/v1/statements/shop/" + day + "/run", "{}").json();
    }

    private void assertCompleteWithNet(long minor) throws Exception {
        JsonNode run = reconcile();
        assertThat(open()).isEmpty();
        assertThat(run.path("complete").asBoolean()).as(run.toString()).isTrue();
        assertThat(gateway.ledgerSum()).isEqualTo(minor);
    }

    private List<JsonNode> open() {
        return gateway.get("/api/v1/discrepancies?status=open")
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    private void accept() {
        decide("resolve");
    }

    private void decide(String verb) {
        decide(open().getFirst(), verb);
    }

    private void decide(JsonNode report, String verb) {
        var response = gateway.post(
                "/api/v1/discrepancies/" + report.path("id").asText() + "/" + verb,
                "{\"version\":" + report.path("version") + ",\"reason\":\"seen\"}");
        assertThat(response.status()).as(response.body()).isBetween(200, 204);
    }

    @Test
    void aFullRefundWithoutANotificationIsBookedAndReachesOnlyRoutesWithEnvelopes() throws Exception {
        pay("A");
        listRefund("A", 50);
        importBill();

        assertCompleteWithNet(0);
        assertThat(gateway.receiver().requests("/plugin")).hasSize(1);
        assertThat(gateway.receiver().requests("/books"))
                .extracting(StubReceiver.Request::key)
                .containsExactly("shop:paid:2026A", "shop:refunded:2026A:RA");
    }

    @Test
    void aNotificationThatComesAfterItsRefundWasRecoveredIsForwardedAndNotBookedAgain() throws Exception {
        pay("A");
        listRefund("A", 10);
        importBill();
        assertCompleteWithNet(4000);

        notifyRefund("A", "TRADE_SUCCESS", 10);

        assertCompleteWithNet(4000);
        assertThat(gateway.receiver().requests("/plugin")).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void aVoidIsNotUndoneWhileTheShopIsSaidToHaveItsMoney(String notice) throws Exception {
        gateway.writeConfig("""
            approvals: off
            endpoints: [{ name: shop, provider: alipay, public-key: "%s", environment: live, opened: 2020-01-01, route: books }]
            routes: { books: { handler: { kind: http, url: RECEIVER/books } } }
            statements: { shop: { format: alipay, recover: never } }
            """.formatted(ALIPAY.publicKey()));
        gateway.restart();
        pay("A");
        notifyRefund("A", "TRADE_SUCCESS", 10);
        listRefund("A", 10);
        String task = gateway.column("SELECT id FROM async_task WHERE event_id = '" + notice + "'")
                .getFirst();
        assertThat(gateway.command("ledger", "void", task, "--reason", "a mistake")
                        .exit())
                .isZero();
        importBill();
        reconcile();
        String kind = notice.equals("n1") ? "callback-missing" : "refund-unknown";
        JsonNode report = open().stream()
                .filter(one -> one.path("kind").asText().equals(kind))
                .findFirst()
                .orElseThrow();
        decide(report, "resolve");
        int delivered = gateway.receiver().requests("/books").size();
        String[] undo = {"ledger", "adjust", "--undo-void", task, "--reason", "it was genuine"};

        assertThat(gateway.command(undo).err()).contains("take that answer back");
        gateway.advance(Duration.ofSeconds(10));
        assertThat(gateway.receiver().requests("/books")).hasSize(delivered);

        decide(
                gateway.get("/api/v1/discrepancies/" + report.path("id").asText())
                        .json(),
                "reopen");
        assertThat(gateway.command(undo).err()).isEmpty();
        assertCompleteWithNet(4000);
        assertThat(gateway.receiver().orders("/books")).isEqualTo(Map.of("A", 4000L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"untouched", "held for its type", "accepted"})
    void aRefundThatAnEarlierVersionHoldsEnds(String history) throws Exception {
        String copy = holdRefundAsBefore();
        assertThat(open()).hasSize(1);
        if (history.equals("accepted")) {
            accept();
        } else if (history.equals("held for its type")) {
            gateway.execute("UPDATE async_task SET last_error_sentence = NULL, last_error = \"%s\" WHERE id = %s"
                    .formatted(LACKS_TYPE, copy));
        }

        upgrade();

        assertCompleteWithNet(0);
        assertThat(gateway.receiver().requests("/plugin")).hasSize(1);
        notifyRefund("A", "TRADE_CLOSED", 50);
        assertCompleteWithNet(0);
        assertThat(gateway.receiver().requests("/plugin"))
                .anyMatch(call -> call.body().contains("TRADE_CLOSED"));
    }

    @Test
    void aRefundThatWasReleasedAndRefusedHoldsNoDay() throws Exception {
        post("/api/v1/tasks/" + holdRefundAsBefore() + "/release");

        upgrade();

        assertCompleteWithNet(0);
    }

    @Test
    void aRefundThatAnEarlierVersionRejectedIsBookedOnRequest() throws Exception {
        gateway.execute(REJECT_HELD + holdRefundAsBefore());
        upgrade();
        reconcile();

        decide("deliver");

        assertCompleteWithNet(0);
        assertThat(gateway.receiver().requests("/plugin")).hasSize(1);
    }

    private void post(String path) {
        var response = gateway.post(path, "{\"reason\":\"seen\"}");
        assertThat(response.status()).as(response.body()).isEqualTo(200);
    }

    /** Up to 0.8.0, a recovered refund could be held for a plugin. Now only a route with type patterns holds one. Returns the copy's id. */
    private String holdRefundAsBefore() throws Exception {
        gateway.reload(config().replace("additional-routes: [books]", "additional-routes: []"));
        pay("A");
        listRefund("A", 50);
        importBill();
        gateway.reload("""
            endpoints: [{ name: shop, provider: wechatpay-v2, secrets: [0123456789abcdef0123456789abcdef],
                          environment: live, opened: 2020-01-01, route: plugin }]
            routes: { plugin: { events: ["REFUND.*"], handler: { kind: http, url: RECEIVER/plugin } } }
            statements: { shop: { format: alipay, recover: statement } }
            """);
        reconcile();
        String copy = gateway.column("SELECT id FROM async_task WHERE last_error = \"" + LACKS_TYPE + "\"")
                .getFirst();
        gateway.execute(
                "UPDATE async_task SET payment_flags = payment_flags | %d, last_error_sentence = NULL, last_error = '%s' WHERE id = %s"
                        .formatted(
                                PaymentFlag.ORIGINAL_FORMAT.bit(),
                                "recovered by reconciliation, but this route needs the original callback",
                                copy));
        return copy;
    }

    private void upgrade() throws Exception {
        gateway.execute("UPDATE async_task SET provider = 'alipay'");
        gateway.writeConfig(config());
        Files.writeString(
                gateway.configFile(),
                Files.readString(gateway.configFile())
                        .replace("server: {", "server: { management: { approvals: 'off' },"));
        gateway.restart();
        // Commands add a management section of their own to this file.
        gateway.writeConfig(config());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostPaymentThatIsHeldForThePluginReachesAnotherRouteOnceAndIsNeverReversed(boolean isResent)
            throws Exception {
        listPayment("A");
        importBill();
        reconcile();
        assertThat(gateway.column("SELECT delta_minor FROM ledger_entry")).isEmpty();
        assertThat(open()).extracting(report -> report.path("kind").asText()).containsExactly("copy-held");

        if (isResent) {
            notify("A", "TRADE_SUCCESS", Map.of("gmt_payment", day + " 10:00:00"));
        } else {
            post("/api/v1/tasks/" + gateway.number("SELECT id FROM async_task WHERE route = 'plugin'") + "/release");
        }
        gateway.advance(Duration.ofMinutes(1));

        assertThat(gateway.column("SELECT delta_minor FROM ledger_entry")).containsExactly("5000");
        assertThat(gateway.receiver().requests("/books"))
                .filteredOn(call -> call.json().has("effect"))
                .extracting(call -> call.key() + " " + call.json().at("/effect/deltaMinor"))
                .containsExactly("shop:paid:2026A 5000");
    }

    @Test
    void acceptingOneLostPaymentHidesNoLaterOne() throws Exception {
        listPayment("A");
        importBill();
        reconcile();
        accept();
        gateway.restart().advance(Duration.ofSeconds(30));
        assertThat(open()).isEmpty();

        day = day.plusDays(1);
        listPayment("B");
        listPayment("C");
        importBill();
        reconcile();

        assertThat(open())
                .singleElement()
                .satisfies(report -> assertThat(report.path("detail").asText()).contains("2, for CNY 100.00"));
    }

    @Test
    void aLostPaymentThatAnEarlierVersionDidNotReportIsReportedAtTheStart() throws Exception {
        listPayment("A");
        importBill();
        reconcile();
        accept();
        day = day.plusDays(1);
        listPayment("B");
        importBill();
        reconcile();
        gateway.execute("DELETE FROM stuck_entry");
        gateway.execute("DELETE FROM discrepancy WHERE resolved_at IS NULL");

        gateway.restart().advance(Duration.ofSeconds(30));

        assertThat(open())
                .singleElement()
                .satisfies(report -> assertThat(report.path("detail").asText()).contains("1, for CNY 50.00"));
    }

    @Test
    void refusedNoticesOfAnExpiryOrOfTheShopsOwnRefundHoldNoDay() throws Exception {
        pay("A");
        listRefund("A", 50);
        notifyRefund("A", "TRADE_CLOSED", 50);
        pay("B");
        listRefund("B", 50);
        notify("B", "TRADE_CLOSED", Map.of("gmt_payment", day + " 10:00:00", "gmt_close", day + " 11:00:00"));
        notify("expired", "TRADE_CLOSED", Map.of("gmt_close", day + " 12:00:00"));
        importBill();

        assertCompleteWithNet(0);
        assertThat(gateway.get("/api/v1/tasks?status=failed").json().path("items"))
                .isNotEmpty();
        assertThat(gateway.get("/api/v1/alerts").json().path("items")).isEmpty();
    }

    @Test
    void aRefusedPaymentStaysReported() throws Exception {
        pay("A");
        pay("unknown");
        listRefund("unknown", 50);
        importBill();

        JsonNode run = reconcile();

        assertThat(run.path("complete").asBoolean()).isFalse();
        assertThat(open())
                .extracting(report -> report.path("reference").asText())
                .containsExactly("paid:2026unknown");
    }
}
