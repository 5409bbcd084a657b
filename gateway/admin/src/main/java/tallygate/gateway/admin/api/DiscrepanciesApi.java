package tallygate.gateway.admin.api;

import com.fasterxml.jackson.annotation.JsonRawValue;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.config.text.Language;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Page;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.ShownText;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.payment.UndoneSaga;

/** Lists, assigns and resolves discrepancies, and lists completeness certificates. */
public final class DiscrepanciesApi {
    private static final Parameter<DiscrepancyStatus> STATUS = Parameter.of(
                    "status",
                    ValueType.oneOf(List.of(DiscrepancyStatus.values()), DiscrepanciesApi::statusName),
                    "open, in_work, resolved; may be repeated")
            .as(Parameter.Use.REPEATED);
    private static final Parameter<String> ACCOUNT = Parameter.text("source", "a provider account");
    private static final Parameter<String> KIND = Parameter.text("kind", "one kind");
    private static final Parameter<String> ORDER = Parameter.text("order", "one order number");
    private static final Parameter<LocalDate> FROM =
            Parameter.of("from", ValueType.STATEMENT_DAY, "the first statement day");
    private static final Parameter<LocalDate> THROUGH =
            Parameter.of("through", ValueType.STATEMENT_DAY, "the last statement day");
    private static final Parameter<LocalDate> DAY = Parameter.of(
                    "day", ValueType.DAY, "the statement day, such as 2026-03-01")
            .as(Parameter.Use.REQUIRED);

    private final DiscrepancyMoves moves;
    private final DiscrepancyStore store;
    private final StatementStore statements;

    public DiscrepanciesApi(DiscrepancyMoves moves) {
        this.moves = moves;
        this.store = moves.store();
        this.statements = moves.statements();
    }

    /**
     * A discrepancy.
     *
     * @param version for optimistic locking
     * @param status open, in_work or resolved
     * @param oursMinor the gateway's amount, if any
     * @param theirsMinor the provider's amount, if any
     * @param day the statement day that it keeps incomplete
     * @param delivery of the missing payment by an operator: unavailable, available or approved
     */
    public record DiscrepancyView(
            String id,
            int version,
            String status,
            String kind,
            String source,
            String reference,
            String bizId,
            OptionalLong oursMinor,
            OptionalLong theirsMinor,
            String currency,
            String detail,
            String owner,
            String note,
            String resolution,
            String resolvedBy,
            Instant openedAt,
            Instant seenAt,
            Optional<String> day,
            String delivery,
            Optional<String> sagaId,
            Optional<String> taskId) {
        public static DiscrepancyView of(DiscrepancyRow row, Language language) {
            return new DiscrepancyView(
                    Long.toString(row.id()),
                    row.version(),
                    statusName(row.status()),
                    row.finding().kind(),
                    row.finding().source(),
                    row.finding().reference(),
                    row.finding().bizId(),
                    row.finding().oursMinor(),
                    row.finding().theirsMinor(),
                    row.finding().currency(),
                    ShownText.of(row.finding().sentence(), language),
                    row.owner(),
                    row.note().english(),
                    row.resolution().english(),
                    row.resolvedBy(),
                    row.openedAt(),
                    row.seenAt(),
                    row.finding().day().map(LocalDate::toString),
                    row.finding().delivery().name().toLowerCase(Locale.ROOT),
                    sagaOf(row).map(SagaId::value),
                    row.finding().task().stream()
                            .filter(task -> task > 0)
                            .mapToObj(Long::toString)
                            .findFirst());
        }
    }

    /**
     * A change of a discrepancy.
     *
     * @param version required, for optimistic locking
     * @param reason required to resolve or reopen
     * @param owner the assignee; default: the caller
     * @param harmless when resolving an unknown event type: report it no more on that endpoint; the reason is then
     *     optional
     */
    public record Step(
            Optional<Integer> version, Optional<String> reason, Optional<String> owner, Optional<Boolean> harmless) {}

    /** @param digest SHA-256 of the stored certificate; equal for equal facts */
    public record CertificateView(
            String endpoint,
            String source,
            String day,
            boolean isComplete,
            String digest,
            Instant madeAt,
            @JsonRawValue String certificate) {
        static CertificateView of(StoredCertificate stored) {
            return new CertificateView(
                    stored.endpoint(),
                    stored.source(),
                    stored.day().toString(),
                    stored.isComplete(),
                    stored.digest(),
                    stored.madeAt(),
                    stored.body());
        }
    }

