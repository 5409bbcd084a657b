package tallygate.gateway.stepped.orders;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to the money of a checkout of 50.00 after it has shipped. */
@Tag("slow")
@Tag("mysql")
class CompletedCheckoutTest {
    private static final String MORE = "asking: { open-orders: off }\napprovals: off";

    @TempDir
    private Path folder;

    private ReportingShop shop;
    private OrderProvider wechat;
    private OrderProvider alipay;

    @BeforeEach
    void open() throws Exception {
        wechat = OrderProvider.of("wechatpay-v3", "wechat");
        alipay = OrderProvider.of("alipay", "alipay");
        shop = new ReportingShop(folder, List.of(wechat, alipay), "route: checkout, additional-routes: [orders]", MORE);
    }

    @AfterEach
    void close() throws Exception {
        shop.close();
    }

    private void pay(OrderProvider provider, String order, long minor) {
        provider.pay(order, minor);
        provider.notifyPayment(order);
    }

    private void ship(String order, long minor) {
        shop.checkOut(order, "CNY");
        shop.gateway.advance(ofSeconds(2));
        pay(wechat, order, minor);
        shop.gateway.advance(ofSeconds(2));
    }

    private void refund(OrderProvider provider, String order) {
        provider.refundInFull(order);
        provider.notifyRefund(order);
    }

    private void correct(String order, String words) throws Exception {
        String task = shop.gateway
                .column("SELECT id FROM async_task WHERE source = 'wechat' AND provider_txn_id = '42000wechat" + order
                        + "' ORDER BY id")
                .getFirst();
        var result = shop.gateway.command(("ledger " + words.formatted(task) + " --reason checked").split(" "));
        assertThat(result.exit()).as(result.err()).isZero();
    }

    @Test
    void aVoidOrAMoveIsReportedUntilTheMoneyIsBack() throws Exception {
        List.of("MOVED", "VOIDED", "REFUNDED", "SPARE").forEach(order -> ship(order, 5000));
        pay(alipay, "SPARE", 5000);
        shop.checkOut("NEXT", "CNY");
        shop.gateway.advance(ofSeconds(2));

        correct("MOVED", "assign %s NEXT");
        correct("VOIDED", "void %s");
        correct("SPARE", "void %s");
        refund(wechat, "REFUNDED");
        shop.waits(ofSeconds(40));

        assertThat(shop.called("ship")).contains("NEXT");
        assertThat(shop.discrepancies())
                .containsExactlyInAnyOrder("correction-undelivered MOVED", "correction-undelivered VOIDED");
        correct("VOIDED", "adjust --undo-void %s");
        pay(alipay, "MOVED", 5000);
        shop.waits(ofMinutes(1));
        assertThat(shop.discrepancies()).isEmpty();
        shop.waits(ofMinutes(11), ofMinutes(1));
        assertThat(shop.discrepancies()).isEmpty();
        assertThat(shop.gateway.number("SELECT COUNT(*) FROM checkout_check")).isZero();
    }

    @Test
    void aFurtherPaymentIsReportedIfNoSagaTakesItWithinTenMinutes() throws Exception {
        List.of("TWICE", "AGAIN", "RETURNED").forEach(order -> ship(order, 5000));
        ship("TIP", 5500);
        ship("PARTS", 3000);
        refund(wechat, "RETURNED");
        shop.gateway.advance(ofSeconds(2));
        List.of("TWICE", "AGAIN", "RETURNED", "EARLY").forEach(order -> pay(alipay, order, 5000));
        pay(alipay, "PARTS", 3000);
        pay(wechat, "EARLY", 5000);
        shop.gateway.advance(ofSeconds(2));
        shop.checkOut("EARLY", "CNY");
        shop.waits(ofMinutes(9), ofSeconds(30));
        assertThat(shop.discrepancies()).isEmpty();
        shop.checkOut("second", "AGAIN", "CNY");

        shop.waits(ofMinutes(3), ofSeconds(30));

        assertThat(shop.discrepancies())
                .containsExactlyInAnyOrder("paid-elsewhere TWICE", "paid-elsewhere RETURNED", "paid-elsewhere EARLY");
        refund(wechat, "TWICE");
        refund(alipay, "RETURNED");
        refund(wechat, "EARLY");
        shop.waits(ofMinutes(1));
        assertThat(shop.discrepancies()).isEmpty();
    }

    @Test
    void aRefundThatCameBeforeTheGoodsLeftIsReported() throws Exception {
        ship("AFTER", 5000);
        shop.gateway.receiver().respond("/shop/ship", 503);
        List.of("PART", "UNNOTIFIED").forEach(order -> ship(order, 5000));
        ship("TIP", 6000);
        for (String order : List.of("AFTER", "PART", "TIP")) {
            wechat.refundUpTo(order, 1000);
            wechat.notifyRefund(order);
        }
        // The imitation gives a refund the time of its trade.
        wechat.pay("UNNOTIFIED", 5000, shop.gateway.now());
        wechat.refundInFull("UNNOTIFIED");
        shop.waits(ofSeconds(10));
        shop.gateway.receiver().respond("/shop/ship", 200);
        shop.waits(ofMinutes(1));

        wechat.notifyRefund("UNNOTIFIED");
        shop.waits(ofMinutes(1));

        assertThat(shop.discrepancies())
                .containsExactlyInAnyOrder("checkout-differs PART", "checkout-differs UNNOTIFIED");
    }

    @Test
    void aRefundThatNoRouteTakesToTheShopIsReported() throws Exception {
        shop.gateway.reload(shop.config("route: checkout", MORE));
        List.of("REFUNDED", "TWICE").forEach(order -> ship(order, 5000));
        pay(alipay, "TWICE", 5000);
        shop.waits(ofSeconds(10));

        refund(wechat, "REFUNDED");
        refund(alipay, "TWICE");
        shop.waits(ofMinutes(1));

        assertThat(shop.discrepancies()).containsExactly("checkout-differs REFUNDED");
    }

    @Test
    void aPaymentThatGoesToACartWithANewerOneQueuedIsReportedUntilThatIsPaidToo() throws Exception {
        shop.checkOut("CHANGED", "CNY");
        shop.gateway.advance(ofSeconds(2));
        shop.checkOut("second", "CHANGED", "CNY");
        pay(wechat, "CHANGED", 5000);
        shop.waits(ofSeconds(30));
        assertThat(shop.discrepancies()).containsExactly("checkout-differs CHANGED");

        pay(alipay, "CHANGED", 5000);
        shop.waits(ofSeconds(30));
        assertThat(shop.discrepancies()).isEmpty();
    }

    @Test
    void aSagaForMoneyThatStoppedItsPaymentsSagaIsReported() throws Exception {
        shop.gateway.writeConfig(shop.config("route: checkout", "")
                .replaceAll("(?m)^.*await-payment.*\\n", "")
                .replace("    checkout:\n      steps:", "    checkout:\n      version: 2\n      steps:"));
        shop.gateway.restart();
        pay(wechat, "SHIPPED", 1400);
        shop.gateway.advance(ofSeconds(2));
        refund(wechat, "SHIPPED");
        pay(wechat, "STOPPED", 1400);
        refund(wechat, "STOPPED");

        shop.waits(ofSeconds(50));

        assertThat(shop.discrepancies()).containsExactly("correction-undelivered STOPPED");
        assertThat(shop.gateway.column("SELECT detail FROM discrepancy").getFirst())
                .contains(shop.gateway.column("SELECT saga_id FROM saga_instance WHERE biz_id = 'STOPPED'"));
    }
}
