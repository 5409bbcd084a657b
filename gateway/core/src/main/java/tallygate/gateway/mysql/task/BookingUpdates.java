package tallygate.gateway.mysql.task;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.encryption.PayloadRows;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.ErrorColumns;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskEvent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

/** The statements for the {@link TaskEvent}s that booking causes, inside its transaction. */
public final class BookingUpdates {
    /**
     * A negative delay leaves the due time. Positional, because it runs for every event. A claim does not raise
     * {@code state_version}, so the guard also compares epoch, status and flags.
     */
    private static final MultiRowSql CHANGE = MultiRowSql.fineGrained(
            """
            UPDATE (SELECT 0 AS id, 0 AS old_version, 0 AS old_state, 0 AS old_flags, 0 AS status, 0 AS lane, 0 AS delay, 0 AS wait_reason,
                           0 AS owner, 0 AS flags, CAST(NULL AS SIGNED) AS effect_of, CAST(NULL AS SIGNED) AS amount_minor,
                           CAST(NULL AS CHAR(16)) AS currency, CAST(NULL AS BINARY) AS biz_id, CAST(NULL AS BINARY) AS effect_key
                    UNION ALL (…)) m
            STRAIGHT_JOIN async_task t FORCE INDEX (PRIMARY) ON t.id = m.id
               SET t.status = m.status, t.lane = m.lane, t.wait_reason = m.wait_reason, t.payment_flags = m.flags,
                   t.next_retry_time = IF(m.delay < 0, t.next_retry_time, UTC_TIMESTAMP(3) + INTERVAL m.delay MICROSECOND),
                   t.lease_owner = IF(m.owner = 0, t.lease_owner, m.owner), t.lease_epoch = t.lease_epoch + (m.owner <> 0),
                   t.attempts = t.attempts + (m.owner <> 0), t.effect_of = m.effect_of, t.amount_minor = m.amount_minor,
                   t.currency = m.currency, t.biz_id = m.biz_id, t.effect_key = m.effect_key, t.link_due = NULL,
                   t.padding = '', t.state_version = m.old_version + 1, t.%s
             WHERE t.state_version = m.old_version
               AND t.lease_epoch * 100 + t.wait_reason * 10 + t.status = m.old_state AND t.payment_flags = m.old_flags
            """.formatted(JdbcSession.TOUCH),
            "SELECT " + "CAST(? AS SIGNED), ".repeat(12) + "CAST(? AS CHAR(16)), CAST(? AS BINARY), CAST(? AS BINARY)",
            " UNION ALL ");

