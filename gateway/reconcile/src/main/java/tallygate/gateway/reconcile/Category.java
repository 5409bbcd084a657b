package tallygate.gateway.reconcile;

import java.util.List;
import java.util.Locale;
import tallygate.callback.EffectKind;
import tallygate.gateway.reconcile.statement.RowKind;

/** The figures that statement rows and ledger entries are summed under. */
public enum Category {
    COLLECTED,
    REFUNDED,
    DISPUTED,
    FEES,
    OTHER,
    PAYOUTS;

    /** The figures that the ledger has too. */
    public static List<Category> booked() {
        return List.of(COLLECTED, REFUNDED, DISPUTED);
    }

    public static Category of(EffectKind kind) {
        return switch (kind) {
            case AUTHORISED, PAID, CAPTURED, PAYMENT_REVERSED -> COLLECTED;
            case REFUNDED, REFUND_REVERSED -> REFUNDED;
            case CHARGED_BACK, CHARGEBACK_REVERSED -> DISPUTED;
        };
    }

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
