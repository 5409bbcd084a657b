package tallygate.gateway.worker.dispatch;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Cause;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.work.LeasedHandler;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.text.ErrorText;
import tallygate.gateway.worker.limit.ConsumerProgress;
import tallygate.gateway.worker.limit.ReceiverSignal;
import tallygate.gateway.worker.outcome.AttemptSpan;
import tallygate.gateway.worker.outcome.OutcomeWriter;
import tallygate.gateway.worker.outcome.TransitionPolicy;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.BadHandlerDetector;
import tallygate.gateway.worker.queue.CallEnd;
import tallygate.gateway.worker.queue.InFlightTask;
import tallygate.gateway.worker.queue.InFlightTasks;
import tallygate.gateway.worker.queue.WorkerMetrics;

/** Starts queued tasks and processes their outcomes. The launcher runs them, or a simulation does. */
public final class TaskDispatcher {
    private static final Logger log = LoggerFactory.getLogger(TaskDispatcher.class);
    private static final ScopedValue<Boolean> DISPATCHING = ScopedValue.newInstance();

    private final InFlightTasks inFlightTasks;
    private final OutcomeWriter outcomeWriter;
    private final Launcher launcher;
    private final BadHandlerDetector badHandlerDetector;
    private final RuntimeContext runtime;
    private final WorkerMetrics metrics;
    private final ConsumerProgress consumers;
    private final RouteAlarms alarms;
    private final BreakerAlerts breakers;
    private final Runnable onBadHandler;

    /** By route and event type. */
    private final BiPredicate<String, String> isAlwaysRefused;

    /** Runs one task: calls {@link #beforeCall}, then the handler, then {@link #afterCall}. */
    @FunctionalInterface
    public interface Launcher {
        void launch(InFlightTask inFlight, TaskDispatcher dispatcher);
    }

    public TaskDispatcher(
            InFlightTasks inFlightTasks,
            OutcomeWriter outcomeWriter,
            Launcher launcher,
            BadHandlerDetector badHandlerDetector,
            Runnable onBadHandler,
            BiPredicate<String, String> isAlwaysRefused,
            ConsumerProgress consumers,
            RuntimeContext runtime,
            WorkerMetrics metrics) {
        this.inFlightTasks = inFlightTasks;
        this.outcomeWriter = outcomeWriter;
        this.launcher = launcher;
        this.badHandlerDetector = badHandlerDetector;
        this.onBadHandler = onBadHandler;
        this.isAlwaysRefused = isAlwaysRefused;
        this.consumers = consumers;
        this.runtime = runtime;
        this.metrics = metrics;
        this.alarms = new RouteAlarms(runtime, metrics);
        this.breakers = new BreakerAlerts(runtime, metrics);
    }

    /** Starts whatever may start. Any thread may call it. */
    public void dispatch() {
        // An attempt that ends on the launching thread calls this again. The outer loop goes on instead of the stack.
        if (!DISPATCHING.isBound()) {
            ScopedValue.where(DISPATCHING, true).run(this::launchAll);
        }
    }

    private void launchAll() {
        for (InFlightTask blocked : inFlightTasks.takeBlocked()) {
            outcomeWriter.add(blocked, skipTransition(blocked));
        }
        for (Optional<InFlightTask> next = inFlightTasks.next(); next.isPresent(); next = inFlightTasks.next()) {
            launch(next.get());
        }
    }

    private void launch(InFlightTask inFlight) {
        try {
            launcher.launch(inFlight, this);
        } catch (RuntimeException | Error e) {
            launchFailed(inFlight, e);
        }
    }

    void launchFailed(InFlightTask inFlight, Throwable failure) {
        log.error(
                "task={} could not be started; releasing its lease",
                inFlight.lease().id(),
                failure);
        releaseUnstarted(inFlight);
    }

    /** @return false when the handler must not be called, because the lease may have ended while the task waited */
    public boolean beforeCall(InFlightTask inFlight, Runnable interrupt) {
        if (inFlightTasks.isPastDeadline(inFlight)) {
            log.info(
                    "task={} lease may have expired while queued; released unstarted",
                    inFlight.lease().id());
            releaseUnstarted(inFlight);
            return false;
        }
        inFlightTasks.setInterrupter(inFlight, interrupt);
        return true;
    }

    private void releaseUnstarted(InFlightTask inFlight) {
        if (inFlightTasks.finishCall(inFlight, ReceiverSignal.NONE).disposition() == CallEnd.Disposition.WRITE) {
            outcomeWriter.add(inFlight, new TaskTransition.Release(inFlight.lease()));
        }
        dispatch();
    }

