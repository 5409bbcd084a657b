package tallygate.gateway.admin.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;
import tallygate.callback.handler.LateResults.Settlement;
import tallygate.callback.handler.ReportedResults;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Problem;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.operations.ShopStore;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.SubmittedTask;
import tallygate.gateway.task.intake.TaskSubmissionService;
import tallygate.gateway.task.work.ArrivalStore;
import tallygate.signature.LetterCase;

/**
 * The API that the merchant's own services call. They submit tasks of their own, report the result of a delivery that
 * they finish asynchronously, and signal the <em>arrival</em> of an order: it now exists in the shop, so the deliveries
 * that the shop had called too early become due. {@link ShopRole} limits what a token with only the permission
 * {@code shop} may do here.
 */
public final class ShopApi {
    private static final int ERROR_MAX = 500;

    private final TaskSubmissionService tasks;
    private final ReportedResults results;
    private final ArrivalStore arrivals;
    private final ShopStore store;
    private final ShopRole shopRole;

    public ShopApi(
            TaskSubmissionService tasks,
            ReportedResults results,
            ArrivalStore arrivals,
            ShopStore store,
            ShopRole shopRole) {
        this.store = store;
        this.shopRole = shopRole;
        this.tasks = tasks;
        this.results = results;
        this.arrivals = arrivals;
    }

    /**
     * A task submitted by the shop. Idempotent on source and event id.
     *
     * @param source scope of the event id, default {@code shop}
     * @param payload any JSON; numbers keep every digit
     * @param delaySeconds before the first attempt, default 0
     */
    public record NewTask(
            String route,
            String eventId,
            Optional<String> source,
            Optional<String> eventType,
            Optional<String> bizType,
            Optional<String> bizId,
            OptionalLong amountMinor,
            Optional<String> currency,
            Optional<TokenBuffer> payload,
            OptionalLong delaySeconds) {}

    /** @param isNew false when the event id was known with the same content */
    public record Stored(String taskId, boolean isNew) {}

    /**
     * The result of a task that is accepted, published or in flight.
     *
     * @param outcome done, failed (permanently), retry or early
     * @param error why, at most 500 characters are kept
     */
    public record Result(String outcome, Optional<String> error, OptionalLong retryAfterSeconds) {}

    /**
     * A task's result, reported by its receiver. The token authorises this call only.
     *
     * @param resultToken as it came with the delivery, in the header tallygate-result-token
     * @param result done, retry, unknown, early or permanent
     * @param retryAfterSeconds with retry and early
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record TokenResult(
            String taskId, String resultToken, String result, Optional<String> error, OptionalLong retryAfterSeconds) {}

    /** @param route empty for all routes */
    public record Arrival(String bizId, Optional<String> route) {}

