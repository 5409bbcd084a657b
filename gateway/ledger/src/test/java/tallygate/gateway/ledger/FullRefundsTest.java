package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.ledger.FactBuilder.effect;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tallygate.gateway.ledger.Fact.Admission.State;

class FullRefundsTest {
    private static final Fact COPY = effect("paid:p", 100)
            .order("A")
            .at(10)
            .source(Fact.Source.RECOVERED)
            .state(State.HELD, "")
            .build();

    private static boolean cover(FactBuilder... others) {
        return FullRefunds.cover(
                COPY,
                Stream.concat(Stream.of(COPY), Stream.of(others).map(FactBuilder::build))
                        .toList());
    }

    @Test
    void theRefundsMustEqualThePayment() {
        assertThat(cover(effect("refunded:a", 40), effect("refunded:b", 60))).isTrue();
        assertThat(cover()).isFalse();
        assertThat(cover(effect("refunded:a", 99))).isFalse();
        assertThat(cover(effect("refunded:a", 101))).isFalse();
        assertThat(cover(effect("refunded:a").amount(100, "USD"))).isFalse();
        assertThat(cover(effect("refunded:a", 100), effect("refunded:b"))).isFalse();
        assertThat(cover(effect("refunded:a", 100), effect("captured:c", 100))).isFalse();
    }

    @Test
    void onlyItsOwnBookedRefundsCount() {
        assertThat(cover(effect("refunded:a", 100).state(State.HELD, ""))).isFalse();
        assertThat(cover(effect("refunded:a", 100).state(State.VOIDED, ""))).isFalse();
        assertThat(cover(effect("refunded:a", 100).source(Fact.Source.OPENING))).isFalse();
        assertThat(cover(effect("refunded:a", 100).ids("q"))).isFalse();
        assertThat(cover(effect("refunded:a", 100), effect("refund-reversed:a").reverses("refunded:a")))
                .isFalse();
        assertThat(cover(effect("charged-back:a", 100))).isFalse();
    }

    private static boolean isKept(State state, FactBuilder... others) {
        Fact copy = COPY.with(new Fact.Admission(state, ""));
        return FullRefunds.isKeptWithoutWebhook(
                copy,
                Stream.concat(Stream.of(copy), Stream.of(others).map(FactBuilder::build))
                        .toList());
    }

    @Test
    void aCopyIsKeptUntilItsWebhookOrItsFullRefundCounts() {
        assertThat(isKept(State.ADMITTED)).isTrue();
        assertThat(isKept(State.ADMITTED, effect("refunded:a", 99))).isTrue();
        assertThat(isKept(State.ADMITTED, effect("paid:p", 100).id("w").state(State.HELD, "")))
                .isTrue();
        assertThat(isKept(State.ADMITTED, effect("paid:p", 100).id(Fact.ADJUSTMENT_PREFIX + "h")))
                .isTrue();

        assertThat(isKept(State.HELD)).isFalse();
        assertThat(isKept(State.ADMITTED, effect("refunded:a", 100))).isFalse();
        assertThat(isKept(State.ADMITTED, effect("paid:p", 100).id("w"))).isFalse();
    }

    private static boolean coverByOrder(FactBuilder... records) {
        List<List<Fact>> others =
                Stream.of(records).map(fact -> List.of(fact.build())).toList();
        return FullRefunds.cover(COPY, FullRefunds.withRefundsOfOrder(List.of(COPY), others));
    }

    private static FactBuilder refund() {
        return effect("refunded:r", 100).ids("r").order("A").at(20);
    }

    private static FactBuilder secondPayment() {
        return effect("paid:q", 100).ids("q").order("A").at(15);
    }

    @Test
    void aRefundThatNamesNoPaymentCountsForTheOnlyOneThatItsOrderHadByThen() {
        assertThat(coverByOrder(refund())).isTrue();
        assertThat(coverByOrder(refund().ids())).isTrue();
        assertThat(coverByOrder(refund(), secondPayment().at(25))).isTrue();
        assertThat(coverByOrder(refund(), secondPayment().state(State.VOIDED, "")))
                .isTrue();

        assertThat(coverByOrder(refund().ids("q"))).isFalse();
        assertThat(coverByOrder(refund().order("B"))).isFalse();
        assertThat(coverByOrder(refund().at(5))).isFalse();
        assertThat(coverByOrder(refund().state(State.HELD, ""))).isFalse();
        assertThat(coverByOrder(refund(), secondPayment())).isFalse();
        assertThat(coverByOrder(refund(), secondPayment().state(State.HELD, "")))
                .isFalse();
        assertThat(coverByOrder(refund(), secondPayment().source(Fact.Source.OPENING)))
                .isFalse();
    }
}
