package tallygate.gateway.payment.store;

import java.sql.SQLException;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.hand.HandActions;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.HoldReason;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.BookingUpdates;

/**
 * Applies to a task what the comparison with hand bookings has decided. It holds the task until an operator says
 * whether its movement was already booked by hand, or ends that wait by releasing, resolving or rejecting it. The
 * caller has locked the task.
 */
final class WaitingTasks {
    /**
     * The hold's text, which is only for people. It differs from that of version 0.5.0, whose nodes would apply their
     * own rules to the answer.
     */
    private static final Sentence ASKED = Sentence.of("outcome.maybe-by-hand");

    private static final String FLAGS =
            "UPDATE async_task SET payment_flags = ?, link_due = UTC_TIMESTAMP(3), %s WHERE id = ? AND payment_flags = ?"
                    .formatted(JdbcSession.TOUCH);

    private final JdbcSession session;

    WaitingTasks(JdbcSession session) {
        this.session = session;
    }

    /** Also makes the task due for booking. */
    void apply(HandActions.TaskAction action, Actor actor, Sentence reason) throws SQLException {
        PaymentTask task = action.task();
        changed(
                task.id(),
                session.update(
                                FLAGS,
                                action.info().flags(),
                                task.id(),
                                task.info().flags())
                        == 1);
        TaskUpdates.writeFacts(session, task, action.info());
        changed(
                task.id(),
                switch (action.step()) {
                    case KEEP -> true;
                    case HOLD -> BookingUpdates.hold(session, task.id(), ASKED);
                    case RELEASE -> release(task);
                    case RESOLVE -> BookingUpdates.endAsBooked(session, task.id(), actor, reason);
                    case REJECT -> BookingUpdates.endAsDuplicate(session, task.id(), actor);
                });
    }

    /** A task that a key revocation passed over, because it was held already, still needs its own approval. */
    private boolean release(PaymentTask task) throws SQLException {
        return task.isHeld() && RevokedKeys.isSuspect(session, task.id())
                ? BookingUpdates.hold(session, task.id(), HoldReason.REVOKED)
                : BookingUpdates.deliver(session, task.id());
    }

    private static void changed(TaskId task, boolean isChanged) {
        if (!isChanged) {
            throw new StoreException(StoreException.Kind.TRANSIENT, "task " + task + " changed under its lock");
        }
    }
}
