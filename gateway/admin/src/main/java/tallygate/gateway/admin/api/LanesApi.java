package tallygate.gateway.admin.api;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.RouteStatus;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Page;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.node.LaneReading;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.operations.TimelineEntry;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.TaskCounts;
import tallygate.gateway.task.store.BackoffStore;
import tallygate.gateway.task.store.TaskHealthStore;
import tallygate.gateway.task.work.LaneStore;
import tallygate.gateway.task.work.ProbeStore;

/** Pauses and resumes routes, which the API calls lanes, and reports outcome probes. */
public final class LanesApi {
    /**
     * A route across all nodes.
     *
     * @param status a {@link RouteStatus#code}
     * @param nodes the live nodes that serve it, as of their last heartbeats
     * @param lastError of the latest attempt, if no success has followed it
     */
    public record LaneView(
            String route,
            String status,
            boolean isPaused,
            boolean isOrdered,
            Optional<Instant> since,
            Optional<String> by,
            Optional<String> why,
            List<PausedVersion> pausedVersions,
            List<OnNode> nodes,
            Optional<Sentence> lastError,
            int pending) {
        static LaneView of(
                LaneStore.LaneRow lane,
                List<NodeStore.NodeRow> nodes,
                List<TaskRow> failing,
                int concurrency,
                TaskCounts counts) {
            List<OnNode> onNodes = new ArrayList<>();
            List<LaneReading> readings = new ArrayList<>();
            for (NodeStore.NodeRow node : nodes) {
                for (LaneReading reading : node.lanes()) {
                    if (node.isAlive() && reading.route().equals(lane.route())) {
                        onNodes.add(OnNode.of(node, reading));
                        readings.add(reading);
                    }
                }
            }
            Optional<Sentence> lastError = failing.stream()
                    .filter(task -> task.route().equals(lane.route()))
                    .map(TaskRow::lastError)
                    .findFirst();
            return new LaneView(
                    lane.route(),
                    RouteStatus.of(Optional.of(lane), readings, lastError.isPresent(), concurrency, counts)
                            .code(),
                    lane.pause().isPresent(),
                    lane.isOrdered(),
                    lane.pause().map(LaneStore.Pause::since),
                    lane.pause().map(LaneStore.Pause::by),
                    lane.pause().map(pause -> pause.why().english()),
                    lane.versions().entrySet().stream()
                            .map(version -> new PausedVersion(
                                    version.getKey(),
                                    version.getValue().since(),
                                    version.getValue().by(),
                                    version.getValue().why().english()))
                            .sorted(Comparator.comparing(PausedVersion::version))
                            .toList(),
                    onNodes,
                    lastError,
                    counts.counts().stream()
                            .filter(count -> count.route().equals(lane.route()) && count.status() == TaskStatus.PENDING)
                            .mapToInt(TaskCounts.Count::rows)
                            .sum());
        }
    }

    /**
     * A route's load on one node.
     *
     * @param limit the current adaptive concurrency limit
     * @param waiting leased tasks that wait for a worker of the node
     * @param breaker closed, open or trials
     * @param at its last heartbeat
     */
    public record OnNode(String node, int running, int limit, int waiting, String breaker, Instant at) {
        static OnNode of(NodeStore.NodeRow node, LaneReading reading) {
            return new OnNode(
                    node.name(),
                    reading.running(),
                    reading.limit(),
                    reading.waiting(),
                    reading.breaker().name().toLowerCase(Locale.ROOT),
                    node.heartbeatAt());
        }
    }

    /** A paused handler version. Nodes with another version continue. */
    public record PausedVersion(String version, Instant since, String by, String why) {}

    /**
     * The state of an outcome probe.
     *
     * @param cause done or failed
     * @param answer open, applied, not_applied or cannot_tell
     */
    public record ProbeView(String cause, String answer, int asked, String detail) {}

    /** @param reason for the audit log */
    public record RetryNow(Optional<String> reason) {}

    /** @param tasks how many became due */
    public record Retried(String route, int tasks) {}

    private final LaneStore lanes;
    private final NodeStore nodes;
    private final ProbeStore probes;
    private final BackoffStore backoff;
    private final TaskHealthStore health;
    private final AdminStore tasks;
    private final ToIntFunction<String> concurrency;

