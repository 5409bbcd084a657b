package tallygate.gateway.task.store;

import java.sql.SQLException;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.encryption.PayloadRows;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskEvent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * The statements for the {@link TaskEvent}s that operators cause, inside the caller's transaction. A method that
 * returns false has changed nothing. A {@code version} is the {@code status.epoch.retries} that the operator saw.
 *
 * <p>A <em>suspect</em> is a task that arrived under a revoked key, and may be forged. {@link WorkSql#RECHECK} makes the
 * ledger book the task's payment again, so that it acts on the change. On an ended task, the flag
 * {@code awaits_booking} means that it was rejected: its event was never booked, and does not count.
 */
public final class OperatorUpdates {
    private static final String CHANGED = "state_version = state_version + 1, updated_at = UTC_TIMESTAMP(3)";
    private static final String HAS_VERSION = "CONCAT(status, '.', lease_epoch, '.', retry_count) = ?";

    private static final String RESTART =
            "status = {task.pending}, retry_count = 0, crashes = 0, wait_reason = {wait.none}, next_retry_time ="
                    + " UTC_TIMESTAMP(3), "
                    + CHANGED;

    /**
     * Sets {@code is_resend} on a delivered task that is sent again, so that giving up leaves it delivered. The
     * parameter is {@code staysDelivered}. A task that another delivers for ({@code effect_of}), or that was sent
     * without its amount, is not marked, since it has not delivered an entry yet.
     */
    private static final String MARK_RESEND = """
        is_resend = IF(status = {task.failed}, is_resend,
                       ? AND attempts > 0 AND effect_of IS NULL AND (effect_key IS NULL OR amount_minor IS NOT NULL))\
        """;

    private static final String REOPEN = """
        UPDATE async_task SET %s, %s, %s
         WHERE id = ? AND status = ? AND status IN ({task.success}, {task.failed}) AND payload IS NOT NULL
        """.formatted(MARK_RESEND, RESTART, WorkSql.RECHECK);

    private static final String RESEND = """
        UPDATE async_task SET %s, %s WHERE id = ? AND %s AND status = {task.success} AND payload IS NOT NULL
        """.formatted(MARK_RESEND, RESTART, HAS_VERSION);

    /** A success at the first attempt has no row of its own, and a resend overwrites its time. */
    private static final String KEEP_DELIVERY = """
        INSERT INTO task_attempt (task_id, lease_epoch, outcome, ended_at)
        SELECT t.id, t.lease_epoch, 'done', t.next_retry_time FROM async_task t
         WHERE t.id = ? AND t.status = {task.success} AND t.lease_epoch = 1 AND t.attempts > 0
            ON DUPLICATE KEY UPDATE task_id = task_id
        """;

    /** The new epoch sets the failed attempts of the resend apart from the delivery that stands. */
    private static final String END_RESEND = """
        UPDATE async_task
           SET status = {task.success}, is_resend = FALSE, crashes = 0, wait_reason = {wait.none}, next_retry_time = UTC_TIMESTAMP(3),
               lease_epoch = lease_epoch + 1, lease_owner = 0, last_outcome = {outcome.none}, %s, %s
         WHERE id = ? AND status = ? AND status IN ({task.pending}, {task.failed}) AND is_resend AND wait_reason <> {wait.held}
        """.formatted(CHANGED, WorkSql.RECHECK);

    /**
     * An entry needs no payload. The new epoch keeps a late result of an earlier attempt from completing the task. A
     * rejected, ignored or withdrawn task is left alone, since the receiver is not meant to have its money.
     */
    private static final String TAKE_BACK = """
        UPDATE async_task
           SET %s, %s, end_reason = NULL, status_url = NULL, lease_epoch = lease_epoch + 1, %s
         WHERE id = ? AND %s AND status = {task.compensated} AND payment_flags & ({flag.awaits_booking} | {flag.ignored}) = 0
           AND NOT (end_reason <=> {end.withdrawn} AND end_epoch = lease_epoch)
        """.formatted(RESTART, WorkSql.RECHECK, PayloadRows.REFILL, HAS_VERSION);

    private static final String SKIP_BACKOFF = """
        UPDATE async_task
           SET next_retry_time = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = {task.pending} AND wait_reason IN ({wait.none}, {wait.early}) AND attempts > 0 AND next_retry_time > UTC_TIMESTAMP(3)
        """;

    /**
     * Sets {@code awaits_booking} on a rejected task, and clears it on any other. A held task has the flag already,
     * unless it is a suspect, which was booked before it was held. Assignments take effect from left to right.
     */
    private static final String RESOLVE = """
        UPDATE async_task
           SET end_reason = CASE WHEN wait_reason = {wait.held} THEN {end.rejected}
                                 WHEN status = {task.failed} THEN {end.resolved} ELSE {end.cancelled} END,
               end_epoch = lease_epoch,
               payment_flags = CASE WHEN wait_reason <> {wait.held} THEN payment_flags & ~{flag.awaits_booking}
                                    WHEN suspect = {suspicion.suspect} AND payment_flags & {flag.ledger} <> 0
                                         THEN payment_flags | {flag.awaits_booking}
                                    ELSE payment_flags END,
               status = {task.compensated}, crashes = 0, wait_reason = {wait.none}, next_retry_time = UTC_TIMESTAMP(3), %s, %s
         WHERE id = ? AND status = ? AND status IN ({task.pending}, {task.failed})
        """.formatted(CHANGED, WorkSql.RECHECK);

    private static final String RELEASE = """
        UPDATE async_task
           SET wait_reason = {wait.none}, next_retry_time = UTC_TIMESTAMP(3), %s, %s
         WHERE id = ? AND status = {task.pending} AND wait_reason = {wait.held}
        """.formatted(CHANGED, WorkSql.RECHECK);

    /**
     * {@code not_selected} says that the route would take such events, and has only left this one out. The ledger so
     * goes on counting the task among that route's.
     */
    private static final String IGNORE_HELD = """
        UPDATE async_task SET payment_flags = payment_flags | {flag.ignored} | {flag.not_selected}, last_error = NULL, last_error_sentence = NULL
         WHERE id = ? AND status = {task.pending} AND wait_reason = {wait.held}
        """;

    /** Also releases any held task, since versions before 0.11.0 did not mark suspects. A rejected one stays so. */
    private static final String RELEASE_SUSPECT = """
        UPDATE async_task
           SET suspect = {suspicion.released}, %s, %s,
               next_retry_time = IF(wait_reason = {wait.held}, UTC_TIMESTAMP(3), next_retry_time),
               wait_reason = IF(wait_reason = {wait.held}, {wait.none}, wait_reason)
         WHERE id = ? AND %s AND (suspect = {suspicion.suspect} OR status = {task.pending} AND wait_reason = {wait.held})
           AND NOT (status = {task.compensated} AND payment_flags & {flag.awaits_booking} <> 0)
        """.formatted(CHANGED, WorkSql.RECHECK, HAS_VERSION);

    private static final String HOLD_SUSPECTS = """
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET %s
         WHERE id > ? AND id <= ? AND endpoint = ? AND suspect = {suspicion.suspect}
           AND status = {task.pending} AND wait_reason <> {wait.held}
        """.formatted(WorkSql.HOLD_SUSPECT);

    private OperatorUpdates() {}

    /** Retries a failed task, or sends again one that its receiver may have lost. False also if its payload is gone. */
    public static boolean reopen(JdbcSession session, TaskId task, TaskStatus seen) throws SQLException {
        boolean staysDelivered = false;
        return session.update(REOPEN, staysDelivered, task, seen.code()) == 1;
    }

    /** Retries a failed task or resends a delivered one, and audits that. A resent task stays delivered if it fails. */
    public static boolean reopenAndAudit(JdbcSession session, TaskId task, TaskStatus seen, Actor actor, String reason)
            throws SQLException {
        session.update(KEEP_DELIVERY, task);
        boolean staysDelivered = true;
        boolean isReopened = session.update(REOPEN, staysDelivered, task, seen.code()) == 1;
        if (isReopened) {
            String action = seen == TaskStatus.SUCCESS ? "task-force" : "task-reopen";
            AuditSql.write(
                    session,
                    actor,
                    new AuditSql.Entry(action, "task", task.toString(), "status=" + seen, "status=PENDING", reason));
        }
        return isReopened;
    }

    /** @param staysDelivered false if the receiver is known not to have applied it */
    public static boolean resend(JdbcSession session, TaskId task, String version, boolean staysDelivered)
            throws SQLException {
        session.update(KEEP_DELIVERY, task);
        return session.update(RESEND, staysDelivered, task, version) == 1;
    }

    /** Gives up a resend, which leaves the task delivered as it was. False if the task is not being resent. */
    public static boolean endResend(JdbcSession session, TaskId task, TaskStatus seen) throws SQLException {
        return session.update(END_RESEND, task, seen.code()) == 1;
    }

    /** Reopens a task that a person had resolved or cancelled, because the receiver lacks its money after all. */
    public static boolean takeBack(JdbcSession session, TaskId task, String version) throws SQLException {
        return session.update(TAKE_BACK, task, version) == 1;
    }

    /** Makes a task that waits for its next retry due now. */
    public static boolean skipBackoff(JdbcSession session, TaskId task) throws SQLException {
        return session.update(SKIP_BACKOFF, task) == 1;
    }

    /**
     * Ends a task without delivering it. A failed one becomes resolved and a pending one cancelled, and the ledger keeps
     * their money. A held one becomes rejected, and its money does not count.
     */
    public static boolean resolve(JdbcSession session, TaskId task, TaskStatus seen) throws SQLException {
        return session.update(RESOLVE, task, seen.code()) == 1;
    }

    public static boolean release(JdbcSession session, TaskId task) throws SQLException {
        return session.update(RELEASE, task) == 1;
    }

    /** Releases a held copy so that it is booked and then ignored. */
    public static boolean releaseUnsent(JdbcSession session, TaskId task) throws SQLException {
        return session.update(IGNORE_HELD, task) == 1 && release(session, task);
    }

    /** A failed task is retried as well, so that a real payment arrives without a further step. */
    public static boolean releaseSuspect(JdbcSession session, TaskId task, String version, Actor actor, String reason)
            throws SQLException {
        boolean isReleased = session.update(RELEASE_SUSPECT, task, version) == 1;
        if (isReleased) {
            reopenAndAudit(session, task, TaskStatus.FAILED, actor, reason);
        }
        return isReleased;
    }

    /** Holds the endpoint's pending suspects with ids above {@code after} and up to {@code last}, and counts them. */
    public static int holdSuspects(JdbcSession session, String endpoint, long after, long last, String key)
            throws SQLException {
        var why = ErrorColumns.of(Sentence.of("outcome.key-revoked", key).causedBy(Cause.REVOKED_KEY));
        return session.update(
                HOLD_SUSPECTS, NewTask.Start.Held.WAIT, why.text(), why.sentence(), after, last, endpoint);
    }
}
