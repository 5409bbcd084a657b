package tallygate.gateway.stepped.movein;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.stepped.EarlierRows.REJECT_HELD;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.stepped.movein.Provider.Order;
import tallygate.gateway.stepped.movein.Provider.Webhook;

/** The webhook of a payment is lost, so the shop never delivers, and the customer gets the money back. */
@Tag("slow")
@Tag("mysql")
class RefundedLostPaymentTest extends MovedInShop {
    private static String withoutApi(String yaml) {
        return yaml.replaceFirst("format: (wechat|alipay|paypal|adyen)", "$0, recover: statement")
                .replaceAll("(?m)^ +client-(id|secret):.*\n", "");
    }

    static Stream<Arguments> providersAndOrders() {
        return Stream.of(true, false)
                .flatMap(isRefundFirst -> Stream.of(new Alipay(Alipay.Product.APP), new WechatPay(), new PayPal())
                        .map(provider -> Arguments.of(Named.of(provider.name(), provider), isRefundFirst)));
    }

    private void refund(Order order, long minor) {
        send(provider.refund(order, minor, gateway.now()));
        settle();
    }

    private Order loseAPayment() throws Exception {
        moveIn(new Alipay(Alipay.Product.APP), yaml -> yaml);
        Order order = order();
        provider.pay(order, gateway.now());
        importBill(day);
        return order;
    }

    @ParameterizedTest
    @MethodSource("providersAndOrders")
    void endsAtZeroUnsentAndALateWebhookIsStillForwarded(Provider chosen, boolean isRefundFirst) throws Exception {
        moveIn(
                chosen,
                yaml -> withoutApi(yaml)
                        .replace(
                                "route: " + chosen.name(),
                                "route: " + chosen.name() + (chosen instanceof Alipay ? "" : "\n    tolerance: 7d")));
        Order order = order();
        List<Webhook> lost = provider.pay(order, gateway.now());
        refund(order, 4000);
        if (isRefundFirst) {
            refund(order, 6000);
            importBill(day);
        } else {
            importBill(day);
            assertThat(liveNet()).isEqualTo(-4000);
            assertThat(reports()).anyMatch(report -> report.startsWith("copy-held"));
            refund(order, 6000);
        }

        assertThat(gateway.ledger()).isEqualTo(Map.of("A-1", 0L));
        assertThat(reconcile(day)).as("%s", reports()).isTrue();
        assertThat(reports()).isEmpty();
        assertThat(gateway.number("SELECT SUM(attempts) FROM async_task")).isEqualTo(2);
        assertThat(gateway.stores().auditChain().unexplained(10)).isEmpty();

        send(lost);
        settle();
        assertThat(liveNet()).isZero();
        assertThat(shop.accepted()).contains(lost.getLast());
    }

    @Test
    void isBookedAlsoAfterItsReportWasResolved() throws Exception {
        Order order = loseAPayment();
        resolve(open().getFirst());

        refund(order, PRICE);

        assertThat(liveNet()).isZero();
        assertThat(reports()).isEmpty();
    }

    @Test
    void aCopyThatAnEarlierVersionRejectedStaysUnbookedAndIsReported() throws Exception {
        moveIn(new PayPal(), RefundedLostPaymentTest::withoutApi);
        Order order = order();
        provider.pay(order, gateway.now());
        importBill(day);
        gateway.execute(REJECT_HELD + taskOf("A-1"));

        refund(order, PRICE);
        gateway.advance(Duration.ofMinutes(10));

        assertThat(liveNet()).isEqualTo(-PRICE);
        assertThat(reports()).anyMatch(report -> report.startsWith("callback-missing"));
    }

    @ParameterizedTest
    @ValueSource(longs = {4000, 6000})
    void twoAlipayRefundsInOneSecondAreReportedAndKeepTheirDayOpen(long notified) throws Exception {
        moveIn(new Alipay(Alipay.Product.APP), yaml -> yaml);
        Order order = order();
        send(provider.pay(order, gateway.now()));
        settle();
        Instant at = gateway.now();
        send(provider.refund(order, notified, at));
        provider.refund(order, PRICE - notified, at);
        settle();

        importBill(day);

        assertThat(reconcile(day)).isFalse();
        assertThat(reports()).singleElement().asString().startsWith("amount-over");
    }

    @Test
    void theRefundOfAnotherPaymentOfTheOrderDoesNotCount() throws Exception {
        Order second = loseAPayment().again(++orders);
        send(provider.pay(second, gateway.now()));

        refund(second, PRICE);

        assertThat(gateway.column("SELECT delta_minor FROM ledger_entry")).hasSize(2);
        assertThat(reports()).anyMatch(report -> report.startsWith("copy-held"));
    }

