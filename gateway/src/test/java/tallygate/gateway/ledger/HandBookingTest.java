package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.ledger.FactBuilder.effect;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.ledger.HandBooking.State;
import tallygate.gateway.ledger.Report.Basis;

/** A refund of 1.00 EUR was booked by hand on order A, as {@code refunded:r}, in second 0. */
class HandBookingTest {
    private static final Fact ADJUSTMENT =
            effect("refunded:r", 100).id("adjustment-1").order("A").build();

    private static HandBooking booking(boolean isAdjustment) {
        return new HandBooking(
                "shop",
                EffectKey.parse("refunded:r"),
                isAdjustment ? 1 : 0,
                "A",
                new Money(100, "EUR"),
                true,
                State.OPEN,
                ADJUSTMENT.time());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        its own id, however late       | refunded:r     | p | 999 | B  | 9999999 | INCREMENT     | true  | true
        the payment that it names      | refunded:x     | r | 999 | B  | 9999999 | INCREMENT     | true  | true
        another kind                   | charged-back:r | p | 100 | A  | 0       | INCREMENT     | false | false
        its order and amount           | refunded:x     | p | 100 | A  | 1209599 | INCREMENT     | true  | true
        the same two weeks later       | refunded:x     | p | 100 | A  | 1209600 | INCREMENT     | false | false
        its order, with another amount | refunded:x     | p | 101 | A  | 0       | INCREMENT     | true  | false
        a total that may include it    | refunded:x     | p | 300 | A  | 0       | RUNNING_TOTAL | true  | true
        another order                  | refunded:x     | p | 100 | B  | 0       | INCREMENT     | false | false
        its amount, and no order yet   | refunded:x     | p | 100 | '' | 299     | INCREMENT     | true  | false
        the same five minutes later    | refunded:x     | p | 100 | '' | 300     | INCREMENT     | false | false
        neither amount nor order       | refunded:x     | p | 101 | '' | 0       | INCREMENT     | false | false
        """)
    void aMovementMayBeIt(
            String name,
            String key,
            String payment,
            long minor,
            String order,
            int second,
            Basis basis,
            boolean ifAdjusted,
            boolean ifAccepted) {
        List<Fact> facts = List.of(effect(key, minor)
                .ids(payment)
                .order(order)
                .at(second)
                .basis(basis)
                .build());
        Position movement = Balance.of(facts).positions().getFirst();

        assertThat(booking(true).mayBe(movement, facts)).as(name).isEqualTo(ifAdjusted);
        assertThat(booking(false).mayBe(movement, facts)).isEqualTo(ifAccepted);
        assertThat(booking(true).with(State.CONFIRMED).mayBe(movement, facts)).isFalse();
    }

    @Test
    void anyRefundOfTheAdjustedPaymentMayBeIt() {
        List<Fact> facts =
                List.of(ADJUSTMENT, effect("refunded:x", 5).at(9_999_999).build());
        assertThat(booking(true).mayBe(Balance.of(facts).positions().getLast(), facts))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"RUNNING_TOTAL, 200, 200", "RUNNING_TOTAL, 199, 100", "INCREMENT, 200, 100"})
    void onlyARunningTotalCoversSeveralAdjustments(Basis basis, long minor, long adjusted) {
        Position movement = Balance.of(
                        List.of(effect("refunded:x", minor).basis(basis).build()))
                .positions()
                .getFirst();
        List<HandBooking> chosen =
                HandBooking.likeliest(movement, List.of(booking(true), booking(true), booking(true), booking(false)));
        assertThat(booking(true).sumOfItsKind(chosen).minor()).isEqualTo(adjusted);
        assertThat(chosen).contains(booking(false));
    }

    @Test
    void anAcceptanceIsCertainOnlyOnceItIsConfirmed() {
        EffectKey own = EffectKey.parse("refunded:r");
        assertThat(booking(true).is(own)).isTrue();
        assertThat(booking(true).is(EffectKey.parse("refunded:x"))).isFalse();
        assertThat(booking(true).with(State.WITHDRAWN).is(own)).isFalse();
        assertThat(booking(false).is(own)).isFalse();
        assertThat(booking(false).with(State.CONFIRMED).is(own)).isTrue();
    }

    @Test
    void anAdjustmentFollowsItsPayment() {
        FactBuilder total = effect("refunded:x", 300).basis(Basis.RUNNING_TOTAL);
        assertThat(stateIn(effect("refunded:r", 100).build())).isEqualTo(State.OPEN);
        assertThat(stateIn(ADJUSTMENT, effect("refunded:x", 100).build())).isEqualTo(State.OPEN);
        assertThat(stateIn(ADJUSTMENT, effect("refunded:r", 100).build())).isEqualTo(State.CONFIRMED);
        assertThat(stateIn(ADJUSTMENT, total.at(-1).build())).isEqualTo(State.OPEN);
        assertThat(stateIn(ADJUSTMENT, total.at(0).build())).isEqualTo(State.CONFIRMED);
        assertThat(stateIn(ADJUSTMENT.with(Fact.Admission.MOVEMENT_VOIDED))).isEqualTo(State.WITHDRAWN);
    }

    @Test
    void aReplacedAdjustmentAddsUpToNothing() {
        List<Entry> entries = EntryRules.reversed(
                EntryRules.enter(Balance.of(List.of(ADJUSTMENT)), List.of()),
                booking(true).effect());

        assertThat(Money.sums(entries.stream().map(Entry::amount).toList())).isEqualTo("0.00 EUR");
        assertThat(EntryRules.enter(Balance.of(List.of(ADJUSTMENT.withoutReport())), entries))
                .isEqualTo(entries);
    }

    private static State stateIn(Fact... facts) {
        return booking(true).in(List.of(facts), Balance.of(List.of(facts))).state();
    }
}
