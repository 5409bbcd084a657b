package tallygate.gateway.mysql.reconcile;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.statement.RowIds;

/** Finds a payment's tasks by any of its ids. */
final class PaymentTaskQueries {

    private static final List<MultiRowSql> QUERIES = List.of(
            query("async_task e FORCE INDEX (k_txn)", "e.provider_txn_id"),
            query("async_task e FORCE INDEX (k_payment)", "e.payment_ref"),
            query(
                    "payment_reference r FORCE INDEX (k_reference) STRAIGHT_JOIN async_task e FORCE INDEX (PRIMARY) ON"
                            + " e.id = r.task_id",
                    "r.reference"));

    private final Map<String, Set<LocalPayment>> tasks = new HashMap<>();
    /** The PaymentIntent of each Stripe charge. */
    private final Map<String, String> intents = new HashMap<>();

    private PaymentTaskQueries() {}

    /** An event that repeats an effect stands for the task that carries it. */
    private static MultiRowSql query(String from, String column) {
        return MultiRowSql.of("""
            SELECT t.id, t.endpoint, t.biz_id, t.effect_key, t.provider_txn_id, t.amount_minor, t.currency, t.status, t.wait_reason,
                   t.overlong, %2$s, e.provider_txn_id, COALESCE(e.payment_ref, '')
              FROM %1$s
              STRAIGHT_JOIN async_task t FORCE INDEX (PRIMARY) ON t.id = COALESCE(e.effect_of, e.id)
             WHERE e.source = ? AND %2$s IN ((…))
            """.formatted(from, column), "?");
    }

    static Map<String, List<LocalPayment>> find(
            JdbcSession session, String source, Collection<String> ids, Map<String, Payment> booked)
            throws SQLException {
        PaymentTaskQueries queries = new PaymentTaskQueries();
        queries.loadCarriers(session, source, booked);
        // The tasks of an earlier version are not in the ledger until its history has been entered.
        queries.load(
                session,
                source,
                ids.stream().filter(id -> !queries.tasks.containsKey(id)).toList());
        queries.load(session, source, Set.copyOf(queries.intents.values()));
        return ids.stream().distinct().collect(Collectors.toMap(id -> id, queries::tasksOf));
    }

    private void loadCarriers(JdbcSession session, String source, Map<String, Payment> booked) throws SQLException {
        Map<Long, Set<String>> idsByTask = new HashMap<>();
        booked.forEach((id, payment) -> {
            for (Entry entry : payment.entries()) {
                payment.taskOf(entry)
                        .filter(_ -> !entry.isCorrection())
                        .ifPresent(task -> idsByTask
                                .computeIfAbsent(task.value(), _ -> new HashSet<>())
                                .add(id));
            }
        });
        for (List<Long> batch : RelatedMovementQueries.padded(List.copyOf(idsByTask.keySet()))) {
            Params params = session.prepare(StatementSql.BY_ID.exactly(batch.size()));
            for (long task : batch) {
                params.add(task);
            }
            try (ResultSet rows = params.query()) {
                while (rows.next()) {
                    LocalPayment task = LocalPaymentRows.row(rows, source);
                    if (isReceived(task, rows, source)) {
                        idsByTask
                                .getOrDefault(task.id().value(), Set.of())
                                .forEach(id -> tasks.computeIfAbsent(id, _ -> new HashSet<>())
                                        .add(task));
                    }
                }
            }
        }
    }

    /** As for look-ups by effect key, a payment counts only if the route received it. */
    private static boolean isReceived(LocalPayment task, ResultSet row, String source) throws SQLException {
        return !task.effect().isEmpty()
                && (!task.collects() || DiscrepancyRows.text(row, "effect_key").startsWith(source + ":"));
    }

    private List<LocalPayment> tasksOf(String id) {
        return Stream.of(id, intents.getOrDefault(id, id))
                .flatMap(key -> tasks.getOrDefault(key, Set.of()).stream())
                .collect(Collectors.toMap(task -> task.id().value(), task -> task, (first, _) -> first, TreeMap::new))
                .values()
                .stream()
                .toList();
    }

    private void load(JdbcSession session, String source, Collection<String> ids) throws SQLException {
        for (MultiRowSql query : QUERIES) {
            RelatedMovementQueries.forEachRow(session, query, source, ids, row -> {
                String id = DiscrepancyRows.text(row, 11);
                LocalPayment task = LocalPaymentRows.row(row, source);
                if (isReceived(task, row, source)) {
                    tasks.computeIfAbsent(id, _ -> new HashSet<>()).add(task);
                }
                for (String other : List.of(DiscrepancyRows.text(row, 12), DiscrepancyRows.text(row, 13))) {
                    if (RowIds.isStripeCharge(id) && other.startsWith("pi_")) {
                        intents.put(id, other);
                    }
                }
            });
        }
    }
}