    /**
     * Frees the call's slot, and tells the route's limiter, alarms and bad-release detection how the call went. Then
     * queues the task's transition for writing, unless the lease was lost, the call abandoned, or the outcome is
     * stored.
     */
    public void afterCall(InFlightTask inFlight, Outcome returned) {
        Outcome outcome = outcomeWriter.encryptReason(inFlight, returned);
        if (LeasedHandler.ENDED_WITHOUT_CALL.equals(outcome)) {
            if (inFlightTasks.finishCall(inFlight, ReceiverSignal.NONE).disposition() == CallEnd.Disposition.WRITE) {
                outcomeWriter.release(inFlight);
            }
            dispatch();
            return;
        }
        String route = inFlight.route().name();
        WorkerMetrics.RouteMeters meters = metrics.of(route);
        Duration took = Duration.ofNanos(runtime.nanos().getAsLong() - inFlight.startedNanos());
        AttemptSpan.recordWithExemplar(runtime, inFlight.task(), meters.calls(), took);
        meters.responseTimes().record(took);
        switch (outcome) {
            case Outcome.Misconfigured(Sentence error) -> alarms.misconfigured(route, ErrorText.of(error));
            case Outcome.Done _ -> alarms.accepted(route);
            case Outcome.Retry _, Outcome.Unknown _, Outcome.Park _, Outcome.Permanent _ -> {}
        }
        CallEnd ended = inFlightTasks.finishCall(
                inFlight,
                inFlight.awaitsResult()
                        ? consumers.signal(route, outcome, inFlight.startedNanos())
                        : ReceiverSignal.of(outcome));
        if (ended.disposition() != CallEnd.Disposition.TOO_LATE) {
            AttemptLines.log(runtime, inFlight, outcome);
        }
        breakers.onChange(route, ended.breakerChange());
        if (!isUnwanted(inFlight, outcome) && badHandlerDetector.recordOutcome(inFlight.route(), outcome)) {
            pauseHandlerVersion(inFlight.route());
        }
        switch (ended.disposition()) {
            case WRITE -> {
                if (inFlight.isStored(outcome)) {
                    outcomeWriter.release(inFlight);
                } else {
                    outcomeWriter.add(inFlight, decide(inFlight, outcome));
                }
            }
            case LOST -> {
                metrics.count(route, WorkerMetrics.Result.LEASE_LOST);
                log.warn(
                        "task={} epoch={} lease lost, result dropped; another node has taken over",
                        inFlight.lease().id(),
                        inFlight.lease().epoch());
            }
            case TOO_LATE ->
                log.warn(
                        "task={} returned after being abandoned; result dropped, outcome recorded as unknown",
                        inFlight.lease().id());
        }
        dispatch();
    }

    /**
     * A receiver that rejects a type without money, which it never took, is no bad release. Pausing it would stop the
     * payments.
     */
    private boolean isUnwanted(InFlightTask inFlight, Outcome outcome) {
        LeasedTask task = inFlight.task();
        return outcome instanceof Outcome.Permanent
                && task.payment().event().isTracked()
                && task.effect().isEmpty()
                && inFlightTasks.inspect(task.route(), queue -> queue.types.acceptsOnlyOthers(task.eventType()), false);
    }

    /** Pauses locally at once. Other nodes with this version follow when the pause is stored. */
    private void pauseHandlerVersion(WorkRoute route) {
        log.error(
                "event=POISON_LANE route={} version={} the handler rejects every task permanently; pausing this"
                        + " version, while other versions continue",
                route.name(),
                route.version());
        inFlightTasks.pauseHandlerVersion(route.name(), route.version());
        onBadHandler.run();
    }

    /** The transition for a leased task that will not run here. */
    public TaskTransition skipTransition(InFlightTask inFlight) {
        return TransitionPolicy.unstarted(
                inFlight,
                inFlightTasks.inspect(
                        inFlight.route().name(), routeQueue -> routeQueue.breakerWait(inFlight.task()), Duration.ZERO),
                runtime.random());
    }

    /**
     * Applies the route's retry policy, and lengthens the delay in two cases: the receiver always refuses this event
     * type, or a plugin gave no answer and may still be working on the forwarded webhook.
     */
    private TaskTransition decide(InFlightTask inFlight, Outcome outcome) {
        TaskTransition transition =
                TransitionPolicy.after(outcome, inFlight.task(), inFlight.route(), runtime.random());
        if (outcome instanceof Outcome.Park && !(transition instanceof TaskTransition.Park)) {
            alarms.waitedTooLong(inFlight.task());
        }
        FailedCall call = inFlight.failedCall();
        if (call != null
                && call.isRefusal()
                && transition instanceof TaskTransition.Retry retry
                && inFlight.route().rules().order().map(Ordering::passesRefused).orElse(true)
                && isAlwaysRefused.test(inFlight.task().route(), inFlight.task().eventType())) {
            transition = TransitionPolicy.rarely(
                    retry, inFlight.task(), inFlight.route().policy());
        }
        if (transition instanceof TaskTransition.Retry retry
                && inFlight.task().payment().route().forwardsOriginal()
                && outcome instanceof Outcome.Unknown unknown
                && (call == null || call.isGatewayTimeout() || unknown.error().is(Cause.TIMEOUT))) {
            // Without a call, the worker has abandoned or interrupted it.
            transition = TransitionPolicy.afterScript(retry);
        }
        return call == null ? transition : transition.withCall(call);
    }

    /** Records abandoned calls as having an unknown outcome. */
    public void completeAbandoned(List<InFlightTask> abandoned, Sentence why) {
        for (InFlightTask inFlight : abandoned) {
            metrics.of(inFlight.route().name()).abandoned().increment();
            var outcome = new Outcome.Unknown(why);
            AttemptLines.log(runtime, inFlight, outcome);
            outcomeWriter.add(inFlight, decide(inFlight, outcome));
        }
        dispatch();
    }
}
