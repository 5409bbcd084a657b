package tallygate.gateway.order;

import java.util.List;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.query.OrderTotals;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.payment.store.PaymentStore;

/** Reads the ledger by order. */
public final class OrderLedger {
    /** @param isComplete false while tasks of an earlier version may be missing */
    public record Account(List<LedgerRow> entries, List<OrderTotals> totals, boolean isComplete) {
        public static final Account NONE = new Account(List.of(), List.of(), true);
    }

    private final LedgerStore ledger;
    private final PaymentStore payments;

    public OrderLedger(LedgerStore ledger, PaymentStore payments) {
        this.ledger = ledger;
        this.payments = payments;
    }

    /** Test entries count only for an order without live ones. */
    public Account of(String order) {
        LedgerState state = ledger.state();
        if (state == LedgerState.ENTERING_HISTORY) {
            payments.enterHistoryOf(order);
        }
        List<LedgerRow> all = ledger.ofOrder(order);
        List<LedgerRow> live = all.stream().filter(entry -> !entry.isTest()).toList();
        List<LedgerRow> entries = live.isEmpty() ? all : live;
        return new Account(
                entries, OrderTotals.of(entries, ledger.unknownAmounts(order)), state == LedgerState.COMPLETE);
    }
}
