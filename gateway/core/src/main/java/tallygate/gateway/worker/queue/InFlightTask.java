package tallygate.gateway.worker.queue;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.worker.limit.ReceiverSignal;
import tallygate.gateway.worker.limit.RouteLimiter;
import tallygate.gateway.worker.policy.WorkRoute;

/**
 * One leased task on this node, from its claim until its outcome is committed. Changed by {@link InFlightTasks} only,
 * under its lock.
 */
public final class InFlightTask {
    enum Phase {
        WAITING,
        RUNNING,
        /** The transition is queued or being committed. */
        COMPLETING,
        /** Committed, or the lease was lost: nothing more is written for it. */
        FINISHED
    }

    /** Why a leased task is released without calling the handler. */
    public enum SkipReason {
        /** The route was removed, or the worker is not accepting tasks. */
        NOT_ACCEPTING,
        /** Too many nodes have crashed while running it, so it fails. */
        WORKERS_LOST,
        /** The circuit breaker of its route is open. */
        BREAKER,
        /** Its lane is paused. */
        PAUSED
    }

    private final LeasedTask task;
    private final WorkRoute route;
    private final long heldSinceNanos;
    public final RouteQueue routeQueue;
    Phase phase = Phase.WAITING;
    /** No call may start after this: the time the claim, insert or renewal was sent, plus the lease duration. */
    long deadlineNanos;

    long renewedNanos;
    long startedNanos;
    /** The call exceeded its run limit. Its slot is reused and its outcome ignored. */
    boolean isAbandoned;

    /** Holds a permit from the route's limiter, which must be given the result. */
    boolean hasPermit;

    /** Why it was not run. */
    SkipReason skipReason = SkipReason.NOT_ACCEPTING;

    /** Stops the running call. */
    Runnable interrupt = () -> {};

    /** Set by the handler's thread, without the lock. */
    volatile @Nullable FailedCall failedCall;
    /** The result that another node, or the API, has stored for this attempt. */
    volatile @Nullable Outcome stored;

    public InFlightTask(LeasedTask task, RouteQueue routeQueue, long sentNanos, long leaseNanos) {
        this.task = task;
        this.routeQueue = routeQueue;
        this.route = routeQueue.route;
        this.heldSinceNanos = sentNanos;
        this.renewedNanos = sentNanos;
        this.deadlineNanos = sentNanos + leaseNanos;
    }

    public long startedNanos() {
        return startedNanos;
    }

    public SkipReason skipReason() {
        return skipReason;
    }

    public @Nullable FailedCall failedCall() {
        return failedCall;
    }

    public void recordFailedCall(FailedCall call) {
        failedCall = call;
    }

    public boolean isStored(Outcome outcome) {
        return outcome.equals(stored);
    }

    /** Whether the handler waits for a consumer's result, which may reach any node and take over the lease normally. */
    public boolean awaitsResult() {
        return route.handler().awaitsResults();
    }

    public LeasedTask task() {
        return task;
    }

    /** The route as configured when the task was leased. */
    public WorkRoute route() {
        return route;
    }

    public Lease lease() {
        return task.lease();
    }

    /** Time since the row was created, as far as this node can tell. */
    public Duration ageAt(long nowNanos) {
        return task.age().plusNanos(nowNanos - heldSinceNanos);
    }

    /** Marks the task to be parked because its route is paused or its breaker is open. */
    void markBlocked() {
        phase = Phase.COMPLETING;
        skipReason = routeQueue.isPaused ? SkipReason.PAUSED : SkipReason.BREAKER;
    }

    /** Reports the call's result to the route's limiter, if the task holds a permit. */
    RouteLimiter.BreakerChange releasePermit(ReceiverSignal signal) {
        boolean hadPermit = hasPermit;
        hasPermit = false;
        return hadPermit
                ? routeQueue.limiter.onResult(
                        routeQueue.types.record(task, signal, failedCall, routeQueue.limiter.isClosed()),
                        startedNanos,
                        routeQueue.running)
                : RouteLimiter.BreakerChange.NONE;
    }

    /** True if the task is suspected of crashing nodes. */
    public boolean isCrashSuspect() {
        return task.crashes() >= CrashSuspectQueue.CRASHES_BEFORE;
    }

    /** @return true if the task must not run; it is then marked as completing */
    boolean skipIfNotRunnable(boolean isNotAccepting, int crashesMax) {
        if (exceedsCrashLimit(crashesMax)) {
            skipReason = SkipReason.WORKERS_LOST;
        } else if (isNotAccepting) {
            skipReason = SkipReason.NOT_ACCEPTING;
        } else {
            return false;
        }
        phase = Phase.COMPLETING;
        return true;
    }

    /** True once nodes crashed {@code crashes-max} times while running this task in isolation. */
    boolean exceedsCrashLimit(int crashesMax) {
        return task.crashes() >= CrashSuspectQueue.CRASHES_BEFORE + crashesMax;
    }
}
