package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.ledger.FactBuilder.effect;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.ledger.HandPair.First;
import tallygate.gateway.ledger.Report.Basis;

/** A refund of 1.00 EUR was booked by hand on order A, as {@code refunded:r}, in second 0. */
class HandPairTest {
    private static final Fact ADJUSTMENT =
            effect("refunded:r", 100).id("adjustment-1").order("A").build();

    private static HandBooking booking(long task, String effect, long minor) {
        return new HandBooking(
                "shop",
                EffectKey.parse(effect),
                task,
                "A",
                new Money(minor, "EUR"),
                Instant.EPOCH,
                true,
                HandBooking.State.OPEN,
                Instant.EPOCH);
    }

    private static List<Movement> movements(Fact... facts) {
        return Movement.of(List.of(facts), List.of(), Fact::isAdjustment);
    }

    private static String verdict(List<Movement> movements, HandBooking booking, First first) {
        return HandPair.propose(movements, List.of(booking), first).stream()
                .map(pair -> pair.isCertain() ? "same" : "ask")
                .findFirst()
                .orElse("no");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # The last columns: adjusted before the movement came, adjusted after it, and accepted before it.
        reference, amount and order    | refunded:r     | p | 100 | A  | 9999999 | INCREMENT     | same | same | ask
        but another amount             | refunded:r     | p | 101 | A  | 0       | INCREMENT     | ask  | ask  | ask
        but another order              | refunded:r     | p | 100 | B  | 0       | INCREMENT     | ask  | ask  | ask
        but no order yet               | refunded:r     | p | 100 | '' | 9999999 | INCREMENT     | ask  | ask  | ask
        but no amount                  | refunded:r     | p |     | A  | 0       | INCREMENT     | ask  | no   | ask
        but no money                   | refunded:r     | p | 0   | A  | 0       | INCREMENT     | ask  | ask  | no
        its own id, however late       | refunded:r     | p | 999 | B  | 9999999 | INCREMENT     | ask  | ask  | ask
        the payment that it names      | refunded:x     | r | 999 | B  | 9999999 | INCREMENT     | ask  | no   | ask
        its number within the payment  | refunded:p:r   | p | 99  | A  | 0       | INCREMENT     | ask  | ask  | ask
        that number on another order   | refunded:p:r   | p | 100 | B  | 0       | INCREMENT     | ask  | ask  | ask
        and with another amount        | refunded:p:r   | p | 99  | B  | 0       | INCREMENT     | no   | no   | no
        another kind                   | charged-back:r | p | 100 | A  | 0       | INCREMENT     | no   | no   | no
        its order and amount           | refunded:x     | p | 100 | A  | 1209599 | INCREMENT     | ask  | ask  | ask
        the same two weeks later       | refunded:x     | p | 100 | A  | 1209600 | INCREMENT     | no   | no   | no
        its order, with another amount | refunded:x     | p | 101 | A  | 0       | INCREMENT     | ask  | no   | no
        its order, without an amount   | refunded:x     | p |     | A  | 0       | INCREMENT     | ask  | no   | ask
        its order, and no money        | refunded:x     | p | 0   | A  | 0       | INCREMENT     | no   | no   | no
        a total that may include it    | refunded:x     | p | 101 | A  | 0       | RUNNING_TOTAL | ask  | ask  | ask
        a total that is too small      | refunded:x     | p | 99  | A  | 0       | RUNNING_TOTAL | ask  | no   | no
        another order                  | refunded:x     | p | 100 | B  | 0       | INCREMENT     | no   | no   | no
        its amount, and no order yet   | refunded:x     | p | 100 | '' | 299     | INCREMENT     | ask  | ask  | no
        the same five minutes later    | refunded:x     | p | 100 | '' | 300     | INCREMENT     | no   | no   | no
        neither amount nor order       | refunded:x     | p | 101 | '' | 0       | INCREMENT     | no   | no   | no
        """)
    void proposesWhatMayBeTheSameMoney(
            String name,
            String key,
            String payment,
            Long minor,
            String order,
            int second,
            Basis basis,
            String before,
            String after,
            String accepted) {
        List<Movement> movement = movements((minor == null ? effect(key) : effect(key, minor))
                .ids(payment)
                .order(order)
                .at(second)
                .basis(basis)
                .build());
        HandBooking adjusted = booking(1, "refunded:r", 100);

        assertThat(List.of(
                        verdict(movement, adjusted, First.BOOKING),
                        verdict(movement, adjusted, First.MOVEMENT),
                        verdict(movement, booking(0, "refunded:r", 100), First.BOOKING)))
                .as(name)
                .containsExactly(before, after, accepted);
        assertThat(verdict(movement, adjusted.with(HandBooking.State.CONFIRMED), First.BOOKING))
                .isEqualTo("no");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        it names the adjustment and agrees | refunded:r     | refund-reversed:x     | refunded:r     | 100 | A | no
        the same without an amount         | refunded:r     | refund-reversed:x     | refunded:r     |     | A | no
        another amount                     | refunded:r     | refund-reversed:x     | refunded:r     | 99  | A | ask
        another order                      | refunded:r     | refund-reversed:x     | refunded:r     | 100 | B | ask
        another refund                     | refunded:r     | refund-reversed:x     | refunded:x     | 100 | A | ask
        a dispute that is partly won       | charged-back:r | chargeback-reversed:x | charged-back:* | 99  | A | no
        more than was disputed             | charged-back:r | chargeback-reversed:x | charged-back:* | 101 | A | ask
        another kind                       | refunded:r     | chargeback-reversed:x | charged-back:x | 100 | A | no
        a capture that was typed as paid   | paid:r         | payment-reversed:x    | captured:r     | 100 | A | ask
        whatever was collected             | paid:r         | payment-reversed:x    | collected:*    | 100 | A | no
        another payment                    | paid:r         | payment-reversed:x    | collected:x    | 100 | A | ask
        """)
    void aReversalWithoutItsTargetMayUndoAnAdjustment(
            String name, String adjusted, String key, String target, Long minor, String order, String verdict) {
        List<Movement> reversal = movements(
                effect(adjusted, 100).id("adjustment-1").order("A").build(),
                (minor == null ? effect(key) : effect(key, minor))
                        .reverses(target)
                        .order(order)
                        .build());

        assertThat(verdict(reversal, booking(1, adjusted, 100), First.BOOKING))
                .as(name)
                .isEqualTo(verdict);
    }

