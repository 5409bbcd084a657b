package tallygate.gateway.ledger;

import java.time.Instant;

/**
 * One movement of money in the ledger. Nothing but an empty order ever changes.
 *
 * @param key equal to {@code effect} for the effect's first entry; a correction has a key of its own
 * @param effect the effect that the entry books or corrects
 * @param amount signed
 * @param time the effect's, also for a correction, so that a day's totals agree with the provider's
 * @param reverses the key of the entry that this one cancels; empty otherwise
 * @param isUnverified stored by version 0.1.0, which misread some amounts
 */
public record Entry(
        String account,
        EffectKey key,
        EffectKey effect,
        Money amount,
        String order,
        String paymentId,
        Instant time,
        String reverses,
        boolean isTest,
        boolean isUnverified) {
    public boolean isReversal() {
        return !reverses.isEmpty();
    }

    public boolean isCorrection() {
        return !key.equals(effect);
    }

    /** The effect key as receivers see it. */
    public String publicKey() {
        return account + ":" + key;
    }

    Entry withOrder(String named) {
        return new Entry(account, key, effect, amount, named, paymentId, time, reverses, isTest, isUnverified);
    }
}
