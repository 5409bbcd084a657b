package tallygate.gateway.mysql.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.mysql.encryption.PaymentColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.LocalizedText;
import tallygate.gateway.operations.OperatorAction.AssignOrder;
import tallygate.gateway.task.TaskId;

/** Moves a payment to an order. Any new entry or correction of the payment outdates the request. */
final class AssignOrderHandler implements ActionHandler<AssignOrder> {
    private static final String NAME = "order-assign";

    @Override
    public Class<AssignOrder> type() {
        return AssignOrder.class;
    }

    @Override
    public List<String> names() {
        return List.of(NAME);
    }

    @Override
    public List<Permission> approvers() {
        return List.of(Permission.OPERATE);
    }

    @Override
    public Proposal propose(JdbcSession session, AssignOrder action) throws SQLException {
        LockedPayment payment = LockedPayment.require(session, action.task());
        LocalizedText summary = LocalizedText.of("effect.assign", action.task(), action.order())
                .append(payment.summary(payment.entries()));
        return new Proposal(ActionHandler.onTask(NAME, action.task()), action.order(), summary);
    }

    @Override
    public String fingerprint(JdbcSession session, Approval.Action target) throws SQLException {
        return LockedPayment.find(session, new TaskId(Long.parseLong(target.objectId())))
                .map(payment -> payment.fingerprint(payment.entries(), _ -> true))
                .orElse("");
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        Optional<LockedPayment> payment = LockedPayment.find(session, approved.task());
        if (payment.isEmpty()) {
            return Optional.empty();
        }
        payment.get()
                .correct(
                        List.of(PaymentColumns.assignment(
                                approved.detail(), payment.get().now().toEpochMilli())),
                        0);
        return Optional.of(new Change("", "order=" + approved.detail()));
    }
}
