package tallygate.gateway.worker.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.config.Backoff;
import tallygate.config.value.Jitter;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.worker.SampleTasks;
import tallygate.gateway.worker.outcome.TransitionPolicy;

class RetryPolicyTest {
    private static final Optional<Duration> NO_RETRY_AFTER = Optional.empty();
    private static final Jitter NONE = new Jitter.Share(0);
    private final RandomGenerator random = new SplittableRandom(1);

    private static List<Long> plannedSeconds(RetryPolicy policy) {
        var random = new SplittableRandom(1);
        return IntStream.range(0, policy.backoff().retriesMax())
                .mapToObj(n -> policy.delay(n, LastOutcome.REFUSED, NO_RETRY_AFTER, random)
                        .orElseThrow()
                        .toSeconds())
                .toList();
    }

    @Test
    @Tag("O-113")
    void defaultsToFourDays() {
        assertThat(plannedSeconds(RetryPolicy.of(RetryPolicy.DEFAULT.backoff(), NONE)))
                .startsWith(1L, 4L, 16L, 60L)
                .endsWith(43_200L)
                .hasSize(38);
        assertThat(RetryPolicy.DEFAULT.delay(38, LastOutcome.REFUSED, NO_RETRY_AFTER, random))
                .isEmpty();
        assertThat(RetryPolicy.DEFAULT.jitter()).isEqualTo(new Jitter.Share(20));
    }

    @RepeatedTest(200)
    void jitterOfTwentyPerCentStaysWithinTwentyPerCentBothWays(RepetitionInfo run) {
        var seeded = new SplittableRandom(run.getCurrentRepetition());
        int retry = seeded.nextInt(7);
        Duration planned = RetryPolicy.DEFAULT.backoff().delay(retry);
        assertThat(RetryPolicy.DEFAULT
                        .delay(retry, LastOutcome.UNKNOWN, NO_RETRY_AFTER, seeded)
                        .orElseThrow())
                .as("retry=%d seed=%d", retry, run.getCurrentRepetition())
                .isBetween(
                        planned.multipliedBy(8).dividedBy(10),
                        planned.multipliedBy(12).dividedBy(10));
    }

    @Test
    void spreadsSimultaneousFailures() {
        long[] perSlot = new long[20];
        for (int n = 0; n < 10_000; n++) {
            long millis = RetryPolicy.DEFAULT
                    .delay(3, LastOutcome.REFUSED, NO_RETRY_AFTER, random)
                    .orElseThrow()
                    .toMillis();
            perSlot[(int) ((millis - 48_000) * 20 / 24_001)]++;
        }
        assertThat(Arrays.stream(perSlot).boxed())
                .allSatisfy(slot -> assertThat(slot).isBetween(350L, 650L));
    }

    @Test
    void supportsCappedExponentialBackoffWithAdditiveJitter() {
        var policy = RetryPolicy.of(
                new Backoff.Exponential(Duration.ofSeconds(3600), 2, Duration.ofSeconds(86_400), 10),
                new Jitter.Extra(Duration.ZERO, Duration.ofSeconds(10)));
        for (int n = 0; n < 10; n++) {
            long formula = Math.min(3600L << n, 86_400);
            assertThat(policy.delay(n, LastOutcome.REFUSED, NO_RETRY_AFTER, random)
                            .orElseThrow())
                    .as("retry %d", n)
                    .isBetween(Duration.ofSeconds(formula), Duration.ofSeconds(formula + 10));
        }
        assertThat(policy.delay(10, LastOutcome.REFUSED, NO_RETRY_AFTER, random))
                .isEmpty();
    }

    @Test
    void fixedDelayIsConstant() {
        assertThat(plannedSeconds(RetryPolicy.of(new Backoff.Fixed(Duration.ofSeconds(10), 3), NONE)))
                .containsExactly(10L, 10L, 10L);
    }

    @Test
    void exponentialDelayStopsAtCap() {
        var backoff = new Backoff.Exponential(Duration.ofSeconds(1), 4, Duration.ofSeconds(100), 100);
        assertThat(plannedSeconds(RetryPolicy.of(backoff, NONE)).subList(0, 6))
                .containsExactly(1L, 4L, 16L, 64L, 100L, 100L);
        assertThat(backoff.delay(99)).isEqualTo(Duration.ofSeconds(100));
    }

