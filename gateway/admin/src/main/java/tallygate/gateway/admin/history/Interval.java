package tallygate.gateway.admin.history;

import java.time.Instant;
import tallygate.gateway.history.EndpointCounts;
import tallygate.gateway.history.RouteCounts;

/**
 * The counts of one or more consecutive hours.
 *
 * @param until exclusive
 */
public record Interval(Instant from, Instant until, EndpointCounts webhooks, RouteCounts deliveries) {
    /** This interval extended by the one that follows it. */
    public Interval plus(Interval next) {
        return new Interval(from, next.until, webhooks.plus(next.webhooks), deliveries.plus(next.deliveries));
    }

    public boolean isEmpty() {
        return webhooks.equals(EndpointCounts.NONE) && deliveries.equals(RouteCounts.NONE);
    }
}
