package tallygate.gateway.admin.api;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.GivenTime;
import tallygate.gateway.admin.web.Input;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.BulkJob;
import tallygate.gateway.operations.BulkPlans;
import tallygate.gateway.operations.BulkStore;
import tallygate.gateway.operations.FailureGroups;
import tallygate.gateway.operations.OperatorAction.StartJob;
import tallygate.gateway.operations.TaskSearch;
import tallygate.gateway.task.TaskId;

/**
 * The API for bulk jobs, which retry many failed tasks or replay delivered ones. A caller first plans a job, which
 * fixes its tasks and sends nothing, and then starts it by confirming their number. To help with the selection, failed
 * tasks are grouped by <em>cause</em>: the same route and error message.
 */
public final class JobsApi {
    private static final int RATE_MAX = 100;

    /**
     * Failed tasks that have a route and a message in common.
     *
     * @param key names the cause in a plan
     * @param money the undelivered live minor units by currency
     * @param testMoney the same for test events
     */
    public record CauseView(
            String key,
            String route,
            Sentence message,
            int tasks,
            Map<String, Long> money,
            Map<String, Long> testMoney,
            Instant first,
            Instant last) {
        static CauseView of(FailureGroups.Cause cause) {
            return new CauseView(
                    cause.key(),
                    cause.route(),
                    cause.message(),
                    cause.tasks().size(),
                    new LinkedHashMap<>(cause.money()),
                    new LinkedHashMap<>(cause.testMoney()),
                    cause.first(),
                    cause.last());
        }
    }

    /**
     * Selects the failed tasks that meet every condition given.
     *
     * @param from received at or after it, such as 2026-11-30T08:00:00Z or a day, in UTC
     * @param to received before it, or up to the end of a day
     * @param all must be true when there is neither a cause nor tasks nor a filter
     */
    public record NewJob(
            @Input(Input.Rule.FILTER) Optional<String> cause,
            @Input(Input.Rule.FILTER) Optional<List<String>> tasks,
            @Input(Input.Rule.FILTER) Optional<String> route,
            @Input(Input.Rule.FILTER) Optional<String> endpoint,
            @Input(Input.Rule.FILTER) Optional<String> provider,
            @Input(Input.Rule.FILTER) Optional<String> error,
            @Input(Input.Rule.FILTER) Optional<GivenTime> from,
            @Input(Input.Rule.FILTER) Optional<GivenTime> to,
            Optional<Boolean> all) {}

    /**
     * A request to start a job.
     *
     * @param count must equal the number of planned tasks
     * @param pace tasks per second, 1..100; without it, as many are under way as the route's concurrency
     * @param canary 1, then 10, then all, stopping at the first new failure; default true
     */
    public record Begin(int count, String reason, Optional<Integer> pace, Optional<Boolean> canary) {}

    /**
     * A job's progress; toGo + sent + done + failed + skipped = total.
     *
     * @param approval the pending approval request
     */
    public record JobView(
            long id,
            String cause,
            String state,
            int total,
            int toGo,
            int sent,
            int done,
            int failed,
            int skipped,
            Sentence note,
            Optional<Long> approval) {
        static JobView of(BulkJob job, OptionalLong approval) {
            BulkJob.Progress progress = job.progress();
            return new JobView(
                    job.id(),
                    job.cause().english(),
                    job.state().name().toLowerCase(Locale.ROOT),
                    progress.total(),
                    progress.toGo(),
                    progress.sent(),
                    progress.done(),
                    progress.failed(),
                    progress.skipped(),
                    job.note(),
                    approval.isPresent() ? Optional.of(approval.getAsLong()) : Optional.empty());
        }
    }

    private final BulkPlans plans;
    private final BulkStore bulk;
    private final ApprovalStore approvals;

