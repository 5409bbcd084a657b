package tallygate.gateway.worker.lease;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.runtime.FailureBackoff;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.work.WorkStore.Scan;
import tallygate.gateway.worker.dispatch.TaskDispatcher;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.queue.InFlightTasks;
import tallygate.gateway.worker.queue.RouteQueues;
import tallygate.gateway.worker.queue.WorkerMetrics;

/**
 * Claims due tasks up to this node's free capacity. One query covers all routes until it returns a full batch; then
 * each route is queried separately, so that one backlog cannot starve the others.
 */
public final class DueTaskPoller {
    private static final Logger log = LoggerFactory.getLogger(DueTaskPoller.class);
    private static final int LIMIT = 200;
    /** Measured from the start of a poll, so that the claim's commit time counts towards it. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(3);

    private static final Duration MAX_INTERVAL = Duration.ofMillis(200);
    /** Minimum gap between polls, which protects a slow database. */
    private static final Duration MIN_GAP = Duration.ofMillis(1);
    /** The poll interval is the idle time divided by this, which keeps latency low for regular traffic. */
    private static final int IDLE_DIVISOR = 4;

    private final LeaseAcquirer leaseAcquirer;
    private final TaskDispatcher dispatcher;
    private final InFlightTasks inFlightTasks;
    private final RuntimeContext runtime;
    private final WorkerMetrics metrics;
    private final FailureBackoff failureBackoff;
    private final FullScanSchedule fullScans;
    private final PollSchedule schedule;
    private final AtomicBoolean isAnnounced = new AtomicBoolean();
    private boolean isPollAnnounced;
    private long foundNanos;
    private boolean isPerRoute;

    public DueTaskPoller(
            LeaseAcquirer leaseAcquirer,
            TaskDispatcher dispatcher,
            InFlightTasks inFlightTasks,
            WorkConfig.Tuning tuning,
            RuntimeContext runtime,
            WorkerMetrics metrics) {
        this.leaseAcquirer = leaseAcquirer;
        this.dispatcher = dispatcher;
        this.inFlightTasks = inFlightTasks;
        this.runtime = runtime;
        this.metrics = metrics;
        this.failureBackoff = new FailureBackoff(runtime.random());
        this.foundNanos = runtime.nanos().getAsLong();
        this.schedule = new PollSchedule(runtime.nanos(), MAX_INTERVAL);
        this.fullScans = new FullScanSchedule(runtime.nanos(), tuning.fullDueScan());
    }

    /** This node has made tasks due, and starts a poll for them. Finding those is no reason to poll more often. */
    public void announce() {
        isAnnounced.set(true);
    }

    public NextRun runOnce() {
        isPollAnnounced = isAnnounced.getAndSet(false);
        long began = runtime.nanos().getAsLong();
        dispatcher.dispatch();
        List<RouteQueues.Capacity> open = schedule.due(inFlightTasks.capacitiesForDue());
        if (open.isEmpty()) {
            return NextRun.after(MAX_INTERVAL);
        }
        try {
            boolean isMore = claimOrdered(open);
            List<RouteQueues.Capacity> unordered =
                    open.stream().filter(capacity -> !capacity.isInOrder()).toList();
            if (!unordered.isEmpty()) {
                isMore |=
                        (isPerRoute || unordered.size() == 1) ? claimPerRoute(unordered) : claimAcrossRoutes(unordered);
            }
            if (failureBackoff.isActive()) {
                log.info("loop=claimer the database is available again; resuming with a full scan");
                failureBackoff.reset();
            }
            return isMore ? NextRun.NOW : nextPoll(began);
        } catch (StoreException e) {
            metrics.storeFailed(WorkerMetrics.Loop.CLAIMER, e.kind());
            if (!failureBackoff.isActive()) {
                log.warn("loop=claimer kind={} claim failed: {}; trying again soon", e.kind(), e.getMessage());
            }
            fullScans.reset();
            return failureBackoff.failed(e);
        }
    }

    /** Ordered lanes are always queried separately. */
    private boolean claimOrdered(List<RouteQueues.Capacity> open) {
        boolean isAnyFull = false;
        for (RouteQueues.Capacity capacity : open) {
            if (capacity.isInOrder()) {
                int limit = Math.min(LIMIT, capacity.tasks());
                boolean isFullScan = fullScans.isDue(Set.of(capacity.route()));
                int found = leaseAcquirer.claimInOrder(
                        capacity.route(), capacity.ordering().get(), limit, isFullScan);
                if (isFullScan) {
                    fullScans.done(Set.of(capacity.route()));
                }
                schedule.scanned(Set.of(capacity.route()), found == limit);
                isAnyFull |= wasFull(capacity.route(), found, limit);
            }
        }
        return isAnyFull;
    }

    private boolean wasFull(String route, int found, int limit) {
        if (found == limit) {
            inFlightTasks.markBacklog(route);
        }
        recordFound(found);
        return found == limit;
    }

    private boolean claimAcrossRoutes(List<RouteQueues.Capacity> open) {
        int limit = Math.min(
                LIMIT, open.stream().mapToInt(RouteQueues.Capacity::tasks).min().orElse(1));
        int found =
                claim(open.stream().map(RouteQueues.Capacity::route).collect(Collectors.toUnmodifiableSet()), limit);
        if (found < limit) {
            recordFound(found);
            return false;
        }
        isPerRoute = true;
        return true;
    }

    private boolean claimPerRoute(List<RouteQueues.Capacity> open) {
        boolean isAnyFull = false;
        for (RouteQueues.Capacity capacity : open) {
            int limit = Math.min(LIMIT, capacity.tasks());
            int found = claim(Set.of(capacity.route()), limit);
            isAnyFull |= wasFull(capacity.route(), found, limit);
        }
        isPerRoute = isAnyFull;
        return isAnyFull;
    }

    private int claim(Set<String> routes, int limit) {
        boolean isFullScan = fullScans.isDue(routes);
        int found = leaseAcquirer.claim(Scan.DUE, routes, limit, isFullScan);
        schedule.scanned(routes, found == limit);
        if (isFullScan) {
            fullScans.done(routes);
        }
        return found;
    }

    private void recordFound(int found) {
        if (found > 0 && !isPollAnnounced) {
            foundNanos = runtime.nanos().getAsLong();
        }
    }

    /** The delay grows while idle, with jitter between nodes. */
    private NextRun nextPoll(long began) {
        long now = runtime.nanos().getAsLong();
        long interval = Math.clamp((now - foundNanos) / IDLE_DIVISOR, MIN_INTERVAL.toNanos(), MAX_INTERVAL.toNanos());
        long jittered = interval - interval / 4 + runtime.random().nextLong(interval / 2 + 1);
        return NextRun.after(Duration.ofNanos(Math.max(jittered - (now - began), MIN_GAP.toNanos())));
    }
}
