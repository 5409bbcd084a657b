package tallygate.gateway.payment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.gateway.payment.BookingScript;

/** Plays the tables in the resource folder {@code booking}. docs/contributing/testing.md explains their notation. */
public class BookingPlannerTest {
    static List<Named<List<String>>> tables() throws IOException {
        return read("events", "corrections", "verdicts", "suspects", "plugins", "upgrades");
    }

    public static List<Named<List<String>>> read(String... files) throws IOException {
        List<Named<List<String>>> tables = new ArrayList<>();
        for (String file : files) {
            try (InputStream in = BookingPlannerTest.class.getResourceAsStream(
                    "/tallygate/gateway/payment/booking/" + file + ".txt")) {
                for (String table : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("(\r?\n){2,}")) {
                    List<String> lines = table.lines().toList();
                    tables.add(Named.of(lines.getFirst(), lines));
                }
            }
        }
        return tables;
    }

    @ParameterizedTest
    @MethodSource("tables")
    void eachOperationHasItsResult(List<String> table) {
        play(table, new BookingScript(true));
        play(table, new BookingScript(false));
    }

    private static void play(List<String> table, BookingScript script) {
        for (String line : table.subList(1, table.size())) {
            String[] cells = line.split("\\|", 2);
            String operation = cells[0].strip();
            assertThat(script.run(operation))
                    .as("%s: %s", table.getFirst(), operation)
                    .isEqualTo(cells[1].strip());
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # the last booking | history | reads them
        a first event | event p paid:p 100 A | false
        a first event that is held | held p paid:p 100 A | false
        a refund | event p paid:p 100 A; event r refunded:1 7 | false
        a higher total | event p paid:p 100 A, event t refunded:1 7 total; event u refunded:2 9 total | false
        a refund beside a payment without an amount | event p paid:p A; event r refunded:1 7 | false
        a repetition | event p paid:p 100 A; event q paid:p 100 A | false
        a repetition for a plugin | route audit original, event p paid:p 100 A; event q paid:p 100 A | false
        a refund of a recovered payment | route audit original, recovered p paid:p 100 A; event r refunded:1 7 | false
        the webhook of a recovered payment | route audit, recovered p paid:p 100 A; event q paid:p 100 A | false
        that webhook for the main plugin | route main original, recovered p paid:p 100 A; event q paid:p 100 A | false
        that webhook for another plugin | route audit original, recovered p paid:p 100 A; event q paid:p 100 A | true
        an order for earlier events | event r refunded:1 7; event p paid:p 100 A | true
        an amount for an earlier event | event p paid:p A; event q paid:p 100 A | true
        a total after one without an amount | event p paid:p 100 A, event t refunded:1 total; event u refunded:2 9 total | true
        a held refund | event p paid:p 100 A; held r refunded:1 7 | true
        a suspect | event p paid:p 100 A; event r refunded:1 7, suspect r, release r | true
        an adjustment | event p paid:p 100 A; adjust r refunded:1 7 A | true
        a refund after a resolution | event p paid:p 100 A; resolve p; event r refunded:1 7 | true
        a refund after an undone void | event p paid:p 100 A; settle; void p; settle; undo p; settle; event r refunded:1 7 | true
        """)
    void storedTasksAreReadOnlyIfTheBookingMayConcernThem(String name, String history, boolean readsThem) {
        var script = new BookingScript(true);
        Stream.of(history.split("; ")).forEach(script::run);

        assertThat(script.fixture.hasReadAllTasks).as(name).isEqualTo(readsThem);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # name | history, with a refund total of 50 | sums
        no start | provider alipay, event t refunded:2 50 A total | nothing
        two totals at once | provider alipay, event s refunded:1 30 A total, event t refunded:2 50 A total | nothing
        the payment | provider alipay, event p paid:p 100 A; event t refunded:2 50 total | A=50
        the payment at once | provider alipay, event t refunded:2 50 total, event p paid:p 100 A | A=50
        the payment afterwards | provider alipay, event t refunded:2 50 A total; event p paid:p 100 A | A=50
        a voided payment | provider alipay, event p paid:p 100 A; void p; event t refunded:2 50 A total | A=-50
        a held payment | provider alipay, held p paid:p 100 A; event t refunded:2 50 A total | nothing
        a total that has counted | event s refunded:1 30 A total; provider alipay, event t refunded:2 50 A total | A=-50
        that total booked again | event t refunded:2 50 A total; provider alipay, retry t | A=-50
        a single refund | provider alipay, event s refunded:1 30 A; event t refunded:2 50 A total | A=-30
        a notice | provider alipay, event n A; event t refunded:2 50 A total | nothing
        another provider | event t refunded:2 50 A total | A=-50
        a plugin | provider alipay, route main original, event t refunded:2 50 A total | A=-50
        a route that ignores refunds | provider alipay, route main events=effect:paid, event t refunded:2 50 A total | A=-50; main has nothing
        an earlier version | provider alipay, v0.2 t refunded:2 50 A total; upgrade | A=-50
        """)
    void alipaysRefundTotalCountsOnlyFromAKnownStart(String name, String history, String sums) {
        var script = new BookingScript(true);
        Stream.of(history.split("; ")).forEach(script::run);

        assertThat(script.run("settle")).as(name).isEqualTo(sums);
    }

    @Test
    void aSubscriptionsNextPeriodKeepsTheOrderThatItTookFromAnAssignment() {
        var script = new BookingScript(true);
        script.run("event march paid:1 100 A ids=1+subscription:s+subscription:start:s");
        script.run("assign march B");
        script.run("event april paid:2 40 ids=2+subscription:s");
        assertThat(script.run("settle")).isEqualTo("B=140");

        script.run("assign march C");

        assertThat(script.run("settle")).isEqualTo("B=40 C=100");
    }
}
