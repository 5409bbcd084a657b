package tallygate.gateway.mysql.payment;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.selection.Decision;
import tallygate.gateway.selection.SelectionStore;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Stores which routes have selected a payment. The row of its first task holds the decisions and serves as their lock.
 */
public final class MySqlSelectionStore implements SelectionStore {
    private static final Actor GATEWAY = new Actor("select", "gateway");
    private static final Pattern DECISION = Pattern.compile("([^,=]+)=([A-Z_]+)");
    private static final int FLAGS = Flag.IGNORED.bit() | Flag.NOT_SELECTED.bit();

    private static final MultiRowSql READ =
            MultiRowSql.of("SELECT decisions FROM payment_selection FORCE INDEX (PRIMARY) WHERE task_id IN ((…))", "?");
    private static final String LOCK =
            "INSERT INTO payment_selection (task_id, decisions) VALUES (?, '') ON DUPLICATE KEY UPDATE task_id ="
                    + " task_id";
    private static final String WRITE = "UPDATE payment_selection SET decisions = ? WHERE task_id = ?";

    private static final String IGNORE = """
        UPDATE async_task
           SET status = {task.compensated}, payment_flags = payment_flags | %d, lease_owner = 0, crashes = 0, last_error = NULL,
               next_retry_time = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = {task.processing} AND lease_epoch = ?
        """.formatted(FLAGS);

    private static final String IS_IGNORED =
            "status = {task.compensated} AND payment_flags & %d = %d".formatted(FLAGS | Flag.VOIDED.bit(), FLAGS);
    private static final MultiRowSql IGNORED = MultiRowSql.of(
            "SELECT id, route FROM async_task FORCE INDEX (PRIMARY) WHERE " + IS_IGNORED + " AND id IN ((…))", "?");

    /** A task whose payload has expired still delivers its entry. */
    private static final String REOPEN = """
        UPDATE async_task
           SET status = {task.pending}, payment_flags = payment_flags & ~%d, retry_count = 0,
               payload_key = IF(payload IS NULL, 0, payload_key), payload = COALESCE(payload, '{}'),
               next_retry_time = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND %s
        """.formatted(FLAGS, IS_IGNORED);

    private final Transactor database;

    public MySqlSelectionStore(Transactor database) {
        this.database = database;
    }

    @Override
    public Map<String, Decision> decisions(List<TaskId> payment) {
        return payment.isEmpty() ? Map.of() : database.read("read selection", session -> read(session, payment));
    }

    @Override
    public Map<String, Decision> change(List<TaskId> payment, UnaryOperator<Map<String, Decision>> change) {
        return database.transaction("select routes", session -> {
            Map<String, Decision> before = lock(session, payment);
            Map<String, Decision> after = new TreeMap<>(change.apply(before));
            if (!after.equals(before)) {
                session.update(
                        WRITE,
                        after.entrySet().stream().map(Object::toString).collect(Collectors.joining(",")),
                        payment.getFirst().value());
                reopen(session, payment, after);
            }
            return before;
        });
    }

    @Override
    public boolean ignore(Lease lease, String route, List<TaskId> payment) {
        return database.transaction("ignore task", session -> {
            if (!payment.isEmpty() && isSelected(lock(session, payment), route)) {
                return false;
            }
            return session.update(IGNORE, lease.id().value(), lease.epoch()) == 1;
        });
    }

    private static Map<String, Decision> lock(JdbcSession session, List<TaskId> payment) throws SQLException {
        session.update(LOCK, payment.getFirst().value());
        return read(session, payment);
    }

    /** A payment that was joined from two has two rows, and a selection in either counts. */
    private static Map<String, Decision> read(JdbcSession session, List<TaskId> payment) throws SQLException {
        Map<String, Decision> decisions = new TreeMap<>();
        Batches.forEach(session, READ, payment, row -> {
            for (Matcher found = DECISION.matcher(row.getString("decisions")); found.find(); ) {
                decisions.merge(
                        found.group(1),
                        Decision.valueOf(found.group(2)),
                        (one, other) -> one.isSelected() ? one : other);
            }
        });
        return decisions;
    }

    private static void reopen(JdbcSession session, List<TaskId> payment, Map<String, Decision> decisions)
            throws SQLException {
        List<Long> ignored = new ArrayList<>();
        Batches.forEach(session, IGNORED, payment, row -> {
            if (isSelected(decisions, row.getString("route"))) {
                ignored.add(row.getLong("id"));
            }
        });
        for (long id : ignored) {
            if (session.update(REOPEN, id) == 1) {
                var entry = new AuditSql.Entry(
                        "task-reopen",
                        "task",
                        Long.toString(id),
                        "status=" + TaskStatus.COMPENSATED,
                        "status=" + TaskStatus.PENDING,
                        "its route selects the payment now");
                AuditSql.write(session, GATEWAY, entry);
            }
        }
    }

    private static boolean isSelected(Map<String, Decision> decisions, String route) {
        return decisions.getOrDefault(route, Decision.NOT_SELECTED).isSelected();
    }
}
