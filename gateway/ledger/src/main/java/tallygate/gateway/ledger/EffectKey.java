package tallygate.gateway.ledger;

import java.util.Optional;
import tallygate.callback.EffectKind;

/**
 * Identifies one movement of money within an account.
 *
 * @param kindCode the code of an {@link EffectKind}, or a word that only a custom definition knows
 * @param reference the provider's id of the movement
 */
public record EffectKey(String kindCode, String reference) {
    /** Parses {@code kind:reference}. */
    public static EffectKey parse(String text) {
        int colon = text.indexOf(':');
        return colon < 0 ? new EffectKey(text, "") : new EffectKey(text.substring(0, colon), text.substring(colon + 1));
    }

    public Optional<EffectKind> kind() {
        return EffectKind.of(kindCode);
    }

    public boolean is(EffectKind kind) {
        return kindCode.equals(kind.code());
    }

    /** 1 if money comes in, -1 if it goes out, 0 if none moves. */
    public int sign() {
        return kind().map(EffectKind::sign).orElse(0);
    }

    /** Whether this is a payment or a capture. */
    public boolean collects() {
        return is(EffectKind.PAID) || is(EffectKind.CAPTURED);
    }

    public boolean isOfDispute() {
        return is(EffectKind.CHARGED_BACK) || is(EffectKind.CHARGEBACK_REVERSED);
    }

    /** A payment and a capture count as one kind. */
    public boolean isSameKind(EffectKey other) {
        return collects() ? other.collects() : kindCode.equals(other.kindCode);
    }

    /**
     * The reference without the payment's id, which precedes a number that is unique only within its payment, as at
     * Alipay.
     */
    public String localReference() {
        return reference.substring(reference.indexOf(':') + 1);
    }

    /**
     * The key under which the payment of this effect is found. A payment's or capture's reference is one of its ids.
     */
    public String lookupKey() {
        return collects() || is(EffectKind.AUTHORISED) || kindCode.equals(Report.COLLECTED)
                ? reference
                : "#" + DisputeRounds.firstRound(this);
    }

    @Override
    public String toString() {
        return kindCode + ":" + reference;
    }
}
