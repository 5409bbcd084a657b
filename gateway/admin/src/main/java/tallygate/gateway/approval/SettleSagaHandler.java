package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction.SettleSaga;
import tallygate.gateway.saga.admin.MySqlSagaAdminStore;

/** Marks a saga whose compensation failed as compensated, and resolves its dead letters. */
final class SettleSagaHandler extends ActionHandler<SettleSaga> {
    private static final String NAME = "saga-settle";
    private static final String LOCK = """
        SELECT moves, biz_id, saga_type FROM saga_instance WHERE saga_id = ? AND status = {saga.compensation_failed} FOR UPDATE
        """;
    private static final String SETTLE = """
        UPDATE saga_instance
           SET status = {saga.compensated}, held = 0, lease_owner = 0, lease_epoch = lease_epoch + 1, held_lock = NULL,
               ended_at = UTC_TIMESTAMP(3), moves = moves + 1, updated_at = UTC_TIMESTAMP(3)
         WHERE saga_id = ? AND status = {saga.compensation_failed}
        """;

    SettleSagaHandler() {
        super(SettleSaga.class, List.of(NAME), Permission.OPERATE);
    }

    @Override
    public Proposal propose(JdbcSession session, SettleSaga action) throws SQLException {
        Sentence summary = session.prepare(LOCK, action.saga())
                .first(row -> Sentence.of(
                        "effect.settle-saga",
                        action.saga(),
                        row.getString("saga_type"),
                        TaskAmounts.orders(List.of(row.text("biz_id")))))
                .orElseThrow(() -> refused("saga " + action.saga() + " has no failed compensation"));
        return new Proposal(new Approval.Action(NAME, "saga", action.saga()), "", summary);
    }

    @Override
    public String fingerprint(JdbcSession session, Approval.Action target, String detail) throws SQLException {
        return session.prepare(LOCK, target.objectId())
                .first(row -> "moves " + row.getLong("moves"))
                .orElse("");
    }

    @Override
    public String requestAuditCode() {
        return "saga-settle-asked";
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        String saga = approved.target().objectId();
        Optional<Change> change = Change.ifUpdated(session.prepare(SETTLE, saga), "COMPENSATION_FAILED", "COMPENSATED");
        if (change.isPresent()) {
            MySqlSagaAdminStore.resolveDeadLetters(session, saga, approved.by(), "settled: " + approved.reason());
        }
        return change;
    }
}
