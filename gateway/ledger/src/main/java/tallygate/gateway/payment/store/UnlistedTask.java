package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.TaskId;

/**
 * A task that was booked, but that no payment's record lists.
 *
 * @param payments the keys under which its payment may be stored, those with a record first
 */
record UnlistedTask(PaymentTask task, List<String> payments) {
    private static final String HISTORY_END = "SELECT last_task_id FROM ledger_history";

    /**
     * Needs no lock: a task and its record are written together, the record is read last, and it never drops a task.
     */
    static List<UnlistedTask> among(JdbcSession session, Collection<TaskId> ids) throws SQLException {
        if (ids.isEmpty()) {
            return List.of();
        }
        long historyEnd = LedgerHistory.state(session) == LedgerState.COMPLETE
                ? session.prepare(HISTORY_END).number()
                : 0;
        List<PaymentTask> booked = PaymentTaskRows.withoutPayloads(session).read(ids).stream()
                .filter(task -> wasBooked(task, historyEnd))
                .toList();
        var stored = new PaymentRows(session, false);
        stored.loadKeysOf(booked);
        List<UnlistedTask> unlisted = new ArrayList<>();
        for (PaymentTask task : booked) {
            List<String> roots = PaymentRows.keys(task).stream()
                    .map(stored::root)
                    .sorted(Comparator.comparing(root -> !stored.holdsPayment(root)))
                    .toList();
            if (!stored.lists(task)) {
                unlisted.add(new UnlistedTask(task, roots));
            }
        }
        return List.copyOf(unlisted);
    }

    private static boolean wasBooked(PaymentTask task, long historyEnd) {
        boolean isCarrier = !task.booking().effectKey().isEmpty();
        boolean isDue = task.progress().trigger() != PaymentTask.Trigger.NONE;
        if (task.info().booking().isFromEarlierVersion()) {
            return isCarrier && !isDue && task.id().value() <= historyEnd;
        }
        // A task that an operator resolves before its first booking loses the flag, but stays due.
        return !task.info().booking().awaitsBooking() && (isCarrier || !isDue);
    }
}
