package tallygate.config;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;

/**
 * Leasing and polling.
 *
 * @param leaseCheckInterval the interval for reclaiming expired leases
 * @param dueScan the interval of full scans for due tasks, which ignore the low-water mark
 * @param leaseScan the same for expired leases
 * @param crashesMax consecutive lost leases after which an isolated task fails
 * @param concurrency concurrent calls across all routes
 * @param clockSkewMax the skew against the database beyond which the node stops delivering
 */
public record WorkConfig(
        Duration lease,
        Duration leaseCheckInterval,
        Duration dueScan,
        Duration leaseScan,
        int crashesMax,
        int concurrency,
        Duration clockSkewMax) {
    private static final int DEFAULT_CONCURRENCY = 1_024;

    private static final Key<Duration> LEASE =
            Key.of("work.lease", Kinds.duration("5s", "10m")).or("30s").atRestart();
    private static final Key<Duration> LEASE_CHECK_INTERVAL = Key.of(
                    "work.lease-check-interval", Kinds.duration("100ms", "4s"))
            .or("2s")
            .atRestart();
    private static final Key<Duration> DUE_SCAN =
            Key.of("work.due-scan", Kinds.duration("1s", "5m")).or("10s").atRestart();
    private static final Key<Duration> LEASE_SCAN =
            Key.of("work.lease-scan", Kinds.duration("1s", "10m")).or("60s").atRestart();
    private static final Key<Integer> CRASHES_MAX =
            Key.of("work.crashes-max", Kinds.integer(1, 100)).or("3").atRestart();

    private static final Key<Integer> CONCURRENCY =
            Key.optional("work.concurrency", Kinds.integer(1, 100_000)).atRestart();

    private static final Key<Duration> CLOCK_SKEW_MAX =
            Key.of("work.clock-skew-max", Kinds.duration("1s", "24h")).or("5m").atRestart();

    static final Group GROUP = Group.of(
            "work",
            "work.section",
            LEASE,
            LEASE_CHECK_INTERVAL,
            DUE_SCAN,
            LEASE_SCAN,
            CRASHES_MAX,
            CONCURRENCY,
            CLOCK_SKEW_MAX);

    public WorkConfig {
        new Rules()
                .must(lease.isPositive(), "lease must be above zero", "lease")
                .must(
                        leaseCheckInterval.isPositive(),
                        "lease-check-interval must be above zero",
                        "lease-check-interval")
                .must(dueScan.isPositive() && leaseScan.isPositive(), "scan intervals must be above zero", "due-scan")
                .must(crashesMax > 0, "crashes-max must be above zero", "crashes-max")
                .must(clockSkewMax.isPositive(), "clock-skew-max must be above zero", "clock-skew-max")
                .throwIfBroken();
    }

    /** The defaults. */
    public static WorkConfig standard() {
        return Section.defaults(GROUP, section -> from(section, List.of()));
    }

    static WorkConfig from(Section section, Collection<RouteConfig> routes) {
        int largest = routes.stream().mapToInt(RouteConfig::concurrency).max().orElse(0);
        int concurrency = section.optional(
                CONCURRENCY, () -> DEFAULT_CONCURRENCY + (largest > DEFAULT_CONCURRENCY ? largest : 0));
        return section.make(
                () -> new WorkConfig(
                        section.value(LEASE),
                        section.value(LEASE_CHECK_INTERVAL),
                        section.value(DUE_SCAN),
                        section.value(LEASE_SCAN),
                        section.value(CRASHES_MAX),
                        concurrency,
                        section.value(CLOCK_SKEW_MAX)),
                WorkConfig::standard);
    }
}
