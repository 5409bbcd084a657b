package tallygate.gateway.worker.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Cause;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.config.Backoff;
import tallygate.config.DatabaseProbeConfig;
import tallygate.config.HandlerDatabaseConfig;
import tallygate.config.value.Jitter;
import tallygate.config.value.Secret;
import tallygate.gateway.local.DatabaseProbe;
import tallygate.gateway.task.AttemptHistory;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.worker.SampleTasks;
import tallygate.gateway.worker.StubHandler;
import tallygate.gateway.worker.WorkerRig;
import tallygate.gateway.worker.policy.ProbeRule;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WaitPolicy;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.InFlightTask;
import tallygate.gateway.worker.queue.InFlightTask.SkipReason;
import tallygate.gateway.worker.queue.RouteQueue;
import tallygate.gateway.worker.queue.SkippedTasks;

class TransitionPolicyTest {
    private static final RetryPolicy EXACT = RetryPolicy.of(
            new Backoff.Schedule(LongStream.of(1, 4, 16, 64, 300, 1800, 7200)
                    .mapToObj(Duration::ofSeconds)
                    .toList()),
            new Jitter.Share(0));
    private static final Duration YOUNG = Duration.ofSeconds(2);
    private static final WorkRoute PROBED = new WorkRoute(
            "orders",
            "",
            new StubHandler(_ -> new Outcome.Done("ok")),
            EXACT,
            new WorkRoute.Limits(8, 16, Duration.ofMinutes(1)),
            WorkerRig.probedBy(RouteRules.DEFAULT, new ProbeRule(_ -> Map.of(), Duration.ofMinutes(5), 100, 3, false)));
    private final RandomGenerator random = new SplittableRandom(1);

    private TaskTransition after(Outcome outcome, int retryCount) {
        return TransitionPolicy.after(outcome, task(retryCount, YOUNG), EXACT, random);
    }

    private static LeasedTask task(int retryCount, Duration age) {
        return SampleTasks.task("payment", retryCount, age);
    }

    @Test
    void doneEndsTheTask() {
        assertThat(after(new Outcome.Done("ok"), 0))
                .isEqualTo(new TaskTransition.Done(task(0, YOUNG).lease()));
    }

    @Test
    void retriesRejectionSevenTimesOnSchedule() {
        assertThat(after(new Outcome.Retry(Sentence.verbatim("HTTP 503"), Optional.empty()), 6))
                .isEqualTo(new TaskTransition.Retry(
                        task(0, YOUNG).lease(),
                        Duration.ofHours(2),
                        LastOutcome.REFUSED,
                        Sentence.verbatim("HTTP 503")));
        assertThat(after(new Outcome.Retry(Sentence.verbatim("HTTP 503"), Optional.empty()), 7))
                .isEqualTo(new TaskTransition.Fail(
                        task(0, YOUNG).lease(),
                        LastOutcome.REFUSED,
                        Sentence.of("outcome.exhausted", "8", "HTTP 503")));
    }

    @Test
    void keepsUnknownOutcomeWhenRetriesAreExhausted() {
        assertThat(after(new Outcome.Unknown(Sentence.verbatim("timeout")), 0))
                .isEqualTo(new TaskTransition.Retry(
                        task(0, YOUNG).lease(),
                        Duration.ofSeconds(1),
                        LastOutcome.UNKNOWN,
                        Sentence.verbatim("timeout")));
        assertThat(after(new Outcome.Unknown(Sentence.verbatim("timeout")), 7))
                .isInstanceOfSatisfying(
                        TaskTransition.Fail.class,
                        fail -> assertThat(fail.outcome()).isEqualTo(LastOutcome.UNKNOWN));
    }

    @ParameterizedTest
    @CsvSource({
        "0, NONE, REFUSED",
        "0, REFUSED, REFUSED",
        "0, UNKNOWN, UNKNOWN",
        "1, NONE, UNKNOWN",
        "1, REFUSED, UNKNOWN"
    })
    void aRefusalIsCertainOnlyIfNoEarlierAttemptMayHaveBeenApplied(
            int crashes, LastOutcome earlier, LastOutcome expected) {
        LeasedTask task = SampleTasks.after(new AttemptHistory(0, 2, crashes, earlier));
        assertThat(TransitionPolicy.after(
                        new Outcome.Retry(Sentence.verbatim("HTTP 503"), Optional.empty()), task, EXACT, random))
                .isEqualTo(new TaskTransition.Retry(
                        task.lease(), Duration.ofSeconds(1), expected, Sentence.verbatim("HTTP 503")));
        assertThat(failure(new Outcome.Permanent(Sentence.verbatim("HTTP 409")), task)
                        .outcome())
                .isEqualTo(expected);
    }

