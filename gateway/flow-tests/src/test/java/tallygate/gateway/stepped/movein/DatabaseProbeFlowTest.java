package tallygate.gateway.stepped.movein;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.movein.Provider.Order;

/** The gateway asks an unchanged shop's database whether an order is paid. */
@Tag("slow")
@Tag("mysql")
class DatabaseProbeFlowTest extends MovedInShop {
    private static final String RIGHT = "SELECT paid FROM shop_orders WHERE order_no = ?";

    private void moveIn(Provider chosen, String sql) throws Exception {
        moveIn(chosen, yaml -> yaml);
        gateway.execute("CREATE TABLE shop_orders (order_no VARCHAR(64) PRIMARY KEY, paid TINYINT(1))");
        ask(sql);
    }

    private void ask(String sql) throws Exception {
        gateway.reload(configWith(sql, gateway.database().settings().url()));
    }

    private String configWith(String sql, String url) {
        var database = gateway.database().settings();
        String probe =
                "\n    probe: { database: { url: '%s', username: '%s', password: '%s' }, sql: '%s' }\n    handler:"
                        .formatted(url, database.username(), database.password(), sql);
        return shop.config().replace("\n    handler:", probe);
    }

    private void book(String... numbers) throws Exception {
        for (String order : numbers) {
            gateway.execute("REPLACE INTO shop_orders VALUES ('" + order + "', 1)");
        }
    }

    private void pass(int minutes) {
        gateway.skip(Duration.ofMinutes(minutes)).advance(Duration.ofSeconds(40));
    }

    private long questions() {
        return gateway.metric("tallygate_probe_total", "");
    }

    @Test
    void anOrderThatTheShopLacksIsReportedAndHoldsItsDayUntilTheShopHasIt() throws Exception {
        moveIn(new Alipay(Alipay.Product.WEB), RIGHT);
        sell();
        sell();
        book("A-1");
        pass(8);
        assertThat(questions()).isZero();

        pass(2);
        gateway.restart();
        importBill(day);

        assertThat(reports())
                .singleElement()
                .asString()
                .contains("effect-missing", "A-2", "CNY 100.00", "with HTTP 200, but", "no row");
        String delivery = gateway.column("SELECT task_id FROM task_probe").getFirst();
        assertThat(gateway.get("/tasks/" + delivery).body())
                .containsPattern("Query \\d+: unpaid .* although the delivery got HTTP 200");
        assertThat(alerts("discrepancies-open")).hasSize(1);
        assertThat(reconcile(day)).isFalse();

        book("A-2");
        pass(360);

        assertThat(reports()).isEmpty();
        assertThat(reconcile(day)).isTrue();
        assertThat(shop.calls()).isEqualTo(2);
        assertThat(gateway.number("SELECT COUNT(*) FROM task_probe")).isZero();
    }

    @Test
    void aRefundedOrAcceptedOrderIsAskedAboutNoMore() throws Exception {
        moveIn(new Alipay(Alipay.Product.APP), RIGHT);
        sell();
        book("A-1");
        send(provider.refund(sell(), PRICE, gateway.now()));
        Order partly = sell();
        send(provider.refund(partly, 3000, gateway.now()));
        sell();
        pass(10);
        assertThat(questions()).isEqualTo(3);
        assertThat(reports()).hasSize(2).anyMatch(report -> report.contains("CNY 70.00 for order A-3"));

        send(provider.refund(partly, 7000, gateway.now()));
        pass(2);
        assertThat(reports()).singleElement().asString().contains("A-4");
        resolve(open().getFirst());
        pass(10);

        assertThat(reports()).isEmpty();
        assertThat(gateway.number("SELECT COUNT(*) FROM task_probe")).isZero();
    }

    @Test
    void aQueryThatNeverSaysYesIsOneAlertAndItsNoesAreJudgedAgainAfterAnEdit() throws Exception {
        moveIn(new Alipay(Alipay.Product.WEB), RIGHT);
        sell();
        book("A-1", "A-2", "A-3");
        pass(10);
        ask(RIGHT + " AND paid = 2");
        sell();
        sell();
        pass(10);
        assertThat(alerts("probe-failing")).isEmpty();
        sell();
        for (int minutes : List.of(10, 60, 600)) {
            pass(minutes);
        }

        assertThat(reports()).isEmpty();
        assertThat(alerts(".*"))
                .filteredOn(alert -> alert.toString().contains("probe"))
                .singleElement()
                .asString()
                .contains("alipay", "paid = 2", "never said yes");

        ask(RIGHT);
        pass(0);

        assertThat(reports()).singleElement().asString().contains("A-4");
        assertThat(alerts("probe-failing")).isEmpty();
    }

