package tallygate.gateway.payment;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandPair;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Movement;
import tallygate.signature.HashAlgorithm;

/**
 * A question to an operator, with its answer: are a movement that the provider reports and a hand booking the same
 * money? A {@code booked-by-hand} discrepancy shows it, and one delivery waits unless it is too late for that.
 * Resolving the discrepancy answers "same money", and releasing the delivery answers "another movement".
 *
 * @param reference the reference of that discrepancy
 * @param task the delivery that waits for the answer
 * @param bookingId see {@link HandBooking#id}
 * @param isPart the movement is a running total, of which the hand booking would be a part
 * @param outcome what the gateway does if the answer is "same money"
 */
public record HandQuestion(
        String account,
        String reference,
        long task,
        String bookingId,
        Side movement,
        Side booking,
        boolean isPart,
        Outcome outcome,
        Answer answer) {

    /** A reference is unique only within its account. */
    public record Id(String account, String reference) {}

    /** @param amount signed; empty if the provider has named none */
    public record Side(EffectKey effect, String order, Optional<Money> amount, Instant time) {
        public static Side of(Movement movement) {
            return new Side(
                    movement.effect(),
                    movement.order(),
                    movement.amount()
                            .map(amount -> amount.withMinor(movement.effect().sign() * amount.minor())),
                    movement.time());
        }

        public static Side of(HandBooking booking) {
            return of(Movement.of(booking));
        }

        private String text() {
            return effect + " " + amount.map(Money::plain).orElse("?") + " " + order;
        }
    }

    /** The names are stored. */
    public enum Outcome {
        /** The movement replaces the hand booking in the ledger, and nothing is delivered. */
        REPLACE,
        /** Like {@link #REPLACE}, and an operator is asked to check the receivers, because the two differ. */
        REPLACE_AND_CHECK,
        /** The adjustment is voided, and the movement is delivered. */
        CORRECT,
        /** The reversal has no entry of its own, so the adjustment that it undoes is voided. */
        TAKE_BACK,
        /** The event names no amount, so it is dropped and the hand booking stays. */
        DROP_EVENT,
        /** The adjustment came second and waits. It is dropped. */
        DROP_ADJUSTMENT,
        /** Nothing could be held, so the discrepancy only says what to do. */
        NOTHING
    }

    /** The names are stored. */
    public enum Answer {
        NONE,
        SAME,
        /** The operator has resolved the delivery itself, so the movement must not be delivered. */
        SAME_UNDELIVERED,
        ANOTHER,
        NOT_NEEDED;

        public boolean isSame() {
            return this == SAME || this == SAME_UNDELIVERED;
        }
    }

    public static HandQuestion of(HandPair pair, long task, Outcome outcome) {
        Side movement = Side.of(pair.movement());
        Side booking = Side.of(pair.booking());
        return new HandQuestion(
                pair.booking().account(),
                movement.effect()
                        + suffix(
                                pair.booking().id(),
                                movement.text(),
                                booking.text(),
                                outcome == Outcome.NOTHING ? "late" : ""),
                task,
                pair.booking().id(),
                movement,
                booking,
                pair.mayBeIncluded(),
                outcome,
                outcome == Outcome.NOTHING ? Answer.NOT_NEEDED : Answer.NONE);
    }

    /** Makes a discrepancy's reference depend on what it shows, so that no earlier answer settles it. */
    public static String suffix(String... shown) {
        return " #"
                + HashAlgorithm.SHA256
                        .hex(String.join("\n", shown).getBytes(StandardCharsets.UTF_8))
                        .substring(0, 12);
    }

    public Id id() {
        return new Id(account, reference);
    }

    public boolean isAbout(HandBooking other) {
        return account.equals(other.account()) && bookingId.equals(other.id());
    }

    public boolean isAbout(HandPair pair) {
        return isAbout(pair.booking())
                && movement.effect().equals(pair.movement().effect());
    }

    /** Whether the pair still has the orders and amounts that the operator was shown. */
    public boolean shows(HandPair pair) {
        return isAbout(pair)
                && movement.text().equals(Side.of(pair.movement()).text())
                && booking.text().equals(Side.of(pair.booking()).text());
    }

    /** Whether the movement is a reversal that may undo the hand booking. */
    public boolean isUndoing() {
        return !booking.effect().isSameKind(movement.effect());
    }

    public boolean isOfAdjustment() {
        return !bookingId.equals(booking.effect().toString());
    }

    /** Whether version 0.5.0 has asked it. It promised that "same money" delivers nothing. */
    public boolean isInherited() {
        return List.of(movement.effect(), booking.effect()).contains(EffectKey.parse(reference));
    }

    public HandQuestion under(String other) {
        return new HandQuestion(account, other, task, bookingId, movement, booking, isPart, outcome, answer);
    }

    public HandQuestion with(Answer other) {
        return new HandQuestion(account, reference, task, bookingId, movement, booking, isPart, outcome, other);
    }
}
