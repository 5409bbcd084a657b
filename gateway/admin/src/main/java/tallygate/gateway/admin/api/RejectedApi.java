package tallygate.gateway.admin.api;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Input;
import tallygate.gateway.admin.web.Page;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ingest.RejectedPayments;
import tallygate.gateway.ingest.ReverificationResult;
import tallygate.gateway.ingest.keys.KeyService;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.intake.RejectedRequest;
import tallygate.signature.Reason;

/**
 * Lists and diagnoses webhooks that failed verification, and verifies them again with the current keys, for example
 * after a wrong secret was corrected. A request that passes now is <em>taken</em>: its events are stored as tasks. It
 * also lists the payments that rejected requests state, until they are stored or dismissed.
 */
public final class RejectedApi {
    public static final Sentence RAISE_TOLERANCE = Sentence.of("text.raise-tolerance");

    private static final int LIMIT_MAX = 1_000;

    private final KeyService keyService;
    private final AdminStore auditLog;
    private final RejectedPayments payments;

    public RejectedApi(KeyService keyService, AdminStore auditLog, RejectedPayments payments) {
        this.payments = payments;
        this.auditLog = auditLog;
        this.keyService = keyService;
    }

    /**
     * A rejected request without its payload.
     *
     * @param result of re-verification; may be empty
     * @param isIntact it still matches its stored digest
     */
    public record RejectedView(
            String id,
            String endpoint,
            String provider,
            String reason,
            String detail,
            Instant arrivedAt,
            Instant keepUntil,
            String remoteAddress,
            int bodyBytes,
            String result,
            boolean isIntact) {
        static RejectedView of(RejectedRequest stored) {
            return new RejectedView(
                    Long.toString(stored.id()),
                    stored.rejection().endpoint(),
                    stored.rejection().provider(),
                    stored.rejection().reason().code(),
                    stored.rejection().detail(),
                    stored.rejection().arrivedAt(),
                    stored.keepUntil(),
                    stored.rejection().request().remoteAddress(),
                    stored.rejection().request().body().length,
                    stored.result(),
                    stored.isIntact());
        }
    }

    /** @param verdict with the current keys, in the format of {@code tallygate verify --json} */
    public record Explained(
            RejectedView request, @JsonRawValue String verdict) {}

    /**
     * The result of a re-verification.
     *
     * @param outcome {@code taken}, {@code taken-before}, {@code refused}, {@code not-stored}, {@code impossible}
     * @param tasks the tasks of its events
     * @param detail why it was not accepted
     * @param advice what would accept it; may be empty
     */
    public record VerifiedView(String id, String outcome, List<String> tasks, String detail, String advice) {
        private VerifiedView(String id, String outcome, List<String> tasks, String detail) {
            this(id, outcome, tasks, detail, "");
        }

        static VerifiedView of(long id, ReverificationResult verified) {
            String number = Long.toString(id);
            return switch (verified) {
                case ReverificationResult.Taken(var tasks) ->
                    new VerifiedView(
                            number,
                            "taken",
                            tasks.stream().map(TaskId::toString).toList(),
                            "");
                case ReverificationResult.TakenBefore(var result) ->
                    new VerifiedView(number, "taken-before", List.of(), result);
                case ReverificationResult.Refused(var reason, var detail) ->
                    new VerifiedView(
                            number,
                            "refused",
                            List.of(),
                            reason.code() + ": " + detail,
                            verified.needsTolerance() ? RAISE_TOLERANCE.english() : "");
                case ReverificationResult.NotStored(var why) -> new VerifiedView(number, "not-stored", List.of(), why);
                case ReverificationResult.Impossible(var why) -> new VerifiedView(number, "impossible", List.of(), why);
            };
        }
    }

    /**
     * Selects requests to re-verify.
     *
     * @param reason a rejection code; absent for all
     * @param limit 1..1000, newest first
     */
    public record Which(
            @Input(Input.Rule.FILTER) String endpoint,
            @Input(Input.Rule.FILTER) Optional<String> reason,
            Optional<Integer> limit) {}

    /**
     * The result of re-verifying an endpoint's requests, and what it could not cover.
     *
     * @param taken how many are now valid
     * @param beyondLimit older stored requests that were not verified
     * @param notKept recent rejections that were only counted, so that they cannot be verified
     */
    public record VerifiedAll(int verified, int taken, long beyondLimit, long notKept, List<VerifiedView> results) {}

