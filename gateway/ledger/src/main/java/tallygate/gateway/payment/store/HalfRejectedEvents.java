package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.store.LedgerCheckStore.Difference;
import tallygate.gateway.task.TaskId;

/**
 * Finds, for {@code ledger verify}, possibly forged events that still count in the ledger. Such an event arrived under
 * a key that was later revoked, and an operator rejected it on an additional route but not on the endpoint's main
 * route. Versions before 0.11.0 did not void the event in that case. This class only reports it, and an operator
 * decides.
 */
final class HalfRejectedEvents {
    private static final String REJECTED = """
        SELECT DISTINCT t.id FROM key_revocation r
          STRAIGHT_JOIN async_task t FORCE INDEX (k_due) ON t.endpoint = r.endpoint AND t.id <= r.last_id AND t.created_at >= r.from_at
         WHERE t.status = {task.compensated} AND t.suspect IS NULL AND t.created_at >= ? AND t.created_at < ?
           AND t.payment_flags & {flag.additional_route} <> 0 AND t.payment_flags & {flag.awaits_booking} <> 0
           AND t.payment_flags & {flag.voided} = 0
           AND NOT EXISTS (SELECT 1 FROM async_task same
                            WHERE same.biz_id = t.biz_id AND same.event_id = t.event_id AND same.suspect = {suspicion.released})
         LIMIT 1000
        """;

    private HalfRejectedEvents() {}

    static List<Difference> find(JdbcSession session, Period period) throws SQLException {
        List<TaskId> ids =
                session.prepare(REJECTED, period.from(), period.until()).list(row -> new TaskId(row.getLong("id")));
        var payments = new PaymentRows(session, false);
        List<Difference> found = new ArrayList<>();
        for (PaymentTask task : PaymentTaskRows.withoutPayloads(session).read(ids)) {
            String key = PaymentRows.key(task.event().account(), task.fact().paymentKey());
            String event = task.fact().eventId();
            payments.load(List.of(key));
            if (payments.exists(payments.root(key))
                    && payments.intact(payments.root(key))
                            .filter(payment -> Balance.of(payment.facts()).admits(event))
                            .isPresent()) {
                String order = task.booking().order();
                found.add(new Difference(
                        key, order, List.of(Sentence.of(Difference.HALF_REJECTED, event, order, task.id()))));
            }
        }
        return found;
    }
}