    @Test
    void anyRefundOfTheAdjustedPaymentMayBeItAndNoOtherTestEvent() {
        Fact late = effect("refunded:x", 5).at(9_999_999).build();
        Fact test = effect("refunded:x", 100)
                .order("A")
                .mode(PaymentFacts.Mode.TEST)
                .build();

        assertThat(Stream.of(movements(ADJUSTMENT, late), movements(late), movements(ADJUSTMENT, test), movements(test))
                        .map(found -> verdict(found, booking(1, "refunded:r", 100), First.BOOKING)))
                .containsExactly("ask", "no", "ask", "no");
    }

    @Test
    void anAdjustmentOfOnePeriodIsNotLinkedToTheNext() {
        String subscription = PaymentFacts.SUBSCRIPTION + "s";
        List<Movement> both = movements(
                ADJUSTMENT,
                effect("refunded:x", 5).ids("p", subscription).build(),
                effect("refunded:y", 5).ids("q", subscription).build());

        assertThat(HandPair.propose(both, List.of(booking(1, "refunded:r", 100)), First.BOOKING))
                .extracting(pair -> pair.movement().effect().reference())
                .containsExactly("x");
    }

    @Test
    void theLikeliestPairComesFirst() {
        List<HandBooking> ranked = List.of(
                booking(9, "refunded:x", 5),
                booking(7, "refunded:a", 100),
                booking(8, "refunded:b", 100),
                booking(0, "refunded:x", 100),
                booking(0, "refunded:c", 100),
                booking(1, "refunded:d", 5));

        assertThat(HandPair.propose(
                        movements(effect("refunded:x", 100).order("A").build()), ranked.reversed(), First.BOOKING))
                .extracting(HandPair::booking)
                .isEqualTo(ranked);
    }

    @Test
    void earlierRenewalsAreNotWorthFurtherQuestions() {
        List<Movement> renewals = movements(
                effect("paid:a", 100).ids("a").order("A").at(-1_209_600).build(),
                effect("paid:b", 100).ids("b").order("A").at(-1_209_599).build());

        assertThat(HandPair.propose(renewals, List.of(booking(1, "paid:r", 100)), First.MOVEMENT))
                .extracting(HandPair::isClose)
                .containsExactly(true, false);
    }

    @Test
    void aMovementHasTheShopsOrderOrNone() {
        Fact provisional = effect("paid:p", 100)
                .order("order_1", OrderReference.Tier.PAYMENT, PaymentFacts.PROVISIONAL_RANK)
                .build();
        Fact adjusted = effect("paid:r", 100).id("adjustment-1").order("A").build();

        assertThat(movements(
                        provisional, adjusted, effect("refunded:x", 5).at(1).build()))
                .extracting(Movement::order)
                .containsExactly("", "A");
    }
}
