package tallygate.gateway.admin.console.view;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.admin.RouteStatus;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.node.LaneReading;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.TaskCounts;
import tallygate.gateway.task.work.LaneStore;
import tallygate.signature.LetterCase;

/**
 * The status of one route across all nodes.
 *
 * @param concurrencyMax the configured concurrency per node; 0 if this node lacks the route
 * @param nodes the live nodes that report it
 */
public record LaneView(
        String route,
        RouteStatus status,
        String handler,
        String receiver,
        String receiverName,
        int concurrencyMax,
        Optional<PauseReason> pauseReason,
        boolean isOrdered,
        TaskCounts counts,
        List<OnNode> nodes,
        Optional<RouteFailure> failure) {
    /** A node's last heartbeat. */
    public record OnNode(String name, Instant at, LaneReading reading) {}

    /** The data from which all route views are built. */
    public record Snapshot(
            TaskCounts counts,
            List<LaneStore.LaneRow> lanes,
            List<NodeStore.NodeRow> nodes,
            Map<String, RouteFailure> failures) {}

    public static LaneView of(ConfigSummary.RouteFact route, Snapshot snapshot) {
        Optional<LaneStore.LaneRow> row = snapshot.lanes().stream()
                .filter(lane -> lane.route().equals(route.name()))
                .findFirst();
        List<OnNode> nodes = snapshot.nodes().stream()
                .filter(NodeStore.NodeRow::isAlive)
                .flatMap(node -> node.lanes().stream()
                        .filter(reading -> reading.route().equals(route.name()))
                        .map(reading -> new OnNode(node.name(), node.heartbeatAt(), reading)))
                .toList();
        Optional<RouteFailure> failure = Optional.ofNullable(snapshot.failures().get(route.name()));
        return new LaneView(
                route.name(),
                RouteStatus.of(
                        row,
                        nodes.stream().map(OnNode::reading).toList(),
                        failure.isPresent(),
                        route.concurrency(),
                        snapshot.counts()),
                route.handler(),
                route.receiver(),
                route.receiverName(),
                route.concurrency(),
                row.flatMap(PauseReason::of),
                row.map(LaneStore.LaneRow::isOrdered).orElse(false),
                snapshot.counts(),
                nodes,
                failure);
    }

    /** A pause of the whole route, or else of one handler version. */
    record PauseReason(LaneStore.Pause pause, Optional<String> version) {
        static Optional<PauseReason> of(LaneStore.LaneRow lane) {
            return lane.pause()
                    .map(pause -> new PauseReason(pause, Optional.empty()))
                    .or(() -> lane.versions().entrySet().stream()
                            .min(Map.Entry.comparingByKey())
                            .map(version -> new PauseReason(version.getValue(), Optional.of(version.getKey()))));
        }

        String why(PageContext context) {
            return version.map(name -> context.text("route.handler-version", name))
                            .orElse("")
                    + context.text(pause.why());
        }
    }

    private long tripped() {
        return nodes.stream().filter(node -> node.reading().isTripped()).count();
    }

    public Cell state(PageContext context) {
        return switch (status) {
            case PAUSED, VERSION_PAUSED ->
                Cell.withIcon(
                        "waits",
                        context.text(
                                "route.paused-by",
                                pauseReason.orElseThrow().pause().by()),
                        pauseReason.orElseThrow().why(context));
            case BREAKER_OPEN ->
                Cell.withIcon(
                        "failed",
                        context.text("route.circuit-breaker-open"),
                        context.text("route.breaker-nodes", tripped(), nodes.size()));
            case FAILING ->
                Cell.withIcon(
                        "failed",
                        context.text("route.failing"),
                        context.text(failure.orElseThrow().error()));
            case NO_NODE -> Cell.withIcon("idle", context.text("route.no-report"));
            case AT_LIMIT -> Cell.withIcon("warn", context.text("route.at-limit"));
            case THROTTLED ->
                Cell.withIcon("warn", context.text("route.throttled"), context.text("route.throttled-hint"));
            case ACTIVE -> Cell.withIcon("good", context.text("route.active"));
        };
    }

    /** In-flight calls and the current limit, summed over all nodes. */
    public String concurrency() {
        if (nodes.isEmpty()) {
            return "–";
        }
        int running = nodes.stream().mapToInt(node -> node.reading().running()).sum();
        int limit = nodes.stream().mapToInt(node -> node.reading().limit()).sum();
        return running + " / " + limit;
    }

    public String perNode(PageContext context) {
        return concurrencyMax == 0
                ? context.text("route.not-in-node-configuration")
                : context.text("route.up-per-node", concurrencyMax);
    }

    public String pending() {
        return count(TaskStatus.PENDING);
    }

    public String processing() {
        return count(TaskStatus.PROCESSING);
    }

    public String failed() {
        return count(TaskStatus.FAILED);
    }

    private String count(TaskStatus status) {
        return counts.counts().stream()
                .filter(count -> count.route().equals(route) && count.status() == status)
                .map(count -> count.rows() + (count.isCapped() ? "+" : ""))
                .findFirst()
                .orElse("0");
    }

    public String oldest(PageContext context) {
        return counts.oldestDue().stream()
                .filter(age -> age.route().equals(route))
                .map(age -> context.span(age.due()))
                .findFirst()
                .orElse("–");
    }

    /** The summary below the page title. */
    public String lead(PageContext context) {
        return Stream.of(
                        receiver.isEmpty() ? "" : context.text("route.delivers-to", receiver),
                        concurrencyMax == 0
                                ? ""
                                : context.text(
                                        "route.handler-concurrency-per-node",
                                        LetterCase.lower(handler),
                                        concurrencyMax),
                        isOrdered ? context.text("route.tasks-same-order-run") : "",
                        context.text("route.counts", pending(), processing(), failed(), oldest(context)))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /** What delays the route, if anything. */
    public Optional<Listing.Note> note(PageContext context) {
        if (pauseReason.isPresent()) {
            LaneStore.Pause found = pauseReason.get().pause();
            String why = pauseReason.get().why(context);
            return Optional.of(new Listing.Note(
                    context.text("route.paused-by-since", found.by(), context.time(found.since()), why), "wait"));
        }
        if (!isFailing()) {
            return Optional.empty();
        }
        String incident = context.alertWording().describe(alertKind().code(), route, "", Map.of());
        return Optional.of(new Listing.Note(
                incident
                        + failure.map(found -> " " + found.describe(context, pending()))
                                .orElse(""),
                "fault"));
    }

    boolean isFailing() {
        return status == RouteStatus.BREAKER_OPEN || status == RouteStatus.FAILING;
    }

    /** The kind of alert that stands for its obstacle. */
    AlertKind alertKind() {
        if (pauseReason.isPresent()) {
            return AlertKind.LANE_PAUSED;
        }
        return failure.isPresent()
                ? AlertKind.ROUTE_FAILING
                : tripped() > 0 ? AlertKind.RECEIVER_AWAY : AlertKind.BACKLOG_AGE;
    }

    /** Where the form that retries this route's tasks is sent. */
    public String retryAction() {
        return "/lanes/" + LocalUrls.encode(route) + "/retry-now";
    }

    /** What keeps this route from delivering on time, if anything. */
    Optional<OverviewView.Verdict> obstacle(PageContext context) {
        Optional<Listing.Note> note = note(context);
        if (note.isPresent()) {
            return verdict("fault", faultTitle(context), note.get().text());
        }
        if (status == RouteStatus.AT_LIMIT) {
            boolean isReduced = nodes.stream().anyMatch(node -> node.reading().limit() < concurrencyMax);
            return verdict(
                    "wait",
                    context.text("route.saturated", route),
                    context.text(
                            isReduced ? "route.limit-reduced" : "route.limit-reached",
                            concurrency(),
                            oldest(context),
                            route));
        }
        return Optional.empty();
    }

    /** Names the receiver, because a route is often named after its provider, who is not at fault. */
    private String faultTitle(PageContext context) {
        if (pauseReason.isPresent()) {
            return context.text("route.paused", route);
        }
        return receiverName.isEmpty()
                ? context.text("route.is-failing", route)
                : context.text("route.receiver-failing", receiverName);
    }

    private Optional<OverviewView.Verdict> verdict(String tone, String title, String text) {
        return Optional.of(new OverviewView.Verdict(tone, title, text, "/lanes/" + LocalUrls.encode(route)));
    }
}