    @Test
    void honoursRetryAfterUpToAnHour() {
        assertThat(delayFor(Duration.ofSeconds(120))).isBetween(Duration.ofSeconds(120), Duration.ofSeconds(130));
        assertThat(delayFor(Duration.ofDays(2))).isEqualTo(Duration.ofHours(1));
        assertThat(delayFor(Duration.ZERO)).isBetween(Duration.ofMillis(800), Duration.ofMillis(1200));
    }

    @Test
    void routeCanCapRetryAfter() {
        WaitPolicy waits =
                new WaitPolicy(Duration.ofSeconds(5), Duration.ofMinutes(5), Duration.ofDays(1), Duration.ofMinutes(2));
        var policy = new RetryPolicy(
                RetryPolicy.DEFAULT.backoff(), NONE, Map.of(), Map.of(), waits, Optional.empty(), Duration.ZERO);
        assertThat(policy.delay(0, LastOutcome.REFUSED, Optional.of(Duration.ofHours(1)), random))
                .contains(Duration.ofMinutes(2));
    }

    private Duration delayFor(Duration retryAfter) {
        return RetryPolicy.DEFAULT
                .delay(0, LastOutcome.REFUSED, Optional.of(retryAfter), random)
                .orElseThrow();
    }

    @Test
    void overridesByOutcomeAndBusinessType() {
        var sms = RetryPolicy.of(new Backoff.Fixed(Duration.ofSeconds(3), 1), NONE);
        var policy = new RetryPolicy(
                RetryPolicy.DEFAULT.backoff(),
                NONE,
                Map.of(LastOutcome.UNKNOWN, new Backoff.Fixed(Duration.ofSeconds(30), 2)),
                Map.of("sms", sms),
                WaitPolicy.DEFAULT,
                Optional.empty(),
                Duration.ZERO);
        assertThat(policy.delay(0, LastOutcome.UNKNOWN, NO_RETRY_AFTER, random)).contains(Duration.ofSeconds(30));
        assertThat(policy.delay(2, LastOutcome.UNKNOWN, NO_RETRY_AFTER, random)).isEmpty();
        assertThat(policy.delay(2, LastOutcome.REFUSED, NO_RETRY_AFTER, random)).contains(Duration.ofSeconds(16));
        assertThat(policy.forBizType("sms")).isSameAs(sms);
        assertThat(policy.forBizType("payment")).isSameAs(policy);
    }

    /** A kind of business that is looked for every five minutes only. */
    @Test
    void roundsDelayBeforeJitter() {
        var schedule = new Backoff.Schedule(
                List.of(Duration.ofSeconds(1), Duration.ofMinutes(5), Duration.ofMinutes(6), Duration.ofMinutes(30)));
        var policy = new RetryPolicy(
                schedule, NONE, Map.of(), Map.of(), WaitPolicy.DEFAULT, Optional.empty(), Duration.ofMinutes(5));
        assertThat(plannedSeconds(policy)).containsExactly(300L, 300L, 600L, 1800L);
        assertThat(policy.delay(0, LastOutcome.REFUSED, Optional.of(Duration.ofMinutes(7)), random)
                        .orElseThrow())
                .as("what the receiver asked for, and a little after it")
                .isBetween(Duration.ofMinutes(10), Duration.ofMinutes(10).plusSeconds(10));
        var task = SampleTasks.task("refund", 0, Duration.ofSeconds(1));
        var early = (TaskTransition.Park) TransitionPolicy.after(
                new Outcome.Park(Sentence.verbatim("no such order"), Duration.ZERO), task, policy, random);
        assertThat(early.delay()).isBetween(Duration.ofSeconds(270), Duration.ofSeconds(330));
        assertThatThrownBy(() -> new RetryPolicy(
                        schedule,
                        NONE,
                        Map.of(),
                        Map.of(),
                        WaitPolicy.DEFAULT,
                        Optional.empty(),
                        Duration.ofMillis(-1)))
                .hasMessageContaining("must not be negative");
    }

    @Test
    void rejectsOutOfRangeSettings() {
        assertThatThrownBy(() -> new Backoff.Fixed(Duration.ofSeconds(1), 101))
                .hasMessage("retries must be 0 to 100, got 101");
        assertThatThrownBy(() -> new Backoff.Fixed(Duration.ofSeconds(1), -1))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Backoff.Fixed(Duration.ofDays(31), 1))
                .hasMessageContaining("at most 30d, got 31d");
        assertThatThrownBy(() -> new Backoff.Schedule(List.of(Duration.ZERO)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Jitter.Share(101)).hasMessage("percent must be 0 to 100, got 101");
        assertThatThrownBy(() -> new WaitPolicy(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofDays(31)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
