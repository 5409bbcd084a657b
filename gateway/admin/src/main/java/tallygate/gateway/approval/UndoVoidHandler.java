package tallygate.gateway.approval;

import java.sql.SQLException;
import tallygate.callback.Sentence;
import tallygate.gateway.approval.ActionHandler.Proposal;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.OperatorAction.UndoVoid;
import tallygate.gateway.payment.Correction;

/** Counts a voided movement or a rejected event again. */
final class UndoVoidHandler extends CorrectionHandler<UndoVoid> {
    UndoVoidHandler() {
        super(UndoVoid.class, "void-undo");
    }

    @Override
    public Proposal propose(JdbcSession session, UndoVoid action) throws SQLException {
        return propose(session, action.task(), "", Sentence.of("effect.undo-void", action.task()));
    }

    @Override
    Correction correction(String detail) {
        return new Correction.UndoVoid();
    }

    @Override
    String result(String detail) {
        return "counts again";
    }
}
