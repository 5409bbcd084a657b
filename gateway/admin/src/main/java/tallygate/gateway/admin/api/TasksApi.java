package tallygate.gateway.admin.api;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tallygate.callback.FailedCall;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Page;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.operations.OperatorAction.ReleaseTasks;
import tallygate.gateway.operations.OperatorAction.ResendTask;
import tallygate.gateway.operations.TaskSearch;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskEvent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.ChangeResult;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.admin.TaskQuery;

/**
 * Lists tasks and lets operators retry, resolve, release and resend them, through the API or the console. Each change
 * commits together with its audit entry. The API's {@code settle} means resolve, and {@code force} resend.
 */
public final class TasksApi {
    static final Parameter<String> STATUS = Parameter.of(
            "status",
            ValueType.oneOf(StatusWord.ALL, word -> word),
            "a state; pending includes held, and resolved includes cancelled, rejected and withdrawn; success is"
                    + " delivered, and compensated is resolved");
    static final Parameter<String> ROUTE = Parameter.text("route", "name of a route");
    static final Parameter<String> ENDPOINT = Parameter.text("endpoint", "name of an endpoint");
    private static final Parameter<String> ORDER = Parameter.text("bizId", "order number, exactly");
    private static final Parameter<String> EVENT = Parameter.text("eventId", "event id, exactly");

    private static final Parameter<Boolean> SHOP_LACKS_IT = Parameter.flag(
            "shopLacksIt",
            "true to deliver a task that was declared booked by hand, although the shop lacks its money");
    static final Parameter<TaskId> AFTER =
            Parameter.after(Parameter.AFTER_ID.type().map(TaskId::new));

    /** @param executed true if approvals are switched off, so that the request took effect at once */
    public record Asked(long approval, boolean executed) {}

    private final AdminStore store;
    private final ApprovalStore approvals;
    private final OperationsStore operations;

    public TasksApi(AdminStore store, ApprovalStore approvals, OperationsStore operations) {
        this.store = store;
        this.approvals = approvals;
        this.operations = operations;
    }

    /** The response to any action that is subject to approval: 202 if it waits, or 200 if it has been executed. */
    static AdminResponse requested(ApprovalStore approvals, long approval) {
        return AdminResponse.json(approvals.isRequired() ? 202 : 200, new Asked(approval, !approvals.isRequired()));
    }

    public boolean requiresApproval() {
        return approvals.isRequired();
    }

    /**
     * An HTTP attempt that did not succeed.
     *
     * @param attempt its number in the timeline
     * @param status absent if there was no response
     * @param body the first 4 KB of the response, masked
     */
    public record AttemptView(
            int attempt, String url, Optional<Integer> status, long durationMillis, String body, boolean truncated) {
        static AttemptView of(Lease lease, FailedCall call) {
            return new AttemptView(
                    lease.epoch(),
                    call.url(),
                    Optional.of(call.status()).filter(status -> status != 0),
                    call.durationMillis(),
                    call.body(),
                    call.isTruncated());
        }
    }

    /** Newest first; the read is audited. */
    public List<AttemptView> attempts(TaskId task, Actor actor) {
        return operations.readResponses(task, actor).entrySet().stream()
                .map(entry -> AttemptView.of(entry.getKey(), entry.getValue()))
                .toList();
    }