    public JobsApi(BulkPlans plans, BulkStore bulk, ApprovalStore approvals) {
        this.plans = plans;
        this.bulk = bulk;
        this.approvals = approvals;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/causes", Permission.READ, "causes.list", _ -> causes())
                        .lists(CauseView.class),
                AdminRoute.get("/api/v1/jobs", Permission.READ, "jobs.list", _ -> jobs())
                        .lists(JobView.class),
                AdminRoute.post("/api/v1/jobs", Permission.OPERATE, "jobs.plan", this::plan)
                        .body(NewJob.class)
                        .responseType(JobView.class),
                AdminRoute.get("/api/v1/jobs/{id}", Permission.READ, "jobs.get", this::job)
                        .responseType(JobView.class),
                AdminRoute.post("/api/v1/jobs/{id}/start", Permission.OPERATE, "jobs.start", this::start)
                        .previewedBy("GET /api/v1/jobs/{id}")
                        .body(Begin.class)
                        .responseType(JobView.class)
                        .requiringConfirmation(),
                transitionRoute("pause", "jobs.pause", BulkJob.State.PAUSED),
                transitionRoute("resume", "jobs.resume", BulkJob.State.RUNS),
                transitionRoute("stop", "jobs.stop", BulkJob.State.STOPPED));
    }

    private AdminResponse causes() {
        return AdminResponse.list(
                FailureGroups.of(plans.latestFailures(TaskSearch.Filter.ANY, TaskSearch.Span.EVER)
                                .tasks())
                        .stream()
                        .map(CauseView::of)
                        .toList());
    }

    private AdminResponse jobs() {
        return AdminResponse.list(bulk.list(200).stream()
                .map(job -> JobView.of(job, OptionalLong.empty()))
                .toList());
    }

    private AdminResponse plan(AdminRequest call) {
        NewJob selection = call.body(NewJob.class);
        TaskSearch.Filter filter = new TaskSearch.Filter(
                Optional.empty(), selection.route(), selection.endpoint(), selection.provider(), selection.error());
        TaskSearch.Span span = ReceivedRange.of(selection.from(), selection.to());
        boolean hasFilter = !filter.equals(TaskSearch.Filter.ANY) || !span.equals(TaskSearch.Span.EVER);
        long job;
        if (selection.tasks().isPresent()) {
            Set<TaskId> tasks = Set.copyOf(TasksApi.ids(selection.tasks().get(), BulkPlans.TASKS_MAX));
            job = hasFilter || selection.cause().isPresent()
                    ? requirePlanned(plans.ofTasks(tasks, selection.cause(), filter, span, call.actor()))
                    : plans.ofTasks(tasks, call.actor());
        } else if (selection.cause().isPresent()) {
            job = requirePlanned(plans.ofCause(selection.cause().get(), filter, span, call.actor()));
        } else if (hasFilter || selection.all().orElse(false)) {
            job = requirePlanned(plans.ofFilter(filter, span, call.actor()));
        } else {
            throw ProblemException.badRequest("all", "error.no-selection");
        }
        return AdminResponse.json(201, JobView.of(find(job), OptionalLong.empty()));
    }

    /** @throws ProblemException 404 if no task matches */
    public static long requirePlanned(OptionalLong job) {
        return job.orElseThrow(() -> ProblemException.notFound("error.no-failed-tasks"));
    }

    /**
     * Plans a retry of these tasks.
     *
     * @throws ProblemException 400 if the ids are missing, invalid or too many
     */
    public long ofTasks(List<String> ids, Actor actor) {
        return plans.ofTasks(Set.copyOf(TasksApi.ids(ids, BulkPlans.TASKS_MAX)), actor);
    }

    /** @throws ProblemException 404 */
    public BulkJob find(long job) {
        BulkJob found = bulk.find(job).orElseThrow(() -> ProblemException.notFound("error.no-job", job));
        // Only a running job's results are recorded in the background.
        return found.state() != BulkJob.State.RUNS && found.progress().sent() > 0 ? bulk.settle(job) : found;
    }

    private AdminResponse job(AdminRequest call) {
        return AdminResponse.ok(JobView.of(find(call.id("id")), OptionalLong.empty()));
    }

    private AdminResponse start(AdminRequest call) {
        BulkJob job = find(call.id("id"));
        OptionalLong approval = start(job, call.body(Begin.class), call.actor());
        return AdminResponse.json(approval.isPresent() ? 202 : 200, JobView.of(find(job.id()), approval));
    }

    /**
     * Starts a planned job or requests its approval.
     *
     * @return the approval that it waits for; empty when it runs
     */
    public OptionalLong start(BulkJob job, Begin request, Actor actor) {
        if (request.count() != job.progress().total()) {
            throw ProblemException.badRequest(
                    "count", "error.wrong-count", job.progress().total(), request.count());
        }
        int pace = request.pace().orElse(0);
        if (request.pace().isPresent() && (pace < 1 || pace > RATE_MAX)) {
            throw ProblemException.badRequest("pace", "error.out-of-range", RATE_MAX, pace);
        }
        BulkJob.Plan plan = new BulkJob.Plan(
                actor.name(),
                TasksApi.reason(request.reason()),
                pace,
                request.canary().orElse(true));
        boolean needsApproval = needsApproval(job);
        if (!bulk.start(job.id(), plan, needsApproval, actor)) {
            throw notAllowed(find(job.id()));
        }
        if (!needsApproval) {
            return OptionalLong.empty();
        }
        int total = job.progress().total();
        Sentence effect = (pace == 0
                        ? Sentence.of(plan.hasCanary() ? "effect.bulk-unpaced-canary" : "effect.bulk-unpaced", total)
                        : Sentence.of(plan.hasCanary() ? "effect.bulk-canary" : "effect.bulk", total, pace))
                .append(job.cause());
        return OptionalLong.of(approvals.request(new StartJob(job.id(), effect), actor, plan.reason()));
    }

    public boolean needsApproval(BulkJob job) {
        return approvals.isRequired()
                && (job.resendsDelivered() || job.progress().total() > BulkStore.APPROVAL_THRESHOLD);
    }

    private AdminRoute transitionRoute(String verb, String summary, BulkJob.State to) {
        return AdminRoute.post(
                        "/api/v1/jobs/{id}/" + verb,
                        Permission.OPERATE,
                        summary,
                        call -> AdminResponse.ok(
                                JobView.of(transition(call.id("id"), to, call.actor()), OptionalLong.empty())))
                .responseType(JobView.class);
    }

    /**
     * Pauses, resumes or stops a job.
     *
     * @throws ProblemException 409 if its state does not allow that
     */
    public BulkJob transition(long id, BulkJob.State to, Actor actor) {
        BulkJob job = find(id);
        Sentence note = to == BulkJob.State.STOPPED ? Sentence.of("note.stopped-by-hand") : Sentence.EMPTY;
        // Only a running job can be paused, only a paused one resumed, and either can be stopped.
        boolean isMoved = (to != BulkJob.State.RUNS && bulk.move(id, BulkJob.State.RUNS, to, actor, note))
                || (to != BulkJob.State.PAUSED && bulk.move(id, BulkJob.State.PAUSED, to, actor, note));
        if (!isMoved) {
            throw notAllowed(job);
        }
        return find(id);
    }

    private static ProblemException notAllowed(BulkJob job) {
        return ProblemException.conflict(
                "error.job-state", job.id(), job.state().name().toLowerCase(Locale.ROOT));
    }
}
