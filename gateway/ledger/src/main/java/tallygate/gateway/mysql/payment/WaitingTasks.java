package tallygate.gateway.mysql.payment;

import java.sql.SQLException;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.task.WorkSql;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.hand.HandActions;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Holds tasks until an operator says whether their movement is booked already, and ends that wait. The caller has
 * locked them.
 */
final class WaitingTasks {
    /**
     * For readers only. It differs from that of version 0.5.0, whose nodes would apply their own rules to the answer.
     */
    private static final String ASKED = "held because it may have been booked by hand";

    private static final String FLAGS =
            "UPDATE async_task SET payment_flags = ?, link_due = UTC_TIMESTAMP(3), %s WHERE id = ? AND payment_flags = ?"
                    .formatted(JdbcSession.TOUCH);

    /** A task that was resolved in answer to one question can have to wait for another. */
    private static final String HOLD = """
        UPDATE async_task
           SET status = {task.pending}, wait_reason = {wait.held}, last_error = ?, next_retry_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, %s
         WHERE id = ? AND status IN ({task.pending}, {task.compensated})
        """.formatted(JdbcSession.TOUCH);

    /** Without {@code AWAITS_BOOKING}, an ended task is booked by hand rather than rejected. */
    private static final String END = """
        UPDATE async_task
           SET status = ?, payment_flags = payment_flags & ~?, wait_reason = {wait.none}, last_error = NULL,
               next_retry_time = UTC_TIMESTAMP(3), %s
         WHERE id = ? AND status IN ({task.pending}, {task.compensated})
        """.formatted(JdbcSession.TOUCH);

    private final JdbcSession session;

    WaitingTasks(JdbcSession session) {
        this.session = session;
    }

    /** Also makes the task due for booking. */
    void apply(HandActions.TaskAction action, Actor actor, String reason) throws SQLException {
        PaymentTask task = action.task();
        changed(
                task.id(),
                session.update(
                        FLAGS, action.info().flags(), task.id(), task.info().flags()));
        TaskUpdates.writeFacts(session, task, action.info());
        switch (action.step()) {
            case KEEP -> {}
            case HOLD -> changed(task.id(), session.update(HOLD, ASKED, NewTask.Start.Held.WAIT, task.id()));
            case RELEASE -> release(task);
            case RESOLVE -> end(task.id(), PaymentInfo.Flag.AWAITS_BOOKING.bit(), actor, "booked by hand: " + reason);
            case REJECT -> end(task.id(), 0, actor, "the ledger has this movement already");
        }
    }

    /** A task that a key revocation passed over, because it was held already, still needs its own approval. */
    private void release(PaymentTask task) throws SQLException {
        if (task.isHeld() && RevokedKeys.isSuspect(session, task.id())) {
            changed(task.id(), session.update(HOLD, WorkSql.UNDER_REVOKED_KEY, NewTask.Start.Held.WAIT, task.id()));
        } else {
            changed(task.id(), session.update(END, TaskStatus.PENDING.code(), 0, task.id()));
        }
    }

    private void end(TaskId task, int clearedFlags, Actor actor, String reason) throws SQLException {
        changed(task, session.update(END, TaskStatus.COMPENSATED.code(), clearedFlags, task));
        AuditSql.write(
                session,
                actor,
                new AuditSql.Entry(
                        "task-cancel",
                        "task",
                        task.toString(),
                        "status=" + TaskStatus.PENDING,
                        "status=" + TaskStatus.COMPENSATED,
                        reason));
    }

    private static void changed(TaskId task, int rows) {
        if (rows != 1) {
            throw new StoreException(StoreException.Kind.TRANSIENT, "task " + task + " changed under its lock");
        }
    }
}
