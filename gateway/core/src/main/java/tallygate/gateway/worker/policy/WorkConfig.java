package tallygate.gateway.worker.policy;

import java.time.Duration;
import java.util.List;
import tallygate.config.value.DurationText;

/**
 * Worker settings of one node.
 *
 * @param owner node incarnation written to leased rows; informational, since only the epoch fences
 * @param lease how long a task stays this node's without renewal; renewed at a third of it
 */
public record WorkConfig(long owner, Duration lease, Tuning tuning, List<WorkRoute> routes) {
    public static final Duration LEASE_DEFAULT = Duration.ofSeconds(30);

    /**
     * Polling intervals and node-wide limits.
     *
     * @param expiredPoll interval between polls for expired leases, before jitter
     * @param fullDueScan interval between full scans for due tasks
     * @param fullExpiredScan interval between full scans for expired leases
     * @param probe interval between outcome probe runs
     * @param crashesMax lost leases of a task that ran alone before it is failed as worker-lost
     * @param calls maximum concurrent calls across all routes
     */
    public record Tuning(
            Duration expiredPoll,
            Duration fullDueScan,
            Duration fullExpiredScan,
            Duration probe,
            int crashesMax,
            int calls) {
        public static final Tuning STANDARD = new Tuning(
                Duration.ofSeconds(2), Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofSeconds(5), 3, 1024);

        public Tuning {
            if (expiredPoll.compareTo(Duration.ofMillis(10)) < 0
                    || !fullDueScan.isPositive()
                    || !fullExpiredScan.isPositive()
                    || !probe.isPositive()) {
                throw new IllegalArgumentException(
                        "expiredPoll must be at least 10 ms and the scan and probe intervals positive, were "
                                + DurationText.format(expiredPoll) + ", " + DurationText.format(fullDueScan) + ", "
                                + DurationText.format(fullExpiredScan) + ", " + DurationText.format(probe));
            }
            if (crashesMax < 1 || calls < 1) {
                throw new IllegalArgumentException(
                        "crashesMax and calls must be positive, were " + crashesMax + ", " + calls);
            }
        }
    }

    /** With the default tuning. */
    public WorkConfig(long owner, Duration lease, List<WorkRoute> routes) {
        this(owner, lease, Tuning.STANDARD, routes);
    }

    public WorkConfig {
        routes = List.copyOf(routes);
        if (lease.compareTo(Duration.ofSeconds(1)) < 0 || lease.compareTo(Duration.ofHours(1)) > 0) {
            throw new IllegalArgumentException("a lease must last 1 s to 1 h, was " + DurationText.format(lease));
        }
        long names = routes.stream().map(WorkRoute::name).distinct().count();
        if (names != routes.size()) {
            throw new IllegalArgumentException("two routes have the same name");
        }
    }
}