    @Test
    void aPaymentThatWasBookedByHandIsNotBookedAgainUnasked() throws Exception {
        Order order = loseAPayment();
        var adjusted = gateway.command(
                "ledger adjust --endpoint alipay --order A-1 --currency CNY --kind paid --amount 100 --booked --reason seen"
                        .split(" "));
        assertThat(adjusted.exit()).as(adjusted.err()).isZero();
        shop.approveLatest(gateway);
        settle();

        refund(order, PRICE);

        assertThat(liveNet()).isZero();
        assertThat(reports()).anyMatch(report -> report.contains("refunded in full is booked and not sent"));
        resolve(open().stream()
                .filter(report -> report.path("kind").asText().equals("booked-by-hand"))
                .findFirst()
                .orElseThrow());
        assertThat(liveNet()).isZero();
        assertThat(reports()).isEmpty();
    }

    @Test
    void aCopyThatIsHeldForAnotherReasonStaysAndOneThatAnEarlierVersionLeftIsBooked() throws Exception {
        Order order = loseAPayment();
        String hold = "UPDATE async_task SET last_error_sentence = NULL, last_error = '%s' WHERE id = " + taskOf("A-1");
        gateway.execute(hold.formatted("an imported task may have booked it already"));
        refund(order, PRICE);
        assertThat(liveNet()).isEqualTo(-PRICE);

        gateway.execute(hold.formatted("recovered by reconciliation, but this route needs the original callback"));
        gateway.restart();
        settle();

        assertThat(liveNet()).isZero();
        assertThat(reports()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bill", "notification"})
    void anInquiryBooksAClosedAlipayTradeOnlyWithItsRefund(String refundFrom) throws Exception {
        var alipay = new Alipay(Alipay.Product.APP);
        moveIn(
                alipay,
                yaml -> yaml.replaceFirst(
                        "(?s)\nroutes:.*?\nstatements:",
                        "\nroutes: { alipay: { handler: { kind: http, url: RECEIVER/orders } } }\nstatements:"));
        Order order = order();
        send(alipay.scan(order));
        alipay.pay(order, gateway.now());
        List<Webhook> closed = alipay.refund(order, PRICE, gateway.now());

        gateway.advance(Duration.ofMinutes(30));
        assertThat(gateway.ledger()).isEmpty();

        if (refundFrom.equals("bill")) {
            importBill(day);
        } else {
            send(closed);
            gateway.advance(Duration.ofHours(6));
        }
        assertThat(gateway.ledger()).isEqualTo(Map.of("A-1", 0L));
        assertThat(gateway.receiver().orders("/orders")).isEmpty();
        assertThat(reports()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Adyen.Capture.class)
    void endsAtZeroAtAdyenWhoseBatchComesLater(Adyen.Capture capture) throws Exception {
        moveIn(new Adyen(capture), RefundedLostPaymentTest::withoutApi);
        Order order = order();
        provider.pay(order, gateway.now());
        refund(order, PRICE);

        importBill(day.plusDays(2));

        assertThat(gateway.ledger()).as("%s", reports()).isEqualTo(Map.of("A-1", 0L));
        assertThat(reports()).isEmpty();
        assertThat(shop.calls()).isOne();
    }

    @ParameterizedTest
    @MethodSource("providersAndOrders")
    void endsAtZeroFromTwoBillsInEitherOrder(Provider chosen, boolean isRefundFirst) throws Exception {
        moveIn(chosen, RefundedLostPaymentTest::withoutApi);
        Order order = order();
        provider.pay(order, gateway.now());
        sell();
        provider.refund(order, PRICE, gateway.now().plus(Duration.ofDays(1)));
        gateway.skip(Duration.ofDays(2));

        List<LocalDate> days = List.of(day, day.plusDays(1));
        for (LocalDate date : isRefundFirst ? days.reversed() : days) {
            gateway.upload(
                    "/api/v1/statements/%s/%s?name=bill.csv".formatted(provider.name(), date),
                    provider.statement(date));
            reconcile(date);
            settle();
        }

        assertThat(gateway.ledger()).as("%s", reports()).containsEntry("A-1", 0L);
        // PayPal notifies every refund, and a shop that has learnt of the payment at its checkout needs that webhook.
        assertThat(reports())
                .hasSize(chosen instanceof PayPal ? 1 : 0)
                .allMatch(report -> report.startsWith("webhook-missing"));
    }
}
