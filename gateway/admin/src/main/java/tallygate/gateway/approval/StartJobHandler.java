package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction.StartJob;

/** Starts a bulk job that waits for approval, or drops it. */
final class StartJobHandler extends ActionHandler<StartJob> {
    private static final String NAME = "bulk-retry";
    private static final String START =
            "UPDATE bulk_job SET status = {job.runs}, updated_at = UTC_TIMESTAMP(3) WHERE id = ? AND status ="
                    + " {job.waits_for_approval}";
    private static final String DROP =
            "UPDATE bulk_job SET status = {job.dropped}, updated_at = UTC_TIMESTAMP(3) WHERE id = ? AND status ="
                    + " {job.waits_for_approval}";

    StartJobHandler() {
        super(StartJob.class, List.of(NAME), Permission.OPERATE);
    }

    @Override
    public Proposal propose(JdbcSession session, StartJob action) {
        return new Proposal(new Approval.Action(NAME, "job", Long.toString(action.job())), "", action.summary());
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        return Change.ifUpdated(session.prepare(START, approved.objectId()), "", "runs");
    }

    @Override
    public void declined(JdbcSession session, Approval.Action target) throws SQLException {
        session.update(DROP, Long.parseLong(target.objectId()));
    }
}
