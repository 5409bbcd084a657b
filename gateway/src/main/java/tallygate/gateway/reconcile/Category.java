package tallygate.gateway.reconcile;

import java.util.Locale;
import tallygate.gateway.reconcile.statement.RowKind;

/** The figures that statement rows and ledger entries are summed under. */
public enum Category {
    COLLECTED,
    REFUNDED,
    DISPUTED,
    FEES,
    OTHER,
    PAYOUTS;

    public static Category of(RowKind kind) {
        return switch (kind) {
            case PAY, NOT_CAPTURED, REVERSED -> COLLECTED;
            case REFUND, REFUND_REVERSED -> REFUNDED;
            case CHARGEBACK, CHARGEBACK_REVERSED -> DISPUTED;
            case FEE -> FEES;
            case PAYOUT -> PAYOUTS;
            case OTHER, TEST, UNKNOWN, UNREAD_FILE -> OTHER;
        };
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
