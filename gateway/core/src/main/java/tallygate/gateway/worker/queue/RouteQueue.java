package tallygate.gateway.worker.queue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.worker.limit.EventTypeHistory;
import tallygate.gateway.worker.limit.RouteLimiter;
import tallygate.gateway.worker.policy.WorkRoute;

/**
 * One route's queued tasks on this node, and how many more it may lease. The capacity is the route's
 * {@code concurrency} plus {@code waiting}, less the leases held or reserved. It shrinks with the adaptive concurrency
 * limit, and is zero while the route is paused or its breaker is open. Guarded by the lock of {@link InFlightTasks}.
 */
public final class RouteQueue {
    WorkRoute route;
    RouteLimiter limiter;
    public final EventTypeHistory types = new EventTypeHistory();
    /** The lane, or this node's handler version, is paused. */
    boolean isPaused;
    /** Removed from the configuration: in-flight tasks finish and no new ones are accepted. */
    boolean isRemoved;

    final Deque<InFlightTask> waiting = new ArrayDeque<>();
    /** Capacity reserved by ingest for rows not yet committed. */
    int reserved;
    /** Leases whose outcome is not yet committed: waiting, running and completing. */
    int held;

    int running;
    /** Calls that exceeded their run limit and have not returned. */
    int abandoned;
    /** More tasks are due: a claim was full, or a hand-over found no capacity. */
    boolean hasBacklog = true;

    public RouteQueue(WorkRoute route, LongSupplier nanos) {
        this.route = route;
        this.limiter = new RouteLimiter(route, nanos);
    }

    /** Keeps the limiter's state unless its settings changed. */
    void reconfigure(WorkRoute next, LongSupplier nanos) {
        boolean hasSameLimits = next.rules().breaker().equals(route.rules().breaker())
                && next.rules().minConcurrency() == route.rules().minConcurrency()
                && next.limits().rate() == route.limits().rate()
                && next.limits().concurrency() == route.limits().concurrency();
        route = next;
        limiter = hasSameLimits ? limiter : new RouteLimiter(next, nanos);
        isRemoved = false;
    }

    /** True while no call may start, so no leases should be held either. */
    boolean isBlocked() {
        return isPaused || limiter.isBlocked();
    }

    /**
     * How long the circuit breaker keeps the task waiting. When it begins to probe, tasks of types that the receiver
     * last refused wait a little longer, since as probes they could keep it open for good.
     */
    public Duration breakerWait(LeasedTask task) {
        return limiter.choosesProbes() ? types.probeDelay(task) : limiter.openFor();
    }

    /** Number of further tasks that may be leased. */
    int freeCapacity() {
        return Math.max(0, effectiveCapacityLeft());
    }

    /**
     * Whether a new task may come in memory, without a claim. If the user has configured an order it may not, since the
     * claim enforces that. Under the order of {@code format: original} it may if no other task must precede it.
     */
    public boolean acceptsHandOvers(boolean isInOrder) {
        return !isRemoved
                && route.rules()
                        .order()
                        .map(order -> isInOrder && order.passesRefused())
                        .orElse(true);
    }

    /** Leaves a quarter of the capacity to claims, so that older tasks do not starve under overload. */
    public int capacityForHandOver() {
        return effectiveCapacityLeft()
                - Math.max(1, (route.limits().concurrency() + route.limits().waiting()) / 4);
    }

    /** The capacity for expired leases, which may slightly exceed the limit because they have already waited. */
    public int capacityForExpired() {
        return isPaused ? 0 : configuredCapacityLeft() + 1 + route.limits().concurrency() / 8;
    }

    /**
     * Tasks that only await the commit of their outcome need no slot. As many as may wait are not counted, so that
     * batching those commits does not force new tasks onto the slower claim path.
     */
    private int occupied(int waitingLimit) {
        int completing = held - running - waiting.size();
        return reserved + held - Math.clamp(completing, 0, waitingLimit);
    }

    private int configuredCapacityLeft() {
        WorkRoute.Limits limits = route.limits();
        if (isRemoved || abandoned >= limits.concurrency()) {
            return -limits.concurrency() - 1;
        }
        return limits.concurrency() + limits.waiting() - occupied(limits.waiting());
    }

    /** Scales the capacity down to what a struggling receiver can take. */
    private int effectiveCapacityLeft() {
        int calls = limiter.calls();
        WorkRoute.Limits limits = route.limits();
        int waiting = limiter.isClosed() ? limits.waiting() * calls / limits.concurrency() : 0;
        return isBlocked() ? 0 : Math.min(configuredCapacityLeft(), calls + waiting - occupied(waiting));
    }

    /** Waits until the queue is half empty, since a few large claims cost less than many small ones. */
    boolean isOpenForClaims() {
        return freeCapacity() > 0 && waiting.size() <= route.limits().waiting() / 2;
    }

    /** Abandoned calls free their slot, but are capped too, so that a hung receiver cannot accumulate threads. */
    boolean hasSlot() {
        int concurrency = route.limits().concurrency();
        return running < concurrency && abandoned < concurrency;
    }

    boolean isLeftover() {
        return isRemoved && held == 0 && reserved == 0 && running == 0 && abandoned == 0;
    }

    public WorkRoute route() {
        return route;
    }

    public RouteLimiter limiter() {
        return limiter;
    }

    public boolean isRemoved() {
        return isRemoved;
    }
}
