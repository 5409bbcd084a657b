package tallygate.gateway.order;

import java.util.Locale;
import tallygate.gateway.payment.query.Sums;

/** What became of the money. It says nothing of whether that covers the order's total, which only the shop knows. */
public enum PaymentState {
    CHARGED_BACK,
    PARTLY_CHARGED_BACK,
    REFUNDED,
    PARTLY_REFUNDED,
    /** Collected, and then failed, voided or moved to another order. */
    REVERSED,
    PAID,
    AUTHORISED;

    /** @param hasMoved whether any entry has an amount */
    static PaymentState of(Sums sums, boolean hasMoved) {
        if (sums.disputed() > 0) {
            return sums.net() > 0 ? PARTLY_CHARGED_BACK : CHARGED_BACK;
        }
        if (sums.refunded() > 0) {
            return sums.net() > 0 ? PARTLY_REFUNDED : REFUNDED;
        }
        if (sums.net() > 0) {
            return PAID;
        }
        return hasMoved ? REVERSED : AUTHORISED;
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
