package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Jitter;

/**
 * A retry policy.
 *
 * @param deadline the task age after which it is not retried
 * @param refused the backoff after an attempt that certainly had no effect
 * @param unknown the backoff after an unknown outcome
 * @param retryAfterMax the upper limit for a receiver's Retry-After
 */
public record RetryConfig(
        Backoff backoff,
        Jitter jitter,
        Optional<Duration> deadline,
        Optional<Backoff> refused,
        Optional<Backoff> unknown,
        Duration retryAfterMax) {
    public static final List<Duration> DEFAULT_SCHEDULE = ScheduleKind.FOUR_DAYS;

    private static final Key<List<Duration>> SCHEDULE = Key.of(
                    "schedule", BackoffReader.SCHEDULE.kind(), BackoffReader.SCHEDULE.words())
            .orAbsent(BilingualText.of("retry.schedule.default"));

    private static final Key<Jitter> JITTER =
            Key.of("retry.jitter", Kinds.jitter()).or("20%");

    private static final Key<Duration> RETRY_AFTER_MAX =
            Key.of("retry.retry-after-max", Kinds.duration("1s", "1d")).or("1h");

    private static final Key<Duration> DEADLINE = Key.optional("retry.deadline", Kinds.duration("1s", "400d"));

    static final Group GROUP = Group.of("retry", "retry.section", SCHEDULE, JITTER, RETRY_AFTER_MAX, DEADLINE)
            .with(BackoffReader.BRANCHES)
            .with(
                    Group.Branch.one("on-refused", BackoffReader.OUTCOME_GROUP),
                    Group.Branch.one("on-unknown", BackoffReader.OUTCOME_GROUP))
            .hint("attempts", "write fixed: { delay, retries } or exponential: { first, factor, cap, retries }")
            .hint("retries", "write fixed: { delay, retries } or exponential: { first, factor, cap, retries }");

    static RetryConfig from(Section section) {
        return new RetryConfig(
                BackoffReader.from(section, SCHEDULE, DEFAULT_SCHEDULE),
                section.value(JITTER),
                section.optional(DEADLINE),
                section.optional("on-refused", BackoffReader::required),
                section.optional("on-unknown", BackoffReader::required),
                section.value(RETRY_AFTER_MAX));
    }

    /** The maximum sum of the delays that the user has chosen, not counting Retry-After. */
    Duration longestChosenTotal() {
        Duration longest =
                backoff.equals(new Backoff.Schedule(DEFAULT_SCHEDULE)) ? Duration.ZERO : longestTotal(backoff);
        for (Optional<Backoff> other : List.of(refused, unknown)) {
            Duration total = other.map(this::longestTotal).orElse(Duration.ZERO);
            longest = total.compareTo(longest) > 0 ? total : longest;
        }
        return longest;
    }

    private Duration longestTotal(Backoff delays) {
        Duration total = Duration.ZERO;
        for (int retry = 0; retry < delays.retriesMax(); retry++) {
            total = total.plus(longest(delays, retry));
        }
        return total;
    }

    /** The maximum delay with jitter. */
    public Duration longest(Backoff delays, int retry) {
        return switch (jitter) {
            case Jitter.Share(int percent) ->
                delays.delay(retry).multipliedBy(100L + percent).dividedBy(100);
            case Jitter.Extra(Duration _, Duration most) -> delays.delay(retry).plus(most);
        };
    }
}