    @Test
    @Tag("O-113")
    void retriesMisconfiguredReceiver() {
        assertThat(after(new Outcome.Misconfigured(Sentence.verbatim("HTTP 404")), 2))
                .isEqualTo(new TaskTransition.Retry(
                        task(0, YOUNG).lease(),
                        Duration.ofSeconds(16),
                        LastOutcome.REFUSED,
                        Sentence.verbatim("HTTP 404")));
    }

    @Test
    @Tag("F-36")
    void failsPermanentRejectionImmediately() {
        assertThat(after(new Outcome.Permanent(Sentence.verbatim("HTTP 400")), 0))
                .isEqualTo(new TaskTransition.Fail(
                        task(0, YOUNG).lease(),
                        LastOutcome.REFUSED,
                        Sentence.of("outcome.permanent", "HTTP 400").causedBy(Cause.PERMANENT)));
    }

    @Test
    void parksEarlyCallbackWithoutUsingAnAttempt() {
        TaskTransition transition =
                after(new Outcome.Park(Sentence.verbatim("no such order"), Duration.ofSeconds(30)), 7);
        assertThat(transition).isInstanceOfSatisfying(TaskTransition.Park.class, park -> {
            assertThat(park.reason()).isEqualTo(WaitReason.EARLY);
            assertThat(park.delay()).isBetween(Duration.ofSeconds(27), Duration.ofSeconds(33));
        });
    }

    @Test
    @Tag("F-32")
    void capsRequestedDelay() {
        WaitPolicy waits =
                new WaitPolicy(Duration.ofSeconds(5), Duration.ofMinutes(5), Duration.ofDays(1), Duration.ofMinutes(2));
        var policy = new RetryPolicy(
                EXACT.backoff(), EXACT.jitter(), Map.of(), Map.of(), waits, Optional.empty(), Duration.ZERO);
        var outcome = new Outcome.Park(Sentence.verbatim("no such order"), Duration.ofMinutes(30));
        assertThat(TransitionPolicy.after(outcome, task(0, YOUNG), policy, random))
                .isInstanceOfSatisfying(
                        TaskTransition.Park.class,
                        park -> assertThat(park.delay()).isEqualTo(Duration.ofMinutes(2)));
    }

    @Test
    void defaultParkDelayGrowsWithTaskAge() {
        assertThat(parkedFor(Duration.ofSeconds(1))).isBetween(Duration.ofMillis(4500), Duration.ofMillis(5500));
        assertThat(parkedFor(Duration.ofSeconds(400))).isBetween(Duration.ofSeconds(90), Duration.ofSeconds(110));
        assertThat(parkedFor(Duration.ofHours(20))).isBetween(Duration.ofSeconds(270), Duration.ofSeconds(330));
    }

    private Duration parkedFor(Duration age) {
        var outcome = new Outcome.Park(Sentence.verbatim("no such order"), Duration.ZERO);
        return ((TaskTransition.Park) TransitionPolicy.after(outcome, task(0, age), EXACT, random)).delay();
    }

    @Test
    void parkingCountsAsAttemptAfterADay() {
        var outcome = new Outcome.Park(Sentence.verbatim("no such order"), Duration.ZERO);
        Duration old = Duration.ofDays(1);
        assertThat(TransitionPolicy.after(outcome, task(6, old), EXACT, random))
                .isInstanceOf(TaskTransition.Retry.class);
        assertThat(TransitionPolicy.after(outcome, task(7, old), EXACT, random))
                .isInstanceOfSatisfying(
                        TaskTransition.Fail.class,
                        fail -> assertThat(fail.error().english())
                                .isEqualTo("retries exhausted (8): has waited longer than 1d, so this counts as an"
                                        + " attempt: no such order"));
    }

    @Test
    void theRulesOfTheTasksBusinessTypeApply() {
        var sms = RetryPolicy.of(new Backoff.Fixed(Duration.ofSeconds(3), 1), new Jitter.Share(0));
        var policy = new RetryPolicy(
                EXACT.backoff(),
                EXACT.jitter(),
                Map.of(),
                Map.of("sms", sms),
                WaitPolicy.DEFAULT,
                Optional.empty(),
                Duration.ZERO);
        var outcome = new Outcome.Unknown(Sentence.verbatim("timeout"));
        assertThat(TransitionPolicy.after(outcome, SampleTasks.task("sms", 1, YOUNG), policy, random))
                .isInstanceOf(TaskTransition.Fail.class);
        assertThat(TransitionPolicy.after(outcome, SampleTasks.task("payment", 1, YOUNG), policy, random))
                .isInstanceOf(TaskTransition.Retry.class);
    }

    @Test
    void errorsAreOnePrintableLineThatFitsTheColumn() {
        TaskTransition transition =
                after(new Outcome.Unknown(Sentence.verbatim("a\nb\u0000c\uD800d" + "x".repeat(600))), 0);
        assertThat(transition)
                .isInstanceOfSatisfying(
                        TaskTransition.Retry.class,
                        retry -> assertThat(retry.error().english())
                                .startsWith("a b c d")
                                .hasSize(512)
                                .endsWith("…"));
    }

