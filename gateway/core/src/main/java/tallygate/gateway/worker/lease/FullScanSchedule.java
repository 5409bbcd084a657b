package tallygate.gateway.worker.lease;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides when a scan ignores the store's low-water mark: at startup, after a failure and periodically. Not
 * thread-safe.
 */
final class FullScanSchedule {
    private final LongSupplier nanos;
    private final long everyNanos;
    private final Map<String, Long> lastNanos = new HashMap<>();

    FullScanSchedule(LongSupplier nanos, Duration every) {
        this.nanos = nanos;
        this.everyNanos = every.toNanos();
    }

    boolean isDue(Set<String> routes) {
        long now = nanos.getAsLong();
        return routes.stream().anyMatch(route -> {
            Long last = lastNanos.get(route);
            return last == null || now - last >= everyNanos;
        });
    }

    void done(Set<String> routes) {
        long now = nanos.getAsLong();
        routes.forEach(route -> lastNanos.put(route, now));
    }

    /** Forces a full scan, because the database may have restarted or failed over. */
    void reset() {
        lastNanos.clear();
    }
}
