package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.OperatorAction.ResendTask;
import tallygate.gateway.payment.store.Corrections;
import tallygate.gateway.payment.store.RevokedKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.OperatorUpdates;

/** Makes a delivered task pending again. */
final class ResendTaskHandler extends ActionHandler<ResendTask> {
    private static final String NAME = "task-force";

    private static final String HAS_PAYLOAD = "SELECT 1 FROM async_task WHERE id = ? AND payload IS NOT NULL";

    ResendTaskHandler() {
        super(ResendTask.class, List.of(NAME), Permission.OPERATE);
    }

    @Override
    public Proposal propose(JdbcSession session, ResendTask action) throws SQLException {
        if (!session.prepare(HAS_PAYLOAD, action.task()).exists()) {
            throw refused(action.task(), "has no payload any more; book it in the shop by hand if that lacks it");
        }
        if (Corrections.isOutdatedWebhook(session, action.task())) {
            throw refused(
                    action.task(),
                    "forwards a webhook whose payment was voided or moved since, and would undo that in the shop;"
                            + " correct the shop by hand instead");
        }
        if (isForged(session, action.task())) {
            throw refused(action.task(), "arrived after a key had leaked, and was voided; undo the void if it is real");
        }
        Sentence summary = Sentence.of("effect.resend", action.task())
                .append(TaskAmounts.summary(session, List.of(action.task())));
        if (Corrections.isVoided(session, action.task())) {
            summary = summary.append(Sentence.of("effect.resend-voided"));
        }
        return new Proposal(ActionHandler.onTask(NAME, action.task()), action.version(), summary);
    }

    @Override
    boolean applies(JdbcSession session, Approved request) throws SQLException {
        return hasVersion(session, request.task(), request.detail())
                && !Corrections.isOutdatedWebhook(session, request.task())
                && !isForged(session, request.task());
    }

    private static boolean isForged(JdbcSession session, TaskId task) throws SQLException {
        return RevokedKeys.isSuspect(session, task) && Corrections.isVoided(session, task);
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        return OperatorUpdates.resend(session, approved.task(), approved.detail(), true)
                ? Optional.of(new Change("version=" + approved.detail(), "status=pending"))
                : Optional.empty();
    }
}
