package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.encryption.BatchRequests;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.hand.PlannedPayment;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.store.AdminSql;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.TaskRows;

/**
 * Finds events that reach a plugin although an operator has voided, moved or resolved them. A provider's request with
 * several events is a <em>batch</em>. On a route with {@code format: original}, one of its tasks, the <em>sender</em>,
 * forwards the whole request, including the events whose own tasks were ended. Each of those gets a
 * {@code correction-undelivered} discrepancy, so that an operator corrects the shop.
 */
final class BatchEnds {
    /**
     * Reads each lane's ended tasks since the batch arrived, which are few, instead of all tasks of those minutes. The
     * route may have had another name, and so another lane, when one of them ended.
     */
    private static final String UNREPORTED_ENDS = """
        SELECT t.id
          FROM async_task s
          STRAIGHT_JOIN (SELECT lane AS lane FROM lane UNION SELECT 0 UNION SELECT %d) l
          STRAIGHT_JOIN async_task t FORCE INDEX (k_due) ON t.status = {task.compensated} AND t.lane = l.lane
         WHERE s.id = ? AND t.source = s.source
           AND t.next_retry_time >= ? AND t.id BETWEEN ? AND ? AND t.payment_flags & %d = 0 AND LOCATE(?, t.payment_facts) > 0
           AND NOT EXISTS (SELECT 1 FROM discrepancy d FORCE INDEX (k_task)
                            WHERE d.task_id = t.id AND d.kind = ? AND d.status <> {discrepancy.resolved}
                              AND d.reference LIKE CONCAT(t.route, ' batch:%%'))
        """.formatted(LaneIds.OTHER, PaymentFlag.IGNORED.bit());

    private BatchEnds() {}

    static List<TaskId> unreported(JdbcSession session, String batchId, TaskId sender) throws SQLException {
        Instant from = TaskIds.instantOf(sender).minus(BatchRequests.SEARCH_WINDOW);
        Instant until = TaskIds.instantOf(sender).plus(BatchRequests.SEARCH_WINDOW);
        return session.prepare(
                        UNREPORTED_ENDS,
                        sender,
                        from,
                        TaskIds.firstOf(from),
                        TaskIds.firstOf(until),
                        IdColumns.column(batchId),
                        LedgerFindings.UNDELIVERED)
                .list(row -> new TaskId(row.getLong("id")));
    }

    /**
     * Reports the ended events of the senders that this booking ends. A sender normally reports them after each
     * attempt, but its node may have crashed first, and it is now ended instead of being tried again.
     */
    static void reportForEndedSenders(
            JdbcSession session, DiscrepancyWriter.Opener discrepancies, List<PlannedPayment> batch)
            throws SQLException {
        for (PlannedPayment planned : batch) {
            for (PaymentTask sender : planned.tasks()) {
                if (sender.progress().isUncertain()
                        && sender.info().route().forwardsOriginal()
                        && !sender.info().batchId().isEmpty()
                        && hasEnded(planned.after(), sender)
                        && !hasEnded(planned.before(), sender)) {
                    report(session, discrepancies, sender);
                }
            }
        }
    }

    private static boolean hasEnded(Payment payment, PaymentTask task) {
        return payment.members().stream()
                .anyMatch(member ->
                        member.task().equals(task.id()) && member.decision().hasEnded());
    }

    private static void report(JdbcSession session, DiscrepancyWriter.Opener discrepancies, PaymentTask sender)
            throws SQLException {
        for (TaskId ended : unreported(session, sender.info().batchId(), sender.id())) {
            Optional<TaskRow> row = TaskRows.one(session.prepare(AdminSql.FIND, ended));
            if (row.isPresent() && !ended.equals(sender.id())) {
                discrepancies.open(
                        session,
                        LedgerFindings.forwardedWithBatch(
                                row.get(),
                                new Lease(sender.id(), sender.progress().epoch())));
            }
        }
    }
}
