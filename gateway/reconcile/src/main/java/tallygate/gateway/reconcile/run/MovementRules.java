package tallygate.gateway.reconcile.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyRule;
import tallygate.gateway.discrepancy.DiscrepancyRule.Verdict;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.task.TaskIds;

/**
 * Tells the background review of open discrepancies when one about a single movement can be closed from the ledger
 * alone, without another reconciliation run. The discrepancy's reference is the movement's effect key. Example: a
 * statement lists a payment without a callback, and the callback then arrives with the same amount.
 *
 * <p>A verdict of {@code UNKNOWN} leaves the discrepancy open.
 */
public final class MovementRules {
    private final StatementStore ledger;

    private MovementRules(StatementStore ledger) {
        this.ledger = ledger;
    }

    public static Map<DiscrepancyKind, DiscrepancyRule> of(StatementStore ledger) {
        var rules = new MovementRules(ledger);
        return Map.of(
                DiscrepancyKind.CALLBACK_MISSING,
                rules::missing,
                DiscrepancyKind.OUTCOME_UNKNOWN,
                rules::unknown,
                DiscrepancyKind.ORDER_CONFLICT,
                rules::filesDisagree,
                DiscrepancyKind.BANK_MISS,
                rules::unbacked,
                DiscrepancyKind.REFUND_MISS,
                rules::unbacked,
                DiscrepancyKind.STATUS_OVER,
                rules::unbacked);
    }

    private Optional<LocalPayment> booked(DiscrepancyFinding finding) {
        return ledger.byEffects(finding.source(), List.of(finding.reference())).values().stream()
                .findFirst();
    }

    private static boolean hasPart(Sentence text, Sentence part) {
        return text.equals(part) || text.arguments().stream().anyMatch(argument -> hasPart(argument, part));
    }

    /**
     * A statement's movement had no callback. That is over once the ledger has it with the same amount. Another amount,
     * or an adjustment on another order, is for the next reconciliation to judge. What a query has found, such as a
     * missing refund, is for the next query.
     */
    private Verdict missing(DiscrepancyRow open) {
        DiscrepancyFinding finding = open.finding();
        if (!finding.statement().startsWith(Findings.OF_STATEMENT)
                || hasPart(
                        finding.sentence(), RecoveryPolicy.refusal("refunded").orElseThrow())) {
            return Verdict.UNKNOWN;
        }
        return Verdict.goneIf(
                booked(finding)
                        .filter(local -> !local.isVoided()
                                && (local.evidence() == LocalPayment.Evidence.EVENT
                                        || (local.evidence().isAdjustment()
                                                && local.bizId().equals(finding.bizId())))
                                && local.amountMinor().equals(finding.theirsMinor())
                                && local.currency().equals(finding.currency()))
                        .isPresent(),
                "outcome.note.in-ledger-now");
    }

    /** The outcome of a movement was unknown. That is over once a later event has reported the movement. */
    private Verdict unknown(DiscrepancyRow open) {
        return Verdict.goneIf(
                booked(open.finding())
                        .filter(local -> !local.isVoided()
                                && !local.evidence().isAdjustment()
                                && TaskIds.instantOf(local.id()).isAfter(open.openedAt()))
                        .isPresent(),
                "outcome.note.in-ledger-now");
    }

    /** Two files gave a movement different orders. That is over once the ledger has it on the second file's order. */
    private Verdict filesDisagree(DiscrepancyRow open) {
        DiscrepancyFinding finding = open.finding();
        if (!finding.reference().endsWith(StatementStore.OF_TWO_FILES)) {
            return Verdict.UNKNOWN;
        }
        String effect =
                finding.reference().substring(0, finding.reference().length() - StatementStore.OF_TWO_FILES.length());
        return Verdict.goneIf(
                ledger.byEffects(finding.source(), List.of(effect)).values().stream()
                        .anyMatch(local -> local.bizId().equals(finding.bizId())),
                "outcome.note.in-ledger-now");
    }

    /** The ledger had a movement that the provider does not confirm. That is over once the movement is voided. */
    private Verdict unbacked(DiscrepancyRow open) {
        return booked(open.finding())
                .map(local -> Verdict.goneIf(local.isVoided(), "outcome.note.voided-since"))
                .orElse(Verdict.UNKNOWN);
    }
}
