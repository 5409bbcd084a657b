package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.encryption.PayloadRows;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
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
     * For tasks that make the same {@link Transition}. A claim does not raise {@code state_version}, so the guard also
     * compares epoch, status and flags. Without a delay, the due time stays.
     */
    private static final MultiRowSql CHANGE = new MultiRowSql(rows -> """
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET status = ?, lane = ?, wait_reason = ?, payment_flags = ?,
               lease_owner = COALESCE(?, lease_owner), lease_epoch = lease_epoch + ?, attempts = attempts + ?,
               next_retry_time = COALESCE(UTC_TIMESTAMP(3) + INTERVAL %1$s MICROSECOND, next_retry_time),
               effect_of = %1$s, amount_minor = %1$s, currency = %1$s, biz_id = %1$s, effect_key = %1$s,
               link_due = NULL, padding = '', state_version = state_version + 1, %2$s
         WHERE state_version = ? AND lease_epoch = ? AND status = ? AND wait_reason = ? AND payment_flags = ? AND id IN (?%3$s)
        """.formatted(
                    "CASE id" + " WHEN ? THEN ?".repeat(rows) + " END", JdbcSession.TOUCH, ", ?".repeat(rows - 1)));

    /** The values of {@link #CHANGE} that differ from task to task, in its order. */
    private static final List<Batches.Binder<Change>> OWN_VALUES = List.of(
            (to, change) -> to.add(
                    change.event().isEmpty()
                            ? OptionalLong.empty()
                            : OptionalLong.of(change.delay().toMillis() * 1000)),
            (to, change) -> to.add(change.columns()
                    .carrier()
                    .map(id -> OptionalLong.of(id.value()))
                    .orElse(OptionalLong.empty())),
            (to, change) -> to.add(change.columns().amountMinor()),
            (to, change) -> to.add(change.columns().currency()),
            (to, change) -> to.addBlob(IdColumns.column(change.columns().order())),
            (to, change) -> to.addBlob(
                    change.columns().effectKey().isEmpty()
                            ? null
                            : IdColumns.column(change.columns().effectKey())));

    /** The server searches each {@code CASE} from its start, so a row costs more in a longer statement. */
    private static final int ROWS_MAX = 64;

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

    /** The part of a change that many tasks of a batch have in common. */
    private record Transition(int version, int epoch, Position from, Position to, int lane, boolean isHandedOver) {
        static Transition of(Change change) {
            Seen seen = change.seen();
            TaskState next =
                    change.event().flatMap(event -> event.after(seen.state())).orElse(seen.state());
            boolean waitsForOrder =
                    change.is(TaskEvent.SCHEDULE) && change.delay().isPositive();
            WaitReason wait =
                    change.event().isEmpty() ? seen.waitReason() : waitsForOrder ? WaitReason.EARLY : WaitReason.NONE;
            return new Transition(
                    seen.version(),
                    seen.epoch(),
                    new Position(
                            seen.state().status(),
                            seen.waitReason(),
                            seen.payment().flags()),
                    new Position(next.status(), wait, change.columns().payment().flags()),
                    change.columns().lane(),
                    change.is(TaskEvent.HAND_OVER));
        }
    }

    private record Position(TaskStatus status, WaitReason waitReason, int flags) {}

    private BookingUpdates() {}

    /**
     * Writes the decisions with one statement for each kind of transition, and one more each if tasks are reopened or withdrawn.
     *
     * @param owner of the leases that are handed over
     * @throws StoreException TRANSIENT if a row has changed since it was read
     */
    public static void apply(JdbcSession session, List<Change> changes, long owner) throws SQLException {
        Map<Transition, List<Change>> alike = changes.stream()
                .collect(Collectors.groupingBy(Transition::of, LinkedHashMap::new, Collectors.toList()));
        int updated = 0;
        for (Map.Entry<Transition, List<Change>> group : alike.entrySet()) {
            for (List<Change> part : Batches.parts(group.getValue(), ROWS_MAX)) {
                updated += update(session, group.getKey(), part, owner);
            }
        }
        if (updated != changes.size()) {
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

    private static int update(JdbcSession session, Transition transition, List<Change> changes, long owner)
            throws SQLException {
        int claims = transition.isHandedOver() ? 1 : 0;
        Params params = session.prepare(CHANGE.exactly(changes.size()))
                .add(transition.to().status().code())
                .add(transition.lane())
                .add(transition.to().waitReason().code())
                .add(transition.to().flags())
                .add(transition.isHandedOver() ? OptionalLong.of(owner) : OptionalLong.empty())
                .add(claims)
                .add(claims);
        for (Batches.Binder<Change> value : OWN_VALUES) {
            for (Change change : changes) {
                value.bind(params.add(change.seen().id().value()), change);
            }
        }
        params.add(transition.version())
                .add(transition.epoch())
                .add(transition.from().status().code())
                .add(transition.from().waitReason().code())
                .add(transition.from().flags());
        for (Change change : changes) {
            params.add(change.seen().id().value());
        }
        return params.update();
    }

    /** For tasks that booking has inserted as ended, to record that their entries were withdrawn. */
    public static void markWithdrawn(JdbcSession session, List<TaskId> tasks) throws SQLException {
        Batches.updateAll(session, MARK_WITHDRAWN, tasks);
        for (TaskId task : tasks) {
            auditWithdrawal(session, task, "");
        }
    }

    /**
     * Holds a task whose money may be booked by hand, so that an operator is asked. This method and the three answers
     * below return false if the task is neither pending nor rejected.
     */
    public static boolean hold(JdbcSession session, TaskId task, Sentence why) throws SQLException {
        var stored = ErrorColumns.of(why);
        return session.update(HOLD, stored.text(), stored.sentence(), NewTask.Start.Held.WAIT, task) == 1;
    }

    /** The operator's answer that the task is to be delivered: it becomes due now. */
    public static boolean deliver(JdbcSession session, TaskId task) throws SQLException {
        return session.update(ANSWER, TaskStatus.PENDING.code(), OptionalLong.empty(), 0, task) == 1;
    }

    /** The answer that the receiver has the money by hand. It clears {@code AWAITS_BOOKING}, so the event counts. */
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

    /** The answer that the ledger has the money already: the task ends as rejected, and its event does not count. */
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
