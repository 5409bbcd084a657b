package tallygate.gateway.worker.policy;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tallygate.config.Backoff;
import tallygate.config.RetryConfig;
import tallygate.config.value.Jitter;
import tallygate.gateway.task.LastOutcome;

/**
 * When a failed attempt is retried, and when retries end.
 *
 * @param byOutcome backoff overrides for rejected attempts and for unknown outcomes
 * @param byBizType policy overrides by business type; they cannot nest
 * @param deadline task age after which no retry is made
 * @param step delays are rounded up to a multiple of this before jitter; zero disables rounding
 */
public record RetryPolicy(
        Backoff backoff,
        Jitter jitter,
        Map<LastOutcome, Backoff> byOutcome,
        Map<String, RetryPolicy> byBizType,
        WaitPolicy waits,
        Optional<Duration> deadline,
        Duration step) {
    private static final Duration RETRY_AFTER_SPREAD_MAX = Duration.ofSeconds(10);

    public static final RetryPolicy DEFAULT =
            of(new Backoff.Schedule(RetryConfig.DEFAULT_SCHEDULE), new Jitter.Share(20));

    public RetryPolicy {
        byOutcome = Map.copyOf(byOutcome);
        byBizType = Map.copyOf(byBizType);
        if (byOutcome.containsKey(LastOutcome.NONE)) {
            throw new IllegalArgumentException("retry rules are for outcomes refused and unknown, not for none");
        }
        if (byBizType.values().stream().anyMatch(policy -> !policy.byBizType.isEmpty())) {
            throw new IllegalArgumentException(
                    "the retry policy of a business type cannot hold policies of business types");
        }
        if (jitter instanceof Jitter.Extra extra && extra.most().compareTo(Backoff.DELAY_BOUND) > 0) {
            throw new IllegalArgumentException("jitter must be within " + Backoff.DELAY_BOUND + ", was " + jitter);
        }
        if (step.isNegative()) {
            throw new IllegalArgumentException("a step must not be negative, was " + step);
        }
    }

    /** One backoff for all outcomes and business types. */
    public static RetryPolicy of(Backoff backoff, Jitter jitter) {
        return new RetryPolicy(
                backoff, jitter, Map.of(), Map.of(), WaitPolicy.DEFAULT, Optional.empty(), Duration.ZERO);
    }

    public RetryPolicy forBizType(String bizType) {
        return byBizType.getOrDefault(bizType, this);
    }

    /**
     * The delay before the next attempt.
     *
     * @param retryCount failures recorded before this one
     * @param notBefore the receiver's Retry-After
     * @return empty if the retries are exhausted
     */
    public Optional<Duration> delay(
            int retryCount, LastOutcome outcome, Optional<Duration> notBefore, RandomGenerator random) {
        Backoff pauses = byOutcome.getOrDefault(outcome, backoff);
        if (retryCount >= pauses.retriesMax()) {
            return Optional.empty();
        }
        Duration planned = jitter.spread(roundUpToStep(pauses.delay(retryCount)), random);
        return Optional.of(longer(
                planned,
                notBefore.map(requested -> spreadUpwards(requested, random)).orElse(Duration.ZERO)));
    }

    /** Rounds a delay up to the scan interval. */
    public Duration roundUpToStep(Duration pause) {
        if (step.isZero()) {
            return pause;
        }
        long steps = Math.ceilDiv(pause.toMillis(), Math.max(1, step.toMillis()));
        return step.multipliedBy(Math.max(1, steps));
    }

    /** Adds only positive jitter: Retry-After is a minimum, and all rejected tasks got the same value. */
    private Duration spreadUpwards(Duration requested, RandomGenerator random) {
        Duration capped = shorter(roundUpToStep(requested), waits.maxRetryAfter());
        long reach = shorter(capped.dividedBy(5), RETRY_AFTER_SPREAD_MAX).toMillis();
        return shorter(capped.plusMillis(random.nextLong(Math.max(0, reach) + 1)), waits.maxRetryAfter());
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) >= 0 ? a : b;
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) <= 0 ? a : b;
    }
}
