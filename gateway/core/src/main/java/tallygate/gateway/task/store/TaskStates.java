package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.util.List;
import tallygate.callback.Cause;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.text.FormerErrors;

/**
 * SQL expressions and queries that derive, from a task's row, attempts and audit log, its {@link TaskState}, why it
 * ended, and whether the receiver may have applied it. All expressions are about a row of {@code async_task t}.
 */
public final class TaskStates {
    /** Who the audit log names for what booking does. */
    public static final Actor LEDGER = new Actor("ledger", "gateway");

    /**
     * Why the task ended, as a {@link TaskState.StoredEnd}. Versions before 0.11.0 store no reason, so the last audit
     * entry tells. They also leave a stored reason behind when they reopen a task, so it counts only for its own epoch.
     */
    public static final String END_REASON =
            """
            CASE WHEN t.status <> {task.compensated} THEN NULL
                 WHEN t.end_reason IS NOT NULL AND t.end_epoch = t.lease_epoch THEN t.end_reason
                 WHEN t.payment_flags & ({flag.ignored} | {flag.awaits_booking}) <> 0 THEN NULL
                 ELSE (SELECT CASE WHEN a.actor = '%s' AND a.origin = '%s' AND a.reason = '%s' THEN {end.withdrawn}
                                   WHEN a.action = 'task-settle' OR a.reason LIKE '%s%%' THEN {end.resolved}
                                   WHEN a.before_state LIKE '%%wait_reason=HELD' THEN {end.rejected}
                                   ELSE {end.cancelled} END
                         FROM audit_log a FORCE INDEX (k_object)
                        WHERE a.object_type = 'task' AND a.object_id = CONVERT(t.id, CHAR) COLLATE utf8mb4_bin
                          AND a.action IN ('task-cancel', 'task-settle')
                        ORDER BY a.id DESC LIMIT 1) END\
            """.formatted(LEDGER.name(), LEDGER.origin(), FormerErrors.WITHDRAWN, FormerErrors.BOOKED_BY_HAND);

    /** The {@link TaskState#word} of what {@link TaskState#of} returns, for filtering in the database. */
    public static final String STATE = """
        CASE WHEN t.status = {task.pending} THEN IF(t.wait_reason = {wait.held}, 'held', 'pending')
             WHEN t.status = {task.processing} THEN 'processing'
             WHEN t.status = {task.success} THEN IF(t.effect_of IS NOT NULL AND t.lease_epoch = 0, 'suppressed', 'delivered')
             WHEN t.status = {task.failed} THEN 'failed'
             WHEN t.payment_flags & {flag.awaits_booking} <> 0 THEN 'rejected'
             WHEN t.payment_flags & {flag.ignored} <> 0 THEN 'ignored'
             ELSE CASE (%s)
                  WHEN {end.cancelled} THEN 'cancelled'
                  WHEN {end.withdrawn} THEN 'withdrawn'
                  WHEN {end.rejected} THEN IF(t.payment_flags & {flag.ledger} = 0, 'rejected', 'cancelled')
                  ELSE 'resolved' END END\
        """.formatted(END_REASON);

    /** How many attempts are recorded as certainly not applied: refused, or too early. */
    private static final String UNAPPLIED_ATTEMPTS = """
        (SELECT COUNT(*) FROM task_attempt a
          WHERE a.task_id = t.id
            AND (a.last_outcome = {outcome.refused} OR a.outcome = 'park' AND %s))
        """.formatted(ErrorColumns.is("a.error", Cause.TOO_EARLY));

    /**
     * Whether the receiver may have applied some attempt, because not each is recorded as refused or too early. An
     * attempt with an unknown outcome is settled if the receiver's late result "too early" follows it; that result adds
     * a row to {@code task_attempt}, but no attempt.
     */
    public static final String IS_UNCERTAIN = """
        (t.last_outcome = {outcome.unknown} AND NOT ((%s AND NOT %s) IS TRUE AND EXISTS (
              SELECT 1 FROM task_attempt u JOIN task_attempt a ON a.task_id = u.task_id AND a.lease_epoch = u.lease_epoch + 1
               WHERE u.task_id = t.id AND u.outcome = 'retry' AND u.last_outcome = {outcome.unknown} AND a.outcome = 'park'))
         OR t.status_url IS NOT NULL OR t.attempts > %s)\
        """.formatted(
                    ErrorColumns.is("t.last_error", Cause.TOO_EARLY),
                    FormerErrors.isWaitHeader("t.last_error"),
                    UNAPPLIED_ATTEMPTS);

    /** True if the receiver may have applied the task. Reads its attempts only if the status does not decide. */
    static final String MAY_BE_APPLIED = """
        CASE WHEN t.status = {task.success} THEN t.lease_epoch > 0 OR t.effect_of IS NULL
             WHEN t.status = {task.processing} THEN TRUE
             WHEN t.attempts = 0 THEN t.last_outcome = {outcome.unknown}
             ELSE %s END\
        """.formatted(IS_UNCERTAIN);

    private static final String IS_ANSWERED =
            "SELECT 1 FROM async_task t WHERE t.id = ? AND t.attempts <= " + UNAPPLIED_ATTEMPTS;

    /** Leaves out an operator's retry of a failed task, which sends the same work again. */
    private static final String REOPENINGS = """
        SELECT actor = 'ledger' AS is_by_ledger
          FROM audit_log FORCE INDEX (k_object)
         WHERE object_type = 'task' AND object_id = ? AND action IN ('task-reopen', 'task-force', 'task-take-back')
           AND (actor = 'ledger' OR before_state NOT LIKE '%FAILED%')
        """;

    /** Why a task was started anew, so that the results of its earlier attempts no longer speak for it. */
    enum Restart {
        RESENT,
        /** Its order or its amount has changed. */
        REOPENED_BY_BOOKING
    }

    private TaskStates() {}

    /** For a row with the columns of {@link AdminSql#FIND}. */
    static TaskState read(Row row, PaymentInfo payment) throws SQLException {
        return TaskState.of(
                TaskStatus.of(row.getInt("status")),
                WaitReason.of(row.getInt("wait_reason")),
                payment,
                row.has("effect_of") && row.getInt("lease_epoch") == 0,
                TaskState.StoredEnd.of(row.getInt("end_reason")));
    }

    /** Whether each attempt of the task is known not to have been applied. */
    static boolean isAnswered(JdbcSession session, TaskId task) throws SQLException {
        return session.prepare(IS_ANSWERED, task).exists();
    }

    static List<Restart> restarts(JdbcSession session, TaskId task) throws SQLException {
        return session.prepare(REOPENINGS, task.toString())
                .list(row -> row.getBoolean("is_by_ledger") ? Restart.REOPENED_BY_BOOKING : Restart.RESENT);
    }
}