    /** A movement as its rejected webhooks state it, unverified. */
    public record MissingPayment(
            String id, Instant arrivedAt, String endpoint, String orderId, OptionalLong deltaMinor, String currency) {}

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/rejected/payments", Permission.READ, "rejected.payments", this::missing)
                        .pages(MissingPayment.class, Parameter.AFTER_ID),
                AdminRoute.post("/api/v1/rejected/{id}/dismiss", Permission.OPERATE, "rejected.dismiss", this::dismiss)
                        .body(TasksApi.Why.class)
                        .responseType(RejectedView.class),
                AdminRoute.get("/api/v1/rejected", Permission.READ, "rejected.list", this::list)
                        .query(TasksApi.ENDPOINT)
                        .pages(RejectedView.class, Parameter.AFTER_ID),
                AdminRoute.get("/api/v1/rejected/{id}", Permission.READ, "rejected.diagnose", this::explain)
                        .responseType(Explained.class),
                AdminRoute.post("/api/v1/rejected/{id}/verify", Permission.OPERATE, "rejected.verify", this::verify)
                        .previewedBy("GET /api/v1/rejected/{id}")
                        .responseType(VerifiedView.class),
                AdminRoute.post("/api/v1/rejected/verify", Permission.OPERATE, "rejected.verify-all", this::verifyAll)
                        .body(Which.class)
                        .responseType(VerifiedAll.class));
    }

    private AdminResponse list(AdminRequest call) {
        int limit = call.limit();
        List<RejectedView> found =
                keyService.rejected().list(call.get(TasksApi.ENDPOINT).orElse(""), call.beforeId(), limit + 1).stream()
                        .map(RejectedView::of)
                        .toList();
        return AdminResponse.ok(Page.of(found, limit, RejectedView::id));
    }

    private AdminResponse missing(AdminRequest call) {
        long before = call.beforeId();
        List<MissingPayment> found = payments.missing().stream()
                .filter(one -> one.request() < before)
                .map(one -> new MissingPayment(
                        Long.toString(one.request()),
                        one.firstAt(),
                        one.endpoint(),
                        one.order(),
                        one.deltaMinor(),
                        one.currency()))
                .toList();
        return AdminResponse.ok(Page.of(found, call.limit(), MissingPayment::id));
    }

    private AdminResponse dismiss(AdminRequest call) {
        long id = call.id("id");
        String reason = TasksApi.reason(call);
        RejectedRequest stored = keyService
                .rejected()
                .find(id)
                .orElseThrow(() -> ProblemException.notFound("error.no-rejected-webhook", id));
        if (!payments.dismiss(id, false, call.actor(), reason)) {
            throw ProblemException.conflict("rejected.not-listed");
        }
        return AdminResponse.ok(RejectedView.of(stored));
    }

    private AdminResponse explain(AdminRequest call) {
        long id = call.id("id");
        RejectedRequest stored = keyService
                .rejected()
                .find(id)
                .orElseThrow(() -> ProblemException.notFound("error.no-rejected-webhook", id));
        return AdminResponse.ok(new Explained(
                RejectedView.of(stored),
                keyService
                        .explain(id)
                        .map(report -> disclosed(report, id, call))
                        .orElse("null")));
    }

    /**
     * Returns the verification report. Its decrypted content counts as a payload, so it is masked and audited for a
     * caller with that permission, and removed for any other.
     */
    private String disclosed(String report, long id, AdminRequest call) {
        ObjectNode verdict;
        try {
            verdict = PlainJson.MAPPER.readValue(report, ObjectNode.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the verification report is not valid JSON", e);
        }
        if (verdict.hasNonNull("decrypted") && call.caller().may(Permission.PAYLOAD)) {
            auditLog.audit(call.actor(), "payload-read", "rejected_callback", Long.toString(id), "");
            verdict.put("decrypted", Masking.text(verdict.path("decrypted").asText()));
        } else {
            verdict.putNull("decrypted");
        }
        return verdict.toString();
    }

    private AdminResponse verify(AdminRequest call) {
        long id = call.id("id");
        try {
            return AdminResponse.ok(
                    VerifiedView.of(id, keyService.reverification().verify(id, call.actor())));
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private AdminResponse verifyAll(AdminRequest call) {
        Which selection = call.body(Which.class);
        String endpoint = Optional.ofNullable(selection.endpoint()).orElse("");
        if (!keyService.endpoints().contains(endpoint)) {
            throw ProblemException.badRequest("endpoint", "error.unknown-endpoint", endpoint);
        }
        int limit = selection.limit().orElse(LIMIT_MAX);
        if (limit < 1 || limit > LIMIT_MAX) {
            throw ProblemException.badRequest("limit", "error.out-of-range", LIMIT_MAX, limit);
        }
        Optional<Reason> reason = selection.reason().map(RejectedApi::reason);
        try {
            Map<Long, ReverificationResult> results =
                    keyService.reverification().verifyAll(endpoint, reason, limit, call.actor());
            List<VerifiedView> views = results.entrySet().stream()
                    .map(entry -> VerifiedView.of(entry.getKey(), entry.getValue()))
                    .toList();
            long taken = results.values().stream()
                    .filter(ReverificationResult.Taken.class::isInstance)
                    .count();
            return AdminResponse.ok(new VerifiedAll(
                    views.size(),
                    Math.toIntExact(taken),
                    keyService.reverification().countOlder(endpoint, reason, results),
                    keyService.rejected().notKept(endpoint, reason),
                    views));
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static Reason reason(String code) {
        return Arrays.stream(Reason.values())
                .filter(reason -> reason.code().equals(code))
                .findFirst()
                .orElseThrow(() -> ProblemException.badRequest("reason", "error.unknown-reason", code));
    }

    /** Restores the interrupt flag and returns the exception to throw. */
    public static IllegalStateException interrupted() {
        Thread.currentThread().interrupt();
        return new IllegalStateException("this node is shutting down; retry on another node or later");
    }
}
