package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.approval.ActionHandler.Change;
import tallygate.gateway.approval.ActionHandler.Proposal;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.payment.store.Corrections;
import tallygate.gateway.task.TaskId;

/**
 * The base of the actions that correct a task's payment: voiding a movement, undoing a void, and moving the payment to
 * another order. The approver sees the ledger entries that the correction would add. If the payment changes before the
 * approval, the request is closed without effect.
 */
abstract class CorrectionHandler<A extends OperatorAction> extends ActionHandler<A> {
    private static final int ENTRIES_MAX = 6;
    private static final int ORDER_LENGTH_MAX = 60;

    CorrectionHandler(Class<A> type, String name) {
        super(type, List.of(name), Permission.OPERATE);
    }

    /**
     * The correction that a request's stored arguments describe.
     *
     * @param detail as the proposal has it
     */
    abstract Correction correction(String detail);

    /** The state afterwards, for the audit log. */
    abstract String result(String detail);

    final Proposal propose(JdbcSession session, TaskId task, String detail, Sentence action) throws SQLException {
        Correction.Preview preview = Corrections.preview(session, true, task, correction(detail));
        List<Entry> booked = preview.standing();
        // The task of a voided event keeps the order that its payment was moved from. So the summary of an undo names
        // only the new entries, and not the task's order.
        boolean isRestoring = correction(detail) instanceof Correction.UndoVoid
                && !preview.entries().isEmpty();
        Sentence present = booked.isEmpty()
                ? TaskAmounts.summary(session, isRestoring ? List.of() : List.of(task))
                : Sentence.of(
                        "effect.booked",
                        Money.sums(booked.stream().map(Entry::amount).toList()),
                        TaskAmounts.orders(booked.stream().map(Entry::order).toList()));
        return new Proposal(
                ActionHandler.onTask(names().getFirst(), task),
                detail,
                action.append(present).append(describe(preview.entries())));
    }

    static Sentence describe(List<Entry> entries) {
        if (entries.isEmpty()) {
            return Sentence.of("effect.no-entries");
        }
        String named = entries.stream()
                .limit(ENTRIES_MAX)
                .map(entry -> entry.amount().text() + " → " + TextColumns.truncate(entry.order(), ORDER_LENGTH_MAX))
                .collect(Collectors.joining("; "));
        return Sentence.of("effect.entries", named + (entries.size() > ENTRIES_MAX ? "; …" : ""));
    }

    @Override
    public final String fingerprint(JdbcSession session, Approval.Action target, String detail) throws SQLException {
        return Corrections.fingerprint(session, TaskId.of(target.objectId()));
    }

    @Override
    public final Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        return Corrections.record(session, approved.task(), correction(approved.detail()))
                ? Optional.of(new Change("", result(approved.detail())))
                : Optional.empty();
    }
}
