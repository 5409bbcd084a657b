package tallygate.gateway.order;

import java.util.Collection;
import java.util.Locale;
import tallygate.callback.EffectKind;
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

    /**
     * @param sums one for each currency
     * @param hasMoved whether any entry has an amount
     */
    static PaymentState of(Collection<Sums> sums, boolean hasMoved) {
        boolean hasMoneyLeft = sums.stream().anyMatch(one -> one.net() > 0);
        if (sums.stream().anyMatch(one -> one.disputed() > 0)) {
            return hasMoneyLeft ? PARTLY_CHARGED_BACK : CHARGED_BACK;
        }
        if (sums.stream().anyMatch(one -> one.refunded() > 0)) {
            return hasMoneyLeft ? PARTLY_REFUNDED : REFUNDED;
        }
        if (hasMoneyLeft) {
            return PAID;
        }
        return hasMoved ? REVERSED : AUTHORISED;
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Whether an entry can put a payment into this state, or into its partial form. Every payment in the state has such
     * an entry, so a search need not read the others.
     */
    public boolean isCausedBy(EffectKind kind, long deltaMinor) {
        Sums entry = Sums.ZERO.plus(kind, deltaMinor);
        return switch (this) {
            case CHARGED_BACK, PARTLY_CHARGED_BACK -> entry.disputed() > 0;
            case REFUNDED, PARTLY_REFUNDED -> entry.refunded() > 0;
            case REVERSED -> entry.collected() < 0 || entry.refunded() < 0 || entry.disputed() < 0;
            case PAID -> entry.collected() > 0 || entry.refunded() < 0 || entry.disputed() < 0;
            case AUTHORISED -> deltaMinor == 0;
        };
    }

    static PaymentState ofCode(String code) {
        return valueOf(code.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
