package tallygate.gateway.mysql.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.LocalizedText;
import tallygate.gateway.operations.OperatorAction.VoidEvent;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;

/** Voids an event. A change of its movement or of the payment's order outdates the request. */
final class VoidEventHandler implements ActionHandler<VoidEvent> {
    private static final String NAME = "event-void";

    @Override
    public Class<VoidEvent> type() {
        return VoidEvent.class;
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
    public Proposal propose(JdbcSession session, VoidEvent action) throws SQLException {
        LockedPayment payment = LockedPayment.require(session, action.task());
        if (payment.info().has(PaymentInfo.Flag.FOLLOW_UP)) {
            throw ActionHandler.refused(action.task(), "was created by the ledger; void the provider's event instead");
        }
        if (payment.info().has(PaymentInfo.Flag.VOIDED)) {
            throw ActionHandler.refused(action.task(), "is already voided");
        }
        LocalizedText summary =
                LocalizedText.of("effect.void", action.task()).append(payment.summary(payment.entriesOfEvent()));
        return new Proposal(ActionHandler.onTask(NAME, action.task()), "", summary);
    }

    @Override
    public String fingerprint(JdbcSession session, Approval.Action target) throws SQLException {
        return LockedPayment.find(session, new TaskId(Long.parseLong(target.objectId())))
                .map(payment -> payment.fingerprint(
                        payment.entriesOfEvent(),
                        other -> other.ledger()
                                .effect()
                                .equals(payment.info().ledger().effect())))
                .orElse("");
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        Optional<LockedPayment> payment = LockedPayment.find(session, approved.task())
                .filter(found -> !found.info().has(PaymentInfo.Flag.VOIDED));
        if (payment.isEmpty()) {
            return Optional.empty();
        }
        payment.get().correct(List.of(), PaymentInfo.Flag.VOIDED.bit());
        return Optional.of(new Change("", "voided"));
    }
}
