package tallygate.gateway.admin.api;

import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Page;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.RequestAge;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.start.SagaStarter;
import tallygate.gateway.saga.store.SagaAdminStore;
import tallygate.gateway.saga.store.StartResult;

/**
 * Starts and inspects sagas, and takes operators' decisions on them. A <em>dead letter</em> is a request to a
 * participant that ran out of retries, a <em>held</em> saga waits for an operator, and the <em>pivot</em> is the step
 * that cannot be undone.
 */
public final class SagasApi {
    private static final Parameter<SagaStatus> STATUS = Parameter.of(
            "status",
            ValueType.oneOf(List.of(SagaStatus.values()), SagasApi::statusName),
            "created, running, completed, compensating, compensated, compensation-failed");
    private static final Parameter<String> ORDER = Parameter.text("bizId", "order number, exactly");

    /**
     * A start request that is older than this starts no saga. By then the caller has timed out, and another node may
     * have refused its repeat.
     */
    private static final Duration START_WAIT_MAX = Duration.ofSeconds(30);

    private final SagaAdminStore sagaAdmin;
    private final ApprovalStore approvals;
    private final Starter starter;

    /** Starts a saga. */
    @FunctionalInterface
    public interface Starter {
        /**
         * @param key the idempotency key
         * @throws IllegalArgumentException when no saga has this name
         */
        StartResult begin(String type, String key, String bizId, JsonValue payload, BooleanSupplier isStale);
    }

    public SagasApi(SagaAdminStore sagaAdmin, ApprovalStore approvals, Starter starter) {
        this.approvals = approvals;
        this.sagaAdmin = sagaAdmin;
        this.starter = starter;
    }

    /**
     * A saga to start.
     *
     * @param key the same for every retry of the caller
     * @param payload the input of the steps: any JSON value, or a string that holds JSON
     */
    public record Start(String saga, String key, String bizId, Optional<TokenBuffer> payload) {}

    /**
     * @param reason 1..1000 characters, kept in the audit log
     * @param checked only for an operator who compensates a held saga: its updatedAt, to confirm that the pivot has not
     *     taken effect
     */
    public record Why(String reason, Optional<String> checked) {}

    /** The result of a start or an operator's decision. */
    public record Answer(String saga, String outcome) {}

    /**
     * The API representation of a saga.
     *
     * @param isFinal if false, its effects may still be compensated and must not be reported
     */
    public record View(
            String number,
            String sagaId,
            String type,
            int version,
            String bizId,
            String status,
            int step,
            boolean isHeld,
            boolean isFinal,
            Sentence error,
            Instant createdAt,
            Instant updatedAt,
            Optional<Instant> waitsUntil) {
        static View of(SagaAdminStore.Row row) {
            return new View(
                    Long.toString(row.row()),
                    row.id().value(),
                    row.type(),
                    row.version(),
                    row.bizId(),
                    statusName(row.status()),
                    row.step(),
                    row.isHeld(),
                    row.isFinal(),
                    row.error(),
                    row.createdAt(),
                    row.updatedAt(),
                    row.waitsUntil());
        }
    }

    /** A saga with its timeline. */
    public record Story(View saga, List<SagaAdminStore.Line> timeline) {}

