package tallygate.gateway.ledger;

import java.time.Instant;

/**
 * A movement that a person has booked: an adjustment, or a missing webhook that was accepted. The provider may still
 * report it, and under another key.
 *
 * @param task of the adjustment; 0 for an acceptance
 * @param amount without sign
 * @param time when the person says that the money moved
 * @param isInShop the receivers have it without a delivery
 */
public record HandBooking(
        String account,
        EffectKey effect,
        long task,
        String order,
        Money amount,
        Instant time,
        boolean isInShop,
        State state,
        Instant bookedAt) {

    /** The names are stored. */
    public enum State {
        OPEN,
        /** The provider has reported it, so no other movement can be this one. */
        CONFIRMED,
        /** It was voided, reopened or replaced. */
        WITHDRAWN
    }

    public boolean isAdjustment() {
        return task != 0;
    }

    public boolean isOpen() {
        return state == State.OPEN;
    }

    /** Unique within the account. */
    public String id() {
        return isAdjustment() ? Long.toString(task) : effect.toString();
    }

    public HandBooking with(State other) {
        return new HandBooking(account, effect, task, order, amount, time, isInShop, other, bookedAt);
    }

    public HandBooking with(EffectKey otherEffect, String otherOrder) {
        return new HandBooking(account, otherEffect, task, otherOrder, amount, time, isInShop, state, bookedAt);
    }

    /** The note that the receivers have the provider's movement by this booking. */
    public HandBooking standingFor(EffectKey reported) {
        return new HandBooking(account, reported, 0, order, amount, time, true, State.CONFIRMED, bookedAt);
    }

    /** Whether the receivers are known to have this movement of the provider without a delivery. */
    public boolean standsFor(EffectKey reported) {
        return state == State.CONFIRMED && isInShop && effect.equals(reported);
    }
}