    /**
     * The reason for a manual change.
     *
     * @param reason 1..1000 characters, kept in the audit log
     */
    public record Why(String reason) {}

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/tasks", Permission.READ, "tasks.list", this::list)
                        .query(STATUS.as(Parameter.Use.REPEATED))
                        .query(ROUTE, ENDPOINT, ORDER, EVENT, ReceivedRange.FROM, ReceivedRange.TO)
                        .pages(TaskView.class, AFTER),
                AdminRoute.get("/api/v1/tasks/{id}", Permission.READ, "tasks.get", this::show)
                        .responseType(TaskView.class),
                AdminRoute.get(
                                "/api/v1/tasks/{id}/attempts",
                                Permission.PAYLOAD,
                                "tasks.attempts",
                                call -> AdminResponse.list(attempts(find(call).id(), call.actor())))
                        .lists(AttemptView.class),
                AdminRoute.post("/api/v1/tasks/{id}/retry", Permission.OPERATE, "tasks.retry", this::retry)
                        .body(Why.class)
                        .responseType(TaskView.class),
                AdminRoute.post("/api/v1/tasks/{id}/settle", Permission.OPERATE, "tasks.resolve", this::settle)
                        .body(Why.class)
                        .responseType(TaskView.class),
                AdminRoute.post("/api/v1/tasks/{id}/force", Permission.OPERATE, "tasks.resend", this::force)
                        .query(SHOP_LACKS_IT)
                        .body(Why.class)
                        .responseType(Asked.class)
                        .requiringConfirmation(),
                AdminRoute.post("/api/v1/tasks/{id}/release", Permission.OPERATE, "tasks.release", this::release)
                        .body(Why.class)
                        .responseType(TaskView.class),
                AdminRoute.post(
                                "/api/v1/tasks/{id}/shop-has-it",
                                Permission.OPERATE,
                                "tasks.shop-has-it",
                                call -> AdminResponse.ok(
                                        TaskView.of(shopHasIt(find(call), call.actor(), reason(call)))))
                        .body(Why.class)
                        .responseType(TaskView.class));
    }

    private AdminResponse list(AdminRequest call) {
        int limit = call.limit();
        TaskSearch.Span span = ReceivedRange.of(call.get(ReceivedRange.FROM), call.get(ReceivedRange.TO));
        List<StatusWord> wanted = call.all(STATUS).stream().map(StatusWord::of).toList();
        TaskQuery query = new TaskQuery(
                wanted.stream().map(StatusWord::status).collect(Collectors.toSet()),
                call.get(ROUTE),
                call.get(ENDPOINT),
                call.get(ORDER),
                call.get(EVENT),
                call.get(AFTER),
                span.from(),
                span.to(),
                limit + 1);
        AdminStore.ScanResult found = JustStored.afterBooking(() -> store.scan(query), AdminStore.ScanResult::tasks);
        Page<TaskRow> page = found.tasks().size() > limit || found.end().isEmpty()
                ? Page.of(found.tasks(), limit, task -> task.id().toString())
                : new Page<>(found.tasks(), found.end().map(TaskId::toString));
        // Several states share one stored status.
        return AdminResponse.ok(new Page<>(
                page.items().stream()
                        .filter(task -> wanted.isEmpty() || wanted.stream().anyMatch(word -> word.selects(task)))
                        .map(TaskView::of)
                        .toList(),
                page.next()));
    }

    private AdminResponse show(AdminRequest call) {
        TaskRow task = JustStored.afterBooking(() -> find(call), List::of);
        return AdminResponse.ok(TaskView.of(task, store.copies(task.id()), OptionalLong.empty()));
    }

    private TaskRow find(AdminRequest call) {
        return store.find(new TaskId(call.id("id")))
                .orElseThrow(() -> ProblemException.notFound("error.no-task", call.path("id")));
    }

    private AdminResponse retry(AdminRequest call) {
        return change(call, TaskStatus.PENDING);
    }

    private AdminResponse settle(AdminRequest call) {
        return change(call, TaskStatus.COMPENSATED);
    }

    private AdminResponse change(AdminRequest call, TaskStatus to) {
        return AdminResponse.ok(TaskView.of(transition(find(call), to, call.actor(), reason(call))));
    }

    private AdminResponse release(AdminRequest call) {
        return switch (release(find(call), call.actor(), reason(call))) {
            case Released.Now(TaskRow after) -> AdminResponse.ok(TaskView.of(after));
            case Released.Asked(TaskRow now, long approval) ->
                AdminResponse.json(202, TaskView.of(now, Optional.empty(), OptionalLong.of(approval)));
        };
    }

    private AdminResponse force(AdminRequest call) {
        return requested(approvals, requestResend(find(call), call.is(SHOP_LACKS_IT), call.actor(), reason(call)));
    }

    /**
     * Retries a task ({@code PENDING}) or ends it by hand ({@code COMPENSATED}). A retry makes a failed task pending
     * again, and one that waits for its next attempt due now. A failed or pending task can be ended.
     *
     * @throws ProblemException 409 when the state does not allow it
     */
    public TaskRow transition(TaskRow seen, TaskStatus to, Actor actor, String reason) {
        if (seen.status() == TaskStatus.PENDING
                && to == TaskStatus.PENDING
                && operations.skipBackoff(seen.id(), actor, reason)) {
            return store.find(seen.id()).orElse(seen);
        }
        TaskEvent action = to == TaskStatus.PENDING ? TaskEvent.RETRY : TaskEvent.RESOLVE;
        if (!action.appliesTo(seen.state()) || seen.status() == to) {
            throw ProblemException.conflict("error.invalid-transition", seen.id(), seen.status(), to);
        }
        // Money that arrived under a revoked key may be forged, so it must be released or voided first.
        if (!seen.allows(action)) {
            throw ProblemException.conflict("error.verdict-first", seen.id());
        }
        return reported(store.change(new StateChange(seen.id(), seen.status(), to, actor, reason)));
    }

    public sealed interface Released {
        /** Due at once. */
        record Now(TaskRow after) implements Released {}

        /** The endpoint's key was revoked, so the release needs approval. */
        record Asked(TaskRow now, long approval) implements Released {}
    }

    /** Makes a held task due now. A task that arrived under a revoked key, held or not, needs an approval. */
    public Released release(TaskRow seen, Actor actor, String reason) {
        ChangeResult changed = store.release(seen.id(), actor, reason);
        if (!(changed instanceof ChangeResult.NeedsApproval(TaskRow now))) {
            return new Released.Now(reported(changed));
        }
        long approval = approvals.request(new ReleaseTasks(List.of(now)), actor, reason);
        return approvals.isRequired()
                ? new Released.Asked(now, approval)
                : new Released.Now(store.find(now.id()).orElse(now));
    }

    /**
     * Books a recovered payment without sending it, because the operator has seen it in the shop. Applies only to a
     * task that is held because its route forwards original webhooks, and this one was lost.
     */
    public TaskRow shopHasIt(TaskRow seen, Actor actor, String reason) {
        if (!seen.isCopyHeldForShop()) {
            throw ProblemException.conflict("error.no-held-copy", seen.id());
        }
        return reported(store.releaseUnsent(seen.id(), actor, Sentence.verbatim(reason)));
    }

    /** Requests approval to resend a delivered task, or to deliver one that was declared booked by hand. */
    public long requestResend(TaskRow seen, boolean shopLacksIt, Actor actor, String reason) {
        OperatorAction action = resendOf(seen)
                .orElseThrow(() -> ProblemException.conflict("error.not-delivered", seen.id(), seen.status()));
        if (action instanceof OperatorAction.TakeBack && !shopLacksIt) {
            throw ProblemException.conflict("error.take-back-unconfirmed", seen.id());
        }
        return approvals.request(action, actor, reason);
    }

    /** Whether {@link #requestResend} would succeed. */
    public boolean canResend(TaskRow seen) {
        return resendOf(seen).filter(approvals::accepts).isPresent();
    }

    private static Optional<OperatorAction> resendOf(TaskRow seen) {
        String version = TaskView.of(seen).version();
        if (seen.allows(TaskEvent.TAKE_BACK)
                && !seen.payment().ledger().effect().isEmpty()) {
            return Optional.of(new OperatorAction.TakeBack(seen.id(), version));
        }
        return Optional.<OperatorAction>of(new ResendTask(seen.id(), version))
                .filter(_ -> seen.allows(TaskEvent.RESEND));
    }

    static String reason(AdminRequest call) {
        return reason(call.body(Why.class).reason());
    }

    static String reason(@Nullable String given) {
        return OperatorAction.checkedReason(given);
    }

    private static TaskRow reported(ChangeResult changed) {
        return switch (changed) {
            case ChangeResult.Made(TaskRow after) -> after;
            case ChangeResult.Stale(TaskRow now) ->
                throw ProblemException.conflict(
                        "error.task-status-changed",
                        now.id(),
                        TaskRow.stateLine(now.status(), now.retryCount(), now.waitReason()));
            case ChangeResult.ProbePending(TaskRow now) ->
                throw new ProblemException(409, "outcome-asked", Sentence.of("error.outcome-asked", now.id()));
            case ChangeResult.Emptied(TaskRow now) ->
                throw new ProblemException(409, "content-emptied", Sentence.of("error.content-emptied", now.id()));
            case ChangeResult.NeedsApproval(TaskRow now) ->
                throw new IllegalStateException("task " + now.id() + " needs approval to be released");
            case ChangeResult.Missing() -> throw ProblemException.notFound("error.task-gone");
        };
    }

    /**
     * The distinct ids of a selection, oldest first.
     *
     * @throws ProblemException 400 if the ids are missing, invalid or too many
     */
    static List<TaskId> ids(List<String> texts, int max) {
        Supplier<ProblemException> invalid = () -> ProblemException.badRequest("tasks", "error.task-ids", max);
        List<TaskId> ids = texts.stream()
                .map(text -> Optional.ofNullable(text).flatMap(TaskId::parse).orElseThrow(invalid))
                .distinct()
                .sorted()
                .toList();
        if (ids.isEmpty() || ids.size() > max) {
            throw invalid.get();
        }
        return ids;
    }
}
