package tallygate.gateway.payment.hand;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.HandQuestion;

class HandFindingsTest {
    @Test
    void saysThatAnOrderIsNotKnown() {
        var side = new HandQuestion.Side(
                EffectKey.parse("refunded:r"), "", Optional.of(new Money(-100, "USD")), Instant.EPOCH);
        var question = new HandQuestion(
                "shop", "r", 1, "2", side, side, false, HandQuestion.Outcome.REPLACE, HandQuestion.Answer.NONE);

        assertThat(HandFindings.ifAnother(question).english()).endsWith("on order (not known yet).");
    }

    /** The reference ends in a hash of the booking's id and of the message's keys and arguments. */
    @Test
    void theReferenceOfARequestToCheckDoesNotDependOnItsWords() {
        var booking = new HandBooking(
                "shop",
                EffectKey.parse("paid:p"),
                7,
                "A",
                new Money(100, "USD"),
                Instant.EPOCH,
                true,
                HandBooking.State.OPEN,
                Instant.EPOCH);

        assertThat(HandFindings.check(booking, 7, Sentence.of("by-hand.voided")).reference())
                .isEqualTo("paid:p #72fd3a92bb5d");
    }
}
