package tallygate.gateway.ledger.store;

import java.sql.SQLException;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.payment.store.HandBookings;
import tallygate.gateway.payment.store.RevokedKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;

/** What the ledger adds to transactions of the core, which cannot call it directly. */
public final class LedgerHooks {
    /** Whether an operator's answer stands that the shop has the money of {@code r}, a rejected request. */
    public static final String IS_REJECTED_BUT_IN_SHOP = """
        EXISTS (SELECT 1 FROM hand_booking h WHERE h.order_id = r.order_id AND h.state <> 'WITHDRAWN'
                   AND CONCAT(h.account, ':', CAST(h.kind AS BINARY), ':', h.reference) = r.effect_key)
        """;

    private LedgerHooks() {}

    /** Refuses to release a task whose question about a hand booking is open. Returns whether a revoked key may have signed it. */
    public static boolean releaseNeedsApproval(JdbcSession session, TaskId task) throws SQLException {
        new HandBookings(session).requireUnanswered(task);
        return RevokedKeys.isSuspect(session, task);
    }

    /** Opens a discrepancy, since the receiver has done a task that was resolved, cancelled or held. */
    public static void reportLateResult(JdbcSession session, TaskRow task) throws SQLException {
        Sentence text = Sentence.of(
                task.status() == TaskStatus.COMPENSATED ? "finding.done-after-resolve" : "finding.done-while-held",
                task.route());
        MySqlDiscrepancyStore.WRITER
                .opener()
                .open(
                        session,
                        DiscrepancyFinding.of(
                                        DiscrepancyKind.LATE_RESULT.code(),
                                        task.source().isEmpty() ? task.route() : task.source(),
                                        task.id().toString(),
                                        "delivery",
                                        text)
                                .about(task.id().value(), task.bizId())
                                .withOurs(task.amountMinor(), task.currency()));
    }
}
