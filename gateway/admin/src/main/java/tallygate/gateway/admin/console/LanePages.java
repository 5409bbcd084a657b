package tallygate.gateway.admin.console;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.handler.ResponseForm;
import tallygate.config.text.Language;
import tallygate.gateway.admin.RouteStatus;
import tallygate.gateway.admin.api.HistoryApi;
import tallygate.gateway.admin.console.view.LaneView;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Field;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.history.Subject;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.node.LaneReading;
import tallygate.gateway.operations.FormReports;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.operations.TimelineEntry;
import tallygate.gateway.probe.RouteCheck;
import tallygate.gateway.response.Responder;
import tallygate.gateway.response.StoredForm;
import tallygate.gateway.task.store.BackoffStore;
import tallygate.gateway.task.work.LaneStore;

/** Each route's backlog, concurrency and circuit breakers, with pause, resume and retry. */
public final class LanePages {
    private final Views views;
    private final LaneStore lanes;
    private final BackoffStore backoff;
    private final RouteStatusReader routeStatus;
    private final FormReports forms;
    private final HistoryApi history;

    public LanePages(
            Views views,
            LaneStore lanes,
            BackoffStore backoff,
            RouteStatusReader routeStatus,
            FormReports forms,
            HistoryApi history) {
        this.forms = forms;
        this.history = history;
        this.views = views;
        this.lanes = lanes;
        this.backoff = backoff;
        this.routeStatus = routeStatus;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/lanes", Permission.READ, this::list),
                AdminRoute.get("/lanes/{route}", Permission.READ, this::show),
                AdminRoute.post("/lanes/{route}/retry-now", Permission.OPERATE, this::retryNow),
                AdminRoute.post("/lanes/{route}/pause", Permission.OPERATE, this::pause),
                AdminRoute.post("/lanes/{route}/resume", Permission.OPERATE, this::resume));
    }

    private AdminResponse list(AdminRequest call) {
        PageContext context = views.context(call);
        List<Row> rows = new ArrayList<>();
        for (LaneView lane : routeStatus.all()) {
            rows.add(new Row(
                    lane.route(),
                    pathOf(lane.route()),
                    Cell.of(lane.route(), lane.receiver().isEmpty() ? lane.handler() : lane.receiver()),
                    lane.state(context),
                    Cell.of(lane.concurrency(), lane.perNode(context)),
                    Cell.of(lane.pending()),
                    Cell.of(lane.processing()),
                    Cell.of(lane.failed()),
                    Cell.of(lane.oldest(context))));
        }
        Listing list = new Listing(context, context.text("common.routes"), context.text("route.lead"), rows)
                .columns(
                        "common.route",
                        "common.status",
                        "route.in-flight-limit",
                        "common.pending",
                        "common.processing",
                        "common.failed",
                        "common.oldest-due")
                .whenEmpty("route.no-route-yet", "route.add-one-under-routes");
        return views.table(call, list);
    }

    private LaneView find(AdminRequest call) {
        return routeStatus
                .find(call.path("route"))
                .orElseThrow(() -> ProblemException.notFound("error.no-route", call.path("route")));
    }

    /** A route's page: its load on each node, what delays it, its history, and the actions that the reader may take. */
    private AdminResponse show(AdminRequest call) {
        PageContext context = views.context(call);
        LaneView lane = find(call);
        List<Row> rows = lane.nodes().stream()
                .map(node -> new Row("", "", cells(context, node)))
                .toList();
        String route = LocalUrls.encode(lane.route());
        Language language = context.alertWording().language();
        Listing list = new Listing(context, lane.route(), lane.lead(context), rows)
                .columns(
                        "common.node",
                        "route.circuit-breaker",
                        "common.in-flight",
                        "route.current-limit",
                        "route.queued-on-node",
                        "common.as-of")
                .whenEmpty("route.no-node-reports-route", "route.nodes-report-their-routes")
                .parent(context.text("common.routes"), "/lanes")
                .link(context.text("route.pending-tasks"), "/tasks?status=pending&route=" + route)
                .link(context.text("route.failed-tasks"), "/tasks?status=failed&route=" + route);
        Optional<RouteCheck> check = routeStatus.check(lane.route());
        check.ifPresent(one -> list.remark(one.sentence().in(language)));
        if ((context.may("reconcile") || context.may("operate"))
                && check.filter(RouteCheck::hasBalances).isPresent()) {
            list.form(
                    context.text("route.compare-title"),
                    pathOf(lane.route()) + "/compare",
                    context.text("route.compare"));
        }
        routeStatus.uncheckedPayments(lane.route()).ifPresent(payments -> list.remark(payments.describe(language)));
        firstForm(context, lane).ifPresent(list::remark);
        lane.note(context).ifPresent(note -> list.note(note.text(), note.tone()));
        if (lane.failure().isPresent()) {
            list.link(
                    context.text("route.last-attempt"),
                    "/tasks/" + lane.failure().get().task());
        }
        if (context.may("operate") && !lane.pending().equals("0") && lane.status() != RouteStatus.PAUSED) {
            list.form(
                    context.text("route.retry-title"),
                    lane.retryAction(),
                    context.text("route.retry-now"),
                    Field.optional(context.text("route.retry-hint"), "reason"));
        }
        return views.page(
                200,
                context,
                "route",
                Map.of(
                        "list",
                        context.may("operate") ? withPauseForm(context, list, lane) : list,
                        "history",
                        history.read(new Subject.Route(lane.route()), call, language)));
    }

    /**
     * Says which 2xx body counts as the route's success. That is normally the first form (the body without its varying
     * values) that the route returned. If an operator has called that a failure, it is the earliest form that counts as
     * success.
     */
    private Optional<String> firstForm(PageContext context, LaneView lane) {
        return forms.forms(Responder.route(lane.route())).stream()
                .filter(StoredForm::mayBeSuccess)
                .max(Comparator.comparing(StoredForm::isFirst))
                .map(form -> context.text(
                        form.verdict() == StoredForm.Verdict.DOUBTED
                                ? "route.success-form-doubted"
                                : ResponseForm.hidesResult(form.form())
                                        ? "route.success-form-vague"
                                        : "route.success-form",
                        context.truncate(context.text(form.shown()), 200)));
    }

    private static List<Cell> cells(PageContext context, LaneView.OnNode node) {
        LaneReading reading = node.reading();
        return List.of(
                Cell.of(node.name()),
                switch (reading.breaker()) {
                    case CLOSED -> Cell.withIcon("good", context.text("route.closed"));
                    case OPEN -> Cell.withIcon("failed", context.text("route.open-tasks-wait-without"));
                    case TRIALS -> Cell.withIcon("warn", context.text("route.half-open"));
                },
                Cell.of(context.number(reading.running())),
                Cell.of(context.number(reading.limit())),
                Cell.of(context.number(reading.waiting())),
                Cell.of(context.ago(node.at())));
    }

    private static Listing withPauseForm(PageContext context, Listing list, LaneView lane) {
        return lane.pauseReason().isPresent()
                ? list.form(
                        context.text("route.resume-route"),
                        pathOf(lane.route()) + "/resume",
                        context.text("common.resume"),
                        Field.text(context.text("route.resume-hint"), "reason"))
                : list.form(
                        context.text("route.pause-route"),
                        pathOf(lane.route()) + "/pause",
                        context.text("common.pause"),
                        Field.text(context.text("route.pause-hint"), "reason"));
    }

    private static String pathOf(String route) {
        return "/lanes/" + LocalUrls.encode(route);
    }

    private AdminResponse pause(AdminRequest call) {
        String route = find(call).route();
        Notice notice = lanes.pause(route, call.actor(), call.formReason())
                ? Notice.done("notice.paused")
                : Notice.notDone("notice.already-paused");
        return notice.showOn(call, pathOf(route));
    }

    private AdminResponse retryNow(AdminRequest call) {
        String route = find(call).route();
        String reason = call.form("reason")
                .filter(text -> !text.isBlank())
                .map(OperatorAction::checkedReason)
                .orElse(TimelineEntry.NO_REASON);
        return Notice.done("route.retried", backoff.retryNow(route, call.actor(), reason))
                .showOnFormPage(call, pathOf(route));
    }

    private AdminResponse resume(AdminRequest call) {
        String route = find(call).route();
        Notice notice = lanes.resume(route, call.actor(), call.formReason())
                ? Notice.done("notice.resumed")
                : Notice.notDone("notice.not-paused");
        return notice.showOn(call, pathOf(route));
    }
}
