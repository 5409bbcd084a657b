package tallygate.gateway.reconcile.statement;

import java.util.List;
import java.util.Locale;

/** The kind of a statement row. The ordinals are stored. */
public enum RowKind {
    PAY,
    REFUND,
    /** A payment was voided or failed later. */
    REVERSED,
    CHARGEBACK,
    CHARGEBACK_REVERSED,
    /** A fee in a row of its own. */
    FEE,
    PAYOUT,
    /** Known not to be a customer's payment: reserves, conversions, failed attempts. */
    OTHER,
    /** The uncaptured part of an authorisation, which is deducted from its payment. */
    NOT_CAPTURED,
    TEST,
    /** A refund failed. The row's original is the refund. */
    REFUND_REVERSED,
    /** The type is unknown or contradicts the amount's sign. It might be a payment. */
    UNKNOWN,
    /** Stands for an archive member or sheet that was not recognised. */
    UNREAD_FILE;

    public int code() {
        return ordinal();
    }

    /** The name in certificates and previews. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static RowKind of(int code) {
        if (code < 0 || code >= values().length) {
            throw new IllegalArgumentException("unknown statement row kind " + code);
        }
        return values()[code];
    }

    /**
     * The effect key that a callback usually gives a movement of this kind; none if callbacks do not name it by an id.
     */
    public List<String> effects(String id) {
        return switch (this) {
            case PAY -> List.of("paid:" + id);
            case REFUND -> List.of("refunded:" + id);
            case REFUND_REVERSED -> List.of("refund-reversed:" + id);
            case CHARGEBACK -> List.of("charged-back:" + id);
            case CHARGEBACK_REVERSED -> List.of("chargeback-reversed:" + id);
            case REVERSED, NOT_CAPTURED, FEE, PAYOUT, OTHER, TEST, UNKNOWN, UNREAD_FILE -> List.of();
        };
    }

    public boolean isPaymentOrRefund() {
        return this == PAY || this == REFUND;
    }

    /** Whether a day's sum of such rows must equal that of the ledger entries which they list. */
    public boolean isSummed() {
        return isPaymentOrRefund() || this == REFUND_REVERSED || this == CHARGEBACK || this == CHARGEBACK_REVERSED;
    }

    /** 1 if the merchant collects money, -1 if a payer gets it back, otherwise 0. */
    public int sign() {
        return switch (this) {
            case PAY, CHARGEBACK_REVERSED, REFUND_REVERSED -> 1;
            case REFUND, REVERSED, CHARGEBACK, NOT_CAPTURED -> -1;
            case FEE, PAYOUT, OTHER, TEST, UNKNOWN, UNREAD_FILE -> 0;
        };
    }

    public boolean isNonPayment() {
        return this == FEE || this == PAYOUT || this == OTHER || this == TEST;
    }

    public boolean isNotUnderstood() {
        return this == UNKNOWN || this == UNREAD_FILE;
    }

    /** Money that goes out is not a payment, and money that comes in is not a refund. */
    public RowKind withSign(int sign) {
        return (this == PAY && sign < 0) || (this == REFUND && sign > 0) ? UNKNOWN : this;
    }
}
