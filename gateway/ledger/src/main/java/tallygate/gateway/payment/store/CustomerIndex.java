package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import tallygate.gateway.encryption.CustomerDigests.Digests;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;

/**
 * Table {@code payment_customer}, which leads from a customer to payments, for searches and for erasing personal data.
 * It holds only <em>digests</em>: keyed hashes of a customer's id or e-mail address. Intake stores them with the task,
 * and its booking copies them here.
 */
public final class CustomerIndex {
    private static final MultiRowSql INSERT = MultiRowSql.fineGrained(
            "INSERT INTO payment_customer (task_id, digest, hash_key) VALUES (…) ON DUPLICATE KEY UPDATE digest ="
                    + " digest",
            "(?, ?, ?)");
    private static final MultiRowSql DELETE =
            MultiRowSql.of("DELETE FROM payment_customer WHERE task_id IN ((…))", "?");
    private static final MultiRowSql CLEAR =
            MultiRowSql.of("UPDATE async_task FORCE INDEX (PRIMARY) SET customer = NULL WHERE id IN ((…))", "?");

    private static final String SET_DIGEST =
            "UPDATE payment_customer SET digest = ?, hash_key = ? WHERE task_id = ? AND digest = ?";
    private static final String BY_PAYMENT_ID = """
        SELECT id, source FROM async_task FORCE INDEX (k_txn) WHERE provider_txn_id = ?
        UNION SELECT id, source FROM async_task FORCE INDEX (k_payment) WHERE payment_ref = ?
        """;
    private static final String ROUTE_COPIES = """
        SELECT c.id FROM async_task t JOIN async_task c ON c.endpoint = t.endpoint AND c.event_id = t.event_id
         WHERE t.id = ? AND t.endpoint <> '' AND c.id BETWEEN ? AND ?
        """;

    private static final MultiRowSql SAME_CUSTOMER = MultiRowSql.of("""
        SELECT DISTINCT o.task_id
          FROM payment_customer c FORCE INDEX (PRIMARY)
               STRAIGHT_JOIN payment_customer o FORCE INDEX (k_digest) ON o.hash_key = c.hash_key AND o.digest = c.digest
         WHERE o.task_id >= ? AND c.task_id IN ((…))
         ORDER BY o.task_id DESC LIMIT 100
        """, "?");

    private record Row(TaskId task, long digest, int key) {}

    private CustomerIndex() {}

    /** @param byPayment the tasks of each payment; a digest that several of them have gets one row */
    static void add(JdbcSession session, List<List<PaymentTask>> byPayment, Function<PaymentTask, Digests> customers)
            throws SQLException {
        List<Row> rows = new ArrayList<>();
        for (List<PaymentTask> tasks :
                byPayment.stream().flatMap(CustomerIndex::byPeriod).toList()) {
            Set<Long> seen = new HashSet<>();
            for (PaymentTask task : tasks) {
                if (task.info().booking().awaitsBooking()) {
                    Digests digests = customers.apply(task);
                    for (long digest : digests.values()) {
                        if (seen.add(digest)) {
                            rows.add(new Row(task.id(), digest, digests.key()));
                        }
                    }
                }
            }
        }
        Batches.update(session, INSERT, rows, (to, row) -> to.addAll(row.task(), row.digest(), row.key()));
    }

    private static Stream<List<PaymentTask>> byPeriod(List<PaymentTask> tasks) {
        List<List<Fact>> periods =
                Subscriptions.periods(tasks.stream().map(PaymentTask::fact).toList());
        return periods.size() == 1
                ? Stream.of(tasks)
                : periods.stream()
                        .map(period -> tasks.stream()
                                .filter(task -> period.contains(task.fact()))
                                .toList());
    }

    /** @param tasks all tasks of a payment, since any of them may hold the row */
    public static void erase(JdbcSession session, Set<TaskId> tasks) throws SQLException {
        Batches.updateAll(session, CLEAR, tasks);
        Batches.updateAll(session, DELETE, tasks);
    }

    /** The task, its copies on other routes, and all tasks of its payment, booked or not. Oldest first. */
    public static Set<TaskId> tasksOfPayment(JdbcSession session, TaskId task) throws SQLException {
        Set<TaskId> tasks = new TreeSet<>(Set.of(task));
        Instant received = TaskIds.instantOf(task);
        tasks.addAll(session.prepare(
                        ROUTE_COPIES,
                        task,
                        TaskIds.firstOf(received.minusSeconds(60)),
                        TaskIds.firstOf(received.plusSeconds(60)))
                .list(row -> new TaskId(row.getLong("id"))));
        paymentsOf(session, tasks).forEach(payment -> tasks.addAll(payment.taskIds()));
        Set<String> accounts = new HashSet<>();
        Set<String> paymentIds = new HashSet<>();
        for (PaymentTask member : PaymentTaskRows.withoutPayloads(session).read(tasks)) {
            accounts.addAll(member.accounts());
            paymentIds.addAll(member.fact().ids());
        }
        for (String id : paymentIds) {
            try (var row = session.prepare(BY_PAYMENT_ID, IdColumns.column(id), IdColumns.column(id))
                    .rows()) {
                while (row.next()) {
                    if (accounts.contains(EffectKeys.account(row.text("source")))) {
                        tasks.add(new TaskId(row.getLong("id")));
                    }
                }
            }
        }
        return tasks;
    }

    /** All tasks of the task's payment, and of the latest payments that its customer has had events of since then. */
    static Set<TaskId> tasksOfCustomer(JdbcSession session, TaskId task, Instant since) throws SQLException {
        Set<TaskId> tasks = new TreeSet<>(Set.of(task));
        paymentsOf(session, List.of(task)).forEach(payment -> tasks.addAll(payment.taskIds()));
        Set<TaskId> others = new TreeSet<>(Batches.list(
                session, SAME_CUSTOMER, tasks, row -> new TaskId(row.getLong("task_id")), TaskIds.firstOf(since)));
        others.removeAll(tasks);
        paymentsOf(session, others).forEach(payment -> tasks.addAll(payment.taskIds()));
        return tasks;
    }

    /** The distinct payments of these tasks. Leaves out a damaged one, which the ledger's check reports. */
    public static List<Payment> paymentsOf(JdbcSession session, Collection<TaskId> tasks) throws SQLException {
        List<String> keys = new ArrayList<>();
        for (PaymentTask task : PaymentTaskRows.withoutPayloads(session).read(tasks)) {
            for (String account : task.accounts()) {
                task.fact().keys().forEach(key -> keys.add(PaymentRows.key(account, key)));
            }
        }
        return LedgerStore.intactPayments(session, keys);
    }

    /** Follows the re-encryption of a task. */
    public static void replace(JdbcSession session, long task, Digests before, Digests after) throws SQLException {
        for (int i = 0; i < before.values().size(); i++) {
            session.update(
                    SET_DIGEST,
                    after.values().get(i),
                    after.key(),
                    task,
                    before.values().get(i));
        }
    }
}
