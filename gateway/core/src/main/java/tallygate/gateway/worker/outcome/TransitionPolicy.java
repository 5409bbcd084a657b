package tallygate.gateway.worker.outcome;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tallygate.callback.Cause;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.config.value.Jitter;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.store.BackoffStore;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.text.ErrorText;
import tallygate.gateway.worker.policy.ProbeRule;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WaitPolicy;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.CrashSuspectQueue;
import tallygate.gateway.worker.queue.InFlightTask;

/**
 * Maps the outcome of an attempt to a task transition. Has no side effects. A failure is retried until the route's
 * retries or its deadline run out, and a permanent one fails the task at once. A receiver's "not yet" <em>parks</em>
 * the task, which uses no retry until the deadline for waiting has passed.
 */
public final class TransitionPolicy {
    private static final Duration BREAKER_WAIT_MIN = Duration.ofMillis(200);
    private static final Duration RARE_RETRY = Duration.ofHours(1);

    private TransitionPolicy() {}

    /**
     * Also schedules the route's outcome probe, which later asks the receiver what it has booked. A probe for balances
     * follows only live money, and one that asks whether an order is paid follows only live payments.
     */
    public static TaskTransition after(Outcome outcome, LeasedTask task, WorkRoute route, RandomGenerator random) {
        TaskTransition transition = after(outcome, task, route.policy(), random);
        if (transition instanceof TaskTransition.Done && outcome instanceof Outcome.Done done) {
            Optional<ProbeRule> ofOrders = route.rules().probe().filter(ProbeRule::asksAboutOrders);
            Optional<ProbeRule> ofBalances = route.rules().probe().filter(ProbeRule::asksOnlyForBalances);
            if (ofBalances.isPresent() && task.movesLiveMoney()) {
                return new TaskTransition.Done(task.lease(), ofBalances.get().after(), "", true);
            }
            if (ofOrders.isPresent() && task.isLivePayment()) {
                return new TaskTransition.Done(task.lease(), ofOrders.get().after(), done.describe());
            }
        }
        return withProbe(transition, route);
    }

    private static TaskTransition withProbe(TaskTransition transition, WorkRoute route) {
        return route.rules()
                .probe()
                .filter(rule -> !rule.asksAboutOrders() && !rule.asksOnlyForBalances())
                .map(rule -> withProbe(transition, rule))
                .orElse(transition);
    }

    /** Schedules an outcome probe after a success, or after a failure that may have taken effect. */
    private static TaskTransition withProbe(TaskTransition transition, ProbeRule rule) {
        return switch (transition) {
            case TaskTransition.Done done -> new TaskTransition.Done(done.lease(), rule.after());
            case TaskTransition.Fail fail
            when fail.outcome() == LastOutcome.UNKNOWN ->
                new TaskTransition.Fail(fail.lease(), fail.outcome(), fail.error(), true, Optional.empty());
            case TaskTransition.Fail _,
                    TaskTransition.Retry _,
                    TaskTransition.Park _,
                    TaskTransition.Release _,
                    TaskTransition.Lost _ -> transition;
        };
    }

    /** @param policy the route's; its rules for the task's business type are looked up here */
    public static TaskTransition after(Outcome outcome, LeasedTask task, RetryPolicy policy, RandomGenerator random) {
        RetryPolicy rules = policy.forBizType(task.bizType());
        return switch (outcome) {
            case Outcome.Done _ -> new TaskTransition.Done(task.lease());
            case Outcome.Retry(Sentence error, Optional<Duration> notBefore) ->
                retryOrFail(LastOutcome.REFUSED, error, notBefore, task, rules, random);
            case Outcome.Misconfigured(Sentence error) ->
                retryOrFail(LastOutcome.REFUSED, error, Optional.empty(), task, rules, random);
            case Outcome.Unknown(Sentence error, Duration notBefore) ->
                retryOrFail(
                        LastOutcome.UNKNOWN,
                        error,
                        Optional.of(notBefore).filter(Duration::isPositive),
                        task,
                        rules,
                        random);
            case Outcome.Park park -> park(park, task, rules, random);
            case Outcome.Permanent failure ->
                new TaskTransition.Fail(
                        task.lease(),
                        known(task, failure.mayHaveApplied() ? LastOutcome.UNKNOWN : LastOutcome.REFUSED),
                        ErrorText.of(Sentence.of("outcome.permanent", failure.error())
                                .causedBy(Cause.PERMANENT)));
        };
    }

    /**
     * Delays the retry by at least two minutes, whatever the policy says, as the shop's script may still be running.
     */
    public static TaskTransition afterScript(TaskTransition.Retry retry) {
        return new TaskTransition.Retry(
                retry.lease(),
                Collections.max(List.of(retry.delay(), BackoffStore.SCRIPT_WAIT)),
                retry.outcome(),
                ErrorText.of(
                        Sentence.of("outcome.may-be-running", retry.error()).causedBy(Cause.MAY_BE_RUNNING)));
    }

