package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.Announcement;
import tallygate.callback.EffectKind;
import tallygate.callback.FailedCall;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.forwarding.OptionalNotices;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.store.CustomerIndex;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.DispensableTasks;

/**
 * Finds the refused deliveries under {@code format: original} that the shop can do without. They do not keep a day
 * from being complete. A delivery is refused if its latest attempt was; see {@link FailedCall#isRefusal}. The first
 * line that fits decides:
 *
 * <table>
 *   <caption>Whether the shop can do without a refused event</caption>
 *   <tr><th>The event<th>Example<th>Result
 *   <tr><td>Concerns no money<td>An order has expired unpaid<td>Yes
 *   <tr><td>Is one of the {@link OptionalNotices}<td>Alipay confirms the shop's own refund<td>Yes
 *   <tr><td>Reports the same movement as an accepted event
 *       <td>{@code payment_intent.succeeded} beside an accepted {@code checkout.session.completed}<td>Yes
 *   <tr><td>Has a type that the route never accepts, and another event of its purchase was accepted
 *       <td>{@code invoice.paid} beside an accepted {@code customer.subscription.updated}<td>Yes
 *   <tr><td>Any other<td>A payment of which the shop has refused every event<td>No
 * </table>
 *
 * <p>An instance remembers each route's accepted types, so it serves one session.
 */
public final class UnwantedEvents implements DispensableTasks {
    /** A subscription's or an order's events belong to a payment if they are this close to it. */
    private static final Duration SAME_PURCHASE = Duration.ofHours(12);

    private static final MultiRowSql REFUSED = MultiRowSql.of("""
        SELECT id, lane, source, provider, biz_type, biz_id, event_type, payment_flags, payment_facts FROM async_task t FORCE INDEX (PRIMARY)
         WHERE id IN ((…)) AND status IN ({task.pending}, {task.processing}, {task.failed}) AND payment_flags & {flag.original_format} <> 0
           AND (SELECT refusal_status FROM task_attempt WHERE task_id = t.id AND outcome <> 'park' ORDER BY lease_epoch DESC LIMIT 1) > 0
        """, "?");
    private static final String HAS_ACCEPTED = """
        SELECT 1 FROM (SELECT attempts FROM async_task FORCE INDEX (k_due)
                        WHERE status = {task.success} AND lane = ? ORDER BY next_retry_time DESC LIMIT 1000) t
         WHERE attempts > 0 LIMIT 1
        """;
    private static final String ACCEPTED_TYPES = """
        SELECT DISTINCT event_type FROM (SELECT event_type, attempts FROM async_task FORCE INDEX (k_due)
                                          WHERE status = {task.success} AND lane = ? ORDER BY next_retry_time DESC LIMIT 20000) t
         WHERE attempts > 0
        """;

    /** A success without an attempt never reached the shop. */
    private static final String IS_ACCEPTED = " WHERE source = ? AND status = {task.success} AND attempts > 0";

    /** For each accepted task, the carrier of the movement that it repeats; 0 if it repeats none. */
    private static final MultiRowSql ACCEPTED_MEMBERS = MultiRowSql.of(
            "SELECT effect_of FROM async_task FORCE INDEX (PRIMARY)" + IS_ACCEPTED + " AND id IN ((…))", "?");

    private static final String NEARBY = IS_ACCEPTED + " AND COALESCE(occurred_at, created_at) BETWEEN ? AND ?";
    private static final String ACCEPTED_OF_ORDER =
            "SELECT 1 FROM async_task FORCE INDEX (k_biz)" + NEARBY + " AND biz_id = ? LIMIT 1";
    private static final String ACCEPTED_OF_OBJECT =
            "SELECT 1 FROM async_task FORCE INDEX (k_txn)" + NEARBY + " AND provider_txn_id = ? LIMIT 1";

    /** @param source the account, or its scope on an additional route, as stored */
    private record Refused(
            TaskId id,
            int lane,
            byte[] source,
            String provider,
            String bizType,
            byte[] order,
            String type,
            PaymentInfo info) {

        /** Also true where that is unknown, as for a task from before payments were tracked. */
        boolean concernsMoney() {
            return !info.ledger().effect().isEmpty()
                    || info.event().announcesMoney()
                    || info.event().isFollowUp()
                    || !info.event().isTracked()
                    || info.event().isDispute();
        }

        /** A refund may be only announced, as by a {@code TRADE_CLOSED} that names no amount. */
        boolean isOptionalNotice() {
            String effect = info.ledger().effect();
            if (!effect.isEmpty()) {
                return OptionalNotices.include(provider, EffectKey.parse(effect).kindCode());
            }
            Announcement announced = info.ledger().announcement();
            return announced.direction() == Announcement.Direction.OUT
                    && !announced.isDispute()
                    && OptionalNotices.include(provider, EffectKind.REFUNDED.code());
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
        for (Refused event : refused(unfinished)) {
            if (!event.concernsMoney() || event.isOptionalNotice() || isCoveredByAnother(event)) {
                unwanted.add(event.id());
            }
        }
        return unwanted;
    }

    /** An event about anything else, such as a cancelled subscription, may be one that the shop needs. */
    @Override
    public Set<TaskId> endsOfOrders(Collection<TaskId> unfinished) throws SQLException {
        List<Refused> ends = refused(unfinished).stream()
                .filter(event -> event.isOptionalNotice()
                        || (!event.concernsMoney() && event.bizType().matches("payment|refund")))
                .toList();
        Set<Integer> working = new HashSet<>();
        for (int lane : ends.stream().map(Refused::lane).distinct().toList()) {
            if (session.prepare(HAS_ACCEPTED, lane).exists()) {
                working.add(lane);
            }
        }
        return ends.stream()
                .filter(event -> working.contains(event.lane()))
                .map(Refused::id)
                .collect(Collectors.toSet());
    }

    private List<Refused> refused(Collection<TaskId> unfinished) throws SQLException {
        return Batches.list(
                session,
                REFUSED,
                unfinished,
                row -> new Refused(
                        new TaskId(row.getLong("id")),
                        row.getInt("lane"),
                        row.getBytes("source"),
                        row.getString("provider"),
                        row.getString("biz_type"),
                        row.getBytes("biz_id"),
                        row.getString("event_type"),
                        PaymentColumns.read(row)));
    }

    /** Whether the shop has heard of the event's money from an event that it accepted. */
    private boolean isCoveredByAnother(Refused event) throws SQLException {
        for (Payment payment : CustomerIndex.paymentsOf(session, List.of(event.id()))) {
            Payment purchase = payment.periodOf(event.info().paymentId());
            List<Long> carriersOfAccepted = Batches.list(
                    session, ACCEPTED_MEMBERS, purchase.taskIds(), row -> row.getLong("effect_of"), event.source());
            if (carriersOfAccepted.contains(event.id().value())) {
                return true;
            }
            if (isTypeNeverAccepted(event) && (!carriersOfAccepted.isEmpty() || hasAcceptedNearby(event, purchase))) {
                return true;
            }
        }
        return false;
    }

    /** A shop that usually accepts the type, or that accepts nothing, has failed on this event. */
    private boolean isTypeNeverAccepted(Refused event) throws SQLException {
        List<String> accepted = acceptedTypes.get(event.lane());
        if (accepted == null) {
            accepted = session.prepare(ACCEPTED_TYPES, event.lane()).list(row -> row.getString("event_type"));
            acceptedTypes.put(event.lane(), accepted);
        }
        return !accepted.isEmpty() && !accepted.contains(event.type());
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
