package tallygate.gateway.stepped.orders;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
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

/** A reported order of 50.00 is paid twice or too late, at the accounts {@code wechat} and {@code alipay}. */
@Tag("slow")
@Tag("mysql")
class UnwantedPaymentTest {
    @TempDir
    private Path folder;

    private ReportingShop shop;
    private OrderProvider wechat;
    private OrderProvider alipay;

    @BeforeEach
    void open() throws Exception {
        wechat = OrderProvider.of("wechatpay-v3", "wechat");
        alipay = OrderProvider.of("alipay", "alipay");
        shop = new ReportingShop(
                folder,
                List.of(wechat, alipay),
                "route: orders",
                "asking: { open-orders: off }\n"
                        + "approvals: off\n"
                        + "statements: { wechat: { format: wechat }, alipay: { format: alipay } }");
    }

    @AfterEach
    void close() throws Exception {
        shop.close();
    }

    private void pay(OrderProvider provider, String order, long minor) {
        provider.pay(order, minor);
        provider.notifyPayment(order);
        shop.gateway.runUntilIdle();
    }

    private void payAtBoth(String order, long first, long second) {
        pay(wechat, order, first);
        pay(alipay, order, second);
    }

    private void refund(OrderProvider provider, String order) {
        provider.refundInFull(order);
        provider.notifyRefund(order);
    }

    private List<String> afterAMinute() throws Exception {
        shop.waits(Duration.ofSeconds(50));
        return shop.discrepancies();
    }

    @Test
    void isReportedWithinAMinuteAlertsAfterFiveAndEndsWithARefundOrAReport() throws Exception {
        shop.gateway.addNode();
        List.of("TWICE", "PARTS", "ONCE").forEach(order -> shop.report(order, "open"));
        shop.report("CLOSED", "closed");
        shop.report("TWO-SHOPS", "open", "wechat");
        shop.report("TWO-SHOPS", "closed", "alipay");
        shop.gateway.post("/api/v1/orders", "{\"orderId\":\"NO-TOTAL\",\"status\":\"open\"}");
        List.of("TWICE", "TOLD-LATER", "TWO-SHOPS", "NO-TOTAL", "UNREPORTED")
                .forEach(order -> payAtBoth(order, 5000, 5000));
        payAtBoth("PARTS", 2000, 3000);
        List.of("CLOSED", "FAILED", "ONCE").forEach(order -> pay(wechat, order, 5500));

        assertThat(afterAMinute()).containsExactlyInAnyOrder("paid-elsewhere TWICE", "paid-after-close CLOSED");
        shop.report("TOLD-LATER", "paid");
        shop.report("FAILED", "failed");
        assertThat(afterAMinute()).hasSize(4).contains("paid-elsewhere TOLD-LATER", "order-failed FAILED");
        assertThat(shop.onCall.raised()).isEmpty();
        shop.waits(ofMinutes(6));
        assertThat(shop.onCall.raised()).isNotEmpty();

        refund(wechat, "TWICE");
        refund(alipay, "TOLD-LATER");
        refund(wechat, "FAILED");
        shop.report("CLOSED", "paid");
        assertThat(afterAMinute()).isEmpty();
    }

    @Test
    void followsAMoveOfAnOlderPayment() throws Exception {
        shop.report("A", "paid");
        pay(wechat, "A", 5000);
        pay(wechat, "B", 5000);
        assertThat(afterAMinute()).isEmpty();
        String task = shop.gateway
                .column("SELECT id FROM async_task WHERE biz_id = 'B'")
                .getFirst();

        shop.gateway.command("ledger", "assign", task, "A", "--reason", "typo");
        assertThat(afterAMinute()).containsExactly("paid-twice A");
        shop.gateway.command("ledger", "assign", task, "B", "--reason", "typo");
        assertThat(afterAMinute()).isEmpty();
    }

    @Test
    void aStatementSharesTheDiscrepanciesAndTheTotal() throws Exception {
        List.of("TWICE", "KEPT", "PARTS").forEach(order -> shop.report(order, "paid"));
        List.of("TWICE", "KEPT").forEach(order -> payAtBoth(order, 5000, 5000));
        payAtBoth("PARTS", 2000, 3000);
        afterAMinute();
        String kept = shop.gateway
                .column("SELECT id FROM discrepancy WHERE biz_id = 'KEPT'")
                .getFirst();
        long version = shop.gateway.number("SELECT version FROM discrepancy WHERE id = " + kept);
        assertThat(shop.gateway
                        .post(
                                "/api/v1/discrepancies/" + kept + "/resolve",
                                "{\"version\":%d,\"reason\":\"a gift\"}".formatted(version))
                        .status())
                .isEqualTo(200);

        String day =
                LocalDate.ofInstant(shop.gateway.now(), ZoneOffset.ofHours(8)).toString();
        shop.reconcile(alipay);
        shop.gateway.upload(
                "/api/v1/statements/wechat?name=bill.csv&day=" + day,
                wechat.bill().getBytes(StandardCharsets.UTF_8));
        shop.gateway.post("/api/v1/statements/wechat/" + day + "/run", "{}");

        assertThat(shop.discrepancies()).containsExactly("paid-elsewhere TWICE");
        assertThat(shop.gateway.number("SELECT COUNT(*) FROM discrepancy")).isEqualTo(2);
        refund(alipay, "TWICE");
        assertThat(afterAMinute()).isEmpty();
    }

    @Test
    void theSameAmountOnALaterDayIsASecondPayment() throws Exception {
        shop.report("PLAN", "paid");
        pay(wechat, "PLAN", 5000);
        shop.gateway.skip(Duration.ofDays(1));
        wechat.trades.put(
                "PLAN",
                new OrderProvider.Trade("42000next", "PLAN", OrderProvider.State.PAID, 5000, shop.gateway.now(), 0));
        wechat.notifyPayment("PLAN");

        assertThat(afterAMinute()).containsExactly("paid-twice PLAN");
        assertThat(shop.booked()).containsEntry("PLAN", 10000L);
    }
}
