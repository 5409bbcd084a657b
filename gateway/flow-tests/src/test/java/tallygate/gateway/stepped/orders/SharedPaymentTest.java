package tallygate.gateway.stepped.orders;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver;

/** A payment is recovered at the account {@code app}, and its webhook reaches the account {@code web}. */
@Tag("slow")
@Tag("mysql")
class SharedPaymentTest {
    private static final String ORDER = "ORDER-1001";
    private static final String ROUTES = """
        routes:
          alias: { events: ["effect:*"], handler: { kind: http, url: RECEIVER/orders, timeout: 9s } }
          other: { events: ["effect:*"], handler: { kind: http, url: RECEIVER/other } }
        """;

    @TempDir
    private Path folder;

    private ReportingShop shop;
    private SteppedGateway gateway;
    private OrderProvider app;
    private OrderProvider web;

    private void open(String provider, String ofApp, String ofWeb) throws Exception {
        app = OrderProvider.of(provider, "app");
        web = OrderProvider.of(provider, "web");
        shop = new ReportingShop(folder, List.of(app, web), "route: orders", "");
        gateway = shop.gateway;
        gateway.writeConfig("approvals: off\n"
                + shop.config("route: orders", "")
                        .replace(app.endpoint("route: orders"), app.endpoint(ofApp))
                        .replace(web.endpoint("route: orders"), web.endpoint(ofWeb))
                        .replace("\nroutes:\n", "\n" + ROUTES)
                + (provider.equals("toss")
                        ? ""
                        : "statements: { app: { format: %1$s }, web: { format: %1$s } }"
                                .formatted(provider.equals("alipay") ? "alipay" : "wechat")));
        gateway.restart();
        web.pay(ORDER, 7000);
        app.trades.putAll(web.trades);
    }

    private void recover() throws Exception {
        assertThat(gateway.command("payments", "query", ORDER, "--account", "app")
                        .exit())
                .isZero();
        gateway.advance(ofSeconds(5));
    }

    private void notifyPayment() {
        web.notifyPayment(ORDER);
        gateway.advance(ofSeconds(5));
    }