    /** @param concurrency by route, as configured on this node; 0 for an unknown route */
    public LanesApi(
            LaneStore lanes,
            NodeStore nodes,
            ProbeStore probes,
            BackoffStore backoff,
            TaskHealthStore health,
            AdminStore tasks,
            ToIntFunction<String> concurrency) {
        this.concurrency = concurrency;
        this.lanes = lanes;
        this.nodes = nodes;
        this.probes = probes;
        this.backoff = backoff;
        this.health = health;
        this.tasks = tasks;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/lanes", Permission.READ, "routes.list", _ -> list())
                        .lists(LaneView.class),
                AdminRoute.get("/api/v1/lanes/{route}", Permission.READ, "routes.get", call -> view(call.path("route")))
                        .responseType(LaneView.class),
                AdminRoute.post("/api/v1/lanes/{route}/pause", Permission.OPERATE, "routes.pause", this::pause)
                        .body(TasksApi.Why.class)
                        .responseType(LaneView.class),
                AdminRoute.post("/api/v1/lanes/{route}/resume", Permission.OPERATE, "routes.resume", this::resume)
                        .body(TasksApi.Why.class)
                        .responseType(LaneView.class),
                AdminRoute.post(
                                "/api/v1/lanes/{route}/retry-now",
                                Permission.OPERATE,
                                "routes.retry-now",
                                this::retryNow)
                        .body(RetryNow.class)
                        .responseType(Retried.class),
                AdminRoute.post("/api/v1/lanes/{route}/unorder", Permission.CONFIGURE, "routes.unorder", this::unorder)
                        .body(TasksApi.Why.class)
                        .responseType(LaneView.class),
                AdminRoute.get("/api/v1/tasks/{id}/probe", Permission.READ, "tasks.probe", this::probe)
                        .responseType(ProbeView.class));
    }

    private AdminResponse list() {
        List<NodeStore.NodeRow> now = nodes.nodes();
        List<TaskRow> failing = health.failingFor(Duration.ZERO);
        TaskCounts counts = tasks.counts();
        List<LaneView> all = lanes.lanes().stream()
                .filter(lane ->
                        !lane.route().equals(LaneStore.RESTORE) || lane.pause().isPresent())
                .map(lane -> LaneView.of(lane, now, failing, concurrency.applyAsInt(lane.route()), counts))
                .toList();
        return AdminResponse.ok(Page.of(all, Math.max(1, all.size()), LaneView::route));
    }

    private LaneStore.LaneRow find(String route) {
        return find(lanes, route);
    }

    /** @throws ProblemException 404 */
    static LaneStore.LaneRow find(LaneStore lanes, String route) {
        return lanes.lanes().stream()
                .filter(lane -> lane.route().equals(route))
                .findFirst()
                .orElseThrow(() -> ProblemException.notFound("error.no-route", route));
    }

    private AdminResponse view(String route) {
        return AdminResponse.ok(LaneView.of(
                find(route),
                nodes.nodes(),
                health.failingFor(Duration.ZERO),
                concurrency.applyAsInt(route),
                tasks.counts()));
    }

    private AdminResponse pause(AdminRequest call) {
        String route = find(call.path("route")).route();
        lanes.pause(route, call.actor(), TasksApi.reason(call));
        return view(route);
    }

    private AdminResponse resume(AdminRequest call) {
        String route = find(call.path("route")).route();
        lanes.resume(route, call.actor(), TasksApi.reason(call));
        return view(route);
    }

    private AdminResponse retryNow(AdminRequest call) {
        String route = find(call.path("route")).route();
        String reason = TasksApi.reason(call.body(RetryNow.class)
                .reason()
                .filter(text -> !text.isBlank())
                .orElse(TimelineEntry.NO_REASON));
        return AdminResponse.ok(new Retried(route, backoff.retryNow(route, call.actor(), reason)));
    }

    private AdminResponse unorder(AdminRequest call) {
        String route = find(call.path("route")).route();
        lanes.order(route, false, call.actor(), TasksApi.reason(call));
        return view(route);
    }

    private AdminResponse probe(AdminRequest call) {
        return probes.find(new TaskId(call.id("id")))
                .map(known -> AdminResponse.ok(new ProbeView(
                        known.cause().name().toLowerCase(Locale.ROOT),
                        known.answer().name().toLowerCase(Locale.ROOT),
                        known.asked(),
                        known.detail())))
                .orElseThrow(() -> ProblemException.notFound("error.no-probe"));
    }
}
