package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.task.TaskId;

/**
 * Finds the other payments of an order, without locks. A refund that names only its order is stored as a payment of its
 * own, so the callers need these to tell whether a payment has been refunded in full.
 */
public final class OrderPayments {
    private static final int ROWS_MAX = 200;

    /** Held events have no entry yet. */
    private static final String TASKS =
            "SELECT id FROM async_task FORCE INDEX (k_biz) WHERE biz_id = ? LIMIT " + ROWS_MAX;

    private OrderPayments() {}

    /**
     * The other payments of these orders that share an account with this one. Empty if an order has too many rows or a
     * damaged record, because then not all its payments are known.
     */
    public static List<Payment> beside(JdbcSession session, Payment payment, Collection<String> orders)
            throws SQLException {
        Set<String> keys = new TreeSet<>();
        for (String order : orders) {
            List<TaskId> tasks =
                    session.prepare(TASKS, IdColumns.column(order)).list(row -> new TaskId(row.getLong("id")));
            List<StoredEntry> entries = EntryRows.firstOfOrder(session, order, ROWS_MAX);
            if (tasks.size() == ROWS_MAX || entries.size() == ROWS_MAX) {
                return List.of();
            }
            PaymentTaskRows.withoutPayloads(session).read(tasks).forEach(task -> keys.addAll(PaymentRows.keys(task)));
            entries.forEach(entry -> keys.add(PaymentRows.key(entry.account(), LockedLedger.idOf(entry))));
        }
        var rows = new PaymentRows(session, false);
        rows.load(keys);
        List<Optional<Payment>> found =
                keys.stream().map(rows::root).distinct().map(rows::intact).toList();
        if (found.stream().anyMatch(Optional::isEmpty)) {
            return List.of();
        }
        return found.stream()
                .flatMap(Optional::stream)
                .filter(other -> Collections.disjoint(other.taskIds(), payment.taskIds()))
                .filter(other -> !Collections.disjoint(accounts(other), accounts(payment)))
                .toList();
    }

    private static List<String> accounts(Payment payment) {
        return payment.facts().stream().map(Fact::account).toList();
    }
}
