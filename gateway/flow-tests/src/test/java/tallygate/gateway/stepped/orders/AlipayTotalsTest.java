package tallygate.gateway.stepped.orders;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Alipay notifies only the total of a trade's refunds, which may include some that the shop has booked itself. */
@Tag("slow")
@Tag("mysql")
class AlipayTotalsTest {
    private static final String ORDER = "ORDER-1";

    @TempDir
    Path folder;

    private AlipayOrders alipay;
    private ReportingShop shop;

    private void start(String routes) throws Exception {
        alipay = new AlipayOrders("pay");
        shop = new ReportingShop(
                folder, List.of(alipay), routes, "statements: { pay: { format: alipay, fetch: off } }\napprovals: off");
        alipay.pay(ORDER, 9000, shop.gateway.now().minus(ofDays(5)));
    }

    private void removeApiKeys() throws Exception {
        shop.gateway.reload(shop.config("route: orders", "").replaceFirst("app-private-key: '[^']*', ", ""));
    }

    private void refund(long own, long total) {
        alipay.refundPart(ORDER, own, total);
        alipay.notifyRefund(ORDER);
        shop.gateway.advance(ofMinutes(2));
    }

    @AfterEach
    void stop() throws Exception {
        shop.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3000 | route: orders
        0    | route: orders
        3000 | route: checkout, additional-routes: [orders]
        """)
    void eachRefundOfAnOlderPaymentIsAskedFor(long before, String routes) throws Exception {
        start(routes);

        refund(2000, before + 2000);
        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, -2000L));
        refund(500, before + 2500);
        shop.gateway.execute("UPDATE payment SET state = 'x' WHERE state IS NOT NULL");
        var rebuilt = shop.gateway.command("ledger", "rebuild", "pay:42000payORDER1", "--reason", "damaged");
        shop.gateway.advance(ofMinutes(2));

        assertThat(rebuilt.exit()).as(rebuilt.out() + rebuilt.err()).isZero();
        assertThat(shop.booked()).isEqualTo(shop.gateway.ledger()).isEqualTo(Map.of(ORDER, -2500L));
        assertThat(shop.discrepancies()).noneMatch(found -> found.startsWith("unbooked-event"));
    }

    @Test
    void theRefundWaitsWhileAlipayIsDown() throws Exception {
        start("route: orders");
        alipay.setFault(OrderProvider.Fault.ERROR);
        refund(2000, 5000);
        assertThat(shop.gateway.receiver().requests("/orders")).isEmpty();

        alipay.setFault(OrderProvider.Fault.NONE);
        shop.gateway.restart().advance(ofMinutes(20));

        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, -2000L));
        assertThat(shop.discrepancies()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutKeysNothingIsBookedUnlessThePaymentComes(boolean isPaymentLate) throws Exception {
        start("route: orders");
        removeApiKeys();

        refund(2000, 5000);

        assertThat(shop.booked()).isEmpty();
        assertThat(shop.gateway.ledger()).isEmpty();
        assertThat(shop.discrepancies()).containsExactly("amount-unknown " + ORDER);
        if (isPaymentLate) {
            alipay.notifyPayment(ORDER);
            shop.gateway.advance(ofMinutes(2));

            assertThat(shop.booked()).isEqualTo(shop.gateway.ledger()).isEqualTo(Map.of(ORDER, 4000L));
            assertThat(shop.discrepancies()).isEmpty();
        }
    }

    @Test
    void theBillAgreesWithTwoRefundsOfOneSecondWhoseFirstRowHasTheTotal() throws Exception {
        start("route: orders");
        alipay.pay(ORDER, 9000);
        alipay.notifyPayment(ORDER);
        String row = "42000payORDER1,ORDER-1,退款," + OrderProvider.time(shop.gateway.now(), "uuuu-MM-dd HH:mm:ss", 8)
                + ",-%1$s,-%1$s,%2$s\n";
        String end = "#业务明细列表结束";
        String bill = alipay.bill()
                .replace(end, row.formatted("30.00", "RORDER-1-5500") + row.formatted("25.00", "R2") + end);
        refund(3000, 5500);

        shop.reconcile(alipay, bill);

        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, 3500L));
        assertThat(shop.discrepancies()).isEmpty();
    }
}
