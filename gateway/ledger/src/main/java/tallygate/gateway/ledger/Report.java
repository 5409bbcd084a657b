package tallygate.gateway.ledger;

import java.util.Optional;

/**
 * What one event says about a movement of money.
 *
 * @param amount never negative; empty if the event names none
 * @param reverses the effect that this one undoes. The reference {@code *} matches any of the same payment, and the
 *     kind {@link #COLLECTED} both payments and captures
 * @param uncapturedMinor the released part of an authorisation, which the provider also reports as a refund, or {@link
 *     #RELEASE_ALREADY_OFFSET}
 * @param isFinal an earlier version has already delivered this amount, so only a later partial capture changes it
 * @param deliveredOrder the order under which an earlier version delivered the effect; only an operator changes it
 */
public record Report(
        EffectKey effect,
        Optional<Money> amount,
        Basis basis,
        Optional<EffectKey> reverses,
        long uncapturedMinor,
        boolean isFinal,
        String deliveredOrder) {
    public static final String COLLECTED = "collected";

    /** An earlier version has already deducted the released part, so later refunds count in full. */
    public static final long RELEASE_ALREADY_OFFSET = -1;

    /** How an amount is counted. The names are stored. */
    public enum Basis {
        /** The amount of this effect alone. */
        INCREMENT,
        /** The sum of all effects of this kind on the payment so far. */
        RUNNING_TOTAL,
        /** The whole payment is collected, or a dispute's money is taken, or not, as of the event's time. */
        LATEST_STATE,
        /** The whole payment, which may be reported both as captured and as paid. */
        WHOLE_PAYMENT,
        /**
         * An increment that is known to have moved: a refund that is not the release of an authorisation, or an
         * adjustment.
         */
        CAPTURED_FUNDS,
        /** A capture or cancellation of a payment that was booked as paid when it was authorised. */
        CORRECTS_PAYMENT,
        /** A reversal that undoes only what happened before it. */
        AFTER_TARGET,
        /** Stored by version 0.1.0 and no longer readable, so it may be an increment or a misread total. */
        UNKNOWN
    }

    public Report withEffect(EffectKey other) {
        return new Report(other, amount, basis, reverses, uncapturedMinor, isFinal, deliveredOrder);
    }

    /** The report once its effect has been delivered with this amount, which no rule changes any more. */
    public Report deliveredAs(Money entered) {
        return new Report(
                effect, Optional.of(entered.absolute()), basis, reverses, uncapturedMinor, true, deliveredOrder);
    }

    public Report withoutAmount() {
        return new Report(effect, Optional.empty(), basis, reverses, uncapturedMinor, isFinal, deliveredOrder);
    }

    public Report with(Basis other) {
        return new Report(effect, amount, other, reverses, uncapturedMinor, isFinal, deliveredOrder);
    }

    boolean isIncrement() {
        return basis == Basis.INCREMENT || basis == Basis.CAPTURED_FUNDS || isDisputeStep();
    }

    /** A chargeback or its reversal whose time can be compared with those of the others; see {@link DisputeRounds}. */
    boolean isDisputeStep() {
        return basis == Basis.LATEST_STATE && effect.isOfDispute();
    }

    long minor() {
        return amount.map(Money::minor).orElse(0L);
    }

    String currency() {
        return amount.map(Money::currency).orElse("");
    }
}
