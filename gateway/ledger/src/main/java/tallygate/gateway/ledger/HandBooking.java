package tallygate.gateway.ledger;

import java.time.Instant;

/**
 * Money that an operator has booked because no webhook reported it. An <em>adjustment</em> has a ledger entry and a
 * task. An <em>acceptance</em> has neither: the operator resolved the discrepancy about the missing movement. The
 * provider may still report the money, even under another key, so {@link HandPair} compares its events with these.
 *
 * @param task of the adjustment; 0 for an acceptance
 * @param amount without sign
 * @param time when the person says that the money moved
 * @param isInShop the operator says that the receivers have the money already, so it is not delivered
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
        /** The provider has not reported it, so new movements are compared with it. */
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

    /** A confirmed booking which records that the receivers have the provider's movement through this one. */
    public HandBooking standingFor(EffectKey reported) {
        return new HandBooking(account, reported, 0, order, amount, time, true, State.CONFIRMED, bookedAt);
    }

    /** Whether the receivers are known to have this movement of the provider without a delivery. */
    public boolean standsFor(EffectKey reported) {
        return state == State.CONFIRMED && isInShop && effect.equals(reported);
    }
}
