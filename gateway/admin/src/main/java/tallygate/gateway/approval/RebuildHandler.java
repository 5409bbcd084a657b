package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.approval.ActionHandler.Change;
import tallygate.gateway.approval.ActionHandler.Proposal;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction.RebuildPayment;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.query.RebuildPreview;
import tallygate.gateway.payment.store.LedgerRebuild;
import tallygate.gateway.text.AmountText;
import tallygate.signature.HashAlgorithm;

/**
 * Rebuilds a stored payment that disagrees with its events or ledger entries. The request stores a digest of the
 * preview that the approver sees, followed by the order number. If a new preview differs at the approval, nothing is
 * done.
 */
final class RebuildHandler extends ActionHandler<RebuildPayment> {
    private static final String NAME = "ledger-rebuild";

    RebuildHandler() {
        super(RebuildPayment.class, List.of(NAME), Permission.OPERATE);
    }

    @Override
    public Proposal propose(JdbcSession session, RebuildPayment action) throws SQLException {
        RebuildPreview preview = new LedgerRebuild(session, action.payment(), action.order()).preview();
        if (preview.refusal().isPresent()) {
            throw refused(preview.refusal().get());
        }
        Sentence summary = Sentence.of(
                "effect.rebuild",
                preview.payment(),
                AmountText.ofPlain(preview.netBefore()),
                AmountText.ofPlain(preview.netAfter()));
        return new Proposal(
                new Approval.Action(NAME, "payment", preview.payment()),
                digest(preview) + " " + action.order(),
                preview.due().isEmpty() ? summary : summary.append(CorrectionHandler.describe(preview.due())));
    }

    private static String digest(RebuildPreview preview) {
        return HexFormat.of().formatHex(HashAlgorithm.SHA256.of(preview.toString()));
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        String[] detail = approved.detail().split(" ", 2);
        var rebuild = new LedgerRebuild(session, approved.target().objectId(), detail[1]);
        RebuildPreview preview = rebuild.preview();
        if (!digest(preview).equals(detail[0])) {
            return Optional.empty();
        }
        if (rebuild.write()) {
            MySqlDiscrepancyStore.explain(
                    session,
                    LedgerFindings.accountOf(preview.payment()),
                    preview.payment(),
                    LedgerFindings.DIFFERS,
                    Sentence.of("outcome.note.rebuilt"));
        }
        return Optional.of(new Change("net " + preview.netBefore(), "net " + preview.netAfter()));
    }
}
