package tallygate.gateway.approval;

import java.sql.SQLException;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.OperatorAction.AssignOrder;
import tallygate.gateway.payment.Correction;

/** Moves a payment to an order. */
final class AssignOrderHandler extends CorrectionHandler<AssignOrder> {
    AssignOrderHandler() {
        super(AssignOrder.class, "order-assign");
    }

    @Override
    public Proposal propose(JdbcSession session, AssignOrder action) throws SQLException {
        return propose(
                session, action.task(), action.order(), Sentence.of("effect.assign", action.task(), action.order()));
    }

    @Override
    Correction correction(String detail) {
        return new Correction.Assign(detail);
    }

    @Override
    String result(String detail) {
        return "order=" + detail;
    }
}
