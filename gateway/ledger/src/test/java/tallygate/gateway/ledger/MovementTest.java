package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.ledger.FactBuilder.effect;
import static tallygate.gateway.ledger.FactBuilder.notice;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tallygate.callback.PaymentFacts;

class MovementTest {
    private static List<Movement> of(FactBuilder... facts) {
        return Movement.of(Stream.of(facts).map(FactBuilder::build).toList(), List.of(), _ -> false);
    }

    @Test
    void adjustmentsNameOrdersButAreNoMovements() {
        List<Movement> movements = of(
                effect("paid:p", 100).order("A"),
                notice("stand-in").order("p", OrderReference.Tier.PAYMENT, PaymentFacts.PROVISIONAL_RANK),
                effect("refunded:h", 7).id(Fact.ADJUSTMENT_PREFIX + "h").order("B"),
                effect("refunded:i", 7)
                        .id(Fact.ADJUSTMENT_PREFIX + "i")
                        .order("C")
                        .state(Fact.Admission.State.VOIDED, ""));

        assertThat(movements).hasSize(1);
        assertThat(movements.getFirst().links().orders()).containsExactlyInAnyOrder("A", "B");
    }

    @Test
    void aReversalMayUndoAHandBookingOnlyIfItsTargetIsMissing() {
        List<Movement> movements = of(
                effect("refunded:1", 7),
                effect("refund-reversed:1", 7).reverses("refunded:1"),
                effect("refund-reversed:2", 7).reverses("refunded:2"));

        assertThat(movements.stream().flatMap(movement -> movement.undoes().stream()))
                .containsExactly(EffectKey.parse("refunded:2"));
    }

    @Test
    void separateRefundsDoNotWaitForEachOther() {
        assertThat(of(effect("paid:p", 100), effect("refunded:1", 7), effect("refunded:2", 7)))
                .extracting(Movement::series)
                .hasSize(3)
                .doesNotHaveDuplicates();
    }
}
