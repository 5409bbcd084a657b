package tallygate.gateway.reconcile.statement;

import java.util.Locale;

/** The kind of a statement row. The codes are stored and never change. */
public enum RowKind {
    PAY(0),
    REFUND(1),
    /** A payment was voided or failed later. */
    REVERSED(2),
    CHARGEBACK(3),
    CHARGEBACK_REVERSED(4),
    /** A fee in a row of its own. */
    FEE(5),
    PAYOUT(6),
    /** Known not to be a customer's payment: reserves, conversions, failed attempts. */
    OTHER(7),
    /** The uncaptured part of an authorisation, which is deducted from its payment. */
    NOT_CAPTURED(8),
    TEST(9),
    /** A refund failed. The row's original is the refund. */
    REFUND_REVERSED(10),
    /** The type is unknown or contradicts the amount's sign. It might be a payment. */
    UNKNOWN(11),
    /** Stands for an archive member or sheet that was not recognised. */
    UNREAD_FILE(12);

    private final int code;

    RowKind(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** The name in certificates and previews. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static RowKind of(int code) {
        for (RowKind kind : values()) {
            if (kind.code == code) {
                return kind;
            }
        }
        throw new IllegalArgumentException("unknown statement row kind " + code);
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