    /** Puts off the retry of a type that the shop always refuses, but not beyond the route's deadline. */
    public static TaskTransition rarely(TaskTransition.Retry retry, LeasedTask task, RetryPolicy policy) {
        Duration delay = policy.forBizType(task.bizType())
                .deadline()
                .map(deadline -> deadline.minus(task.age()))
                .filter(left -> left.compareTo(RARE_RETRY) < 0)
                .orElse(RARE_RETRY);
        return delay.compareTo(retry.delay()) > 0
                ? new TaskTransition.Retry(retry.lease(), delay, retry.outcome(), retry.error())
                : retry;
    }

    /**
     * The transition for a leased task that will not run here.
     *
     * @param open how long the breaker of its route stays open
     */
    public static TaskTransition unstarted(InFlightTask inFlight, Duration open, RandomGenerator random) {
        LeasedTask task = inFlight.task();
        return switch (inFlight.skipReason()) {
            case NOT_ACCEPTING -> new TaskTransition.Release(task.lease());
            case PAUSED ->
                new TaskTransition.Park(task.lease(), Duration.ZERO, WaitReason.LANE, Sentence.of("outcome.paused"));
            case BREAKER -> withProbe(breakerOpen(task, inFlight.route(), open, random), inFlight.route());
            case WORKERS_LOST ->
                new TaskTransition.Lost(
                        task.lease(),
                        Sentence.of(
                                "outcome.worker-lost",
                                task.crashes(),
                                task.crashes() - CrashSuspectQueue.CRASHES_BEFORE));
        };
    }

    /** Parks the task until the breaker half-opens, with jitter. Past the deadline it counts as a failed attempt. */
    private static TaskTransition breakerOpen(LeasedTask task, WorkRoute route, Duration open, RandomGenerator random) {
        Duration deadline =
                route.rules().breaker().orElse(RouteRules.DEFAULT_BREAKER).deadline();
        if (task.age().compareTo(deadline) > 0) {
            Sentence error = Sentence.of("outcome.unavailable-too-long", deadline);
            return retryOrFail(
                    LastOutcome.REFUSED,
                    error,
                    Optional.empty(),
                    task,
                    route.policy().forBizType(task.bizType()),
                    random);
        }
        long millis = Math.max(BREAKER_WAIT_MIN.toMillis(), open.toMillis());
        return new TaskTransition.Park(
                task.lease(),
                Duration.ofMillis(millis + random.nextLong(millis)),
                WaitReason.BREAKER,
                Sentence.of("outcome.breaker-open", route.name()));
    }

    /** A refusal says nothing about an earlier attempt that may have been applied. */
    private static LastOutcome known(LeasedTask task, LastOutcome latest) {
        return task.lastOutcome() == LastOutcome.UNKNOWN || task.crashes() > 0 ? LastOutcome.UNKNOWN : latest;
    }

    private static TaskTransition retryOrFail(
            LastOutcome latest,
            Sentence error,
            Optional<Duration> notBefore,
            LeasedTask task,
            RetryPolicy rules,
            RandomGenerator random) {
        LastOutcome known = known(task, latest);
        Optional<Duration> next = rules.delay(task.retryCount(), latest, notBefore, random);
        if (next.isPresent()
                && rules.deadline()
                        .filter(deadline -> task.age().plus(next.get()).compareTo(deadline) > 0)
                        .isPresent()) {
            return new TaskTransition.Fail(
                    task.lease(),
                    known,
                    ErrorText.of(
                            Sentence.of("outcome.deadline", rules.deadline().get(), error)));
        }
        return next.<TaskTransition>map(
                        delay -> new TaskTransition.Retry(task.lease(), delay, known, ErrorText.of(error)))
                .orElseGet(() -> new TaskTransition.Fail(
                        task.lease(),
                        known,
                        ErrorText.of(Sentence.of("outcome.exhausted", task.retryCount() + 1, error))));
    }

    private static TaskTransition park(
            Outcome.Park parked, LeasedTask task, RetryPolicy rules, RandomGenerator random) {
        Sentence reason = parked.reason();
        Duration requested = parked.delay();
        WaitPolicy waits = rules.waits();
        Duration left = waits.deadline().minus(task.age());
        if (!left.isPositive()) {
            Sentence error = Sentence.of("outcome.waited-too-long", waits.deadline(), reason);
            return retryOrFail(LastOutcome.REFUSED, error, Optional.empty(), task, rules, random);
        }
        Duration planned = requested.isPositive() ? requested : waits.delayAt(task.age());
        Duration spread = new Jitter.Share(10).spread(rules.roundUpToStep(planned), random);
        Duration bounded = spread.compareTo(waits.maxRetryAfter()) < 0 ? spread : waits.maxRetryAfter();
        return new TaskTransition.Park(
                task.lease(), bounded, WaitReason.EARLY, ErrorText.of(reason), parked.statusUrl(), Optional.empty());
    }
}
