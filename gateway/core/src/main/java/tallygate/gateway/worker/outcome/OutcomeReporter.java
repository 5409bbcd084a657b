package tallygate.gateway.worker.outcome;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.config.value.DurationText;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.text.ErrorText;
import tallygate.gateway.worker.monitor.TaskAlerts;
import tallygate.gateway.worker.queue.WorkerMetrics;
import tallygate.gateway.worker.queue.WorkerMetrics.Result;

/** Counts and logs committed outcomes. */
final class OutcomeReporter {
    private static final Logger log = LoggerFactory.getLogger(OutcomeReporter.class);
    private static final int ID_CHARS_MAX = 128;

    private final RuntimeContext runtime;
    private final WorkerMetrics metrics;

    OutcomeReporter(RuntimeContext runtime, WorkerMetrics metrics) {
        this.runtime = runtime;
        this.metrics = metrics;
    }

    /**
     * @param isLost the last write found the lease lost
     * @param isInDoubt an earlier write may have committed
     */
    void report(OutcomeWriter.Completion completion, boolean isLost, boolean isInDoubt) {
        if (!isLost && completion.transition() instanceof TaskTransition.Done) {
            reportWritten(completion);
        } else {
            AttemptSpan.withLogContext(
                    runtime, completion.inFlight().task(), () -> countAndLog(completion, isLost, isInDoubt));
        }
    }

    private void countAndLog(OutcomeWriter.Completion completion, boolean isLost, boolean isInDoubt) {
        LeasedTask task = completion.inFlight().task();
        if (isLost && isInDoubt) {
            metrics.count(task.route(), Result.UNRESOLVED);
            log.info(
                    "task={} epoch={} changed after an in-doubt commit; the outcome was either written or superseded",
                    task.lease().id(),
                    task.lease().epoch());
        } else if (isLost) {
            metrics.count(task.route(), Result.LEASE_LOST);
            log.warn(
                    "task={} epoch={} lease lost, result dropped; another node has taken over",
                    task.lease().id(),
                    task.lease().epoch());
        } else {
            reportWritten(completion);
        }
    }

    private void reportWritten(OutcomeWriter.Completion completion) {
        committed(
                completion.inFlight().task(),
                completion.transition(),
                completion.inFlight().ageAt(runtime.nanos().getAsLong()));
    }

    /** Counts and logs a committed transition, whether an attempt or a late result caused it. */
    void committed(LeasedTask task, TaskTransition transition, Duration age) {
        metrics.count(task.route(), result(transition));
        switch (transition) {
            case TaskTransition.Done _ -> recordDelay(task, age);
            case TaskTransition.Fail fail -> logFailure(task, fail.outcome(), fail.error());
            case TaskTransition.Lost lost -> logFailure(task, LastOutcome.UNKNOWN, lost.error());
            case TaskTransition.Retry retry ->
                log.info(
                        "task={} route={} attempt={} outcome={} error=\"{}\"; retrying in {}",
                        task.lease().id(),
                        task.route(),
                        task.attempts(),
                        retry.outcome(),
                        retry.error(),
                        DurationText.format(retry.delay()));
            case TaskTransition.Park park ->
                log.debug(
                        "task={} route={} reason=\"{}\"; parked for {}",
                        task.lease().id(),
                        task.route(),
                        park.error(),
                        DurationText.format(park.delay()));
            case TaskTransition.Release _ ->
                log.debug("task={} route={} released unstarted", task.lease().id(), task.route());
        }
    }

    /** The history also counts the wait behind an open breaker or for an operator, but not the age of a resend. */
    private void recordDelay(LeasedTask task, Duration age) {
        WorkerMetrics.RouteMeters meters = metrics.of(task.route());
        Duration delay = delay(task, age);
        AttemptSpan.recordWithExemplar(runtime, task, meters.createdToDone(), delay);
        meters.delays().record(task.history().lastOutcome() == LastOutcome.NONE ? delay : age);
    }

    private static Result result(TaskTransition transition) {
        return switch (transition) {
            case TaskTransition.Done _ -> Result.DONE;
            case TaskTransition.Retry _ -> Result.RETRIED;
            case TaskTransition.Park _ -> Result.PARKED;
            case TaskTransition.Fail _, TaskTransition.Lost _ -> Result.FAILED;
            case TaskTransition.Release _ -> Result.GIVEN_BACK;
        };
    }

    /** Names the order, so that nobody has to look it up. {@link TaskAlerts} raises the alert. */
    private void logFailure(LeasedTask task, LastOutcome outcome, Sentence error) {
        log.error(
                "event=TASK_FAILED task={} route={} endpoint={} biz_type={} biz_id={} event_id={} attempts={}"
                        + " outcome={} error=\"{}\"; needs an operator: see the failed deliveries",
                task.lease().id(),
                task.route(),
                task.endpoint(),
                task.bizType(),
                ErrorText.of(task.bizId(), ID_CHARS_MAX),
                ErrorText.of(task.eventId(), ID_CHARS_MAX),
                task.attempts(),
                outcome,
                error);
    }

    void reportUnwritable(OutcomeWriter.Completion completion, RuntimeException cause) {
        LeasedTask task = completion.inFlight().task();
        if (cause instanceof IllegalStateException) {
            metrics.illegalTransitions().increment();
        }
        log.error(
                "event=OUTCOME_REFUSED task={} route={} move={}; the store rejects the transition, so the task will"
                        + " run again after its lease expires",
                task.lease().id(),
                task.route(),
                completion.transition().getClass().getSimpleName(),
                cause);
    }

    /** The age of a task that was sent again says nothing about its receiver, so only its last attempt counts. */
    private static Duration delay(LeasedTask task, Duration age) {
        return task.history().isRestarted() && task.statusUrl().isEmpty() ? age.minus(task.age()) : age;
    }
}
