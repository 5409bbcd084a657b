package tallygate.gateway.payment.hand;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandPair;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Movement;
import tallygate.gateway.payment.BookingScript;
import tallygate.gateway.payment.HandQuestion;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.plan.BookingPlannerTest;

/**
 * Plays {@code booking/by-hand.txt}. Each line has operations, the open discrepancies, and the sums once all is
 * delivered.
 */
class HandPlannerTest {
    static List<Named<List<String>>> tables() throws IOException {
        return BookingPlannerTest.read("by-hand");
    }

    @ParameterizedTest
    @MethodSource("tables")
    void eachOperationHasItsResult(List<String> table) {
        var script = new BookingScript(true);
        for (String line : table.subList(1, table.size())) {
            List<String> cells = Stream.of(line.split("\\|")).map(String::strip).toList();
            script.run(cells.getFirst());

            assertThat(List.of(script.fixture.byHand.describe(), script.run("settle")))
                    .as("%s: %s", table.getFirst(), cells.getFirst())
                    .isEqualTo(cells.subList(1, 3));
        }
    }

    /** Unlike in the tables, nothing is delivered between two bookings unless the history says so. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a visible refund of another amount is not asked about | PAID; event r refunded:1 7; adjust h refunded:h 20 A; event again refunded:1 7 | '' | A=73
        nor is one without an amount | PAID; event thin refunded:1; adjust h refunded:h 20 A; event again refunded:1 | '' | A=80
        an unsent refund that was on no order waits | event r refunded:1 7; adjust h refunded:h 70 A | 1=h? CORRECT | A=-70
        an unsent total goes out while a later one waits | PAID; event t refunded:1 7 total; adjust h refunded:h 20 A; event u refunded:2 27 total | 2=h? REPLACE | A=73
        a refund that has kept a voided order is on it | event r refunded:1 7; adjust h paid:h 100 A; settle; void h; accept a refunded:x 7 A | 1=x? NOTHING | A=-7; main has A=-14
        a moved adjustment leaves a mistyped key to its refund | PAID; adjust h refunded:1 5 A; settle; assign pay B; settle; event s refunded:2 5; same s; event r refunded:1 7 | '' | B=88
        a confirmed refund is no other adjustment | PAID; adjust h refunded:1 7 A, adjust i refunded:i 7 A; release i; settle; event r refunded:1 7; settle; event again refunded:1 7 | '' | A=86
        nor is a confirmed total | PAID; adjust h refunded:1 7 A, adjust i refunded:i 7 A; release i; settle; event t refunded:1 7 total; settle; event again refunded:1 7 total | '' | A=86
        a waiting adjustment keeps its reference | PAID; event r refunded:1 7; adjust h refunded:h 7 A; adjust i refunded:h 7 A | the ledger already has refunded:h | A=93
        an adjustment with the reference is asked about too | PAID; adjust h refunded:h 7 A; settle; event r refunded:1 7; same r, adjust i refunded:1 20 A | 1=1? CORRECT | A=73
        an acceptance does not stand in for a released adjustment | PAID; event r refunded:1 7; settle; accept a refunded:2 7 A; booked h refunded:h 7 A; release h, event s refunded:2 7; same s; same s | 1=2? NOTHING | A=86; main has A=79
        nor for one that is released while the webhook waits | PAID; event r refunded:1 7; settle; accept a refunded:2 7 A; booked h refunded:h 7 A; event s refunded:2 7; release h; same s; same s | 1=2? NOTHING | A=86; main has A=79
        a webhook that a waiting adjustment was is delivered | PAID; event r refunded:1 7; adjust h refunded:h 7 A; event s refunded:2 7 | 1=h? DROP_ADJUSTMENT; 2=h? CORRECT | A=93
        two totals replace one adjustment each | PAID; adjust h refunded:h 10 A, adjust i refunded:i 20 A; settle; event t refunded:1 10 total, event u refunded:2 30 total; same t | 2=i? REPLACE | A=70
        an answer gives a later total the order of an acceptance | accept a refunded:1 10 A, accept b refunded:2 20 A; event t refunded:1 10 total, event u refunded:3 60 total; same t | 3=2? REPLACE_AND_CHECK | nothing; main has A=-30
        or an earlier total | accept a refunded:x 10 A, accept b refunded:2 20 A; event t refunded:1 10 total, event u refunded:2 30 total; same u | 1=x? REPLACE | nothing; main has A=-30
        or a refund that is no total | accept a paid:p 100 A, accept b refunded:x 7 A; event pay paid:p 100, event r refunded:1 7; same pay | 1=x? REPLACE | A=100; main has A=93
        a refund's answer waits while its payment's order is in question | adjust h paid:p 100 B; settle; accept a refunded:1 7 A; event pay paid:p 100 A, event r refunded:1 7; same r | p=p? CORRECT | B=100; main has A=-7 B=100
        and is applied with the payment's | adjust h paid:p 100 B; settle; accept a refunded:1 7 A; event pay paid:p 100 A, event r refunded:1 7; same r; same pay | '' | A=93
        another movement does not wait for the adjustment's attempt | PAID; adjust h refunded:h 7 A; event r refunded:1 7; start h, release r; refuse h | '' | A=86
        a recovered refund with the adjustment's key goes on waiting | PAID; adjust h refunded:1 7 A; settle; recovered s refunded:1 9; event z refunded:2 30 | 1=1? CORRECT; 2=1? CORRECT | A=93
        so does one without an amount, until it is answered | PAID; adjust h refunded:1 7 A; settle; recovered s refunded:1; same s | '' | A=93
        an adjustment does not release a held recovered refund | PAID; recovered s refunded:1 9, hold s; adjust h refunded:1 7 A; settle; event z paid:p 100 A | '' | A=93
        which is asked about once an operator has | PAID; recovered s refunded:1 9, hold s; adjust h refunded:1 7 A; settle; release s | 1=1? CORRECT | A=93
        """)
    void aHistoryEndsWithTheseQuestionsAndSums(String name, String history, String open, String sums) {
        var script = new BookingScript(true);
        Stream.of(history.replace("PAID", "event pay paid:p 100 A; settle").split("; "))
                .forEach(script::run);

        assertThat(List.of(script.fixture.byHand.describe(), script.run("settle")))
                .as(name)
                .containsExactly(open, sums);
    }

    @ParameterizedTest
    @CsvSource({"event r refunded:1, same r", "event r refunded:1 7, void r"})
    void anEventThatDoesNotCountEndsUndelivered(String event, String answer) {
        var script = new BookingScript(true);
        Stream.of("event pay paid:p 100 A", "adjust h refunded:h 7 A", "settle", event, answer)
                .forEach(script::run);

        assertThat(script.fixture.row("r").read().isRejected()).isTrue();
    }

    @Test
    void aNewAdjustmentIsComparedWithTheOrdersOtherPayments() {
        var other = new BookingScript(true);
        other.run("event pay paid:p 100 A, event r refunded:1 7");
        var own = new BookingScript(true);
        own.run("adjust h refunded:h 7 A");
        HandBooking booking = own.fixture.byHand.bookings.values().iterator().next();
        List<PaymentTask> tasks = List.of(own.fixture.row("h").inserted);
        List<Payment> neighbours = List.of(other.fixture.payment);
        var planner = new HandPlanner(
                List.of(new PlannedPayment(Payment.EMPTY, own.fixture.payment, tasks)),
                List.of(booking),
                HandAnswers.Stored.NONE);

        assertThat(planner.uncompared()).containsExactly(booking);
        for (HandActions actions : List.of(
                new AdjustmentPlanner(List.of(), neighbours).adjust(booking, tasks, List.of()),
                planner.plan(Map.of(booking.task(), neighbours)))) {
            assertThat(actions.questions())
                    .extracting(question -> question.movement().effect().toString())
                    .containsExactly("refunded:1");
            assertThat(actions.tasks()).extracting(HandActions.TaskAction::step).containsExactly(HandActions.Step.HOLD);
        }
    }

    @Test
    void anAcceptanceOfAnEnteredMovementNamesItsDelivery() {
        var script = new BookingScript(true);
        script.run("event pay paid:p 100 A, event r refunded:1 7");
        var accepted = new HandBooking(
                "shop",
                EffectKey.parse("refunded:1"),
                0,
                "A",
                new Money(7, "EUR"),
                Instant.EPOCH,
                true,
                HandBooking.State.OPEN,
                Instant.EPOCH);

        assertThat(new AdjustmentPlanner(List.of(script.fixture.payment), List.of())
                        .accept(accepted)
                        .questions())
                .extracting(HandQuestion::task)
                .containsExactly(script.fixture.row("r").inserted.id().value());
    }

    @Test
    void anAnswerAtOneAccountIsNotTheAnswerAtAnother() {
        var script = new BookingScript(true);
        Stream.of("event pay paid:p 100 A", "settle", "accept a refunded:x 7 A", "event r refunded:1 7")
                .forEach(script::run);
        PaymentTask waiting = script.fixture.row("r").read();
        var refund = new Movement(
                EffectKey.parse("refunded:1"),
                Optional.of(new Money(7, "EUR")),
                "A",
                Instant.EPOCH,
                false,
                Optional.empty(),
                "",
                new Movement.Links(Set.of(), Set.of(), Set.of(), false));
        List<HandPair> pairs = Stream.of("eu", "us")
                .map(account -> new HandPair(
                        refund,
                        new HandBooking(
                                account,
                                EffectKey.parse("refunded:x"),
                                0,
                                "A",
                                new Money(7, "EUR"),
                                Instant.EPOCH,
                                true,
                                HandBooking.State.OPEN,
                                Instant.EPOCH)))
                .toList();
        List<HandQuestion> questions = pairs.stream()
                .map(pair -> HandQuestion.of(pair, waiting.id().value(), HandQuestion.Outcome.REPLACE))
                .toList();
        var stored =
                new HandAnswers.Stored(questions, Set.of(questions.getFirst().id()), List.of(), List.of());
        var answers = new HandAnswers(stored, new HandActions());

        assertThat(pairs).map(pair -> answers.isSame(pair, List.of(waiting))).containsExactly(true, false);
    }

    @Test
    void ofOldEqualRenewalsOnlyTheNearestIsAskedAbout() {
        List<Movement> renewals = Stream.of(60, 30, 90)
                .map(days -> new Movement(
                        EffectKey.parse("paid:" + days),
                        Optional.of(new Money(7, "EUR")),
                        "A",
                        Instant.EPOCH.minus(Duration.ofDays(days)),
                        false,
                        Optional.empty(),
                        "",
                        new Movement.Links(Set.of(), Set.of(), Set.of(), false)))
                .toList();

        assertThat(AdjustmentPlanner.twins(typed("paid:h", 7, "A", false), renewals, List.of()))
                .extracting(HandPair::movement)
                .containsExactly(renewals.get(1));
    }

    @ParameterizedTest
    @CsvSource({"test, '', true", "live, p, false"})
    void aTestPaymentIsJoinedOnlyWhereThatIsAccepted(String mode, String otherwise, boolean isTest) {
        var script = new BookingScript(true);
        script.run("event pay paid:p 100 A " + mode);
        List<Payment> payments = List.of(script.fixture.payment);
        var planner = new AdjustmentPlanner(List.of(), payments);

        assertThat(planner.solePayment("A", true)).isEqualTo("p");
        assertThat(planner.solePayment("A", false)).isEqualTo(otherwise);
        assertThat(planner.isTestPayment("p")).isEqualTo(isTest);
        assertThat(planner.isTestPayment("other")).isFalse();
        assertThat(new AdjustmentPlanner(payments, List.of()).isTestPayment("")).isEqualTo(isTest);
    }

    @ParameterizedTest
    @CsvSource({
        "callback-missing, PAY:t, paid:t",
        "refund-unknown, refunded:r, refunded:r",
        "refund-without-payment, REFUND:r, refunded:r",
        "dispute-unknown, CHARGEBACK:d, charged-back:d",
        "dispute-unknown, chargeback-reversed:d, chargeback-reversed:d",
        "amount-short, paid:t,"
    })
    void resolvingAMissingMovementBooksItByHand(String kind, String reference, String effect) {
        var finding = DiscrepancyFinding.of(kind, "shop", reference, "file", "")
                .aboutOrder("A")
                .withTheirs(OptionalLong.of(-700), "EUR");
        Instant now = Instant.EPOCH;
        var row = new DiscrepancyRow(
                1,
                1,
                finding,
                DiscrepancyStatus.RESOLVED,
                "",
                Sentence.EMPTY,
                Sentence.verbatim("booked"),
                "finance",
                now,
                now,
                now,
                Optional.of(now));

        assertThat(AdjustmentPlanner.acceptance(row))
                .isEqualTo(Optional.ofNullable(effect)
                        .map(key -> new HandBooking(
                                "shop",
                                EffectKey.parse(key),
                                0,
                                "A",
                                new Money(700, "EUR"),
                                now,
                                true,
                                HandBooking.State.OPEN,
                                now)));
    }

    @ParameterizedTest
    @CsvSource({"A, ''", "B, p"})
    void anAdjustmentJoinsNeitherOfAnOrdersTwoPayments(String orderOfSecond, String joined) {
        var first = new BookingScript(true);
        first.run("event pay paid:p 100 A");
        var second = new BookingScript(true);
        second.run("event pay paid:q 100 " + orderOfSecond + " payment=q");
        var planner = new AdjustmentPlanner(List.of(), List.of(first.fixture.payment, second.fixture.payment));

        assertThat(planner.solePayment("A", false)).isEqualTo(joined);
    }

    @Test
    void anAdjustmentJoinsItsOrdersOnlyPaymentAndRestoresOnlyAnEqualVoid() {
        var script = new BookingScript(true);
        script.run("event pay paid:p 100 A, event r1 refunded:1 7, event r2 refunded:2 7, event r3 refunded:3 9");
        script.run("void r1, void r2");
        var planner = new AdjustmentPlanner(List.of(), List.of(script.fixture.payment));

        assertThat(Stream.of("A", "B").map(order -> planner.solePayment(order, false)))
                .containsExactly("p", "");
        assertThat(planner.restored(typed("refunded:2", 7, "A", true))).contains(EffectKey.parse("refunded:2"));
        assertThat(Stream.of(
                        typed("refunded:2", 7, "A", false),
                        typed("refunded:2", 7, "B", true),
                        typed("refunded:3", 9, "A", true),
                        typed("paid:2", 7, "A", true)))
                .allMatch(other -> planner.restored(other).isEmpty());
    }

    private static HandBooking typed(String effect, long minor, String order, boolean isInShop) {
        return new HandBooking(
                "shop",
                EffectKey.parse(effect),
                1,
                order,
                new Money(minor, "EUR"),
                Instant.EPOCH,
                isInShop,
                HandBooking.State.OPEN,
                Instant.EPOCH);
    }
}
