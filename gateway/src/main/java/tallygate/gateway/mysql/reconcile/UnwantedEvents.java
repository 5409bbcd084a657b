package tallygate.gateway.mysql.reconcile;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.mysql.encryption.PaymentColumns;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.payment.CustomerIndex;
import tallygate.gateway.mysql.task.DispensableTasks;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;

/**
 * Finds the deliveries under {@code format: original} that the shop refuses because it has no use for them. They hold no
 * day. Example: a shop fulfils on {@code checkout.session.completed}, and responds 400 to that payment's
 * {@code charge.succeeded}. If it has accepted nothing about the purchase, the money stays reported.
 */
public final class UnwantedEvents implements DispensableTasks {
    /** A subscription's or an order's events belong to a payment if they are this close to it. */
    private static final Duration SAME_PURCHASE = Duration.ofHours(12);

    private static final MultiRowSql REFUSED = MultiRowSql.of("""
        SELECT id, lane, source, biz_id, event_type, payment_flags, payment_facts FROM async_task t FORCE INDEX (PRIMARY)
         WHERE id IN ((…)) AND status IN ({task.pending}, {task.processing}, {task.failed}) AND payment_flags & {flag.original_format} <> 0
           AND (SELECT refusal_status FROM task_attempt WHERE task_id = t.id AND outcome <> 'park' ORDER BY lease_epoch DESC LIMIT 1) > 0
        """, "?");
    private static final String ACCEPTED_TYPES = """
        SELECT DISTINCT event_type FROM (SELECT event_type, attempts FROM async_task FORCE INDEX (k_due)
                                          WHERE status = {task.success} AND lane = ? ORDER BY next_retry_time DESC LIMIT 20000) t
         WHERE attempts > 0
        """;
    private static final String IS_ACCEPTED = " WHERE source = ? AND status = {task.success} AND attempts > 0";
    private static final MultiRowSql ACCEPTED_MEMBERS = MultiRowSql.of(
            "SELECT effect_of FROM async_task FORCE INDEX (PRIMARY)" + IS_ACCEPTED + " AND id IN ((…))", "?");
    private static final String NEARBY = IS_ACCEPTED + " AND COALESCE(occurred_at, created_at) BETWEEN ? AND ?";
    private static final String ACCEPTED_OF_ORDER =
            "SELECT 1 FROM async_task FORCE INDEX (k_biz)" + NEARBY + " AND biz_id = ? LIMIT 1";
    private static final String ACCEPTED_OF_OBJECT =
            "SELECT 1 FROM async_task FORCE INDEX (k_txn)" + NEARBY + " AND provider_txn_id = ? LIMIT 1";

    private record Refused(TaskId id, int lane, byte[] source, byte[] order, String type, PaymentInfo info) {
        boolean concernsMoney() {
            return !info.ledger().effect().isEmpty()
                    || info.announcesMoney()
                    || info.isFollowUp()
                    || !info.isTracked()
                    || info.has(PaymentInfo.Flag.DISPUTE);
        }
    }

    private final JdbcSession session;
    private final Map<Integer, List<String>> acceptedTypes = new HashMap<>();

    public UnwantedEvents(JdbcSession session) {
        this.session = session;
    }

    @Override
    public Set<TaskId> among(Collection<TaskId> unfinished) throws SQLException {
        Set<TaskId> unwanted = new HashSet<>();
        for (Refused event : Batches.list(
                session,
                REFUSED,
                unfinished,
                row -> new Refused(
                        row.taskId("id"),
                        row.getInt("lane"),
                        row.getBytes("source"),
                        row.getBytes("biz_id"),
                        row.getString("event_type"),
                        PaymentColumns.read(row)))) {
            if (event.concernsMoney() ? isCoveredByAnother(event) : isOfUnwantedType(event)) {
                unwanted.add(event.id());
            }
        }
        return unwanted;
    }

    /** A shop that usually accepts the type has failed on this event, which must stay visible. */
    private boolean isOfUnwantedType(Refused event) throws SQLException {
        List<String> accepted = acceptedTypes.get(event.lane());
        if (accepted == null) {
            accepted = session.prepare(ACCEPTED_TYPES, event.lane()).list(row -> row.getString("event_type"));
            acceptedTypes.put(event.lane(), accepted);
        }
        return !accepted.isEmpty() && !accepted.contains(event.type());
    }

    private boolean isCoveredByAnother(Refused event) throws SQLException {
        for (Payment payment : CustomerIndex.paymentsOf(session, List.of(event.id()))) {
            Payment purchase = payment.periodOf(event.info().paymentId());
            List<Long> carriers = Batches.list(
                    session, ACCEPTED_MEMBERS, purchase.taskIds(), row -> row.getLong("effect_of"), event.source());
            boolean isSameMovementAccepted = carriers.contains(event.id().value());
            if (isSameMovementAccepted
                    || (isOfUnwantedType(event) && (!carriers.isEmpty() || hasAcceptedNearby(event, purchase)))) {
                return true;
            }
        }
        return false;
    }

    /** A renewal may reach the shop only as {@code customer.subscription.updated}, which is no event of the payment. */
    private boolean hasAcceptedNearby(Refused event, Payment purchase) throws SQLException {
        List<Instant> times = purchase.facts().stream().map(Fact::time).sorted().toList();
        Instant from = times.getFirst().minus(SAME_PURCHASE);
        Instant to = times.getLast().plus(SAME_PURCHASE);
        for (String id : purchase.facts().stream()
                .flatMap(fact -> fact.ids().stream())
                .distinct()
                .toList()) {
            String object =
                    id.startsWith(PaymentFacts.SUBSCRIPTION) ? id.substring(PaymentFacts.SUBSCRIPTION.length()) : id;
            if (session.prepare(ACCEPTED_OF_OBJECT, event.source(), from, to, IdColumns.column(object))
                    .exists()) {
                return true;
            }
        }
        return event.order().length > 0
                && session.prepare(ACCEPTED_OF_ORDER, event.source(), from, to, event.order())
                        .exists();
    }
}