    @AfterEach
    void close() throws Exception {
        shop.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        wechatpay-v3    | route: orders                     | route: orders                     | false
        wechatpay-v3-sm | route: orders                     | route: alias                      | false
        alipay          | route: orders                     | route: alias                      | false
        toss            | route: orders                     | route: orders                     | false
        wechatpay-v3    | route: orders                     | route: other                      | true
        alipay          | route: orders                     | route: other, additional-routes: [orders]      | true
        wechatpay-v3    | route: other, additional-routes: [orders]      | route: orders                     | true
        """)
    void eachReceiverBooksItOnceAndGetsItsRefund(String provider, String ofApp, String ofWeb, boolean feedsOther)
            throws Exception {
        open(provider, ofApp, ofWeb);
        recover();
        notifyPayment();

        assertThat(gateway.ledger()).isEqualTo(Map.of(ORDER, 7000L));
        assertThat(gateway.receiver().requests("/orders")).hasSize(1);
        assertThat(gateway.receiver().orders("/other")).isEqualTo(feedsOther ? Map.of(ORDER, 7000L) : Map.of());

        web.refundInFull(ORDER);
        app.trades.putAll(web.trades);
        web.notifyRefund(ORDER);
        gateway.advance(ofSeconds(5));
        app.notifyRefund(ORDER);
        gateway.advance(ofMinutes(2));

        assertThat(gateway.ledger()).isEqualTo(Map.of(ORDER, 0L));
        assertThat(shop.booked()).isEmpty();
        assertThat(gateway.receiver().orders("/other")).isEmpty();
        shop.assertQuiet();
    }

    @ParameterizedTest
    @CsvSource({"wechatpay-v3, orders, true", "alipay, other, true", "wechatpay-v3, orders, false"})
    void theBillOfEitherAccountAgrees(String provider, String route, boolean hasWebhook) throws Exception {
        open(provider, "route: orders", "route: " + route);
        recover();
        if (hasWebhook) {
            notifyPayment();
        }

        String day = LocalDate.ofInstant(gateway.now(), ZoneOffset.ofHours(8)).toString();
        shop.reconcile(web);
        gateway.upload(
                "/api/v1/statements/app?name=bill.csv&day=" + day, app.bill().getBytes(StandardCharsets.UTF_8));
        gateway.post("/api/v1/statements/app/" + day + "/run", "{}");

        assertThat(shop.discrepancies()).isEmpty();
        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, 7000L));
        assertThat(gateway.ledger()).isEqualTo(Map.of(ORDER, 7000L));
    }

    @Test
    void aCopyOfAnEarlierVersionCountsOnceAndAVoidReachesBothReceivers() throws Exception {
        open("wechatpay-v3", "route: orders", "route: other");
        recover();
        gateway.execute("DELETE FROM payment WHERE payment_key LIKE 'web:%' OR payment_key LIKE '*%'");
        notifyPayment();
        assertThat(gateway.ledger()).isEqualTo(Map.of(ORDER, 7000L));

        voidAt("web");

        assertThat(shop.booked()).isEmpty();
        assertThat(gateway.receiver().orders("/other")).isEmpty();
    }

    @Test
    void verifyNamesAPairThatAnEarlierVersionHasBookedUntilTheCopyIsVoided() throws Exception {
        open("wechatpay-v3", "route: orders", "route: orders");
        recover();
        gateway.execute("DELETE FROM payment WHERE payment_key LIKE 'web:%' OR payment_key LIKE '*%'");
        gateway.execute("UPDATE payment SET payment_key = CONCAT('hidden ', payment_key)");
        notifyPayment();
        gateway.execute("DELETE FROM payment WHERE payment_key LIKE '*%'");
        gateway.execute("UPDATE payment SET payment_key = REPLACE(payment_key, 'hidden ', '')");
        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, 14000L));

        var result = gateway.command("ledger", "verify");
        assertThat(result.exit()).isOne();
        assertThat(result.out())
                .contains("CNY 70.00 on order ORDER-1001 counts twice", "app:paid:42000web", "web:paid:42000web");

        voidAt("app");
        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, 7000L));
        web.refundInFull(ORDER);
        web.notifyRefund(ORDER);
        gateway.advance(ofSeconds(5));
        assertThat(shop.booked()).isEmpty();
        assertThat(shop.discrepancies()).isEmpty();
    }

    @Test
    void theTwoVersionsOfWechatPayShareAnAccount() throws Exception {
        open("wechatpay-v3", "route: orders", "route: orders");
        String key = "fedcba9876543210".repeat(2);
        gateway.writeConfig(shop.config("route: orders", "statements: { app: { format: wechat } }")
                .replace(
                        "endpoints: [",
                        "endpoints: [{ name: old, account: app, provider: wechatpay-v2, environment: live, secrets: [%s], route: orders }, "
                                .formatted(key)));
        gateway.restart();
        recover();

        var trade = app.trades.get(ORDER);
        String fields =
                "appid=wx01&mch_id=1900000109&nonce_str=n&out_trade_no=%s&result_code=SUCCESS&return_code=SUCCESS&time_end=%s&total_fee=7000&transaction_id=%s"
                        .formatted(ORDER, OrderProvider.time(trade.at(), "uuuuMMddHHmmss", 8), trade.id());
        String sign = HexFormat.of()
                .withUpperCase()
                .formatHex(MessageDigest.getInstance("MD5")
                        .digest((fields + "&key=" + key).getBytes(StandardCharsets.UTF_8)));
        String body = "<xml>" + (fields + "&sign=" + sign).replaceAll("(\\w+)=([^&]*)&?", "<$1>$2</$1>") + "</xml>";
        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, 7000L));
        assertThat(gateway.webhook(
                                "/callbacks/old",
                                Map.of("Content-Type", "text/xml"),
                                body.getBytes(StandardCharsets.UTF_8))
                        .status())
                .isEqualTo(200);
        shop.reconcile(app);

        assertThat(gateway.receiver().requests("/orders")).hasSize(1);
        assertThat(shop.discrepancies()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"plugin, plugin, 0", "orders, plugin, 1", "plugin, orders, 1"})
    void aPluginGetsTheWebhookThatItsCopyWaitedFor(String ofApp, String ofWeb, int envelopes) throws Exception {
        open("alipay", "route: " + ofApp, "route: " + ofWeb);
        gateway.receiver().respond("/plugin", _ -> new StubReceiver.Reply(200, Map.of(), "success"));
        recover();
        notifyPayment();

        assertThat(gateway.ledger()).isEqualTo(Map.of(ORDER, 7000L));
        assertThat(gateway.receiver().requests("/plugin")).hasSize(ofWeb.equals("plugin") ? 1 : 0);
        assertThat(gateway.receiver().requests("/orders")).hasSize(envelopes);
    }

    private void voidAt(String account) throws Exception {
        String task = gateway.column("SELECT MIN(id) FROM async_task WHERE source = '" + account + "'")
                .getFirst();
        var result = gateway.command("ledger", "void", task, "--reason", "checked");
        assertThat(result.exit()).as(result.err()).isZero();
        gateway.advance(ofSeconds(5));
    }
}
