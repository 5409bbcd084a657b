package tallygate.gateway.worker.lease;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import tallygate.gateway.worker.queue.RouteQueues;

/**
 * Decides which routes a poll covers. A route with its own {@code scan} interval is polled only that often, unless it
 * has a backlog. Not thread-safe.
 */
final class PollSchedule {
    private final LongSupplier nanos;
    private final long alwaysNanos;
    private final Map<String, Long> lastNanos = new HashMap<>();

    /** @param always routes with at most this interval are in every poll */
    PollSchedule(LongSupplier nanos, Duration always) {
        this.nanos = nanos;
        this.alwaysNanos = always.toNanos();
    }

    List<RouteQueues.Capacity> due(List<RouteQueues.Capacity> open) {
        return open.stream().filter(this::isDue).toList();
    }

    private boolean isDue(RouteQueues.Capacity capacity) {
        long every = capacity.scan().toNanos();
        Long last = lastNanos.get(capacity.route());
        return every <= alwaysNanos || last == null || nanos.getAsLong() - last >= every;
    }

    /** @param wasFull the claim was full, so the routes are polled again as soon as there is capacity */
    void scanned(Set<String> routes, boolean wasFull) {
        for (String route : routes) {
            if (wasFull) {
                lastNanos.remove(route);
            } else {
                lastNanos.put(route, nanos.getAsLong());
            }
        }
    }
}
