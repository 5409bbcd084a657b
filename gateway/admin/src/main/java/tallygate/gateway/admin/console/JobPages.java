package tallygate.gateway.admin.console;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import tallygate.gateway.admin.RouteStatus;
import tallygate.gateway.admin.api.JobsApi;
import tallygate.gateway.admin.api.ReplayApi;
import tallygate.gateway.admin.console.view.LaneView;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.TaskList;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.BulkJob;
import tallygate.gateway.operations.BulkPlans;
import tallygate.gateway.operations.BulkStore;

/** Plans bulk retries and replays from the list of deliveries, and controls their jobs. */
public final class JobPages {
    private final Views views;
    private final BulkPlans plans;
    private final JobsApi jobs;
    private final ReplayApi replays;
    private final BulkStore bulk;
    private final RouteStatusReader routes;

    public JobPages(
            Views views, BulkPlans plans, JobsApi jobs, ReplayApi replays, BulkStore bulk, RouteStatusReader routes) {
        this.routes = routes;
        this.replays = replays;
        this.views = views;
        this.plans = plans;
        this.jobs = jobs;
        this.bulk = bulk;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.post("/failed/{cause}/plan", Permission.OPERATE, this::planOfCause),
                AdminRoute.post("/replay", Permission.OPERATE, this::planReplay),
                AdminRoute.get("/jobs", Permission.READ, this::jobs),
                AdminRoute.post("/jobs", Permission.OPERATE, this::planOfList),
                AdminRoute.get("/jobs/{id}", Permission.READ, this::job),
                AdminRoute.post("/jobs/{id}/start", Permission.OPERATE, this::start)
                        .requiringConfirmation(),
                AdminRoute.post("/jobs/{id}/pause", Permission.OPERATE, call -> move(call, BulkJob.State.PAUSED)),
                AdminRoute.post("/jobs/{id}/resume", Permission.OPERATE, call -> move(call, BulkJob.State.RUNS)),
                AdminRoute.post("/jobs/{id}/stop", Permission.OPERATE, call -> move(call, BulkJob.State.STOPPED)));
    }

    private AdminResponse planOfCause(AdminRequest call) {
        PageContext context = views.context(call);
        var filters = TaskList.Filters.of(call::form, context);
        return planned(
                call, plans.ofCause(call.path("cause"), filters.toSearchFilter(), filters.span(context), call.actor()));
    }

    /** Plans a job for the selected tasks, or for all failed tasks that match the filters. */
    private AdminResponse planOfList(AdminRequest call) {
        if (!call.form("match").orElse("").equals("all")) {
            return Notice.done("notice.planned")
                    .showOn(call, "/jobs/" + jobs.ofTasks(call.forms("task"), call.actor()));
        }
        PageContext context = views.context(call);
        var filters = TaskList.Filters.of(call::form, context);
        return planned(call, plans.ofFilter(filters.toSearchFilter(), filters.span(context), call.actor()));
    }

    private AdminResponse planReplay(AdminRequest call) {
        PageContext context = views.context(call);
        var filters = TaskList.Filters.of(call::form, context);
        return Notice.done("notice.planned")
                .showOn(
                        call,
                        "/jobs/"
                                + replays.plan(
                                        replays.select(filters.toSearchFilter(), filters.span(context)), call.actor()));
    }

    private static AdminResponse planned(AdminRequest call, OptionalLong job) {
        return Notice.done("notice.planned").showOn(call, "/jobs/" + JobsApi.requirePlanned(job));
    }

    private AdminResponse job(AdminRequest call) {
        BulkJob job = jobs.find(call.id("id"));
        List<String> paused = routes.all().stream()
                .filter(route -> route.status() == RouteStatus.PAUSED)
                .map(LaneView::route)
                .toList();
        return views.page(
                call,
                "job",
                Map.of(
                        "job",
                        job,
                        "paused",
                        paused,
                        "needsApproval",
                        jobs.needsApproval(job),
                        "inFlight",
                        bulk.inFlight(job.id())));
    }

    private AdminResponse start(AdminRequest call) {
        BulkJob job = jobs.find(call.id("id"));
        JobsApi.Begin request = new JobsApi.Begin(
                number(call, "count", call.requiredField("count")),
                call.requiredField("reason"),
                call.form("pace").filter(pace -> !pace.isBlank()).map(pace -> number(call, "pace", pace)),
                Optional.of(!call.form("how").orElse("").equals("all")));
        OptionalLong approval = jobs.start(job, request, call.actor());
        return Notice.done(approval.isPresent() ? "notice.awaits-approval" : "notice.job-started")
                .showOn(call, approval.isPresent() ? "/approvals/" + approval.getAsLong() : "/jobs/" + job.id());
    }

    private static int number(AdminRequest call, String name, String typed) {
        String digits = typed.replaceAll("[, ]", "");
        if (!digits.matches("\\d{1,9}")) {
            throw ProblemException.badRequest(
                    name, "error.not-a-number", call.form(name).orElse(""));
        }
        return Integer.parseInt(digits);
    }

    private AdminResponse move(AdminRequest call, BulkJob.State to) {
        return Notice.done("notice.job-state", state(views.context(call), to))
                .showOn(
                        call,
                        "/jobs/"
                                + jobs.transition(call.id("id"), to, call.actor())
                                        .id());
    }

    private AdminResponse jobs(AdminRequest call) {
        PageContext context = views.context(call);
        List<Listing.Row> rows = bulk.list(100).stream()
                .map(job -> new Listing.Row(
                        Long.toString(job.id()),
                        "/jobs/" + job.id(),
                        Cell.of(Long.toString(job.id()), context.time(job.createdAt())),
                        Cell.of(context.text(job.cause())),
                        Cell.of(context.number(job.progress().total())),
                        Cell.withIcon(sign(job.state()), state(context, job.state())),
                        Cell.of(job.plan().requestedBy())))
                .collect(Collectors.toList());
        Listing list = new Listing(
                        context,
                        context.text("failed.bulk-jobs"),
                        context.text("failed.retries-replays-newest-first"),
                        rows)
                .columns("failed.job", "failed.cause", "failed.task-count", "common.status", "common.requested-by")
                .whenEmpty("failed.no-job-yet", "failed.start-one-from-failed")
                .parent(context.text("menu.deliveries"), "/tasks");
        return views.table(call, list);
    }

    /** The CSS class of a state's icon. */
    public static String sign(BulkJob.State state) {
        return switch (state) {
            case PLANNED -> "planned";
            case RUNS -> "processing";
            case PAUSED -> "waits";
            case DONE -> "success";
            case STOPPED -> "failed";
            case WAITS_FOR_APPROVAL -> "person";
            case DROPPED -> "idle";
        };
    }

    /** The translated name of a state. */
    public static String state(PageContext context, BulkJob.State state) {
        return switch (state) {
            case PLANNED -> context.text("failed.planned");
            case RUNS -> context.text("common.running");
            case PAUSED -> context.text("failed.paused");
            case DONE -> context.text("common.completed");
            case STOPPED -> context.text("failed.stopped");
            case WAITS_FOR_APPROVAL -> context.text("failed.awaiting-approval");
            case DROPPED -> context.text("common.declined");
        };
    }
}
