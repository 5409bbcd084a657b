package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.store.LaneIds;

/**
 * Tells whether the gateway has acknowledged a webhook that may pay an order, and has not delivered it to its saga yet.
 * While there is one, a saga whose payment deadline has passed keeps waiting instead of rolling back.
 */
final class PaymentsUnderWay {
    /** Anyone can send an unsigned notification, so one that cannot be confirmed must not hold all carts for good. */
    private static final Duration CONFIRMATION_WAIT = Duration.ofHours(6);
    /** A little more than an event waits for the sibling that names its order. */
    private static final Duration SIBLING_WAIT = Duration.ofSeconds(15);

    private static final String IS_OPEN =
            " t.status IN ({task.pending}, {task.processing}) AND t.wait_reason <> {wait.held} AND t.route = ?";
    private static final String UNCONFIRMED = "SELECT 1 FROM async_task t FORCE INDEX (k_due) WHERE" + IS_OPEN
            + " AND t.lane = (SELECT lane FROM lane WHERE route = ?) AND t.created_at BETWEEN ? AND ? LIMIT 1";
    private static final String UNBOOKED = "SELECT 1 FROM async_task t FORCE INDEX (k_due) WHERE" + IS_OPEN
            + " AND t.lane = " + LaneIds.BOOKING + " AND t.created_at <= ? LIMIT 1";
    private static final String WITHOUT_ORDER = "SELECT 1 FROM async_task t FORCE INDEX (k_biz) WHERE" + IS_OPEN
            + " AND t.biz_id = '' AND t.id >= ? AND t.effect_key IS NOT NULL AND t.created_at <= ? LIMIT 1";
    private static final String UNDELIVERED = "SELECT 1 FROM async_task t FORCE INDEX (k_biz) WHERE" + IS_OPEN
            + " AND t.biz_id = ? AND (t.effect_key IS NOT NULL OR t.payment_flags & {flag.awaits_booking} <> 0) LIMIT"
            + " 1";

    private static final String MISSING = """
        SELECT 1 FROM discrepancy WHERE status <> {discrepancy.resolved} AND kind = ? AND biz_id = ? LIMIT 1
        """;

    private PaymentsUnderWay() {}

    /** Whether a statement lists a movement of the order that nobody has delivered or dismissed yet. */
    static boolean isReportedMissing(OrderSagas order) throws SQLException {
        return order.session()
                .prepare(MISSING, DiscrepancyKind.CALLBACK_MISSING.code(), order.order())
                .exists();
    }

    /**
     * True if such a webhook is unconfirmed, unbooked, booked without an order, or undelivered. The queries follow the
     * order in which a webhook passes these stages, so it cannot slip between two. Until its order is known, a webhook
     * of any order counts, if it came by the deadline.
     */
    static boolean exist(OrderSagas order, PaymentFeed feed, Instant started, Instant deadline, Instant now)
            throws SQLException {
        JdbcSession session = order.session();
        for (String route :
                now.isBefore(deadline.plus(CONFIRMATION_WAIT)) ? feed.confirmationRoutes() : List.<String>of()) {
            if (session.prepare(UNCONFIRMED, route, route, started, deadline).exists()) {
                return true;
            }
        }
        for (String route : feed.routes()) {
            if (session.prepare(UNBOOKED, route, deadline).exists()
                    || session.prepare(WITHOUT_ORDER, route, TaskIds.firstOf(now.minus(SIBLING_WAIT)), deadline)
                            .exists()
                    || session.prepare(UNDELIVERED, route, order.order()).exists()) {
                return true;
            }
        }
        return false;
    }
}
