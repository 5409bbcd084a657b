package tallygate.gateway.admin.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tallygate.gateway.admin.console.view.LaneView;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.node.LaneReading;
import tallygate.gateway.operations.LocalizedText;
import tallygate.gateway.task.BackoffStore;
import tallygate.gateway.task.LaneStore;

/** Each route's backlog, concurrency and circuit breakers, with pause, resume and retry. */
public final class LanePages {
    private final Views views;
    private final LaneStore lanes;
    private final BackoffStore backoff;
    private final RouteStatusReader routeStatus;

    public LanePages(Views views, LaneStore lanes, BackoffStore backoff, RouteStatusReader routeStatus) {
        this.backoff = backoff;
        this.views = views;
        this.lanes = lanes;
        this.routeStatus = routeStatus;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/lanes", Permission.READ, "", this::list),
                AdminRoute.get("/lanes/{route}", Permission.READ, "", this::show),
                AdminRoute.post("/lanes/{route}/retry-now", Permission.OPERATE, "", this::retryNow),
                AdminRoute.post("/lanes/{route}/pause", Permission.OPERATE, "", this::pause),
                AdminRoute.post("/lanes/{route}/resume", Permission.OPERATE, "", this::resume));
    }

    private AdminResponse list(AdminRequest call) {
        PageContext context = views.context(call);
        List<Listing.Row> rows = new ArrayList<>();
        for (LaneView lane : routeStatus.all()) {
            rows.add(new Listing.Row(
                    lane.route(),
                    place(lane.route()),
                    List.of(
                            Listing.Cell.of(lane.route(), lane.handler()),
                            lane.state(context),
                            Listing.Cell.of(lane.concurrency(), lane.perNode(context)),
                            Listing.Cell.of(lane.pending()),
                            Listing.Cell.of(lane.processing()),
                            Listing.Cell.of(lane.failed()),
                            Listing.Cell.of(lane.oldest(context)))));
        }
        Listing list = Listing.of(
                context.text("common.routes"),
                context.text("route.lead"),
                List.of(
                        context.text("common.route"),
                        context.text("common.status"),
                        context.text("route.in-flight-limit"),
                        context.text("common.pending"),
                        context.text("common.processing"),
                        context.text("common.failed"),
                        context.text("common.oldest-due")),
                rows,
                new Listing.Empty(context.text("route.no-route-yet"), context.text("route.add-one-under-routes")));
        return views.page(call, "table", Map.of("list", list));
    }

    private LaneView find(AdminRequest call) {
        return routeStatus
                .find(call.path("route"))
                .orElseThrow(() -> ProblemException.notFound(LocalizedText.of("error.no-route")));
    }

    private AdminResponse show(AdminRequest call) {
        PageContext context = views.context(call);
        LaneView lane = find(call);
        List<Listing.Row> rows = lane.nodes().stream()
                .map(node -> new Listing.Row("", "", cells(context, node)))
                .toList();
        String route = LocalUrls.encode(lane.route());
        Listing list = Listing.of(
                        lane.route(),
                        lane.lead(context),
                        List.of(
                                context.text("common.node"),
                                context.text("route.circuit-breaker"),
                                context.text("common.in-flight"),
                                context.text("route.current-limit"),
                                context.text("route.queued-on-node"),
                                context.text("common.as-of")),
                        rows,
                        new Listing.Empty(
                                context.text("route.no-node-reports-route"),
                                context.text("route.nodes-report-their-routes")))
                .withParent(new Listing.Link(context.text("common.routes"), "/lanes"))
                .withLinks(
                        new Listing.Link(context.text("route.pending-tasks"), "/tasks?status=pending&route=" + route))
                .withLinks(new Listing.Link(context.text("route.failed-tasks"), "/tasks?status=failed&route=" + route));
        Listing noted = call.query("retried")
                .filter(count -> count.matches("\\d{1,9}"))
                .map(count -> new Listing.Note(context.text("route.retried", count), "good"))
                .or(() -> lane.note(context))
                .map(note -> list.withNote(note.text(), note.tone()))
                .orElse(list);
        if (lane.failure().isPresent()) {
            noted = noted.withLinks(new Listing.Link(
                    context.text("route.last-attempt"),
                    "/tasks/" + lane.failure().get().task()));
        }
        if (context.may("operate") && !lane.pending().equals("0")) {
            noted = noted.with(new Listing.Form(
                    context.text("route.retry-title"),
                    lane.retryAction(),
                    context.text("route.retry-now"),
                    List.of(Listing.Field.optional(context.text("route.retry-hint"), "reason"))));
        }
        return views.page(
                call, "table", Map.of("list", context.may("operate") ? noted.with(form(context, lane)) : noted));
    }

    private static List<Listing.Cell> cells(PageContext context, LaneView.OnNode node) {
        LaneReading reading = node.reading();
        return List.of(
                Listing.Cell.of(node.name()),
                switch (reading.breaker()) {
                    case CLOSED -> Listing.Cell.withIcon("good", context.text("route.closed"));
                    case OPEN -> Listing.Cell.withIcon("failed", context.text("route.open-tasks-wait-without"));
                    case TRIALS -> Listing.Cell.withIcon("warn", context.text("route.half-open"));
                },
                Listing.Cell.of(context.number(reading.running())),
                Listing.Cell.of(context.number(reading.limit())),
                Listing.Cell.of(context.number(reading.waiting())),
                Listing.Cell.of(context.ago(node.at())));
    }

    private static Listing.Form form(PageContext context, LaneView lane) {
        return lane.halt().isPresent()
                ? new Listing.Form(
                        context.text("route.resume-route"),
                        place(lane.route()) + "/resume",
                        context.text("common.resume"),
                        List.of(Listing.Field.text(context.text("route.resume-hint"), "reason")))
                : new Listing.Form(
                        context.text("route.pause-route"),
                        place(lane.route()) + "/pause",
                        context.text("common.pause"),
                        List.of(Listing.Field.text(context.text("route.pause-hint"), "reason")));
    }

    private static String place(String route) {
        return "/lanes/" + LocalUrls.encode(route);
    }

    private AdminResponse pause(AdminRequest call) {
        String route = find(call).route();
        lanes.pause(route, call.actor(), reason(call));
        return AdminResponse.seeOther(place(route));
    }

    private AdminResponse retryNow(AdminRequest call) {
        String route = find(call).route();
        String reason = call.form("reason").filter(text -> !text.isBlank()).orElse("no reason given");
        return AdminResponse.seeOther(place(route) + "?retried=" + backoff.retryNow(route, call.actor(), reason));
    }

    private AdminResponse resume(AdminRequest call) {
        String route = find(call).route();
        lanes.resume(route, call.actor(), reason(call));
        return AdminResponse.seeOther(place(route));
    }

    private static String reason(AdminRequest call) {
        return call.form("reason")
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> ProblemException.badRequest("reason", LocalizedText.of("error.required")));
    }
}
