package tallygate.gateway.admin.console;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.admin.RouteStatus;
import tallygate.gateway.admin.console.view.ConfigSummary;
import tallygate.gateway.admin.console.view.LaneView;
import tallygate.gateway.admin.console.view.RouteFailure;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.probe.RouteCheck;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.TaskCounts;
import tallygate.gateway.task.admin.UncheckedPayments;
import tallygate.gateway.task.store.BackoffStore;
import tallygate.gateway.task.store.TaskHealthStore;
import tallygate.gateway.task.work.LaneStore;

/** Combines configuration, task counts and node heartbeats into the status of each route. */
public final class RouteStatusReader {
    private final AdminStore store;
    private final LaneStore lanes;
    private final NodeStore nodes;
    private final TaskHealthStore health;
    private final BackoffStore backoff;
    private final Supplier<ConfigSummary> config;
    private final Function<String, Optional<RouteCheck>> checks;

    public RouteStatusReader(
            AdminStore store,
            LaneStore lanes,
            NodeStore nodes,
            TaskHealthStore health,
            BackoffStore backoff,
            Supplier<ConfigSummary> config,
            Function<String, Optional<RouteCheck>> checks) {
        this.store = store;
        this.lanes = lanes;
        this.nodes = nodes;
        this.health = health;
        this.backoff = backoff;
        this.config = config;
        this.checks = checks;
    }

    Optional<LaneView> find(String route) {
        return includingEndedRestore(store.counts()).stream()
                .filter(lane -> lane.route().equals(route))
                .findFirst();
    }

    /** Empty for a route that is not configured here, or only feeds sagas. */
    Optional<RouteCheck> check(String route) {
        return checks.apply(route);
    }

    /** Empty unless the route asks the shop's database, and some payments lack the query's parameter. */
    Optional<UncheckedPayments> uncheckedPayments(String route) {
        return config.get().routes().stream()
                .filter(known -> known.name().equals(route))
                .findFirst()
                .flatMap(ConfigSummary.RouteFact::probeParameter)
                .map(parameter -> UncheckedPayments.of(route, parameter, store))
                .filter(unchecked -> unchecked.count() > 0);
    }

    List<LaneView> all() {
        return all(store.counts());
    }

    /**
     * Configured routes first, then those known only from other nodes or earlier configurations. An internal one shows
     * only while it has tasks.
     */
    List<LaneView> all(TaskCounts counts) {
        return includingEndedRestore(counts).stream()
                .filter(lane -> !lane.route().equals(LaneStore.RESTORE) || lane.status() == RouteStatus.PAUSED)
                .toList();
    }

    private List<LaneView> includingEndedRestore(TaskCounts counts) {
        LaneView.Snapshot snapshot = new LaneView.Snapshot(counts, lanes.lanes(), nodes.nodes(), failures());
        List<ConfigSummary.RouteFact> configured = config.get().routes();
        Stream<ConfigSummary.RouteFact> others = snapshot.lanes().stream()
                .map(LaneStore.LaneRow::route)
                .filter(route ->
                        configured.stream().noneMatch(known -> known.name().equals(route)))
                .filter(route -> !route.startsWith(InquiryTasks.ROUTE)
                        || counts.counts().stream()
                                .anyMatch(count -> count.route().equals(route) && count.rows() > 0))
                .map(route -> new ConfigSummary.RouteFact(route, "", "", "", 0, Optional.empty()));
        return Stream.concat(configured.stream(), others)
                .map(route -> LaneView.of(route, snapshot))
                .toList();
    }

    private Map<String, RouteFailure> failures() {
        return health.failingFor(Duration.ZERO).stream()
                .collect(Collectors.toMap(
                        TaskRow::route,
                        task -> new RouteFailure(
                                task.id(), task.lastError(), task.updatedAt(), backoff.waiting(task.route())),
                        (first, _) -> first));
    }
}
