package tallygate.gateway.saga;

import java.time.Duration;
import java.util.List;

/**
 * A finite retry schedule: one further attempt after each delay.
 *
 * @param schedule 0..20 delays
 */
public record RetryDelays(List<Duration> schedule) {
    public static final RetryDelays STANDARD =
            new RetryDelays(List.of(Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(15)));

    private static final int LENGTH_MAX = 20;
    private static final Duration MAX_RETRY_AFTER = Duration.ofHours(1);

    public RetryDelays {
        schedule = List.copyOf(schedule);
        if (schedule.size() > LENGTH_MAX) {
            throw new IllegalArgumentException("at most " + LENGTH_MAX + " delays, got " + schedule.size());
        }
        for (Duration delay : schedule) {
            if (delay.isNegative()) {
                throw new IllegalArgumentException("a delay must not be negative, got " + delay);
            }
        }
    }

    /** Whether another attempt is allowed. */
    public boolean allows(int attempts) {
        return attempts <= schedule.size();
    }

    /**
     * The delay before the next attempt; zero if none is left, so that the saga proceeds at once.
     *
     * @param retryAfter the participant's Retry-After, capped at one hour
     */
    public Duration beforeRetry(int attempts, Duration retryAfter) {
        return allows(attempts) ? delay(attempts, retryAfter) : Duration.ZERO;
    }

    /** The nth delay, from 1. Beyond the schedule, the last delay repeats. */
    public Duration delay(int number, Duration retryAfter) {
        Duration planned = schedule.isEmpty()
                ? Duration.ofSeconds(1)
                : schedule.get(Math.clamp(number - 1L, 0, schedule.size() - 1));
        Duration capped = retryAfter.compareTo(MAX_RETRY_AFTER) < 0 ? retryAfter : MAX_RETRY_AFTER;
        return planned.compareTo(capped) > 0 ? planned : capped;
    }
}
