package tallygate.gateway.approval;

import java.sql.SQLException;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.OperatorAction.VoidEvent;
import tallygate.gateway.payment.Correction;

/** Voids a movement, with every event that reports it. */
final class VoidEventHandler extends CorrectionHandler<VoidEvent> {
    VoidEventHandler() {
        super(VoidEvent.class, "event-void");
    }

    @Override
    public Proposal propose(JdbcSession session, VoidEvent action) throws SQLException {
        return propose(session, action.task(), "", Sentence.of("effect.void", action.task()));
    }

    @Override
    Correction correction(String detail) {
        return new Correction.VoidMovement();
    }

    @Override
    String result(String detail) {
        return "voided";
    }
}
