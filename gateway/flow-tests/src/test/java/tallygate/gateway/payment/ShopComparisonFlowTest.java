package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.gateway.stepped.ScriptedHandler;
import tallygate.gateway.stepped.SteppedGateway.CommandResult;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.gateway.stepped.badday.Console;

/** {@code reconcile shop} and the route's button compare a period at once. */
@Tag("slow")
@Tag("mysql")
class ShopComparisonFlowTest extends ProbedShop {
    private static final String SINCE = "SELECT SUM(minor) FROM shop_moves WHERE order_no = ? AND booked_at >= :since";

    private CommandResult compare(String... options) throws IOException {
        return gateway.command(Stream.concat(Stream.of("reconcile", "shop", "--route", "orders"), Stream.of(options))
                .toArray(String[]::new));
    }

    private CommandResult tryQuery(String mode, String sql) throws IOException {
        var database = gateway.database().settings();
        String password = Files.writeString(folder.resolve("reader"), "\uFEFF" + database.password() + "\r\n")
                .toString();
        return compare(
                mode,
                "--sql",
                sql,
                "--database",
                database.url(),
                "--username",
                database.username(),
                "--password-file",
                password);
    }

    private void renew(String customer, int period) throws Exception {
        String id = customer + period;
        pay("shop", id, customer, 500, "eur");
        send(
                "shop",
                "in" + id,
                "invoice.paid",
                "'id':'in_%1$s','payment_intent':'pi_%1$s','subscription':'sub_%2$s','status':'paid','amount_paid':500,'currency':'eur'"
                        .formatted(id, customer));
    }

    @ParameterizedTest
    @EnumSource
    void itFindsWhatTheShopHasChangedSinceItAgreedAndClosesWhatIsRepaired(Via via) throws Exception {
        start(via);
        for (String order : List.of("DELETED", "DOUBLED", "RIGHT")) {
            pay(order, 5000);
        }
        stripe.refund("RIGHT", "re_1", 700);
        pay("shop", "X1", "MIXED", 100, "eur");
        pay("shop", "X2", "MIXED", 100, "usd");
        pass(10, 1);
        set("DELETED", 0);
        set("DOUBLED", 10_000);
        status = 503;
        pay("WAITING", 5000);

        var dry = compare("--dry-run");
        assertThat(reports()).isEmpty();
        var result = compare();

        assertThat(result.exit()).isOne();
        assertThat(result.out())
                .isEqualTo(dry.out())
                .contains(
                        "order DOUBLED: ledger EUR 50.00, shop EUR 100.00",
                        "order DELETED: ledger EUR 50.00, shop EUR 0.00",
                        "Orders that agree: 2. That differ: 2. Skipped: 2.",
                        "1 skipped, because a delivery is unfinished",
                        "1 skipped, because they have money in two currencies");
        assertThat(reports()).hasSize(2).allMatch(report -> report.startsWith("shop-differs"));
        compare();
        assertThat(reports()).as("after a second run").hasSize(2);

        set("DELETED", 5000);
        resolveNewestReportOf("DOUBLED");
        var after = compare();
        assertThat(after.out()).contains("That differ: 0.", "a person has accepted");
        assertThat(after.exit()).isZero();
        assertThat(reports()).isEmpty();
    }

    /** Runs the action once, while the shop is answering its nth question about the order. */
    private void duringQuestion(int nth, String order, Callable<?> action) {
        var asked = new AtomicInteger();
        edit = (about, _) -> {
            if (about.equals(order) && asked.incrementAndGet() == nth) {
                assertThatCode(action::call).doesNotThrowAnyException();
            }
        };
    }

    @Test
    void comparisonsThatOverlapOpenOneReport() throws Exception {
        start(Via.URL);
        pay("A", 5000);
        pass(10, 1);
        set("A", 10_000);
        duringQuestion(2, "A", () -> {
            // The other comparison has first seen the difference a moment later.
            gateway.execute("UPDATE balance_probe SET since = since + INTERVAL 1 SECOND");
            return compare();
        });

        compare();
        assertThat(reports()).hasSize(1);

        set("A", 5000);
        compare();
        assertThat(reports()).isEmpty();
    }

    @Test
    void anOlderAgreementDoesNotLoseTrackOfANewReport() throws Exception {
        start(Via.URL);
        pay("A", 5000);
        pass(10, 1);
        gateway.execute("INSERT INTO balance_probe (order_id, route, since) VALUES ('A', 'orders', UTC_TIMESTAMP())");
        duringQuestion(1, "A", () -> {
            set("A", 10_000);
            return compare();
        });
        compare();
        assertThat(reports()).hasSize(1);

        set("A", 5000);
        compare();
        assertThat(reports()).isEmpty();
    }

