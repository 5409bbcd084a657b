package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction.TakeBack;
import tallygate.gateway.payment.store.Corrections;
import tallygate.gateway.payment.store.HandDeliveries;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.OperatorUpdates;

/**
 * Delivers a task that an operator had ended by hand, which declared that the shop has its money. Example: a failed
 * delivery of 50.00 was resolved, but nobody booked it in the shop. The task becomes pending again, and delivers its
 * ledger entry under the same idempotency key. {@link HandDeliveries} refuses this if, for example, the entry has been
 * corrected since.
 */
final class TakeBackHandler extends ActionHandler<TakeBack> {
    private static final String NAME = "task-take-back";

    TakeBackHandler() {
        super(TakeBack.class, List.of(NAME), Permission.OPERATE);
    }

    @Override
    public Proposal propose(JdbcSession session, TakeBack action) throws SQLException {
        Optional<Sentence> obstacle = HandDeliveries.obstacle(session, action.task());
        if (obstacle.isPresent()) {
            throw new StoreException(StoreException.Kind.REFUSED, obstacle.get());
        }
        Sentence summary = Sentence.of("effect.take-back", action.task())
                .append(TaskAmounts.summary(session, List.of(action.task())));
        return new Proposal(onTask(NAME, action.task()), action.version(), summary);
    }

    /** Locks the payment, so that no correction comes between the check and the delivery. */
    @Override
    String fingerprint(JdbcSession session, Approval.Action target, String detail) throws SQLException {
        return Corrections.fingerprint(session, TaskId.of(target.objectId()));
    }

    @Override
    boolean applies(JdbcSession session, Approved request) throws SQLException {
        return hasVersion(session, request.task(), request.detail())
                && HandDeliveries.obstacle(session, request.task()).isEmpty();
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        return OperatorUpdates.takeBack(session, approved.task(), approved.detail())
                ? Optional.of(new Change("version=" + approved.detail(), "status=pending"))
                : Optional.empty();
    }
}
