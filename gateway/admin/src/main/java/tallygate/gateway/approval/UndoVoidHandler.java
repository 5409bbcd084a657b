package tallygate.gateway.approval;

import java.sql.SQLException;
import tallygate.callback.Sentence;
import tallygate.gateway.approval.ActionHandler.Proposal;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.OperatorAction.UndoVoid;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.payment.store.RevokedKeys;

/** Counts a voided movement or a rejected event again. */
final class UndoVoidHandler extends CorrectionHandler<UndoVoid> {
    UndoVoidHandler() {
        super(UndoVoid.class, "void-undo");
    }

    @Override
    public Proposal propose(JdbcSession session, UndoVoid action) throws SQLException {
        Sentence warning =
                RevokedKeys.isSuspect(session, action.task()) ? Sentence.of("effect.undo-suspect") : Sentence.EMPTY;
        return propose(
                session,
                action.task(),
                "",
                Sentence.of("effect.undo-void", action.task()).append(warning));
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
