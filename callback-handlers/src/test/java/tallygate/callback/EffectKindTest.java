package tallygate.callback;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EffectKindTest {
    /** The ledger's property tests take their expected direction from {@link EffectKind#sign}. */
    @Test
    void eachKindMovesMoneyInItsDirection() {
        assertThat(EffectKind.values())
                .extracting(kind -> kind.code() + " " + kind.sign())
                .containsExactlyInAnyOrder(
                        "authorised 0",
                        "paid 1",
                        "captured 1",
                        "payment-reversed -1",
                        "refunded -1",
                        "refund-reversed 1",
                        "charged-back -1",
                        "chargeback-reversed 1");
    }
}
