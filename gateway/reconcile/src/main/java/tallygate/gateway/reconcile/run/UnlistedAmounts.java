package tallygate.gateway.reconcile.run;

import java.util.HashMap;
import java.util.Map;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * The amounts that were booked around a period and that no statement row lists. A row under another id may be one of
 * them.
 */
final class UnlistedAmounts {
    private record Amount(boolean collects, long minor, String currency) {}

    private static final int AMOUNTS_MAX = 100_000;

    /** Whether a booking of the amount lacks an order number. */
    private final Map<Amount, Boolean> amounts = new HashMap<>();

    private final boolean idsAgree;

    /** @param idsAgree other rows were matched by their ids, so the table uses those of the callbacks */
    UnlistedAmounts(boolean idsAgree) {
        this.idsAgree = idsAgree;
    }

    void add(LocalPayment booked) {
        if (amounts.size() < AMOUNTS_MAX) {
            amounts.merge(
                    new Amount(booked.collects(), booked.amountMinor().orElse(0), booked.currency()),
                    booked.bizId().isEmpty(),
                    Boolean::logicalOr);
        }
    }

    boolean mayInclude(StatementRow row) {
        Boolean lacksOrder = amounts.get(new Amount(row.kind() == RowKind.PAY, row.grossMinor(), row.currency()));
        boolean hasOrder = !row.ids().order().isEmpty();
        if (amounts.size() >= AMOUNTS_MAX || (!hasOrder && !idsAgree)) {
            return true;
        }
        return lacksOrder != null && (lacksOrder || !hasOrder || !idsAgree);
    }
}
