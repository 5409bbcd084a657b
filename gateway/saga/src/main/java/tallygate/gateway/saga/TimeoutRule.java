package tallygate.gateway.saga;

import java.time.Duration;
import tallygate.config.value.DurationText;

/**
 * How a step's timeout follows its measured latency: factor × P99 between floor and ceiling.
 *
 * @param initial used until enough is measured
 * @param factor 3..5 as a rule
 */
public record TimeoutRule(Duration initial, Duration floor, Duration ceiling, double factor) {
    public static final TimeoutRule STANDARD =
            new TimeoutRule(Duration.ofSeconds(5), Duration.ofMillis(500), Duration.ofSeconds(20), 4);

    public TimeoutRule {
        if (floor.toMillis() < 1 || floor.compareTo(ceiling) > 0) {
            throw new IllegalArgumentException("a timeout's floor is 1 ms up to its ceiling, got "
                    + DurationText.format(floor) + ".." + DurationText.format(ceiling));
        }
        if (initial.compareTo(floor) < 0 || initial.compareTo(ceiling) > 0) {
            throw new IllegalArgumentException("the first timeout (" + DurationText.format(initial)
                    + ") must lie between " + DurationText.format(floor) + " and " + DurationText.format(ceiling));
        }
        if (!(factor >= 1 && factor <= 20)) {
            throw new IllegalArgumentException("a timeout's factor is 1..20, got " + factor);
        }
    }

    /** The timeout for a measured 99th percentile. */
    public Duration of(Duration p99) {
        return clamp(Duration.ofNanos((long) (p99.toNanos() * factor)));
    }

    public Duration clamp(Duration wanted) {
        return wanted.compareTo(floor) < 0 ? floor : wanted.compareTo(ceiling) > 0 ? ceiling : wanted;
    }

    /**
     * Doubles the timeout for each retry, up to the ceiling. A retry gets at least the configured timeout, so a value
     * learned while the participant was fast cannot fail a step on its own.
     *
     * @param attempt from 1
     */
    public Duration forAttempt(Duration learned, int attempt) {
        long millis = learned.toMillis();
        for (int i = 1; i < attempt; i++) {
            millis = Math.clamp(millis * 2, initial.toMillis(), ceiling.toMillis());
        }
        return Duration.ofMillis(millis);
    }
}