    /** The saga that has rolled back; empty unless the kind is {@code paid-but-undone}. */
    public static Optional<SagaId> sagaOf(DiscrepancyRow discrepancy) {
        return Optional.of(discrepancy.finding())
                .filter(finding -> finding.kind().equals(DiscrepancyKind.PAID_BUT_UNDONE.code()))
                .map(UndoneSaga::sagaOf);
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/discrepancies", Permission.READ, "discrepancies.list", this::list)
                        .query(STATUS, ACCOUNT, KIND, ORDER, FROM, THROUGH, StatementsApi.LANG)
                        .pages(DiscrepancyView.class, Parameter.AFTER_ID),
                AdminRoute.get("/api/v1/discrepancies/{id}", Permission.READ, "discrepancies.get", this::show)
                        .query(StatementsApi.LANG)
                        .responseType(DiscrepancyView.class),
                transitionRoute("assign", "discrepancies.assign"),
                transitionRoute("resolve", "discrepancies.resolve"),
                transitionRoute("reopen", "discrepancies.reopen"),
                AdminRoute.get("/api/v1/certificates", Permission.READ, "certificates.list", this::certificates)
                        .query(DAY)
                        .lists(CertificateView.class));
    }

    private AdminRoute transitionRoute(String verb, String summary) {
        return AdminRoute.post(
                        "/api/v1/discrepancies/{id}/" + verb,
                        Permission.RECONCILE,
                        summary,
                        call -> AdminResponse.ok(DiscrepancyView.of(transition(call, verb), Language.ENGLISH)))
                .body(Step.class)
                .responseType(DiscrepancyView.class);
    }

    private static String statusName(DiscrepancyStatus status) {
        return status.name().toLowerCase(Locale.ROOT);
    }

    private AdminResponse list(AdminRequest call) {
        int limit = call.limit();
        List<DiscrepancyView> found =
                store.list(query(call, Set.copyOf(call.all(STATUS))).page(call.beforeId(), limit + 1)).stream()
                        .map(row -> DiscrepancyView.of(row, StatementsApi.language(call)))
                        .toList();
        return AdminResponse.ok(Page.of(found, limit, DiscrepancyView::id));
    }

    /** The first page of the selection in the query parameters. */
    public static DiscrepancyQuery query(AdminRequest call, Set<DiscrepancyStatus> statuses) {
        return new DiscrepancyQuery(
                statuses,
                call.get(ACCOUNT),
                call.get(KIND),
                call.get(ORDER).map(String::strip),
                Optional.empty(),
                call.get(FROM),
                call.get(THROUGH),
                Long.MAX_VALUE,
                1000);
    }

    private AdminResponse show(AdminRequest call) {
        return AdminResponse.ok(DiscrepancyView.of(
                store.find(call.id("id")).orElseThrow(() -> ProblemException.notFound("error.no-discrepancy")),
                StatementsApi.language(call)));
    }

    private DiscrepancyRow transition(AdminRequest call, String verb) {
        Step step = call.body(Step.class);
        int version = step.version().orElseThrow(() -> ProblemException.badRequest("version", "error.required"));
        String reason = step.reason().orElse("").strip();
        DiscrepancyMove move = switch (verb) {
            case "assign" ->
                new DiscrepancyMove.Assign(
                        text("owner", step.owner().orElse(call.actor().name()), 128), optionalReason(reason));
            case "resolve" ->
                step.harmless().orElse(false)
                        ? harmless(call, reason)
                        : new DiscrepancyMove.Resolve(text("reason", reason, 1000));
            default -> new DiscrepancyMove.Reopen(text("reason", reason, 1000));
        };
        return switch (moves.move(call.id("id"), version, move, call.actor())) {
            case DiscrepancyStore.Moved.Made(DiscrepancyRow after) -> after;
            case DiscrepancyStore.Moved.Stale(DiscrepancyRow now) ->
                throw ProblemException.conflict("error.discrepancy-state", now.id(), now.stateLine());
            case DiscrepancyStore.Moved.DeliveryApproved(long id) ->
                throw ProblemException.conflict("error.delivery-approved", id);
            case DiscrepancyStore.Moved.Missing() -> throw ProblemException.notFound("error.no-discrepancy");
        };
    }

    private DiscrepancyMove harmless(AdminRequest call, String reason) {
        if (store.find(call.id("id"))
                .filter(row -> !LedgerFindings.isOfUnknownType(row.finding()))
                .isPresent()) {
            throw ProblemException.badRequest("harmless", "error.not-unknown-type");
        }
        return new DiscrepancyMove.Resolve(
                reason.isEmpty() ? DiscrepancyMove.Resolve.HARMLESS : text("reason", reason, 1000), true);
    }

    private static String text(String name, String text, int max) {
        if (text.isBlank() || text.length() > max) {
            throw ProblemException.badRequest(name, "error.length", max, text.length());
        }
        return text;
    }

    private static String optionalReason(String reason) {
        return reason.isEmpty() ? reason : text("reason", reason, 1000);
    }

    private AdminResponse certificates(AdminRequest call) {
        List<CertificateView> found = statements.certificates(call.require(DAY)).stream()
                .map(CertificateView::of)
                .toList();
        return AdminResponse.list(found);
    }
}
