package tallygate.gateway.worker.policy;

import java.time.Duration;
import java.util.Optional;
import tallygate.gateway.task.Ordering;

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
        Optional<Breaker> breaker,
        Optional<Ordering> order,
        Optional<ProbeRule> probe) {
    public static final RouteRules DEFAULT = new RouteRules(
            5, 2, Duration.ofMillis(200), 0, Optional.of(Breaker.DEFAULT), Optional.empty(), Optional.empty());

    public RouteRules {
        if (priority < 0 || priority > 9) {
            throw new IllegalArgumentException("a priority is 0..9, was " + priority);
        }
        if (minConcurrency < 1 || poison < 0 || scan.isNegative()) {
            throw new IllegalArgumentException(
                    "invalid minConcurrency, scan or poison: " + minConcurrency + ", " + scan + ", " + poison);
        }
    }

    public RouteRules scannedEvery(Duration other) {
        return new RouteRules(priority, minConcurrency, other, poison, breaker, order, probe);
    }

    /**
     * Circuit breaker settings.
     *
     * @param calls minimum calls in the window before it can open
     * @param percent failure rate that opens it
     * @param window length of the sliding window
     * @param open initial open duration; doubles after each failed probe
     * @param maxOpen maximum open duration
     * @param probes calls that decide whether it closes again
     * @param ramp time over which the call rate, from 10 per second, doubles ten times after closing; zero disables the
     *     ramp
     * @param deadline task age after which waiting for the breaker counts as a failed attempt
     */
    public record Breaker(
            int calls,
            int percent,
            Duration window,
            Duration open,
            Duration maxOpen,
            int probes,
            Duration ramp,
            Duration deadline) {
        /** Opens when 80% of at least 40 calls in 30 s fail. */
        public static final Breaker DEFAULT = new Breaker(
                40,
                80,
                Duration.ofSeconds(30),
                Duration.ofSeconds(5),
                Duration.ofMinutes(1),
                3,
                Duration.ofSeconds(30),
                Duration.ofDays(1));

        public Breaker {
            if (calls < 1 || percent < 1 || percent > 100 || probes < 1) {
                throw new IllegalArgumentException(
                        "invalid breaker calls, percent or probes: " + calls + ", " + percent + ", " + probes);
            }
            if (window.toSeconds() < 1 || !open.isPositive() || maxOpen.compareTo(open) < 0 || ramp.isNegative()) {
                throw new IllegalArgumentException("invalid breaker window, open, maxOpen or ramp: " + window + ", "
                        + open + ", " + maxOpen + ", " + ramp);
            }
        }

        public Duration openFor(int trip) {
            Duration wait = open;
            for (int n = 1; n < trip && wait.compareTo(maxOpen) < 0; n++) {
                wait = wait.multipliedBy(2);
            }
            return wait.compareTo(maxOpen) < 0 ? wait : maxOpen;
        }
    }
}
