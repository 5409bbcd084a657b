package tallygate.gateway.worker.policy;

import java.time.Duration;
import tallygate.config.Backoff;
import tallygate.config.value.DurationText;

/**
 * Delays for parked tasks, which use no attempt: the order does not exist yet, or the receiver is still processing.
 *
 * @param first the shortest pause
 * @param max the longest pause
 * @param deadline task age after which parking counts as a failed attempt, so that no task waits forever
 * @param maxRetryAfter cap on any delay that a receiver requests
 */
public record WaitPolicy(Duration first, Duration max, Duration deadline, Duration maxRetryAfter) {
    static final Duration MAX_RETRY_AFTER = Duration.ofHours(1);

    public static final WaitPolicy DEFAULT =
            new WaitPolicy(Duration.ofSeconds(5), Duration.ofMinutes(5), Duration.ofDays(1));

    /** With the default Retry-After cap. */
    public WaitPolicy(Duration first, Duration max, Duration deadline) {
        this(first, max, deadline, MAX_RETRY_AFTER);
    }

    public WaitPolicy {
        if (first.isNegative() || first.isZero() || max.compareTo(first) < 0) {
            throw new IllegalArgumentException("a wait needs 0 < first <= max, was " + DurationText.format(first) + ", "
                    + DurationText.format(max));
        }
        if (!maxRetryAfter.isPositive()) {
            throw new IllegalArgumentException(
                    "maxRetryAfter must be positive, was " + DurationText.format(maxRetryAfter));
        }
        if (deadline.isNegative() || deadline.compareTo(Backoff.DELAY_BOUND) > 0) {
            throw new IllegalArgumentException("the deadline of waits must be 0.."
                    + DurationText.format(Backoff.DELAY_BOUND) + ", was " + DurationText.format(deadline));
        }
    }

    /** The longer a task has waited, the longer its next pause: a quarter of its age, within the bounds. */
    public Duration delayAt(Duration age) {
        Duration quarter = age.dividedBy(4);
        if (quarter.compareTo(first) < 0) {
            return first;
        }
        return quarter.compareTo(max) < 0 ? quarter : max;
    }
}
