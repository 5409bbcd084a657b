package tallygate.gateway.stepped.orders;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.stepped.orders.ReportingShop.PRICE;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.reconcile.recovery.Inquiry;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.gateway.stepped.orders.OrderProvider.State;

/** What a query about an open order delivers, at every provider that can be asked. */
@Tag("slow")
@Tag("mysql")
class OrderRecoveryTest {
    private static final String ORDER = "ORDER-1";

    @TempDir
    Path folder;

    private OrderProvider provider;
    private ReportingShop shop;

    private void start(String name, String settings, String more) throws Exception {
        provider = OrderProvider.of(name, "pay");
        shop = new ReportingShop(folder, List.of(provider), settings, more);
    }

    @AfterEach
    void stop() throws Exception {
        if (shop != null) {
            shop.close();
        }
    }

    @ParameterizedTest
    @FieldSource("tallygate.gateway.stepped.orders.OrderProvider#ALL")
    void deliversWhatWasPaidOnceAndNothingElse(String name) throws Exception {
        start(name, "route: orders, opened: " + LocalDate.now(ZoneOffset.UTC), "");
        String unfit = "x".repeat(70);
        provider.pay("LOST-1", 4200);
        provider.pay("BEFORE-1", PRICE, shop.gateway.now().minus(Duration.ofDays(3)));
        provider.set("UNPAID-1", State.UNPAID);
        provider.set("PAYING-1", State.PAYING);
        provider.set("CLOSED-1", State.CLOSED);
        for (String order : List.of("LOST-1", "BEFORE-1", "UNPAID-1", "PAYING-1", "CLOSED-1", "UNKNOWN-1", unfit)) {
            assertThat(shop.report(order, "open")).isEqualTo("yes; accounts=pay");
        }

        shop.waits(ofSeconds(50));
        assertThat(shop.answer("LOST-1")).isEqualTo("paid-recently");
        assertThat(shop.gateway.ledger()).isEmpty();

        shop.report("LOST-1", "paid");
        shop.waits(ofSeconds(20));
        assertThat(shop.booked()).isEqualTo(Map.of("LOST-1", 4200L));

        provider.notifyPayment("LOST-1");
        shop.waits(ofMinutes(2));
        assertThat(shop.booked()).isEqualTo(shop.gateway.ledger()).isEqualTo(Map.of("LOST-1", 4200L));
        assertThat(shop.gateway.receiver().requests("/orders")).hasSize(1);
        assertThat(shop.answer("BEFORE-1")).isEqualTo("before-opening");
        assertThat(shop.answer("UNKNOWN-1")).isEqualTo(shop.answer(unfit)).isEqualTo("unknown");
        assertThat(provider.queries("CLOSED-1")).hasSize(1);
        assertThat(provider.queries("UNPAID-1")).hasSize(3);
        shop.assertQuiet();
    }

    @ParameterizedTest
    @FieldSource("tallygate.gateway.stepped.orders.OrderProvider#ALL")
    void deliversARefundedPaymentOnlyWithItsRefund(String name) throws Exception {
        start(name, "route: orders", "");
        provider.pay(ORDER, PRICE);
        provider.refundInFull(ORDER);
        shop.report(ORDER, "open");

        shop.waits(ofMinutes(2));
        shop.gateway.advance(ofMinutes(6));

        assertThat(shop.booked()).isEmpty();
        if (name.equals("toss")) {
            assertThat(shop.gateway.receiver().requests("/orders"))
                    .as("its response lists the refund")
                    .hasSize(2);
            assertThat(shop.discrepancies()).isEmpty();
            return;
        }
        assertThat(shop.gateway.ledger()).isEmpty();
        assertThat(shop.discrepancies()).containsExactly("callback-missing " + ORDER);

        provider.notifyRefund(ORDER);
        shop.gateway.advance(ofMinutes(70));

        assertThat(shop.booked()).isEmpty();
        // GMO never shows that payment again, so it stays with the operator.
        assertThat(shop.gateway.receiver().requests("/orders"))
                .filteredOn(call -> call.json().at("/effect/deltaMinor").asLong() != 0)
                .hasSize(name.equals("gmo-pg") ? 0 : 2);
        assertThat(shop.discrepancies()).hasSize(name.equals("gmo-pg") ? 1 : 0);
    }

