package tallygate.gateway.stepped.orders;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.stepped.orders.ReportingShop.PRICE;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.stepped.SteppedGateway;

/** A shop moves in at a provider that has no event list, and states no opening. */
@Tag("slow")
@Tag("mysql")
class SwitchTest {
    @TempDir
    Path folder;

    private OrderProvider provider;
    private ReportingShop shop;
    private SteppedGateway gateway;
    private String statements;

    private void start(String name) throws Exception {
        provider = OrderProvider.of(name, "pay");
        statements =
                name.equals("toss") ? "" : "statements: { pay: { format: %s } }".formatted(name.replace("pay-v3", ""));
        shop = new ReportingShop(folder, List.of(provider), "route: orders", statements);
        gateway = shop.gateway;
        gateway.execute("UPDATE event_gap_mark SET awaits_switch = TRUE");
    }

    @AfterEach
    void stop() throws Exception {
        shop.close();
    }

    /** Its webhook does not reach the gateway. */
    private void pay(String order, long minor) {
        gateway.advance(ofMinutes(2));
        provider.pay(order, minor);
        gateway.advance(ofSeconds(5));
    }

    private void payAndNotify(String order, long minor) {
        pay(order, minor);
        provider.notifyPayment(order);
        gateway.advance(ofSeconds(5));
    }

    private List<String> reports() throws Exception {
        return gateway.column("SELECT CONCAT(kind, ' ', theirs_minor) FROM discrepancy WHERE resolved_at IS NULL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wechatpay-v3", "alipay"})
    void theBillRecoversOnlyWhatTheShopCannotHaveGotDirectly(String name) throws Exception {
        start(name);
        pay("DIRECT-1", 5000);
        payAndNotify("FIRST-1", 100);
        gateway.restart().skip(ofMinutes(110));
        pay("OLD-URL-1", 700);
        payAndNotify("SECOND-1", 200);
        gateway.skip(ofMinutes(10));
        pay("LOST-1", 30);

        shop.reconcile(provider);

        assertThat(shop.booked())
                .isEqualTo(gateway.ledger())
                .isEqualTo(Map.of("FIRST-1", 100L, "SECOND-1", 200L, "LOST-1", 30L));
        assertThat(reports()).containsExactly("before-switch 5700");
    }

    @Test
    void anAccountWithoutAWebhookIsReportedAndRecoveredOnceItsOpeningIsStated() throws Exception {
        start("alipay");
        Instant started = gateway.now();
        pay("LOST-1", 5000);

        shop.reconcile(provider);

        assertThat(shop.booked()).isEmpty();
        assertThat(reports()).containsExactly("before-switch 5000");

        gateway.reload(shop.config("route: orders, opened: \"%s\"".formatted(started), statements));
        gateway.post(
                "/api/v1/statements/pay/%s/run".formatted(LocalDate.ofInstant(started, ZoneOffset.ofHours(8))), "{}");
        gateway.advance(ofSeconds(30));
        gateway.post(
                "/api/v1/statements/pay/%s/run".formatted(LocalDate.ofInstant(started, ZoneOffset.ofHours(8))), "{}");

        assertThat(shop.booked()).isEqualTo(Map.of("LOST-1", 5000L));
        assertThat(reports()).isEmpty();
    }

    @Test
    void aHealthyNewShopIsQuiet() throws Exception {
        start("alipay");
        payAndNotify("FIRST-1", 100);
        payAndNotify("SECOND-1", 200);

        assertThat(shop.reconcile(provider)).contains("\"complete\":true");
        shop.assertQuiet();
    }

    @Test
    void aTestWebhookIsNoSwitch() throws Exception {
        start("alipay");
        gateway.reload(shop.config("route: orders", statements).replace("environment: live", "environment: test"));
        payAndNotify("SANDBOX-1", 1);
        provider.trades.clear();
        gateway.reload(shop.config("route: orders", statements)).skip(ofHours(3));
        pay("DIRECT-1", 5000);

        shop.reconcile(provider);

        assertThat(shop.booked()).doesNotContainKey("DIRECT-1");
        assertThat(reports()).containsExactly("before-switch 5000");
    }