    /** @param tasks how many were made due, or notified while in flight */
    public record Woken(int tasks) {}

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.post("/api/v1/tasks", Permission.OPERATE, "tasks.submit", this::submit)
                        .forShop()
                        .body(NewTask.class)
                        .responseType(Stored.class),
                AdminRoute.post("/api/v1/tasks/{id}/result", Permission.OPERATE, "tasks.result", this::result)
                        .forShop()
                        .body(Result.class),
                AdminRoute.open("POST", "/api/v1/results", "tasks.result-by-token", this::resultByToken)
                        .forShop()
                        .body(TokenResult.class),
                AdminRoute.post("/api/v1/arrivals", Permission.OPERATE, "orders.arrival", this::signalArrival)
                        .forShop()
                        .body(Arrival.class)
                        .responseType(Woken.class));
    }

    private AdminResponse submit(AdminRequest call) {
        NewTask wanted = call.body(NewTask.class);
        String source = wanted.source().orElse(SubmittedTask.SHOP);
        String eventId = Optional.ofNullable(wanted.eventId()).orElse("");
        SubmittedTask task = new SubmittedTask(
                hasShopRole(call) ? shopRole.source(source, eventId) : source,
                Optional.ofNullable(wanted.route()).orElse(""),
                eventId,
                wanted.eventType().orElse(""),
                wanted.bizType().orElse(""),
                wanted.bizId().orElse(""),
                wanted.amountMinor(),
                wanted.currency().orElse(""),
                wanted.payload().map(ShopApi::bytes).orElse(new byte[0]),
                delay(wanted.delaySeconds()));
        return switch (tasks.submit(task)) {
            case TaskSubmissionService.Result.Stored(TaskId id) ->
                AdminResponse.json(201, new Stored(id.toString(), true));
            case TaskSubmissionService.Result.Known(TaskId id) -> AdminResponse.ok(new Stored(id.toString(), false));
            case TaskSubmissionService.Result.Conflict(TaskId id) ->
                throw new ProblemException(Problem.of(
                        409,
                        "event-conflict",
                        "Conflicting event",
                        "Event id " + truncate(task.eventId()) + " is task " + id
                                + " with other content; this one is kept as a" + " conflict and not run."));
            case TaskSubmissionService.Result.Refused(List<SubmittedTask.Problem> problems) ->
                throw new ProblemException(Problem.of(
                        422,
                        "task-refused",
                        "Invalid task",
                        problems.stream().map(SubmittedTask.Problem::toString).collect(Collectors.joining("; "))));
        };
    }

    /**
     * True for a token with only the permission {@code SHOP}. The management token has that permission too, so this
     * tests for the lack of {@code OPERATE}.
     */
    private static boolean hasShopRole(AdminRequest call) {
        return !call.caller().may(Permission.OPERATE);
    }

    /** An overflowing delay is rejected like any other that is out of range. */
    private static Duration delay(OptionalLong seconds) {
        return Duration.ofSeconds(Math.clamp(seconds.orElse(0), -1L, (long) Integer.MAX_VALUE));
    }

    /** Preserves every digit of numbers. */
    static byte[] bytes(TokenBuffer payload) {
        try {
            return PlainJson.MAPPER.writeValueAsBytes(payload);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
    }

    /**
     * Audits and applies the result that the shop reports for a task. Responds 409 if the task has already ended,
     * unless the call repeats an interrupted one that reported the same result.
     */
    private AdminResponse result(AdminRequest call) {
        Result reported = call.body(Result.class);
        long id = call.id("id");
        Outcome outcome = outcome(reported);
        String word = LetterCase.lower(reported.outcome());
        // For a failed or manually ended task, only a late "done" is passed on, and only if the task was sent.
        Optional<ShopStore.Unfinished> task = store.unfinished(id)
                .filter(found -> !found.isGivenUp() || (found.wasSent() && outcome instanceof Outcome.Done));
        Settlement taken = Settlement.NOT_OURS;
        if (task.isPresent()) {
            if (hasShopRole(call)) {
                shopRole.requireMayReport(task.get(), outcome);
            }
            if (!task.get().isGivenUp() || !store.hasReported(id, call.actor(), word)) {
                store.recordResult(id, task.get().wasSent(), call.actor(), word);
            }
            taken = results.settle(id, outcome);
        }
        return taken == Settlement.NOT_OURS && call.isRepeat() && store.hasReported(id, call.actor(), word)
                ? AdminResponse.none()
                : toResponse("Task " + id, taken);
    }

    private AdminResponse resultByToken(AdminRequest call) {
        return switch (results.take(call.request().body())) {
            case ReportedResults.Told.Known(Settlement taken) ->
                taken == Settlement.NOT_OURS && call.isRepeat() ? AdminResponse.none() : toResponse("The task", taken);
            case ReportedResults.Told.Refused() -> throw ProblemException.forbidden("error.result-token");
            case ReportedResults.Told.Unreadable(String why) ->
                throw ProblemException.badRequest("body", "error.invalid-name", why);
        };
    }

    private static AdminResponse toResponse(String task, Settlement taken) {
        return switch (taken) {
            case APPLIED -> AdminResponse.none();
            case NOT_OURS -> throw ProblemException.conflict("error.result-too-late", task);
            case SUPERSEDED -> throw ProblemException.conflict("error.result-superseded", task);
            case AGAIN_LATER -> throw againLater();
        };
    }

    static ProblemException againLater() {
        return new ProblemException(Problem.of(
                503, "again-later", "Temporarily unavailable", "The result cannot be stored now; send it again."));
    }

    private static Outcome outcome(Result reported) {
        Sentence error =
                reported.error().map(text -> ShopReason.of(truncate(text))).orElse(Sentence.of("outcome.no-reason"));
        Optional<Duration> after = reported.retryAfterSeconds().isPresent()
                ? Optional.of(delay(reported.retryAfterSeconds())).filter(Duration::isPositive)
                : Optional.empty();
        return switch (LetterCase.lower(Optional.ofNullable(reported.outcome()).orElse(""))) {
            case "done" -> new Outcome.Done("reported by the shop");
            case "failed" -> new Outcome.Permanent(error);
            case "retry" -> new Outcome.Retry(error, after);
            case "early" -> Outcome.Park.early(error, after.orElse(Duration.ZERO));
            default -> throw ProblemException.badRequest("outcome", "error.invalid-outcome");
        };
    }

    private AdminResponse signalArrival(AdminRequest call) {
        Arrival arrival = call.body(Arrival.class);
        String bizId = Optional.ofNullable(arrival.bizId()).orElse("");
        if (bizId.isEmpty()) {
            throw ProblemException.badRequest("bizId", "error.required");
        }
        return AdminResponse.ok(new Woken(arrivals.arrived(bizId, arrival.route())));
    }

    private static String truncate(String text) {
        return text.length() <= ERROR_MAX ? text : text.substring(0, ERROR_MAX);
    }
}
