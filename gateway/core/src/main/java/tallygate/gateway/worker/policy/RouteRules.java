package tallygate.gateway.worker.policy;

import java.time.Duration;
import java.util.Optional;
import tallygate.config.BreakerConfig;
import tallygate.config.value.DurationText;
import tallygate.gateway.task.work.Ordering;

/**
 * A route's scheduling and protection settings, apart from retries.
 *
 * @param priority 0 to 9; higher starts first when the node is at capacity
 * @param minConcurrency lower bound of the adaptive concurrency limit, 1..10,000
 * @param scan maximum interval between polls for due tasks
 * @param poison consecutive permanent failures that pause this handler version; 0 disables it
 * @param breaker empty: none
 * @param order empty: tasks run in any order
 * @param probe empty: successes are not checked afterwards
 */
public record RouteRules(
        int priority,
        int minConcurrency,
        Duration scan,
        int poison,
        Optional<BreakerConfig> breaker,
        Optional<Ordering> order,
        Optional<ProbeRule> probe) {
    public static final BreakerConfig DEFAULT_BREAKER = BreakerConfig.standard();
    public static final RouteRules DEFAULT = new RouteRules(
            5, 2, Duration.ofMillis(200), 0, Optional.of(DEFAULT_BREAKER), Optional.empty(), Optional.empty());

    public RouteRules {
        if (priority < 0 || priority > 9) {
            throw new IllegalArgumentException("a priority is 0..9, was " + priority);
        }
        if (minConcurrency < 1 || poison < 0 || scan.isNegative()) {
            throw new IllegalArgumentException("invalid minConcurrency, scan or poison: " + minConcurrency + ", "
                    + DurationText.format(scan) + ", " + poison);
        }
    }

    public RouteRules scannedEvery(Duration other) {
        return new RouteRules(priority, minConcurrency, other, poison, breaker, order, probe);
    }
}