    private static String statusName(SagaStatus status) {
        return status.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/sagas", Permission.READ, "sagas.list", this::list)
                        .query(STATUS, ORDER)
                        .pages(View.class, Parameter.AFTER_ID),
                AdminRoute.post("/api/v1/sagas", Permission.OPERATE, "sagas.start", this::start)
                        .forShop()
                        .body(Start.class)
                        .responseType(Answer.class),
                AdminRoute.get("/api/v1/sagas/{sagaId}", Permission.READ, "sagas.get", this::show)
                        .forShop()
                        .responseType(Story.class),
                decisionRoute("/api/v1/sagas/{sagaId}/compensate", "sagas.compensate", this::compensate)
                        .forShop(),
                decisionRoute("/api/v1/sagas/{sagaId}/settle", "sagas.settle", this::settle)
                        .requiringConfirmation(),
                decisionRoute("/api/v1/sagas/{sagaId}/retry", "sagas.retry", this::retrySaga),
                decisionRoute("/api/v1/sagas/{sagaId}/rerun", "sagas.rerun", this::rerun),
                decisionRoute("/api/v1/sagas/{sagaId}/accept-rollback", "sagas.accept-rollback", this::acceptRollback),
                AdminRoute.get("/api/v1/saga-dead-letters", Permission.READ, "sagas.dead-letters", this::deadLetters)
                        .query(Parameter.LIMIT)
                        .responseType(Letters.class),
                decisionRoute("/api/v1/saga-requests/{requestId}/retry", "sagas.retry-request", this::retry),
                decisionRoute("/api/v1/saga-requests/{requestId}/skip", "sagas.skip-request", this::skip));
    }

    private static AdminRoute decisionRoute(String pattern, String summary, AdminRoute.Action action) {
        return AdminRoute.post(pattern, Permission.OPERATE, summary, action)
                .body(Why.class)
                .responseType(Answer.class);
    }

    private AdminResponse list(AdminRequest call) {
        int limit = call.limit();
        long before = call.get(Parameter.AFTER_ID).orElse(0L);
        List<View> found = sagaAdmin.list(call.get(STATUS), call.get(ORDER), before, limit + 1).stream()
                .map(View::of)
                .toList();
        return AdminResponse.ok(Page.of(found, limit, View::number));
    }

    private AdminResponse show(AdminRequest call) {
        SagaId id = saga(call);
        SagaAdminStore.Row row = sagaAdmin.find(id).orElseThrow(() -> ProblemException.notFound("error.no-saga", id));
        // A step's response may repeat the payload, which the role shop must not see.
        boolean showsResponses = call.caller().may(Permission.READ);
        return AdminResponse.ok(new Story(
                View.of(row),
                sagaAdmin.timeline(id).stream()
                        .map(line -> showsResponses ? line : line.withoutResponse())
                        .toList()));
    }

    private static SagaId saga(AdminRequest call) {
        try {
            return new SagaId(call.path("sagaId"));
        } catch (IllegalArgumentException e) {
            throw ProblemException.notFound("error.saga-not-found");
        }
    }

    private AdminResponse start(AdminRequest call) {
        Start start = call.body(Start.class);
        String key = text(start.key());
        String type = text(start.saga());
        if (key.isEmpty() || key.length() > 255) {
            throw ProblemException.badRequest("key", "error.key-length", key.length());
        }
        try {
            JsonValue payload = payload(start);
            return switch (starter.begin(type, key, text(start.bizId()), payload, RequestAge.exceeds(START_WAIT_MAX))) {
                case StartResult.Fresh fresh ->
                    AdminResponse.ok(new Answer(fresh.saga().id().value(), "started"));
                case StartResult.Known(SagaId id, SagaStatus status) -> {
                    if (!sagaAdmin.wasStartedWith(id, text(start.bizId()), payload)) {
                        throw ProblemException.conflict("error.saga-key-reused", id);
                    }
                    yield AdminResponse.ok(new Answer(id.value(), statusName(status)));
                }
                case StartResult.Busy(SagaId holder) -> throw ProblemException.conflict("error.saga-running", holder);
                case StartResult.Expired _ ->
                    throw new ProblemException(
                            503, "stale-request", Sentence.of("error.stale-start", START_WAIT_MAX.toSeconds()));
            };
        } catch (SagaStarter.IncompleteException e) {
            String part = String.valueOf(e.getMessage());
            throw ProblemException.badRequest(part.startsWith("/") ? "payload" : part, "error.saga-incomplete", part);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("saga", "error.unknown-saga", type);
        } catch (UnreadableException e) {
            throw ProblemException.badRequest("payload", "error.not-json");
        }
    }

    private static JsonValue payload(Start start) throws UnreadableException {
        if (start.payload().isEmpty()) {
            return new JsonValue.Nothing();
        }
        JsonValue value = JsonReader.read(ShopApi.bytes(start.payload().get()));
        if (value instanceof JsonValue.Text(String json)) {
            return json.isEmpty() ? new JsonValue.Nothing() : JsonReader.read(json);
        }
        return value;
    }

    /** A field that the caller left out is empty. */
    private static String text(@Nullable String value) {
        return value == null ? "" : value;
    }

    /** Open ones first. */
    public record Letters(List<SagaAdminStore.Letter> items) {}

    private AdminResponse deadLetters(AdminRequest call) {
        return AdminResponse.ok(new Letters(sagaAdmin.deadLetters(false, call.limit())));
    }

    /**
     * Rolls a saga back. If the pivot of a held saga may have taken effect, this responds 409 until an operator has
     * checked with the participant and sends the saga's current update time in the body's field "checked".
     */
    private AdminResponse compensate(AdminRequest call) {
        SagaId id = saga(call);
        Why body = call.body(Why.class);
        String reason = TasksApi.reason(body.reason());
        boolean isChecked = call.caller().may(Permission.OPERATE)
                && body.checked()
                        .flatMap(seen -> sagaAdmin.find(id).filter(row -> row.isUnchangedSince(seen)))
                        .isPresent();
        SagaAdminStore.ActionResult result = isChecked
                ? sagaAdmin.compensateAfterCheck(id, call.actor(), reason)
                : sagaAdmin.compensate(id, call.actor(), reason);
        // An earlier, interrupted call with this idempotency key may have begun the rollback. That is a success.
        boolean isCancelled = call.isRepeat()
                && sagaAdmin
                        .find(id)
                        .filter(row -> row.status() == SagaStatus.COMPENSATING
                                || row.status().isRolledBack())
                        .isPresent();
        if (result == SagaAdminStore.ActionResult.STALE
                && !isCancelled
                && sagaAdmin.find(id).filter(SagaAdminStore.Row::isHeld).isPresent()) {
            throw ProblemException.conflict("error.saga-needs-check", id.value());
        }
        return toResponse(id.value(), isCancelled ? SagaAdminStore.ActionResult.MADE : result);
    }

    private AdminResponse retrySaga(AdminRequest call) {
        return toResponse(saga(call).value(), sagaAdmin.retryDeadLetters(saga(call), call.actor(), reason(call)));
    }

    private AdminResponse rerun(AdminRequest call) {
        SagaId id = saga(call);
        SagaAdminStore.ActionResult result = sagaAdmin.rerun(id, call.actor(), reason(call));
        if (result != SagaAdminStore.ActionResult.MADE
                && sagaAdmin.find(id.rerun()).isPresent()) {
            throw ProblemException.conflict(
                    "error.saga-rerun-exists", id.value(), id.rerun().value());
        }
        return result == SagaAdminStore.ActionResult.MADE
                ? AdminResponse.ok(new Answer(id.rerun().value(), "started"))
                : toResponse(id.value(), result);
    }

    private AdminResponse acceptRollback(AdminRequest call) {
        return toResponse(saga(call).value(), sagaAdmin.acceptRollback(saga(call), call.actor(), reason(call)));
    }

    private AdminResponse settle(AdminRequest call) {
        SagaId id = saga(call);
        boolean isSettled = settle(sagaAdmin, approvals, call, id, reason(call)).isEmpty();
        return AdminResponse.ok(
                new Answer(id.value(), isSettled ? "made" : "asked: a second person must agree within a day"));
    }

    /**
     * Requests that the saga be marked as compensated. The same call by a second user approves the request.
     *
     * @return the approval that is now pending; empty if the saga is settled
     */
    public static OptionalLong settle(
            SagaAdminStore sagas, ApprovalStore approvals, AdminRequest call, SagaId id, String reason) {
        SagaAdminStore.Row saga =
                sagas.find(id).orElseThrow(() -> ProblemException.notFound("error.no-object", id.value()));
        if (saga.status() != SagaStatus.COMPENSATION_FAILED) {
            throw ProblemException.conflict("error.wrong-status-of", id.value());
        }
        var action = new OperatorAction.SettleSaga(id.value());
        Optional<Approval> open = approvals.isRequired() ? approvals.findOpen(action) : Optional.empty();
        if (open.isEmpty()) {
            long approval = approvals.request(action, call.actor(), reason);
            return approvals.isRequired() ? OptionalLong.of(approval) : OptionalLong.empty();
        }
        if (open.get().request().by().equals(call.actor().name())) {
            throw ProblemException.conflict("error.own-request");
        }
        if (!ApprovalsApi.decide(approvals, call, open.get().id(), true, reason)) {
            throw ProblemException.conflict("error.approval-outdated");
        }
        return OptionalLong.empty();
    }

    private AdminResponse retry(AdminRequest call) {
        String request = call.path("requestId");
        return toResponse(request, sagaAdmin.retry(request, call.actor(), reason(call)));
    }

    private AdminResponse skip(AdminRequest call) {
        String request = call.path("requestId");
        return toResponse(request, sagaAdmin.skip(request, call.actor(), reason(call)));
    }

    private static String reason(AdminRequest call) {
        return TasksApi.reason(call.body(Why.class).reason());
    }

    private static AdminResponse toResponse(String subject, SagaAdminStore.ActionResult result) {
        return switch (result) {
            case MADE -> AdminResponse.ok(new Answer(subject, "made"));
            case STALE -> throw ProblemException.conflict("error.wrong-status-of", subject);
            case MISSING -> throw ProblemException.notFound("error.no-object", subject);
        };
    }
}
