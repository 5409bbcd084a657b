package tallygate.gateway.database;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.store.LaneIds;

/** Stores the demo's past deliveries as finished tasks. They belong to no payment, so the ledger ignores them. */
public final class InventedDeliveries {
    /** @param took from its arrival to its success */
    public record Delivery(String order, Instant receivedAt, int attempts, Duration took) {
        public Instant deliveredAt() {
            return receivedAt.plus(took);
        }
    }

    private static final MultiRowSql INSERT =
            MultiRowSql.of("""
                INSERT INTO async_task (id, endpoint, route, lane, biz_id, event_id, event_type, status, attempts, lease_epoch,
                       retry_count, created_at, updated_at, next_retry_time, payload)
                VALUES (…)
                    ON DUPLICATE KEY UPDATE id = id
                """, "(?, ?, ?, ?, ?, ?, 'payment_intent.created', {task.success}, ?, ?, ?, ?, ?, ?, '{}')");

    private final Transactor transactor;
    private final LaneIds lanes;

    InventedDeliveries(Transactor transactor, LaneIds lanes) {
        this.transactor = transactor;
        this.lanes = lanes;
    }

    /** Skips those that it has already. No two may have arrived in the same millisecond. */
    public void add(String endpoint, String route, List<Delivery> deliveries) {
        int lane = lanes.of(route);
        transactor.transaction(
                "invent deliveries",
                session -> Batches.update(
                        session,
                        INSERT,
                        deliveries,
                        (to, one) -> to.addAll(
                                TaskIds.firstOf(one.receivedAt()),
                                endpoint,
                                route,
                                lane,
                                one.order(),
                                "evt_" + one.order(),
                                one.attempts(),
                                one.attempts(),
                                one.attempts() - 1,
                                one.receivedAt(),
                                one.deliveredAt(),
                                one.deliveredAt())));
    }
}