    @ParameterizedTest
    @CsvSource({"alipay, false", "alipay, true", "wechatpay-v3, true", "toss, false"})
    void anOpenOrderIsRecoveredUnlessTheShopReportsItsPayment(String name, boolean hasSwitched) throws Exception {
        start(name);
        if (hasSwitched) {
            payAndNotify("FIRST-1", 100);
        }
        for (String order : List.of("LOST-1", "DIRECT-1")) {
            shop.report(order, "open");
            provider.pay(order, PRICE);
        }
        shop.waits(ofSeconds(40));
        shop.report("DIRECT-1", "paid");
        shop.waits(ofMinutes(2));

        assertThat(shop.booked()).containsEntry("LOST-1", PRICE).doesNotContainKey("DIRECT-1");
        assertThat(reports()).containsExactly("before-switch 5000");
    }

    @Test
    void theBillRecoversAnOpenOrderThatWasNotAskedAbout() throws Exception {
        start("wechatpay-v3");
        gateway.reload(shop.config("route: orders", statements + "\nasking: { open-orders: off }"));
        shop.report("LOST-1", "open");
        pay("LOST-1", PRICE);

        shop.reconcile(provider);

        assertThat(shop.booked()).isEqualTo(Map.of("LOST-1", PRICE));
        assertThat(reports()).as("the shop has not reported it as paid").containsExactly("effect-missing 5000");
    }

    @Test
    void anOpenOrderIsRecoveredWithItsRefund() throws Exception {
        start("toss");
        shop.report("LOST-1", "open");
        provider.pay("LOST-1", PRICE);
        provider.refundInFull("LOST-1");

        shop.waits(ofMinutes(2));

        assertThat(gateway.ledger()).isEqualTo(Map.of("LOST-1", 0L));
        assertThat(gateway.receiver().requests("/orders")).hasSize(2);
    }

    @Test
    void anOperatorsQueryListsAnUnreportedOrder() throws Exception {
        start("wechatpay-v3");
        payAndNotify("FIRST-1", 100);
        pay("OLD-URL-1", 700);

        gateway.command("payments", "query", "OLD-URL-1");
        gateway.runUntilIdle();

        assertThat(shop.booked()).containsOnlyKeys("FIRST-1");
        assertThat(reports()).containsExactly("before-switch 700");
    }

    @Test
    void alipaysRefundOfAnEarlierOrderIsLeftToAnOperator() throws Exception {
        start("alipay");
        pay("DIRECT-1", 5000);
        payAndNotify("FIRST-1", 100);
        gateway.skip(ofHours(3));
        String refund = "42000payDIRECT1,DIRECT-1,退款,%s,-50.00,-50.00,RDIRECT-1\n"
                .formatted(OrderProvider.time(gateway.now(), "uuuu-MM-dd HH:mm:ss", 8));
        String bill = provider.bill().replace("#业务明细列表结束", refund + "#业务明细列表结束");
        provider.refundInFull("DIRECT-1");

        shop.reconcile(provider, bill);

        assertThat(shop.booked()).containsOnlyKeys("FIRST-1");
        assertThat(gateway.column("SELECT kind FROM discrepancy"))
                .containsExactlyInAnyOrder("before-switch", "refund-unknown");
    }

    @ParameterizedTest
    @CsvSource({"true, 5000, ''", "false, 0, before-switch 5000"})
    void anEarlierVersionsOpeningIsKeptOnlyAfterALiveWebhook(boolean hadWebhook, long delivered, String report)
            throws Exception {
        start("alipay");
        if (hadWebhook) {
            payAndNotify("FIRST-1", 100);
        } else {
            shop.report("RECOVERED-1", "open");
            provider.pay("RECOVERED-1", PRICE);
            shop.waits(ofMinutes(2));
            shop.report("RECOVERED-1", "paid");
        }
        gateway.execute(
                "UPDATE event_gap_mark SET configured_at = started_at, awaits_switch = NULL, switched_at = NULL");
        gateway.restart();
        pay("LOST-1", 5000);
        payAndNotify("NEXT-1", 200);

        shop.reconcile(provider);

        assertThat(shop.booked().getOrDefault("LOST-1", 0L)).isEqualTo(delivered);
        assertThat(String.join(",", reports())).isEqualTo(report);
    }
}
