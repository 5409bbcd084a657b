package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction.DeliverMissing;

/**
 * Approves the delivery of a payment that a statement lists but whose webhook never came. It only marks the
 * discrepancy. The next reconciliation of that day books and delivers the statement's row, if the webhook is still
 * missing. The request lapses if the webhook arrives or the discrepancy is resolved before the approval.
 */
final class DeliverMissingHandler extends ActionHandler<DeliverMissing> {
    private static final String NAME = "discrepancy-deliver";
    private static final String APPROVE_DELIVERY =
            "UPDATE discrepancy SET delivery = {delivery.approved} WHERE id = ? AND theirs_minor = ? AND delivery ="
                    + " {delivery.available} AND status <> {discrepancy.resolved}";

    private static final String HAS_ARRIVED = """
        SELECT 1 FROM approval a, discrepancy d, async_task t
         WHERE a.id = ? AND d.id = ? AND t.effect_key = CONCAT(d.source, ':', d.reference) AND t.created_at >= a.requested_at
        """;

    DeliverMissingHandler() {
        super(DeliverMissing.class, List.of(NAME), Permission.RECONCILE, Permission.OPERATE);
    }

    @Override
    public Proposal propose(JdbcSession session, DeliverMissing action) {
        var target = new Approval.Action(NAME, "discrepancy", Long.toString(action.discrepancy()));
        return new Proposal(target, Long.toString(action.amountMinor()), action.summary());
    }

    @Override
    boolean applies(JdbcSession session, Approved request) throws SQLException {
        return MySqlDiscrepancyStore.find(session, request.objectId())
                        .filter(row -> row.status() != DiscrepancyStatus.RESOLVED
                                && row.finding().delivery() == DiscrepancyFinding.Delivery.AVAILABLE)
                        .isPresent()
                && !session.prepare(HAS_ARRIVED, request.id(), request.objectId())
                        .exists();
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        return Change.ifUpdated(
                session.prepare(APPROVE_DELIVERY, approved.objectId(), Long.parseLong(approved.detail())),
                "",
                "delivery approved");
    }
}