    /** The new epoch keeps a late result of an earlier attempt from completing the task. */
    private static final MultiRowSql RESTART = MultiRowSql.fineGrained("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET retry_count = 0, crashes = 0, is_resend = FALSE, status_url = NULL, lease_epoch = lease_epoch + 1, %s
         WHERE id IN ((…))
        """.formatted(PayloadRows.REFILL), "?");

    private static final MultiRowSql MARK_WITHDRAWN = MultiRowSql.fineGrained(
            "UPDATE async_task FORCE INDEX (PRIMARY) SET end_reason = {end.withdrawn}, end_epoch = lease_epoch WHERE"
                    + " id IN ((…))",
            "?");

    private static final String HOLD = """
        UPDATE async_task
           SET status = {task.pending}, wait_reason = {wait.held}, last_error = ?, last_error_sentence = ?, end_reason = NULL,
               next_retry_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, state_version = state_version + 1, %s
         WHERE id = ? AND (status = {task.pending} OR status = {task.compensated} AND payment_flags & {flag.awaits_booking} <> 0)
        """.formatted(JdbcSession.TOUCH);

    private static final String ANSWER = """
        UPDATE async_task
           SET status = ?, end_reason = ?, end_epoch = lease_epoch, payment_flags = payment_flags & ~?, wait_reason = {wait.none},
               last_error = NULL, last_error_sentence = NULL, next_retry_time = UTC_TIMESTAMP(3), state_version = state_version + 1, %s
         WHERE id = ? AND (status = {task.pending} OR status = {task.compensated} AND payment_flags & {flag.awaits_booking} <> 0)
        """.formatted(JdbcSession.TOUCH);

    /** The row as booking has read it. A decision is written only if the row is still the same. */
    public record Seen(
            TaskId id, TaskState state, WaitReason waitReason, int epoch, int version, PaymentInfo payment) {}

    /**
     * The columns that booking sets, whatever becomes of the task.
     *
     * @param effectKey empty unless the task is a carrier
     */
    public record Columns(
            int lane,
            PaymentInfo payment,
            Optional<TaskId> carrier,
            OptionalLong amountMinor,
            String currency,
            String order,
            String effectKey) {}

    /**
     * What booking has decided for one task.
     *
     * @param event empty if its state and due time stay
     * @param delay how long it waits for its order, or the lease of a hand-over
     */
    public record Change(Seen seen, Columns columns, Optional<TaskEvent> event, Duration delay) {
        /** @throws StoreException REFUSED if the state machine does not allow the event */
        public Change {
            if (event.filter(one -> one.cause() != TaskEvent.Cause.BOOKING || !one.appliesTo(seen.state()))
                    .isPresent()) {
                throw new StoreException(
                        StoreException.Kind.REFUSED,
                        event.get() + " does not apply to task " + seen.id() + ", which is "
                                + seen.state().word());
            }
        }

        private boolean is(TaskEvent wanted) {
            return event.isPresent() && event.get() == wanted;
        }
    }

    private BookingUpdates() {}

    /**
     * Writes any number of decisions with one statement, and one more each if tasks are reopened or withdrawn.
     *
     * @param owner of the leases that are handed over
     * @throws StoreException TRANSIENT if a row has changed since it was read
     */
    public static void apply(JdbcSession session, List<Change> changes, long owner) throws SQLException {
        if (Batches.update(session, CHANGE, changes, (to, change) -> bind(to, change, owner)) != changes.size()) {
            throw new StoreException(StoreException.Kind.TRANSIENT, "a task changed while it was being booked");
        }
        List<Change> reopened =
                changes.stream().filter(change -> change.is(TaskEvent.REOPEN)).toList();
        List<Change> withdrawn =
                changes.stream().filter(change -> change.is(TaskEvent.WITHDRAW)).toList();
        Batches.update(
                session,
                RESTART,
                reopened,
                (to, change) -> to.add(change.seen().id().value()));
        Batches.update(
                session,
                MARK_WITHDRAWN,
                withdrawn,
                (to, change) -> to.add(change.seen().id().value()));
        for (Change change : reopened) {
            audit(
                    session,
                    TaskStates.LEDGER,
                    "task-reopen",
                    change.seen().id(),
                    before(change),
                    TaskStatus.PENDING,
                    Sentence.of("outcome.note.reopened"));
        }
        for (Change change : withdrawn) {
            auditWithdrawal(session, change.seen().id(), before(change));
        }
    }

    private static void bind(Params to, Change change, long owner) throws SQLException {
        Seen seen = change.seen();
        Columns columns = change.columns();
        TaskState next =
                change.event().flatMap(event -> event.after(seen.state())).orElse(seen.state());
        boolean waitsForOrder = change.is(TaskEvent.SCHEDULE) && change.delay().isPositive();
        WaitReason wait =
                change.event().isEmpty() ? seen.waitReason() : waitsForOrder ? WaitReason.EARLY : WaitReason.NONE;
        to.add(seen.id().value())
                .add(seen.version())
                .add(seen.epoch() * 100L
                        + seen.waitReason().code() * 10L
                        + seen.state().status().code())
                .add(seen.payment().flags())
                .add(next.status().code())
                .add(columns.lane())
                .add(change.event().isEmpty() ? -1 : change.delay().toMillis() * 1000)
                .add(wait.code())
                .add(change.is(TaskEvent.HAND_OVER) ? owner : 0)
                .add(columns.payment().flags())
                .add(columns.carrier().map(id -> OptionalLong.of(id.value())).orElse(OptionalLong.empty()))
                .add(columns.amountMinor())
                .add(columns.currency())
                .addBlob(IdColumns.column(columns.order()))
                .addBlob(columns.effectKey().isEmpty() ? null : IdColumns.column(columns.effectKey()));
    }

    /** For tasks that booking has inserted as ended, to record that their entries were withdrawn. */
    public static void markWithdrawn(JdbcSession session, List<TaskId> tasks) throws SQLException {
        Batches.updateAll(session, MARK_WITHDRAWN, tasks);
        for (TaskId task : tasks) {
            auditWithdrawal(session, task, "");
        }
    }

    /** {@link TaskEvent#ASK}. This and the three answers return false if they do not apply. */
    public static boolean hold(JdbcSession session, TaskId task, Sentence why) throws SQLException {
        var stored = ErrorColumns.of(why);
        return session.update(HOLD, stored.text(), stored.sentence(), NewTask.Start.Held.WAIT, task) == 1;
    }

    /** {@link TaskEvent#ANSWER_DELIVER}. */
    public static boolean deliver(JdbcSession session, TaskId task) throws SQLException {
        return session.update(ANSWER, TaskStatus.PENDING.code(), OptionalLong.empty(), 0, task) == 1;
    }

    /** {@link TaskEvent#ANSWER_BOOKED}. Without {@code AWAITS_BOOKING}, an ended task's event counts. */
    public static boolean endAsBooked(JdbcSession session, TaskId task, Actor actor, Sentence reason)
            throws SQLException {
        return end(
                session,
                task,
                TaskState.StoredEnd.RESOLVED,
                PaymentFlag.AWAITS_BOOKING.bit(),
                actor,
                Sentence.of("outcome.by-hand.quote", reason));
    }

    /** {@link TaskEvent#ANSWER_DUPLICATE}. */
    public static boolean endAsDuplicate(JdbcSession session, TaskId task, Actor actor) throws SQLException {
        return end(session, task, TaskState.StoredEnd.REJECTED, 0, actor, Sentence.of("outcome.in-ledger"));
    }

    private static boolean end(
            JdbcSession session, TaskId task, TaskState.StoredEnd end, int clearedFlags, Actor actor, Sentence reason)
            throws SQLException {
        boolean hasEnded = session.update(ANSWER, TaskStatus.COMPENSATED.code(), end.code(), clearedFlags, task) == 1;
        if (hasEnded) {
            audit(session, actor, "task-cancel", task, "status=" + TaskStatus.PENDING, TaskStatus.COMPENSATED, reason);
        }
        return hasEnded;
    }

    private static String before(Change change) {
        return "status=" + change.seen().state().status();
    }

    private static void auditWithdrawal(JdbcSession session, TaskId task, String before) throws SQLException {
        audit(
                session,
                TaskStates.LEDGER,
                "task-cancel",
                task,
                before,
                TaskStatus.COMPENSATED,
                Sentence.of("outcome.note.withdrawn"));
    }

    private static void audit(
            JdbcSession session,
            Actor actor,
            String action,
            TaskId task,
            String before,
            TaskStatus after,
            Sentence reason)
            throws SQLException {
        AuditSql.write(
                session, actor, new AuditSql.Entry(action, "task", task.toString(), before, "status=" + after, reason));
    }
}
