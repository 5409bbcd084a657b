package tallygate.gateway.worker.monitor;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.work.LaneStore;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.worker.queue.BadHandlerDetector;
import tallygate.gateway.worker.queue.InFlightTasks;
import tallygate.gateway.worker.queue.WorkerMetrics;

/**
 * Polls which lanes are paused, entirely or for this node's handler version, and stores the pauses that {@link
 * BadHandlerDetector} requests. A lane that is ordered on other nodes but not in this node's configuration is treated
 * as paused.
 */
public final class PausedLaneMonitor {
    private static final Logger log = LoggerFactory.getLogger(PausedLaneMonitor.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Actor GATEWAY = new Actor("tallygate", "gateway");

    private final LaneStore store;
    private final InFlightTasks inFlightTasks;
    private final BadHandlerDetector badHandlerDetector;
    private final RuntimeContext runtime;
    private final WorkerMetrics metrics;
    private final Map<String, Integer> retryRequests = new HashMap<>();
    private Set<String> paused = Set.of();
    private Set<String> unordered = Set.of();

    public PausedLaneMonitor(
            LaneStore store,
            InFlightTasks inFlightTasks,
            BadHandlerDetector badHandlerDetector,
            RuntimeContext runtime,
            WorkerMetrics metrics) {
        this.store = store;
        this.inFlightTasks = inFlightTasks;
        this.badHandlerDetector = badHandlerDetector;
        this.runtime = runtime;
        this.metrics = metrics;
    }

    /** Pauses all lanes until the first poll, so that a starting node never runs tasks of a paused lane. */
    public void pauseAll() {
        inFlightTasks.pause(inFlightTasks.routeNames());
    }

    public NextRun runOnce() {
        try {
            badHandlerDetector.toPause().forEach(this::storeVersionPause);
            applyLaneStates(store.lanes());
        } catch (StoreException e) {
            metrics.storeFailed(WorkerMetrics.Loop.LANES, e.kind());
            log.debug(
                    "loop=lanes kind={} could not read lanes: {}; keeping the last known state",
                    e.kind(),
                    e.getMessage());
        }
        return NextRun.after(INTERVAL);
    }

    private void applyLaneStates(List<LaneStore.LaneRow> lanes) {
        Map<String, LaneStore.Pause> pauses = new HashMap<>();
        Set<String> orderMismatches = new HashSet<>();
        for (LaneStore.LaneRow lane : lanes) {
            Integer requests = retryRequests.put(lane.route(), lane.retryRequests());
            if (requests != null && requests != lane.retryRequests()) {
                inFlightTasks.probeNow(lane.route());
            }
            String version = inFlightTasks.inspect(
                    lane.route(), routeQueue -> routeQueue.route().version(), "");
            lane.pauseOf(version).ifPresent(pause -> pauses.put(lane.route(), pause));
            boolean isKnown = inFlightTasks.inspect(lane.route(), routeQueue -> !routeQueue.isRemoved(), false);
            Optional<Ordering> order = inFlightTasks.inspect(
                    lane.route(), routeQueue -> routeQueue.route().rules().order(), Optional.empty());
            boolean bindsOthers = order.filter(Ordering::bindsOtherNodes).isPresent();
            if (isKnown && bindsOthers && !lane.isOrdered()) {
                store.order(lane.route(), true, GATEWAY, "a node is configured for ordered delivery");
            } else if (isKnown && lane.isOrdered() && order.isEmpty()) {
                orderMismatches.add(lane.route());
            }
        }
        var blocked = new HashSet<>(pauses.keySet());
        blocked.addAll(orderMismatches);
        inFlightTasks.pause(Set.copyOf(blocked), badHandlerDetector);
        logPauseChanges(pauses);
        alertPausedVersions(lanes);
        alertOrderMismatches(orderMismatches);
    }

    private void logPauseChanges(Map<String, LaneStore.Pause> now) {
        now.forEach((route, pause) -> {
            if (!paused.contains(route)) {
                log.warn("event=LANE_PAUSED route={} by={} why=\"{}\"; its tasks wait", route, pause.by(), pause.why());
            }
        });
        for (String route : paused) {
            if (!now.containsKey(route)) {
                log.info("event=LANE_RESUMED route={}; deliveries continue", route);
                runtime.alerts().resolve(AlertKind.LANE_PAUSED, route);
                badHandlerDetector.reset(route);
            }
        }
        paused = Set.copyOf(now.keySet());
    }

    private void alertOrderMismatches(Set<String> now) {
        for (String route : now) {
            runtime.alerts()
                    .raise(new Alert(
                            AlertKind.LANE_ORDER_UNKNOWN,
                            route,
                            Alert.Severity.WARNING,
                            "The tasks of route " + route
                                    + " are delivered in order on other nodes. This node skips them because it is not"
                                    + " configured for ordered delivery.",
                            Map.of("route", route)));
        }
        unordered.stream()
                .filter(route -> !now.contains(route))
                .forEach(route -> runtime.alerts().resolve(AlertKind.LANE_ORDER_UNKNOWN, route));
        unordered = now;
    }

    private void storeVersionPause(BadHandlerDetector.Detection found) {
        Sentence why = Sentence.of("outcome.all-rejected", found.consecutive(), found.error());
        store.pauseVersion(found.handler().route(), found.handler().version(), GATEWAY, why);
        badHandlerDetector.markPaused(found.handler());
    }

    /** Every node with the paused version raises the alert, since the one that detected it may be gone. */
    private void alertPausedVersions(List<LaneStore.LaneRow> lanes) {
        for (LaneStore.LaneRow lane : lanes) {
            String version = inFlightTasks.inspect(
                    lane.route(), routeQueue -> routeQueue.route().version(), "");
            LaneStore.Pause pause = lane.versions().get(version);
            if (pause != null && inFlightTasks.inspect(lane.route(), routeQueue -> !routeQueue.isRemoved(), false)) {
                runtime.alerts()
                        .raise(new Alert(
                                        AlertKind.LANE_PAUSED,
                                        lane.route(),
                                        Alert.Severity.CRITICAL,
                                        "The handler of route " + lane.route()
                                                + " rejects every task permanently, so this version is paused; nodes"
                                                + " with another version continue. Fix or roll back the receiver,"
                                                + " resume the lane, and retry the failed tasks.",
                                        Map.of("route", lane.route(), "version", version))
                                .withError(pause.why()));
            }
        }
    }
}
