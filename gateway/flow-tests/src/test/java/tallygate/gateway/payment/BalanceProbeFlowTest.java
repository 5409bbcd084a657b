package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A receiver of envelopes says "done", and the gateway compares its orders' balances with the ledger. */
@Tag("slow")
@Tag("mysql")
class BalanceProbeFlowTest extends ProbedShop {
    @ParameterizedTest
    @EnumSource
    void aHealthyShopIsAskedOncePerOrderAndLeavesNoRow(Via via) throws Exception {
        start(via);
        stripe.checkout("A", 5000);
        stripe.refund("A", "re_1", 700);
        pay("shop", "B1", "B", 3000, "eur");
        pay("second", "B2", "B", 2000, "eur");
        pay("shop", "C", "C".repeat(280), 900, "eur");
        pass(9);
        assertThat(comparisons()).isOne();
        pass(1, 1, 10);

        assertThat(books).containsEntry("A", 4300L).containsEntry("B", 5000L);
        assertThat(gateway.metric("tallygate_probe_total", "balance-differs")).isZero();
        assertThat(comparisons()).as("each of B's routes asks").isEqualTo(via == Via.SQL ? 4 : 5);
        assertThat(gateway.number("SELECT COUNT(*) FROM discrepancy")).isZero();
        assertThat(rows()).isZero();
        assertThat(gateway.get("/lanes/orders").body()).contains("Checked by balance");
    }

    @ParameterizedTest
    @EnumSource
    void everyWrongOrderIsReportedWithItsDeliveryUntilTheShopHasCorrectedIt(Via via) throws Exception {
        start(via);
        gateway.addNode();
        for (Habit next : Habit.values()) {
            habit = Habit.CAREFUL;
            pay(next.name(), 5000);
            habit = next;
            stripe.refund(next.name(), "re_" + next, 700);
        }
        int deliveries = gateway.receiver().requests("/orders").size();
        pass(10);
        assertThat(reports()).as("before the second query").isEmpty();
        gateway.restart();
        pass(1);

        assertThat(reports())
                .satisfiesExactlyInAnyOrder(
                        lost -> assertThat(lost)
                                .contains(
                                        "shop-differs",
                                        "EUR 50.00 for order LOSES",
                                        "has EUR 43.00",
                                        "not booked delivery " + stripe.task("refund_re_LOSES")),
                        doubled -> assertThat(doubled)
                                .contains(
                                        "EUR 36.00 for order DOUBLES",
                                        "booked delivery " + stripe.task("refund_re_DOUBLES"),
                                        "twice"),
                        overwritten -> assertThat(overwritten).contains("EUR -7.00 for order OVERWRITES"));
        pass(7);
        assertThat(alerts()).isEmpty();
        pass(3, 1);
        assertThat(alerts()).singleElement().asString().contains("discrepancies-open");
        assertThat(gateway.get("/discrepancies/" + gateway.number("SELECT MAX(id) FROM discrepancy"))
                        .body())
                .contains("Shop amount");

        Stream.of(Habit.values()).forEach(order -> set(order.name(), 4300));
        pass(16, 1);
        assertThat(reports()).isEmpty();
        assertThat(alerts()).isEmpty();
        assertThat(rows()).isZero();
        assertThat(gateway.receiver().requests("/orders")).hasSize(deliveries);
    }

    @ParameterizedTest
    @EnumSource
    void anOrderThatTwoRoutesFeedGetsOneReport(Via via) throws Exception {
        start(via);
        pay("shop", "B1", "B", 3000, "eur");
        habit = Habit.LOSES;
        pay("second", "B2", "B", 2000, "eur");
        pass(10, 1, 1, 2);

        assertThat(reports()).singleElement().asString().contains("EUR 30.00 for order B", "has EUR 50.00");
        assertThat(gateway.column("SELECT source FROM discrepancy")).containsExactly("second");
    }