    @Test
    void probesSuccessesAndFailuresThatMayHaveBeenApplied() {
        LeasedTask last = task(7, YOUNG);
        assertThat(TransitionPolicy.after(new Outcome.Done("ok"), last, PROBED, random))
                .isEqualTo(new TaskTransition.Done(last.lease(), Duration.ofMinutes(5)));
        assertThat(failure(new Outcome.Unknown(Sentence.verbatim("timeout")), last)
                        .isProbed())
                .isTrue();
        assertThat(failure(new Outcome.Permanent(Sentence.verbatim("HTTP 400")), last)
                        .isProbed())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"paid:pi_7, PT10M, HTTP 200", "refunded:re_7, PT0S, ''"})
    void asksAShopsDatabaseOnlyAboutPayments(String effect, Duration probeAfter, String response) {
        var database = new HandlerDatabaseConfig(
                Optional.of(new Secret("jdbc:mysql://127.0.0.1:1/shop")), Optional.empty(), Optional.empty(), 1);
        var config = new DatabaseProbeConfig(
                database, "SELECT ?", Duration.ofMinutes(10), Duration.ofSeconds(5), 100, false);
        var rule = new ProbeRule(new DatabaseProbe("orders", config, () -> 0), config.after(), 100, 3, false);
        var route = new WorkRoute(
                "orders", "", PROBED.handler(), EXACT, PROBED.limits(), WorkerRig.probedBy(RouteRules.DEFAULT, rule));
        PaymentInfo payment = PaymentInfo.NONE.enteredAs(List.of("pi_7"), effect, "");
        LeasedTask task = task(0, YOUNG).withBooking("order-7", OptionalLong.of(1099), "USD", payment);

        assertThat(TransitionPolicy.after(new Outcome.Done("HTTP 200").confirmed(), task, route, random))
                .isEqualTo(new TaskTransition.Done(task.lease(), probeAfter, response));
    }

    private TaskTransition.Fail failure(Outcome outcome, LeasedTask task) {
        return (TaskTransition.Fail) TransitionPolicy.after(outcome, task, PROBED, random);
    }

    @Test
    void anOpenBreakerUsesNoAttemptUntilItsDeadline() {
        Duration deadline = RouteRules.DEFAULT_BREAKER.deadline();
        assertThat(unstarted(SkipReason.BREAKER, deadline))
                .isInstanceOfSatisfying(
                        TaskTransition.Park.class,
                        park -> assertThat(park.delay()).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(20)));
        assertThat(unstarted(SkipReason.BREAKER, deadline.plusMillis(1))).isInstanceOf(TaskTransition.Retry.class);
    }

    private TaskTransition unstarted(SkipReason reason, Duration age) {
        var inFlight = new InFlightTask(task(0, age), new RouteQueue(PROBED, () -> 0), 0, 0);
        SkippedTasks.mark(inFlight, reason);
        return TransitionPolicy.unstarted(inFlight, Duration.ofSeconds(10), random);
    }

    @Test
    void retriesUpToTheDeadlineAndNoLater() {
        var policy = new RetryPolicy(
                EXACT.backoff(),
                EXACT.jitter(),
                Map.of(),
                Map.of(),
                WaitPolicy.DEFAULT,
                Optional.of(YOUNG.plusSeconds(1)),
                Duration.ZERO);
        var outcome = new Outcome.Unknown(Sentence.verbatim("timeout"));
        assertThat(TransitionPolicy.after(outcome, task(0, YOUNG), policy, random))
                .isInstanceOf(TaskTransition.Retry.class);
        assertThat(TransitionPolicy.after(outcome, task(0, YOUNG.plusMillis(1)), policy, random))
                .isInstanceOf(TaskTransition.Fail.class);
    }

    @ParameterizedTest
    @CsvSource({", PT4S, PT1H", "PT9H, PT4S, PT1H", "PT30M, PT4S, PT20M", ", PT2H, PT2H"})
    void aTypeThatIsAlwaysRefusedIsRetriedHourlyUpToTheDeadline(
            Duration deadline, Duration planned, Duration expected) {
        LeasedTask task = task(1, Duration.ofMinutes(10));
        var policy = new RetryPolicy(
                EXACT.backoff(),
                EXACT.jitter(),
                Map.of(),
                Map.of(),
                EXACT.waits(),
                Optional.ofNullable(deadline),
                EXACT.step());
        var retry = new TaskTransition.Retry(task.lease(), planned, LastOutcome.REFUSED, Sentence.verbatim("HTTP 500"));

        assertThat(TransitionPolicy.rarely(retry, task, policy))
                .isEqualTo(new TaskTransition.Retry(
                        task.lease(), expected, LastOutcome.REFUSED, Sentence.verbatim("HTTP 500")));
    }
}
