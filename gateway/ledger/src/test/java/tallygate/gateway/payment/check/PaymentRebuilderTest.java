package tallygate.gateway.payment.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.BookingFixture;
import tallygate.gateway.payment.BookingScript;
import tallygate.gateway.payment.LogRecord;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.check.PaymentRebuilder.Refusal;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.task.TaskId;

/** Damages a payment in memory, rebuilds it, and goes on booking. The operations are those of the booking tables. */
class PaymentRebuilderTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # name | history | damage | what follows | sums, or the refusal
        a lost record | event p paid:p 100 A, event r refunded:1 7; settle | record | assign p B | B=93
        lost rows | event p paid:p 100 A, event r refunded:1 7; settle | rows | void r | A=100
        both | event p paid:p 100 A, event r refunded:1 7; settle | record rows | event s refunded:2 3 | A=90
        a moved payment on two routes | route audit, event p paid:p 100 A; settle; assign p B; settle | record rows | assign p C | C=100
        a withdrawn entry | event p paid:p 100 A; assign p B; settle | record | assign p C | C=100
        an undelivered void | event p paid:p 100 A; void p | record rows | undo p | A=100
        a stopped adjustment | adjust p paid:p 100 A; void p | record | undo p | A=100
        a delivered void | event p paid:p 100 A; settle; void p; settle | record | undo p | A=100
        a resolved and voided saga | route main saga, event p paid:p 100 A; resolve p; void p | record | undo p | A=100
        a rejected carrier and its sibling | event p paid:p 100 A, event q paid:p 100 A; hold p; reject p | record | event r paid:p 100 A | A=100
        a sibling of a held carrier | event p paid:p 100 A, event q paid:p 100 A; hold p | record | reject p | nothing
        a changed amount | event p paid:p 100 A; settle | amounts | event r refunded:1 7 | A=93
        a changed amount of a held event | held p paid:p 100 A | amounts | release p | A=100
        a changed order of a held event | held p paid:p 100 A | orders | release p | A=100
        an expired payment | event p paid:p 100 A, event r refunded:1 7; settle; expire p | record | event s refunded:2 3; assign s B | B=90
        an expired assignment | route audit, event p paid:p 100 A; settle; assign p B, event r refunded:1 7; settle; expire p, expire p@audit | rows amounts-of-r | assign r C | C=93
        an expired running total | event p paid:p 100 A, event t refunded:1 10 total; event u refunded:2 30 total; settle; expire t | record | event v refunded:3 35 total | A=65
        an expired payment still gives refunds their order | event p paid:p 100 A, event r refunded:1 7; settle; expire p | record | event s refunded:2 3 | A=90
        an expired partial capture | event p paid:p 100 A, event r refunded:1 7; settle; event c captured:c 60 basis=CORRECTS_PAYMENT; settle; expire r | record | void c | A=93
        the same with its record | event p paid:p 100 A, event r refunded:1 7; settle; event c captured:c 60 basis=CORRECTS_PAYMENT; settle; expire r | rows | void c | A=93
        a typo that was entered again during its attempt | adjust h paid:p 100 B; start h; void h; adjust i paid:p 100 A; deliver h; settle | record rows | event r refunded:1 7 | A=93
        a void of an adjustment | route main saga, adjust h paid:p 100 A; settle; void h | record rows | settle | nothing; main has A=100
        a route that was added later | event p paid:p 100 A; settle; route audit, event r refunded:1 7; settle | record | event q paid:p 100 A | A=93
        a route that was added for a held event | event p paid:p 100 A; settle; route audit, held q paid:p 100 A | record | release q | A=100
        the same for a refund | event p paid:p 100 A, event r refunded:1 7; settle; route audit, event q paid:p 100 A, held s refunded:1 7; settle | amounts | release s | A=93
        the same for a rejected event | event p paid:p 100 A; settle; route audit, held q paid:p 100 A; reject q | record | event s paid:p 100 A | A=100
        a delivered sibling of a held carrier | route main every-event, event p paid:p 100 A, event q paid:p 100 A; settle; hold p | record | settle | A=100
        a partial capture | event p paid:p 100 A; settle; event c captured:c 60 basis=CORRECTS_PAYMENT; settle | record | event r refunded:1 7 | A=53
        an ignored refund | route main events=effect:paid, event p paid:p 100 A, event r refunded:1 7; settle | record | void r | A=100
        a correction that was left to an operator | route main saga, event p paid:p 100 A; settle; assign p B | record | event q paid:p 100 A | B=100; main has A=100
        the same without its rows | route main saga, event p paid:p 100 A; settle; assign p B | record rows | settle | B=100; main has A=100
        a void stays with the operator | route main saga, event p paid:p 100 A; settle; void p | record rows | void p | nothing; main has A=100
        a void and its undo | route main saga, event p paid:p 100 A; settle; void p; undo p | record rows | settle | A=100
        two voids | route main saga, event p paid:p 100 A, event r refunded:1 7; settle; void p, void r | record rows | settle | nothing; main has A=93
        a changed fact of an expired event | event p paid:p 100 A; settle; expire p | amounts | event r refunded:1 7 | A=93
        a replaced adjustment that named the order | adjust h paid:h 100 A; settle; event p paid:p 100; same p | record rows | event r refunded:1 7 | A=93
        a void whose task has expired | event p paid:p 100 A, event r refunded:1 7; settle; void r; settle; expire r | record rows | event s refunded:1 7 | A=100
        an additional route's carrier has expired | route audit, event p paid:p 100 A, event q paid:p 100 A; settle; expire p@audit | record | void q | nothing
        a resolution awaits booking | event p paid:p 100 A | record resolves-p | event q paid:p 100 A | A=100
        """)
    void aRebuiltPaymentGoesOnOrIsRefused(String name, String history, String damage, String later, String result) {
        var script = new BookingScript(true);
        Stream.of(history.split("; ")).forEach(script::run);
        String outcome;
        try {
            if (damage.contains("resolves-p")) {
                script.runWithoutBooking("resolve p");
            }
            restore(script.fixture, List.of(damage.split(" ")));
            Stream.of(later.split("; ")).forEach(script::run);
            outcome = script.run("settle");
        } catch (Refusal refusal) {
            outcome = refusal.getMessage();
        }

        assertThat(outcome).as(name).isEqualTo(result);
    }

    /** With its rows and tasks, a lost record comes back with the same entries, and a sound one is kept. */
    @ParameterizedTest
    @MethodSource("tallygate.gateway.payment.hand.HandPlannerTest#tables")
    void everyStateOfAHandBookingIsRebuilt(List<String> table) throws Refusal {
        var script = new BookingScript(true);
        for (String line : table.subList(1, table.size())) {
            script.run(line.substring(0, line.indexOf('|')).strip());
            script.run("settle");
            Payment intact = script.fixture.payment;
            Payment rebuilt = rebuild(script.fixture, List.of("record"));

            assertThat(rebuilt.entries())
                    .as("%s: %s", table.getFirst(), line)
                    .containsExactlyInAnyOrderElementsOf(intact.entries());
            assertThat(rebuilt.dueEntries())
                    .as("%s: %s", table.getFirst(), line)
                    .isEmpty();
            assertThat(rebuilt.members()).containsExactlyInAnyOrderElementsOf(intact.members());
            assertThat(LogRecord.areSame(rebuild(script.fixture, List.of("rows")), intact))
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "event p paid:p 100 A test, event r refunded:1 7; settle; expire p",
                "event p paid:p 100 A, event r refunded:1 7, event s refunded:2 9; settle; expire p, expire s",
                "event p paid:p 100 A, event t refunded:1 10 total; event u refunded:2 30 total; settle; expire t",
                "v0.2 p paid:p 100 A, v0.2 r refunded:1 7; deliver p, deliver r; upgrade; event s refunded:2 9; settle"
            })
    void whatExpiredTasksAndEarlierVersionsHaveEnteredIsKept(String history) throws Refusal {
        var script = new BookingScript(true);
        Stream.of(history.split("; ")).forEach(script::run);
        Payment intact = script.fixture.payment;

        Payment rebuilt = rebuild(script.fixture, List.of("record"));

        assertThat(StoredEntry.of(rebuilt)).containsExactlyInAnyOrderElementsOf(StoredEntry.of(intact));
        assertThat(rebuilt.dueEntries()).isEmpty();
        assertThat(Balance.of(rebuilt.facts()).isTest()).isEqualTo(history.contains("test"));
        assertThat(rebuild(script.fixture, List.of("rows"))).isSameAs(intact);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        route main saga                   | void p                                       | route main
        route main original               | void p                                       | route main
        route main events=effect:paid     | void p                                       | route main
        route main saga, route audit saga | void p                                       | route audit
        route main saga, route audit      | remove audit, void p                         | route audit
        route main saga                   | event c captured:c 60 basis=CORRECTS_PAYMENT | route main
        route main saga                   | event c captured:c 60 basis=CORRECTS_PAYMENT | route main saga
        """)
    void aLostCorrectionStaysWithTheOperatorWhateverItsRouteTakesNow(String routes, String correction, String reload)
            throws Refusal {
        var intact = new BookingScript(true);
        var damaged = new BookingScript(true);
        for (String step : List.of(routes, "event p paid:p 100 A", "settle", correction, "settle", reload)) {
            intact.run(step);
            damaged.run(step);
        }

        restore(damaged.fixture, List.of("record", "rows"));

        for (String step : List.of("event r refunded:1 7 A", "settle")) {
            assertThat(damaged.run(step)).as(step).isEqualTo(intact.run(step));
        }
    }

    /** Whether the void stopped the delivery decides whether its undo is delivered or left to an operator. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "route main",
                "route main saga",
                "route main original",
                "route main every-event",
                "route main events=effect:paid",
                "route audit"
            })
    void anAdjustmentsVoidIsUndoneAfterARebuildAsWithoutOne(String route) throws Refusal {
        for (String movement : List.of("adjust p paid:p 100 A", "event q paid:q 100 A; adjust p refunded:1 7 A")) {
            for (String delivery :
                    List.of("", "refuse p", "fail p", "hold p", "timeout p; hold p", "resolve p", "deliver p")) {
                var intact = new BookingScript(true);
                var damaged = new BookingScript(true);
                String history = String.join("; ", route, movement, delivery, "void p", "settle");
                for (String step : history.split("(; )+", -1)) {
                    intact.run(step);
                    damaged.run(step);
                }

                restore(damaged.fixture, List.of("record"));

                for (String step : List.of("undo p", "settle")) {
                    assertThat(damaged.run(step)).as(history).isEqualTo(intact.run(step));
                }
            }
        }
    }

    /** No task has the entries on B, because they were withdrawn before their delivery. */
    @ParameterizedTest
    @ValueSource(strings = {"assign p D", "void p; settle; undo p", "event c captured:c 60 basis=CORRECTS_PAYMENT"})
    void lostEntriesThatCancelOutDoNotFreeTheKeysAfterThem(String later) throws Refusal {
        var intact = new BookingScript(true);
        var damaged = new BookingScript(true);
        for (String step : List.of("event p paid:p 100 A", "assign p B", "assign p C", "settle")) {
            intact.run(step);
            damaged.run(step);
        }

        restore(damaged.fixture, List.of("record", "rows"));

        for (String step : (later + "; settle").split("; ", -1)) {
            assertThat(damaged.run(step)).as(step).isEqualTo(intact.run(step));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "held p paid:p 100 A",
                "held p paid:p 100 A; reject p",
                "event p paid:p 100 A; resolve p",
                "event p paid:p 100 A; void p",
                "event p paid:p 100 A; settle; void p; settle; undo p; settle",
                "route main saga, event p paid:p 100 A; settle; assign p B",
                "adjust h paid:p 100 A; settle",
                "accept h paid:p 100 A; event p paid:p 100 A; same p",
                "event p paid:p 100 A; settle; event c captured:c 60 basis=CORRECTS_PAYMENT; settle"
            })
    void aDecisionIsNeverInferredWithoutTheLog(String history) {
        var script = new BookingScript(true);
        Stream.of(history.split("; ")).forEach(script::run);

        for (String damage : List.of("log rows", "log record", "log record rows")) {
            assertThatThrownBy(() -> rebuild(script.fixture, List.of(damage.split(" "))))
                    .as(damage)
                    .isInstanceOf(Refusal.class)
                    .hasMessageContaining("its log does not say how")
                    .hasMessageContaining("from a backup");
        }
    }

    @Test
    void anEventThatWasBookedIntoAnOlderRecordJoinsTheLoggedPayment() throws Refusal {
        var script = new BookingScript(true);
        script.run("event p paid:p 100 A");
        script.run("settle");
        Payment older = script.fixture.payment;
        Stream.of("assign p B", "settle").forEach(script::run);
        List<LogRecord> log = List.copyOf(script.fixture.log);
        Map<TaskId, BookingFixture.Row> moved = new LinkedHashMap<>(script.fixture.rows);

        // Booking an ordinary event reads neither the log nor the payment's other tasks.
        script.fixture.log.clear();
        script.fixture.rows.clear();
        script.fixture.payment = older;
        Stream.of("event r refunded:1 7", "settle").forEach(script::run);
        script.fixture.rows.putAll(moved);
        script.fixture.log.addAll(log);
        restore(script.fixture, List.of());
        script.run("retry r");

        assertThat(script.run("settle")).isEqualTo("B=93");
    }

    @Test
    void theRecordSuppliesTheFactsOfExpiredTasks() throws Refusal {
        var script = new BookingScript(true);
        Stream.of("event p paid:p 100 A, event r refunded:1 7", "settle", "expire p")
                .forEach(script::run);

        assertThat(rebuild(script.fixture, List.of("amounts-of-r")).facts())
                .extracting(Fact::eventId)
                .containsExactlyInAnyOrder("p", "r");
    }

    @Test
    void anEventThatAwaitsItsBookingIsLeftToIt() throws Refusal {
        var script = new BookingScript(true);
        script.run("event p paid:p 100 A");
        Payment before = script.fixture.payment;
        script.run("event r refunded:1 7");
        script.fixture.payment = before;
        BookingFixture.Row waiting = script.fixture.row("r");
        waiting.booking = waiting.inserted.booking();
        waiting.trigger = PaymentTask.Trigger.BOOKING_LANE;

        assertThat(rebuild(script.fixture, List.of("record")).facts())
                .extracting(Fact::eventId)
                .containsExactly("p");
    }

    private static void restore(BookingFixture fixture, List<String> damage) throws Refusal {
        fixture.payment = rebuild(fixture, damage);
        if (!fixture.log.isEmpty()) {
            fixture.log.add(LogRecord.between(fixture.replay(), fixture.payment));
        }
    }

    private static Payment rebuild(BookingFixture fixture, List<String> damage) throws Refusal {
        Payment intact = fixture.payment;
        Payment record = damage.contains("record") ? Payment.EMPTY : intact;
        List<Fact> changed =
                record.facts().stream().map(fact -> changed(fact, damage)).toList();
        if (!changed.equals(record.facts())) {
            record = new Payment(changed, record.entries(), record.members(), record.carriers());
        }
        List<PaymentTask> tasks =
                fixture.rows.values().stream().map(BookingFixture.Row::read).toList();

        long expiredThrough = intact.taskIds().stream()
                .filter(task -> !fixture.rows.containsKey(task))
                .mapToLong(TaskId::value)
                .max()
                .orElse(0);
        return new PaymentRebuilder(
                        damage.contains("log") ? Payment.EMPTY : fixture.replay(),
                        record,
                        damage.contains("rows") ? List.of() : StoredEntry.of(intact),
                        tasks,
                        expiredThrough)
                .rebuild();
    }

    private static Fact changed(Fact fact, List<String> damage) {
        if (damage.contains("orders")) {
            return new Fact(
                    fact.eventId(),
                    fact.account(),
                    fact.ids(),
                    fact.report(),
                    new OrderReference("Z", OrderReference.Tier.PAYMENT, 1),
                    fact.time(),
                    fact.mode(),
                    fact.source(),
                    fact.admission(),
                    fact.announcement());
        }
        return fact.report()
                .filter(_ -> damage.contains("amounts") || damage.contains("amounts-of-" + fact.eventId()))
                .map(report -> fact.with(new Report(
                        report.effect(),
                        Optional.of(new Money(555, "EUR")),
                        report.basis(),
                        report.reverses(),
                        0,
                        false,
                        "")))
                .orElse(fact);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "event p paid:p 100 A, event q paid:p 100 A",
                "route audit, event p paid:p 100 A, event q paid:p 100 A, event r refunded:1 7; settle",
                "route main every-event, event p paid:p 100 A, event q paid:p 100 A; settle",
                "provider alipay, event t refunded:1 50 A total",
                "event p paid:p 100 A, event f refund-reversed:1 7 reverses=refunded:1; settle"
            })
    void aPaymentWithoutDecisionsComesBackWholeFromItsTasks(String history) throws Refusal {
        var script = new BookingScript(true);
        Stream.of(history.split("; ")).forEach(script::run);
        Payment intact = script.fixture.payment;

        Payment rebuilt = rebuild(script.fixture, List.of("record", "rows"));

        assertThat(rebuilt.facts()).containsExactlyInAnyOrderElementsOf(intact.facts());
        assertThat(rebuilt.entries()).containsExactlyInAnyOrderElementsOf(intact.entries());
        assertThat(rebuilt.carriers()).containsExactlyInAnyOrderElementsOf(intact.carriers());
    }

    @Test
    void aLostRecordIsRefusedIfOnlyItHadAnEventWhoseTaskShouldExist() {
        var script = new BookingScript(true);
        Stream.of("event p paid:p 100 A, event r refunded:1 7", "settle").forEach(script::run);
        List<PaymentTask> tasks = List.of(script.fixture.row("p").read());
        var rebuilder =
                new PaymentRebuilder(Payment.EMPTY, Payment.EMPTY, StoredEntry.of(script.fixture.payment), tasks, 0);

        assertThatThrownBy(rebuilder::rebuild).isInstanceOf(Refusal.class).hasMessageContaining("refunded:1");
    }

    @Test
    void recordsDifferIfEitherHasMoreThanTheOther() {
        var script = new BookingScript(true);
        script.run("event p paid:p 100 A");
        Payment paid = script.fixture.payment;

        assertThat(LogRecord.areSame(paid, paid.withLogLength(3))).isTrue();
        assertThat(LogRecord.areSame(paid, Payment.EMPTY)).isFalse();
        assertThat(LogRecord.areSame(Payment.EMPTY, paid)).isFalse();
        assertThat(LogRecord.of(new LogRecord.Link("p", 1)).isEmpty()).isFalse();
    }
}