    private void resolveNewestReportOf(String order) throws SQLException {
        long id = gateway.number("SELECT MAX(id) FROM discrepancy WHERE biz_id = '" + order + "'");
        long version = gateway.number("SELECT version FROM discrepancy WHERE id = " + id);
        assertThat(gateway.post(
                                "/api/v1/discrepancies/" + id + "/resolve",
                                "{\"version\":" + version + ",\"reason\":\"seen\"}")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void eachOrderIsComparedOnceHoweverManyPartsItsEntriesAreIn() throws Exception {
        startUnproven(Via.SQL);
        gateway.reload(config(probe(Via.SQL).replace("balance-sql", "batch: 2, balance-sql")));
        for (String order : List.of("A", "B", "C")) {
            pay(order, 5000);
        }
        for (String order : List.of("A", "B", "C")) {
            stripe.refund(order, "re_" + order, 700);
        }
        pay("second", "D", "D", 100, "eur");

        assertThat(compare("--json").out()).contains("\"agreeing\":4,\"differing\":[],\"skipped\":{}");
        assertThat(compare("--since", "2020-01-01", "--until", "2020-01-02").out())
                .contains("Nothing was compared", "Test payments count only in a dry run");
        assertThat(gateway.get("/lanes/orders").body()).contains("Checked by balance");
    }

    @Test
    void aDryRunTriesAQueryOnTestPaymentsWithoutAProbe() throws Exception {
        startUnproven(Via.SQL);
        gateway.reload(config(""));
        habit = Habit.DOUBLES;
        String event =
                "{'id':'evt_T','type':'payment_intent.succeeded','livemode':false,'created':%d,'data':{'object':{'id':'pi_T','amount_received':900,'currency':'eur','metadata':{'order_id':'T'}}}}"
                        .formatted(gateway.now().getEpochSecond());
        gateway.stripe("shop", event.replace('\'', '"'));
        gateway.advance(Duration.ofSeconds(5));

        assertThat(tryQuery("--dry-run", BALANCE).out()).contains("order T: ledger EUR 9.00, shop EUR 18.00");
        var failing = tryQuery("--dry-run", "SELECT minor FROM no_orders WHERE order_no = ?");
        assertThat(failing.out()).contains("no_orders");
        assertThat(failing.exit()).isEqualTo(69);
        assertThat(tryQuery("--dry-run", "DELETE FROM shop_orders WHERE order_no = ?")
                        .exit())
                .isEqualTo(69);
        assertThat(gateway.number("SELECT COUNT(*) FROM shop_orders")).isOne();
        assertThat(tryQuery("--dry-run", "SELECT 1").err()).contains("has no ? for the order number");
        assertThat(tryQuery("--json", BALANCE).err()).contains("--sql needs --dry-run");
        assertThat(compare("--until", "2020-01-01").exit()).isEqualTo(64);
        assertThat(compare("--since", "7days").exit()).isEqualTo(64);
        assertThat(compare().err()).contains("has no probe that gives balances");
        assertThat(gateway.post("/api/v1/lanes/orders/compare?sql=SELECT+1", "{}")
                        .status())
                .as("the API takes no query, so the route has no probe")
                .isEqualTo(409);
        assertThat(rows() + gateway.number("SELECT COUNT(*) FROM discrepancy")).isZero();
    }

    @Test
    void ordersThatDifferInTheSameWayAreOneMessageAndKeepTheirReports() throws Exception {
        start(Via.SQL);
        gateway.reload(config(probe(Via.SQL))
                + "alerts: { channels: [{ name: ops, kind: webhook, url: 'RECEIVER/alerts', severity: warning }] }\n");
        for (int order = 1; order <= 4; order++) {
            pay("shop", "Y" + order, "Y" + order, 1000 + order, "jpy");
            set("Y" + order, (1000L + order) * 100);
        }
        pay("ODD", 5000);
        set("ODD", 4999);

        assertThat(compare().out())
                .containsOnlyOnce("in the same way")
                .contains("4 orders differ in the same way: the shop has 100 times as much", "Either the probe");
        assertThat(reports()).hasSize(5);
        pass(10, 1, 1);
        assertThat(gateway.receiver().requests("/alerts"))
                .map(StubReceiver.Request::body)
                .singleElement()
                .asString()
                .contains("4 orders differ in the same way")
                .doesNotContain("correct the order there");
    }

    @Test
    void theButtonOnTheRoutesPageDoesTheSame() throws Exception {
        start(Via.SQL);
        habit = Habit.DOUBLES;
        pay("A", 5000);
        var console = new Console(gateway);
        console.signIn();

        String page = console.submit("/lanes/orders", "Compare now", "").body();

        assertThat(page).contains("/order?orderId=A", "EUR 100.00", "Orders that agree: 1. That differ: 1.");
        assertThat(reports()).hasSize(1);
    }

    @Test
    void aSubscriberFromBeforeTheGatewayIsCheckedAndTheReportShowsHowToLeaveOutOldPeriods() throws Exception {
        start(Via.SQL);
        set("OLD", 1500);
        renew("OLD", 4);
        habit = Habit.LOSES;
        renew("LOST", 9);
        pass(10, 1);
        assertThat(reports())
                .satisfiesExactlyInAnyOrder(
                        old -> assertThat(old).contains("EUR 20.00 for order OLD", "booked_at >= :since"),
                        lost -> assertThat(lost)
                                .contains("EUR 0.00 for order LOST")
                                .doesNotContain(":since"));

        gateway.execute("CREATE TABLE shop_moves (order_no VARCHAR(64), minor BIGINT, booked_at DATETIME)");
        gateway.execute("INSERT INTO shop_moves VALUES ('OLD', 1500, '2020-01-01'), ('OLD', 500, '2100-01-01')");
        gateway.reload(config(query("balance-sql", SINCE)));
        pass(1, 1);
        assertThat(reports()).singleElement().asString().contains("order LOST");
    }

    private void refundAnEarlierPayment(String order) throws Exception {
        send(
                "shop",
                order,
                "refund.created",
                "'id':'re_%1$s','object':'refund','payment_intent':'pi_%1$s','amount':700,'currency':'eur','metadata':{'order_id':'%1$s'},'status':'succeeded'"
                        .formatted(order));
        gateway.advance(Duration.ofMinutes(2));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void aUrlCountsFromTheOpeningOnlyIfItsAnswerRepeatsIt(boolean repeats, boolean isRight) throws Exception {
        repeatsSince = repeats;
        start(Via.URL);
        habit = isRight ? Habit.CAREFUL : Habit.DOUBLES;
        refundAnEarlierPayment("OLD");

        assertThat(compare().out())
                .contains(
                        !repeats
                                ? "1 skipped, because they have money from before"
                                : isRight ? "agree: 2." : "order OLD: ledger EUR -7.00, shop EUR -14.00");
    }

    @Test
    void aRouteSaysWhyMostOrdersGoUncomparedAndAlertsUntilTheyAreCompared() throws Exception {
        start(Via.SQL);
        for (String order : List.of("A", "B", "C")) {
            assertThat(alerts()).noneMatch(alert -> alert.contains("probe-failing"));
            refundAnEarlierPayment(order);
            pass(10, 1);
        }
        gateway.restart();
        pass(1);

        assertThat(alerts())
                .filteredOn(alert -> alert.contains("probe-failing"))
                .singleElement()
                .asString()
                .contains("Most orders of route orders", ":since");
        assertThat(gateway.get("/lanes/orders").body())
                .contains("Most recent orders were not compared, because they have money from before");

        for (int order = 0; order < 5; order++) {
            pay("N" + order, 100);
        }
        pass(10, 1, 1);

        assertThat(alerts()).noneMatch(alert -> alert.contains("probe-failing"));
    }

    @Test
    void checkReceiverIsNotSatisfiedByOneOrderThatAgrees() throws Exception {
        start(Via.SQL);
        pay("A", 5000);
        habit = Habit.LOSES;
        stripe.refund("A", "re_1", 1200);
        habit = Habit.CAREFUL;
        pay("B", 100);

        assertThat(gateway.command("check-receiver", "--route", "orders").out())
                .contains("[failed] orders: The shop differs for order A: ledger EUR 38.00, shop EUR 50.00.");
    }

    @Test
    void aLocalHandlersQueryUsesThatHandlersDatabase() throws Exception {
        startUnproven(Via.SQL);
        pay("A", 5000);
        set("A", 10_000);
        var database = gateway.database().settings();
        gateway.execute("CREATE TABLE applied_effect (idempotency_key VARBINARY(128) PRIMARY KEY)");
        gateway.reload("""
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes:
              orders:
                handler: { kind: local, class: %s, database: { url: "%s", username: "%s", password: "%s" } }
                probe: { balance-sql: "%s" }
            """.formatted(
                ScriptedHandler.class.getName(), database.url(), database.username(), database.password(), BALANCE));

        assertThat(List.of(compare().out(), compare("--dry-run").out()))
                .allMatch(out -> out.contains("order A: ledger EUR 50.00, shop EUR 100.00"));
    }

    @ParameterizedTest
    @CsvSource({"original, 5000, 0", "original, 3000, 0", "original, 1000, 1", "envelope, 5000, 1", "envelope, 3000, 0"
    })
    void onlyAnUnchangedShopMayLackItsChargebacks(String format, long shopMinor, int exit) throws Exception {
        startUnproven(Via.SQL);
        gateway.receiver().respond("/orders", 200);
        gateway.reload(config(probe(Via.SQL)).replace("kind: http,", "kind: http, format: " + format + ","));
        pay("A", 5000);
        send(
                "shop",
                "D",
                "charge.dispute.funds_withdrawn",
                "'id':'dp_1','object':'dispute','status':'needs_response','payment_intent':'pi_A','amount':2000,'currency':'eur'");
        set("A", shopMinor);

        assertThat(compare().out()).contains("That differ: %d. Skipped: 0.".formatted(exit));
    }

    @Test
    void aUrlThatHasNotBeenAskedYetHasTheButtonAndItsResultCannotBeBookmarked() throws Exception {
        startUnproven(Via.URL);
        pay("A", 5000);
        var console = new Console(gateway);
        console.signIn();

        assertThat(console.submit("/lanes/orders", "Compare now", "").body()).contains("Orders that agree: 1.");
        assertThat(console.get("/lanes/orders/compare").body()).startsWith("<!doctype html>");
    }
}