    @Test
    void errorsThatLastAreOneAlertAndNoAnswer() throws Exception {
        moveIn(new Alipay(Alipay.Product.WEB), RIGHT);
        sell();
        book("A-1", "A-2", "A-3", "A-4", "A-5");
        pass(10);
        gateway.execute("RENAME TABLE shop_orders TO moved_away");
        for (int i = 0; i < 5; i++) {
            sell();
        }
        gateway.skip(Duration.ofMinutes(10)).advance(Duration.ofSeconds(30));
        assertThat(alerts("probe-failing")).isEmpty();
        pass(1);
        gateway.restart();
        pass(600);

        assertThat(alerts("probe-failing")).singleElement().asString().contains("shop_orders", "doesn't exist");
        assertThat(reports()).isEmpty();

        gateway.execute("RENAME TABLE moved_away TO shop_orders");
        pass(1);

        assertThat(alerts("probe-failing")).isEmpty();
        assertThat(reports()).singleElement().asString().contains("A-6");
    }

    @Test
    void aHeldPaymentIsBookedOnceTheShopHasItUnlessItIsASecondOne() throws Exception {
        var alipay = new Alipay(Alipay.Product.WEB);
        moveIn(alipay, RIGHT);
        Order twice = order();
        for (Order lost : List.of(twice, order(), order())) {
            alipay.pay(lost, gateway.now());
        }
        book("A-2");
        importBill(day);
        send(alipay.pay(twice.again(++orders), gateway.now()));
        book("A-1");
        pass(10);

        assertThat(liveNet()).isEqualTo(2 * PRICE);
        assertThat(reports())
                .filteredOn(report -> report.startsWith("copy-held"))
                .singleElement()
                .asString()
                .contains("Orders: A-1, A-3.");
        assertThat(reports()).noneMatch(report -> report.startsWith("effect-missing"));

        book("A-3");
        pass(10);

        assertThat(liveNet()).isEqualTo(3 * PRICE);
        assertThat(shop.calls()).isOne();
        assertThat(gateway.stores().auditChain().unexplained(10)).isEmpty();
    }

    @Test
    void aYesEndsTheDoubtAboutAnOldSignature() throws Exception {
        moveIn(new WechatPay(), RIGHT);
        sellDuringAnOutage(2, Reply.json("{}"));
        book("A-1");
        pass(10);
        pass(1);

        assertThat(reports()).hasSize(2).allMatch(report -> report.contains("A-2") && !report.contains("A-1"));

        book("A-2");
        pass(10);
        pass(1);

        assertThat(reports()).isEmpty();
    }

    @Test
    void theCommandsTryTheQuery() throws Exception {
        moveIn(new Alipay(Alipay.Product.WEB), RIGHT);
        assertThat(gateway.command("check-receiver").out()).contains("says no to an order", "no live payment");
        sell();
        assertThat(gateway.command("check-receiver").out())
                .contains("[failed] alipay: The query does not show order A-1");
        book("A-1");
        assertThat(gateway.command("check-receiver").out()).contains("[passed] alipay: The query shows order A-1");
    }

    @Test
    void aStatusNumberEndsNoOtherReportAndIsOneWarningUntilTheQueryIsCorrected() throws Exception {
        var alipay = new Alipay(Alipay.Product.WEB);
        moveIn(alipay, RIGHT);
        sell();
        alipay.pay(order(), gateway.now());
        alipay.pay(order(), gateway.now());
        gateway.execute("INSERT INTO shop_orders VALUES ('A-1', 2), ('A-2', 2), ('A-3', 6)");
        importBill(day);
        pass(10);
        gateway.restart();
        pass(10);

        assertThat(liveNet()).isEqualTo(PRICE);
        assertThat(reports()).anyMatch(report -> report.contains("Orders: A-2, A-3."));
        assertThat(alerts("probe-failing")).singleElement().asString().contains("state IN (2, 5)");
        assertThat(gateway.command("check-receiver").out()).contains("For order A-1, the query returns another number");

        ask("SELECT paid = 2 FROM shop_orders WHERE order_no = ?");
        pass(1);
        pass(1);
        assertThat(liveNet()).isEqualTo(2 * PRICE);
        assertThat(reports()).isNotEmpty().allMatch(report -> report.contains("A-3") && !report.contains("A-2"));
        assertThat(alerts("probe-failing")).isEmpty();
    }

    static Stream<Provider> providers() {
        return Stream.of(
                new Alipay(Alipay.Product.APP), new WechatPay(), new PayPal(), new Adyen(Adyen.Capture.AUTOMATIC));
    }

    private String paymentOf(String order) throws Exception {
        return gateway.column("SELECT CAST(payment_id AS CHAR) FROM ledger_entry WHERE order_id = '" + order + "'")
                .getFirst();
    }

    @ParameterizedTest
    @MethodSource("providers")
    void aQueryByPaymentIdReportsEachPaymentUntilItIsBookedOrRefunded(Provider chosen) throws Exception {
        moveIn(chosen, RIGHT.replace("?", ":payment"));
        Order refunded = sell();
        sell();
        sell();
        book(paymentOf("A-3"));
        pass(10);
        assertThat(reports())
                .hasSize(2)
                .asString()
                .contains("payment " + paymentOf("A-1"), "payment " + paymentOf("A-2"));
        assertThat(gateway.command("check-receiver").out()).contains("shows payment " + paymentOf("A-3") + " as paid");

        send(provider.refund(refunded, PRICE, gateway.now()));
        book(paymentOf("A-2"));
        pass(10);
        assertThat(reports()).isEmpty();
    }
}