    @ParameterizedTest
    @EnumSource
    void aRefundThatTheShopBooksFirstClosesUnannounced(Via via) throws Exception {
        start(via);
        pay("A", 5000);
        set("A", 4300);
        pass(10, 1);
        assertThat(reports()).hasSize(1);
        pass(1, 2, 4, 1);
        habit = Habit.LOSES;
        stripe.refund("A", "re_1", 700);
        for (int i = 0; i < 12; i++) {
            gateway.skip(Duration.ofSeconds(15));
            assertThat(alerts()).isEmpty();
        }
        assertThat(reports()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anOrderIsNotComparedWhileItsMoneyMoves(Via via) throws Exception {
        start(via);
        pay("PENDING", 5000);
        set("PENDING", 4300);
        String refund =
                "'id':'re_p','object':'refund','payment_intent':'pi_PENDING','amount':700,'currency':'eur','metadata':{'order_id':'PENDING'},'status':";
        send("shop", "begun", "refund.created", refund + "'pending'");
        pay("FAILED", 5000);
        status = 400;
        stripe.refund("FAILED", "re_1", 700);
        status = 204;
        pass(10, 1, 2, 4);
        assertThat(reports()).isEmpty();

        // Neither is what the operator and the shop thought.
        send("shop", "ended", "refund.failed", refund + "'failed'");
        assertThat(gateway.command("deliveries", "resolve", stripe.task("refund_re_1"), "--reason", "booked by hand")
                        .exit())
                .isZero();
        pass(1, 16, 1);
        assertThat(reports())
                .hasSize(2)
                .asString()
                .contains("EUR 43.00 for order PENDING", "EUR 50.00 for order FAILED");
    }

    @ParameterizedTest
    @EnumSource
    void aBookingByHandAndAMoveAreChecked(Via via) throws Exception {
        start(via);
        pay("A", 5000);
        pass(10);
        stripe.approved(
                "ledger adjust --endpoint shop --kind paid --currency EUR --order H --amount 20 --booked".split(" "));
        habit = Habit.LOSES;
        stripe.approved("ledger", "assign", stripe.task("evt_A"), "B");
        pass(10, 1);

        assertThat(reports())
                .hasSize(3)
                .asString()
                .contains(
                        "EUR 0.00 for order H",
                        "EUR 50.00 for order A, but the ledger has EUR 0.00",
                        "EUR 0.00 for order B");
    }

    @Test
    void anAcceptedDifferenceIsReportedAgainOnlyIfItChangesOrWasRepaired() throws Exception {
        start(Via.SQL);
        habit = Habit.LOSES;
        pay("shop", "A1", "A", 1000, "eur");
        pass(10, 1);
        resolveReport();
        habit = Habit.CAREFUL;
        pay("shop", "A2", "A", 1000, "eur");
        pass(0, 10, 1, 2);
        assertThat(reports()).isEmpty();

        habit = Habit.LOSES;
        pay("shop", "A3", "A", 1000, "eur");
        pass(10, 1);
        assertThat(reports()).singleElement().asString().contains("EUR 10.00 for order A", "has EUR 30.00");

        set("A", 3000);
        resolveReport();
        pass(0);
        pay("shop", "A4", "A", 2000, "eur");
        pass(10, 1);
        assertThat(reports()).singleElement().asString().contains("EUR 30.00 for order A", "has EUR 50.00");
    }

    @Test
    void ordersWithUnknownMoneyOrTwoCurrenciesAreCountedAndNotCompared() throws Exception {
        start(Via.SQL);
        pay("shop", "A1", "A", 1000, "eur");
        pay("shop", "A2", "A", 1000, "usd");
        set("OLD", 9000);
        send(
                "shop",
                "old",
                "refund.created",
                "'id':'re_o','object':'refund','payment_intent':'pi_old','amount':700,'currency':'eur','metadata':{'order_id':'OLD'},'status':'succeeded'");
        gateway.advance(Duration.ofMinutes(2));
        pass(10, 1, 2);

        assertThat(books).containsEntry("OLD", 8300L);
        assertThat(reports()).noneMatch(report -> report.startsWith("shop-differs"));
        assertThat(gateway.get("/lanes/orders").body()).contains("or two currencies: 2.");
        gateway.skip(Duration.ofDays(30));
        pass(1);
        assertThat(rows()).isZero();
    }

    @Test
    void aSubscriptionIsComparedOverAllItsPeriods() throws Exception {
        start(Via.SQL);
        send(
                "shop",
                "cs",
                "checkout.session.completed",
                "'id':'cs_1','client_reference_id':'S','invoice':'in_1','subscription':'sub_1','currency':'eur'");
        for (int period = 1; period <= 3; period++) {
            habit = period == 3 ? Habit.LOSES : Habit.CAREFUL;
            assertThat(reports()).isEmpty();
            pay("shop", "S" + period, "", 500, "eur");
            send(
                    "shop",
                    "in" + period,
                    "invoice.paid",
                    "'id':'in_%1$d','payment_intent':'pi_S%1$d','subscription':'sub_1','status':'paid','amount_paid':500,'currency':'eur'"
                            .formatted(period));
            pass(1, 10, 1);
        }
        assertThat(reports()).singleElement().asString().contains("EUR 10.00 for order S", "has EUR 15.00");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        SELECT minor DIV 100 FROM shop_orders WHERE order_no = ?          | major units
        SELECT minor FROM shop_orders WHERE order_no = CONCAT('#', ?)     | all 0
        SELECT -minor FROM shop_orders WHERE order_no = ?                 | payments less refunds
        SELECT minor / 100 FROM shop_orders WHERE order_no = ?            | not a whole number
        SELECT minor FROM shop_orders WHERE order_no <> ?                 | several rows
        SELECT minor FROM no_orders WHERE order_no = ?                    | no_orders
        """)
    void aWrongQueryIsOneAlertAndItsOrdersAreJudgedAfterAnEdit(String sql, String cause) throws Exception {
        startUnproven(Via.SQL);
        gateway.reload(config(query("balance-sql", sql)));
        pay("A", 1250);
        pay("B", 1350);
        habit = Habit.DOUBLES;
        pay("C", 1450);
        habit = Habit.CAREFUL;
        pay("D", 1550);
        set("C", 1451);
        pass(10, 1, 1, 1);
        assertThat(reports()).isEmpty();
        assertThat(alerts()).singleElement().asString().contains("probe-failing", cause);
        assertThat(gateway.get("/lanes/orders").body()).contains("has not agreed with the ledger yet");

        gateway.reload(config(probe(Via.SQL)));
        pass(0, 1, 1);
        assertThat(reports()).singleElement().asString().contains("order C");
        assertThat(alerts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"SQL, true", "SQL, false", "URL, true", "URL, false"})
    void nullIsZeroOnlyIfAnInventedOrderGivesItToo(Via via, boolean isSum) throws Exception {
        start(via);
        if (via == Via.SQL) {
            gateway.reload(config(
                    query("balance-sql", BALANCE.replace("minor FROM", isSum ? "SUM(minor) FROM" : "minor FROM"))));
        }
        edit = (order, answer) -> {
            if (order.equals("A") || (isSum && !books.containsKey(order))) {
                answer.putNull("balanceMinor");
            }
        };
        pay("A", 5000);
        pay("B", 5000);
        gateway.execute("UPDATE shop_orders SET minor = NULL WHERE order_no = 'A'");
        pass(10, 1);

        assertThat(reports()).hasSize(isSum ? 1 : 0).allMatch(report -> report.contains("EUR 0.00 for order A"));
        assertThat(rows()).isEqualTo(isSum ? 1 : 0);
    }

    @Test
    void aMissingKeyIsReportedAloneAndABalanceNeedsNoYes() throws Exception {
        start(Via.URL);
        status = 200;
        pay("A", 5000);
        pass(10, 1, 10, 1, 2);
        assertThat(reports()).singleElement().asString().startsWith("effect-missing");

        status = 204;
        edit = (_, answer) -> answer.remove("applied");
        pay("B", 5000);
        pass(10);
        assertThat(gateway.number("SELECT COUNT(*) FROM task_probe WHERE answer = 0"))
                .isZero();
        assertThat(reports()).hasSize(1);
    }

    @Test
    void aUrlWithoutBalancesIsAskedOnlyAboutDeliveries() throws Exception {
        edit = (_, answer) -> answer.remove("balanceMinor");
        start(Via.URL);
        stripe.approved(
                "ledger adjust --endpoint shop --kind paid --currency EUR --order H --amount 20 --booked".split(" "));
        pass(10, 10);

        assertThat(gateway.receiver().requests("/probe")).hasSize(1);
        assertThat(rows()).isZero();
        assertThat(gateway.get("/lanes/orders").body()).contains("Checked by key", "@OrderBalance");
    }

    @Test
    void aQueryForBalancesTakesOverFromOneForAYesAndAsksAboutNoOlderOrder() throws Exception {
        startUnproven(Via.SQL);
        gateway.reload(config(""));
        pay("OLD", 5000);
        set("OLD", 1);
        assertThat(gateway.get("/lanes/orders").body()).contains("Not checked");
        gateway.reload(config(query("sql", BALANCE.replace("minor FROM", "minor > 0 FROM"))));
        assertThat(gateway.command("checklist").out()).contains("[advised] shop-books", "orders: Checked by yes or no");
        pay("FIRST", 5000);
        habit = Habit.LOSES;
        pay("A", 5000);
        pass(10);
        assertThat(reports()).singleElement().asString().startsWith("effect-missing");

        gateway.reload(config(probe(Via.SQL)));
        pass(1, 1, 2);
        assertThat(reports()).singleElement().asString().startsWith("effect-missing");
        set("A", 5000);
        pass(10);
        assertThat(reports()).isEmpty();
        assertThat(rows()).isZero();
        assertThat(gateway.command("checklist").out()).contains("[passed] shop-books");
    }

    @ParameterizedTest
    @EnumSource
    void checkReceiverFollowsTheBalanceOfItsTestOrder(Via via) throws Exception {
        start(via);
        String[] check = "check-receiver --route orders --order T --amount-minor 250".split(" ");
        assertThat(gateway.command(check).out())
                .contains("[passed] orders: The balance of order T has followed", "[0, -250, 0, 0]");
        habit = Habit.DOUBLES;
        assertThat(gateway.command(check).out())
                .contains("[failed] orders: The balance of order T was [0, -500, 0, 0]");
        habit = Habit.LOSES;
        assertThat(gateway.command(check).out()).contains("has stayed at 0");
    }
}