    @ParameterizedTest
    @FieldSource("tallygate.gateway.stepped.orders.OrderProvider#ALL")
    void holdsAndReportsTheCopyForAPlugin(String name) throws Exception {
        start(name, "route: plugin", "");
        provider.pay(ORDER, PRICE);
        provider.set("CLOSED-1", State.CLOSED);
        shop.report(ORDER, "open");
        shop.report("CLOSED-1", "open");

        shop.waits(ofMinutes(2));
        shop.gateway.advance(ofMinutes(8));

        assertThat(shop.gateway.receiver().requests("/plugin")).isEmpty();
        assertThat(shop.gateway.discrepancyKinds()).containsExactly(DiscrepancyKind.COPY_HELD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"wechatpay-v3", "alipay"})
    void aShopThatReportsItsOrdersClosesTheDay(String name) throws Exception {
        start(name, "route: orders", "statements: { pay: { format: %s } }".formatted(name.replace("pay-v3", "")));
        List.of("NOTIFIED-1", "LOST-1", "REFUNDED-1", "ABANDONED-1").forEach(order -> shop.report(order, "open"));
        List.of("NOTIFIED-1", "LOST-1", "REFUNDED-1").forEach(order -> provider.pay(order, PRICE));
        provider.notifyPayment("NOTIFIED-1");
        provider.refundInFull("REFUNDED-1");
        shop.waits(ofMinutes(2));
        List.of("NOTIFIED-1", "LOST-1", "REFUNDED-1").forEach(order -> shop.report(order, "paid"));
        shop.report("ABANDONED-1", "closed");

        String certificate = shop.reconcile(provider);

        assertThat(shop.discrepancies()).isEmpty();
        assertThat(certificate).contains("\"complete\":true");
        assertThat(shop.booked()).isEqualTo(Map.of("NOTIFIED-1", PRICE, "LOST-1", PRICE));
        assertThat(shop.gateway.ledger()).containsEntry("REFUNDED-1", 0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"wechatpay-v3", "alipay"})
    void theLateWebhookOfARefundedPaymentDoesNotEndItsReport(String name) throws Exception {
        start(name, "route: orders", "");
        provider.pay(ORDER, PRICE);
        provider.refundInFull(ORDER);
        shop.report(ORDER, "open");
        shop.waits(ofSeconds(70));

        provider.notifyPayment(ORDER);
        shop.gateway.advance(ofMinutes(10));
        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, PRICE));
        assertThat(shop.discrepancies()).containsExactly("callback-missing " + ORDER);
        assertThat(shop.gateway.command("payments", "query", ORDER).out()).contains("no refund is booked");

        provider.notifyRefund(ORDER);
        shop.gateway.runUntilIdle().command("payments", "query", ORDER);
        assertThat(shop.booked()).isEmpty();
        assertThat(shop.discrepancies()).isEmpty();
    }

    @Test
    void aBillDoesNotDeliverAPaymentThatWasRefundedAfterIt() throws Exception {
        start("wechatpay-v3", "route: orders", "statements: { pay: { format: wechat } }");
        provider.pay(ORDER, PRICE);
        String bill = provider.bill();
        provider.refundInFull(ORDER);

        shop.reconcile(provider, bill);
        assertThat(shop.booked()).isEmpty();
        assertThat(shop.discrepancies()).containsExactly("callback-missing " + ORDER);

        provider.notifyRefund(ORDER);
        shop.gateway.advance(ofMinutes(70));
        assertThat(shop.gateway.ledger()).isEqualTo(Map.of(ORDER, 0L));
        assertThat(shop.discrepancies()).isEmpty();
    }

    @Test
    void noOtherInquiryDeliversARefundedPaymentWithoutItsRefund() throws Exception {
        start("wechatpay-v3", "route: orders", "");
        for (Inquiry.Reason reason : List.of(Inquiry.Reason.UNFINISHED, Inquiry.Reason.HELD)) {
            String order = "ORDER-" + reason;
            provider.pay(order, PRICE);
            provider.refundInFull(order);
            String id = provider.trades.get(order).id();
            shop.gateway
                    .stores()
                    .inquiries()
                    .open(
                            new Inquiry(
                                    "pay",
                                    reason,
                                    "paid:" + id,
                                    "pay",
                                    id,
                                    order,
                                    OptionalLong.empty(),
                                    "",
                                    Optional.empty()),
                            Duration.ZERO,
                            Duration.ofDays(1));
        }

        shop.waits(ofMinutes(1));

        assertThat(shop.gateway.ledger()).isEmpty();
        assertThat(shop.discrepancies())
                .containsExactlyInAnyOrder("callback-missing ORDER-UNFINISHED", "callback-missing ORDER-HELD");
    }

    @ParameterizedTest
    @CsvSource({"wechatpay-v3, orders, plugin", "alipay, orders, plugin", "alipay, plugin, orders"})
    void theWebhookEndsAHeldCopyOnEitherOfTwoRoutes(String name, String main, String additional) throws Exception {
        start(name, "route: %s, additional-routes: [%s]".formatted(main, additional), "");
        shop.gateway
                .receiver()
                .respond("/plugin", _ -> new StubReceiver.Reply(200, Map.of(), name.equals("alipay") ? "success" : ""));
        provider.pay(ORDER, PRICE);
        shop.report(ORDER, "open");
        shop.waits(ofMinutes(2));
        assertThat(shop.gateway.column("SELECT kind FROM discrepancy WHERE resolved_at IS NULL"))
                .containsExactly("copy-held");

        provider.notifyPayment(ORDER);
        shop.waits(ofMinutes(2));

        assertThat(shop.gateway.column("SELECT route FROM async_task WHERE status = 0"))
                .isEmpty();
        assertThat(shop.discrepancies()).isEmpty();
        assertThat(shop.gateway.receiver().requests("/plugin")).hasSize(1);
        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, PRICE)).isEqualTo(shop.gateway.ledger());
    }

    @Test
    void aPaymentThatTwoAccountsOfOneMerchantShowCountsOnce() throws Exception {
        List<OrderProvider> apps = List.of(OrderProvider.of("alipay", "app"), OrderProvider.of("alipay", "web"));
        shop = new ReportingShop(folder, apps, "route: orders", "");
        List.of("LATE-1", "NAMED-1", "PART-1").forEach(order -> apps.getLast().pay(order, 2000));
        apps.getFirst().trades.putAll(apps.getLast().trades);
        apps.getLast().notifyPayment("PART-1");
        shop.report("LATE-1", "open");
        shop.report("PART-1", "open");
        shop.report("NAMED-1", "open", "web");

        shop.waits(ofMinutes(2));
        assertThat(shop.booked()).isEqualTo(Map.of("NAMED-1", 2000L, "PART-1", 2000L));
        assertThat(shop.discrepancies()).containsExactly("callback-missing LATE-1");

        List.of("LATE-1", "NAMED-1").forEach(apps.getLast()::notifyPayment);
        shop.waits(ofMinutes(1));
        assertThat(shop.booked()).isEqualTo(Map.of("LATE-1", 2000L, "NAMED-1", 2000L, "PART-1", 2000L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"report", "on demand"})
    void aPaymentWhoseWebhookMayReachAnAccountWithoutKeysCountsOnce(String askedBy) throws Exception {
        List<OrderProvider> apps = List.of(OrderProvider.of("alipay", "app"), OrderProvider.of("alipay", "web"));
        shop = new ReportingShop(folder, apps, "route: orders", "");
        shop.gateway.reload(withoutKeysOfWeb(shop.config("route: orders", "")));
        List.of("LATE-1", "NAMED-1").forEach(order -> apps.getLast().pay(order, 2000));
        apps.getFirst().trades.putAll(apps.getLast().trades);
        if (askedBy.equals("report")) {
            shop.report("LATE-1", "open");
            shop.report("NAMED-1", "open", "app");
        } else {
            shop.gateway.command("payments", "query", "LATE-1");
            shop.gateway.command("payments", "query", "NAMED-1", "--account", "app");
        }

        shop.waits(ofMinutes(2));
        assertThat(shop.booked()).isEqualTo(Map.of("NAMED-1", 2000L));
        assertThat(shop.discrepancies()).containsExactly("callback-missing LATE-1");

        apps.getLast().notifyPayment("LATE-1");
        shop.waits(ofMinutes(1));
        assertThat(shop.booked())
                .isEqualTo(Map.of("LATE-1", 2000L, "NAMED-1", 2000L))
                .isEqualTo(shop.gateway.ledger());
    }

    @ParameterizedTest
    @CsvSource({"environment: live, environment: test", "'2088001', '2088002'"})
    void anAccountOfAnotherMerchantOrEnvironmentDelaysNoRecovery(String own, String other) throws Exception {
        List<OrderProvider> apps = List.of(OrderProvider.of("alipay", "app"), OrderProvider.of("alipay", "web"));
        String settings = "route: orders, merchant-id: '2088001'";
        shop = new ReportingShop(folder, apps, settings, "");
        shop.gateway.reload(
                withoutKeysOfWeb(shop.config(settings, "")).replaceFirst("(name: web,.*?)" + own, "$1" + other));
        apps.getFirst().pay(ORDER, PRICE);
        shop.report(ORDER, "open");

        shop.waits(ofMinutes(2));

        assertThat(shop.booked()).isEqualTo(Map.of(ORDER, PRICE));
        assertThat(shop.discrepancies()).isEmpty();
    }

    private static String withoutKeysOfWeb(String config) {
        return config.replaceFirst("(name: web,.*?)app-private-key: '[^']+', ", "$1");
    }

    @Test
    void leavesThePaymentOfAnotherWechatAppAlone() throws Exception {
        start("wechatpay-v3", "route: orders, app-id: wx02", "");
        provider.pay(ORDER, PRICE);
        shop.report(ORDER, "open");

        shop.waits(ofMinutes(2));

        assertThat(shop.answer(ORDER)).isEqualTo("unknown");
        assertThat(shop.gateway.ledger()).isEmpty();
    }

    @Test
    void doesNotDeliverWhatAnOperatorHasBookedByHand() throws Exception {
        start("wechatpay-v3", "route: orders", "");
        provider.pay(ORDER, PRICE);
        var store = shop.gateway.stores().discrepancies();
        long id = store.open(DiscrepancyFinding.of(
                        "callback-missing",
                        "pay",
                        "paid:" + provider.trades.get(ORDER).id(),
                        "bill",
                        "missing"))
                .id();
        store.move(
                id,
                store.find(id).orElseThrow().version(),
                new DiscrepancyMove.Resolve("booked by hand"),
                new Actor("operator", "test"));

        shop.report(ORDER, "open");
        shop.waits(ofMinutes(2));

        assertThat(shop.answer(ORDER)).isEqualTo("accepted");
        assertThat(shop.gateway.ledger()).isEmpty();
    }
}
