package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.encryption.PayloadRows;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskEvent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Ends a task unsent if its route's {@code select} condition does not match the payment ({@link TaskEvent#DECLINE}),
 * and reopens it once it does ({@link TaskEvent#SELECT}). Runs inside the caller's transaction.
 */
public final class SelectionUpdates {
    private static final Actor GATEWAY = new Actor("select", "gateway");

    /** The attempt does not count, since the receiver was not called. */
    private static final String DECLINE = """
        UPDATE async_task
           SET status = {task.compensated}, payment_flags = payment_flags | {flag.ignored} | {flag.not_selected}, lease_owner = 0,
               attempts = attempts - 1, crashes = 0, last_error = NULL, last_error_sentence = NULL,
               next_retry_time = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = {task.processing} AND lease_epoch = ?
        """;

    private static final String IS_DECLINED = """
        status = {task.compensated}
        AND payment_flags & ({flag.ignored} | {flag.not_selected}) = ({flag.ignored} | {flag.not_selected})

        """;

    private static final MultiRowSql DECLINED = MultiRowSql.of(
            "SELECT id, route FROM async_task FORCE INDEX (PRIMARY) WHERE " + IS_DECLINED + " AND id IN ((…))", "?");

    /**
     * A task whose payload has expired still delivers its entry. A webhook for an unchanged shop is booked again first,
     * since an operator may have voided it or moved its payment while it was declined. So is a voided event, whose void may
     * yet be undone.
     */
    private static final String SELECT = """
        UPDATE async_task
           SET status = {task.pending}, payment_flags = payment_flags & ~({flag.ignored} | {flag.not_selected}), retry_count = 0,
               %s, end_reason = NULL,
               route = ?, lane = IF(payment_flags & ({flag.original_format} | {flag.voided}) <> 0, %d, ?),
               next_retry_time = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND %s
        """.formatted(PayloadRows.REFILL, LaneIds.BOOKING, IS_DECLINED);

    private SelectionUpdates() {}

    /** False if the lease is lost. */
    public static boolean decline(JdbcSession session, Lease lease) throws SQLException {
        return session.update(DECLINE, lease.id(), lease.epoch()) == 1;
    }

    /**
     * Reopens those of the tasks that were declined, and whose route selects their payment now.
     *
     * @param selecting gives for a task and its route that route's present name and lane, if it selects the payment
     */
    public static void select(
            JdbcSession session, List<TaskId> tasks, BiFunction<TaskId, String, Optional<LaneIds.Lane>> selecting)
            throws SQLException {
        Map<TaskId, String> declined = new LinkedHashMap<>();
        Batches.forEach(
                session, DECLINED, tasks, row -> declined.put(new TaskId(row.getLong("id")), row.getString("route")));
        for (TaskId task : declined.keySet()) {
            LaneIds.Lane lane = selecting
                    .apply(task, Objects.requireNonNull(declined.get(task)))
                    .orElse(null);
            if (lane != null && session.update(SELECT, lane.route(), lane.number(), task) == 1) {
                var entry = new AuditSql.Entry(
                        "task-reopen",
                        "task",
                        task.toString(),
                        "status=" + TaskStatus.COMPENSATED,
                        "status=" + TaskStatus.PENDING,
                        "its route selects the payment now");
                AuditSql.write(session, GATEWAY, entry);
            }
        }
    }
}
