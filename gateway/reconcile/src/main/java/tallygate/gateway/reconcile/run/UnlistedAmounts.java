package tallygate.gateway.reconcile.run;

import java.util.HashMap;
import java.util.Map;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Keeps a row of a custom statement table from being recovered if its money may be booked already under another id.
 * Such a table need not use the ids of the callbacks. This class holds the amounts that were booked around the run's
 * period and that no statement row lists.
 */
final class UnlistedAmounts {
    private record Amount(boolean collects, long minor, String currency) {}

    private static final int AMOUNTS_MAX = 100_000;

    /** For each amount, whether any of its bookings lacks an order number. */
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

    /**
     * Whether the row may be one of these bookings. If so, {@link RecoveryPolicy} refuses to recover it, and it is
     * reported instead. That is the case if a booking has the row's direction, amount and currency, unless both have an
     * order number and the table is known to use the callbacks' ids. It is always the case if there were too many
     * amounts to keep, or if the row has no order number and no row has matched by its id.
     *
     * <p>Example: 50.00 is booked as {@code pay_1}, and the table lists 50.00 as {@code 7731}. If no row has matched by
     * its id, the two may be one payment, which recovery would book twice.
     */
    boolean mayInclude(StatementRow row) {
        Boolean lacksOrder = amounts.get(new Amount(row.kind() == RowKind.PAY, row.grossMinor(), row.currency()));
        boolean hasOrder = !row.ids().order().isEmpty();
        if (amounts.size() >= AMOUNTS_MAX || (!hasOrder && !idsAgree)) {
            return true;
        }
        return lacksOrder != null && (lacksOrder || !hasOrder || !idsAgree);
    }
}
