package tallygate.gateway.mysql.payment;

import java.sql.SQLException;
import java.util.List;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.task.AdminSql;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/** Holds tasks until an operator says whether their movement is booked already, and ends that wait. The caller has locked them. */
public record WaitingTasks(JdbcSession session) {
    private static final MultiRowSql FIND =
            MultiRowSql.of("SELECT id FROM async_task WHERE last_error = ? AND id IN ((…))", "?");

    private static final String HOLD = """
        UPDATE async_task
           SET wait_reason = {wait.held}, last_error = ?, next_retry_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND,
               link_due = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = {task.pending}
        """;

    /** Without {@code AWAITS_BOOKING}, an ended task is booked by hand rather than rejected. */
    private static final String END = """
        UPDATE async_task
           SET status = ?, payment_flags = payment_flags & ~?, wait_reason = {wait.none}, last_error = NULL,
               next_retry_time = UTC_TIMESTAMP(3), link_due = UTC_TIMESTAMP(3), %s
         WHERE id = ? AND status IN ({task.pending}, {task.compensated})
        """.formatted(JdbcSession.TOUCH);

    /** Those that wait, or that an operator has just released or resolved. */
    List<TaskId> among(List<TaskId> tasks) throws SQLException {
        return Batches.list(session, FIND, tasks, row -> row.taskId("id"), HandBooking.HOLD);
    }

    public void hold(TaskId task) throws SQLException {
        changed(task, session.update(HOLD, HandBooking.HOLD, NewTask.Start.Held.WAIT, task));
    }

    /** A task that a key revocation passed over, because it was held already, still needs its own approval. */
    void release(PaymentTask task) throws SQLException {
        if (task.isHeld() && session.prepare(AdminSql.SUSPECT, task.id()).exists()) {
            changed(
                    task.id(),
                    session.update(HOLD, "received under a revoked key", NewTask.Start.Held.WAIT, task.id()));
        } else {
            changed(task.id(), session.update(END, TaskStatus.PENDING.code(), 0, task.id()));
        }
    }

    /** The task is not delivered, and its event counts. */
    public void resolve(TaskId task, Actor actor, String reason) throws SQLException {
        end(task, PaymentInfo.Flag.AWAITS_BOOKING.bit(), actor, "booked by hand: " + reason);
    }

    /** The task is not delivered, and its event does not count. */
    void reject(TaskId task) throws SQLException {
        end(task, 0, TaskUpdates.LEDGER, "the ledger has this movement already");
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
