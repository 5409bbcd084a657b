package tallygate.gateway.payment.store;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.query.OrderRecords;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.store.AdminSql;
import tallygate.gateway.task.store.TaskRows;

/**
 * Reads, for the comparison with a shop's balances, all that is stored of some orders' money: payments, tasks, and the
 * discrepancies and acceptances that make a comparison pointless for now. It takes no locks, and reads all orders
 * together. An order with {@code ROWS_MAX} rows or more comes back empty and marked as not whole.
 */
public final class OrderRecordReader {
    /** For one statement. Orders that reach it together are read in halves. */
    private static final int ROWS_MAX = 5_000;

    private static final MultiRowSql TASKS = AdminSql.ofOrders(ROWS_MAX);
    private static final MultiRowSql ENTRIES = EntryRows.ofOrders(ROWS_MAX, false);
    private static final MultiRowSql ENTRIES_WITH_TESTS = EntryRows.ofOrders(ROWS_MAX, true);
    private static final MultiRowSql MISSING = MultiRowSql.of("""
        SELECT biz_id FROM discrepancy
         WHERE kind = 'effect-missing' AND status <> {discrepancy.resolved} AND biz_id IN ((…))
        """, "?");

    /** By task, because a move concerns two orders and its discrepancy names one. */
    private static final MultiRowSql CORRECTIONS = MultiRowSql.of("""
        SELECT 1 FROM discrepancy FORCE INDEX (k_task)
         WHERE kind = 'correction-undelivered' AND status <> {discrepancy.resolved} AND task_id IN ((…))
        """, "?");

    private static final MultiRowSql ACCEPTED = MultiRowSql.of(
            "SELECT order_id FROM hand_booking FORCE INDEX (k_order) WHERE task_id = 0 AND state = 'OPEN' AND order_id"
                    + " IN ((…))",
            "?");

    private OrderRecordReader() {}

    /**
     * @param keys distinct orders in the form of {@link IdColumns#text}; at most {@link MultiRowSql#MAX}
     * @return the records of each
     */
    public static Map<String, OrderRecords> read(JdbcSession session, List<String> keys, boolean withTests)
            throws SQLException {
        List<byte[]> columns =
                keys.stream().map(key -> key.getBytes(StandardCharsets.UTF_8)).toList();
        // Tasks first: an entry that is booked in between then makes a difference, and hides none.
        List<TaskRow> tasks = new ArrayList<>();
        for (List<byte[]> part : Batches.parts(columns)) {
            tasks.addAll(TaskRows.read(session.prepare(TASKS.exactly(part.size()), part.toArray())));
        }
        List<StoredEntry> entries =
                Batches.list(session, withTests ? ENTRIES_WITH_TESTS : ENTRIES, columns, EntryRows::read);
        Map<String, OrderRecords> records = new HashMap<>();
        if (tasks.size() >= ROWS_MAX || entries.size() >= ROWS_MAX) {
            if (keys.size() == 1) {
                return Map.of(
                        keys.getFirst(), new OrderRecords(keys.getFirst(), List.of(), List.of(), false, false, false));
            }
            records.putAll(read(session, keys.subList(0, keys.size() / 2), withTests));
            records.putAll(read(session, keys.subList(keys.size() / 2, keys.size()), withTests));
            return Map.copyOf(records);
        }
        var rows = new PaymentRows(session, false);
        rows.load(entries.stream().map(OrderRecordReader::paymentKey).toList());
        Set<String> reported = new HashSet<>(Batches.list(session, MISSING, columns, row -> row.text("biz_id")));
        Set<String> accepted = new HashSet<>(Batches.list(session, ACCEPTED, columns, row -> row.text("order_id")));
        Map<String, List<TaskRow>> tasksByOrder =
                tasks.stream().collect(Collectors.groupingBy(task -> IdColumns.text(task.bizId())));
        Map<String, List<StoredEntry>> entriesByOrder =
                entries.stream().collect(Collectors.groupingBy(entry -> IdColumns.text(entry.order())));
        for (String key : keys) {
            List<StoredEntry> own = entriesByOrder.getOrDefault(key, List.of());
            List<String> roots = own.stream()
                    .map(entry -> rows.root(paymentKey(entry)))
                    .distinct()
                    .toList();
            List<Payment> payments = roots.stream()
                    .flatMap(root -> rows.intact(root).stream())
                    .filter(payment -> !payment.entries().isEmpty())
                    .toList();
            records.put(
                    key,
                    new OrderRecords(
                            own.isEmpty() ? key : own.getFirst().order(),
                            payments,
                            tasksByOrder.getOrDefault(key, List.of()),
                            payments.size() == roots.size() && !accepted.contains(key),
                            reported.contains(key),
                            awaitsCorrection(session, payments)));
        }
        return Map.copyOf(records);
    }

    private static String paymentKey(StoredEntry entry) {
        return PaymentRows.key(entry.account(), LockedLedger.idOf(entry));
    }

    private static boolean awaitsCorrection(JdbcSession session, List<Payment> payments) throws SQLException {
        List<TaskId> tasks = payments.stream()
                .filter(payment -> payment.carriers().stream().anyMatch(Payment.Carrier::isLeftToOperator)
                        || payment.facts().stream().anyMatch(Fact::isAdjustment))
                .flatMap(payment -> payment.taskIds().stream())
                .toList();
        return !Batches.list(session, CORRECTIONS, tasks, _ -> true).isEmpty();
    }
}
