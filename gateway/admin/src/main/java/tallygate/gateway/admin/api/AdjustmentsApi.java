package tallygate.gateway.admin.api;

import static tallygate.callback.provider.read.Amounts.isoDecimals;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.GivenTime;
import tallygate.gateway.admin.web.Input;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.task.TaskId;
import tallygate.signature.LetterCase;

/** Enters movements by hand, undoes voids, and previews corrections. */
public final class AdjustmentsApi {
    private static final Parameter<String> ACTION = Parameter.of(
                    "action", ValueType.oneOf("void", "undo-void", "assign-order"), "void, undo-void or assign-order")
            .as(Parameter.Use.REQUIRED);
    private static final Parameter<String> ORDER = Parameter.text("orderId", "for assign-order");

    /** Far beyond any payment, and low enough that no sum overflows. */
    private static final long AMOUNT_MAX = 1_000_000_000_000_000L;

    /**
     * A movement of money that no event has booked.
     *
     * @param kind an effect kind, such as paid or refunded, which gives the sign
     * @param amountMinor positive, in minor units
     * @param occurredAt a time or a day in UTC; default: now
     * @param paymentId the provider's id of the payment that it belongs to
     * @param reference the provider's id of the movement; a webhook that reports it later is not booked again
     * @param booked true if the receivers have it already, so that it is not delivered
     * @param exceedsPayment true to confirm a refund of more than its order holds
     */
    public record LedgerAdjustment(
            String endpoint,
            String orderId,
            String kind,
            long amountMinor,
            String currency,
            Optional<GivenTime> occurredAt,
            Optional<String> paymentId,
            Optional<String> reference,
            @Input(Input.Rule.NOT_EMPTY) Optional<Boolean> booked,
            Optional<Boolean> exceedsPayment,
            String reason) {}

    /** @param entries those that the correction would add, or whose empty order it would fill */
    public record CorrectionPreview(List<PreviewedEntry> entries) {}

    /** An entry that is not stored. */
    public record PreviewedEntry(String orderId, String kind, long deltaMinor, String currency, String effectKey) {
        static PreviewedEntry of(Entry entry) {
            return new PreviewedEntry(
                    entry.order(),
                    entry.key().kindCode(),
                    entry.amount().minor(),
                    entry.amount().currency(),
                    entry.publicKey());
        }
    }

    private final LedgerStore ledger;
    private final ApprovalStore approvals;
    private final InstantSource clock;

    public AdjustmentsApi(LedgerStore ledger, ApprovalStore approvals, InstantSource clock) {
        this.ledger = ledger;
        this.approvals = approvals;
        this.clock = clock;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.post("/api/v1/ledger/adjust", Permission.OPERATE, "ledger.adjust", this::adjust)
                        .body(LedgerAdjustment.class)
                        .responseType(TasksApi.Asked.class)
                        .requiringConfirmation(),
                AdminRoute.post("/api/v1/tasks/{id}/undo-void", Permission.OPERATE, "ledger.undo-void", this::undoVoid)
                        .previewedBy("GET /api/v1/tasks/{id}/correction?action=undo-void")
                        .body(TasksApi.Why.class)
                        .responseType(TasksApi.Asked.class)
                        .requiringConfirmation(),
                AdminRoute.get("/api/v1/tasks/{id}/correction", Permission.OPERATE, "ledger.preview", this::preview)
                        .query(ACTION, ORDER)
                        .responseType(CorrectionPreview.class));
    }

    private AdminResponse adjust(AdminRequest call) {
        return TasksApi.requested(approvals, request(call.body(LedgerAdjustment.class), call.actor()));
    }

    /** Returns the id of the request. */
    public long request(LedgerAdjustment wanted, Actor actor) {
        OperatorAction.Adjust action = action(wanted);
        String reason = TasksApi.reason(wanted.reason());
        if (action.kind() == EffectKind.REFUNDED && !wanted.exceedsPayment().orElse(false)) {
            Sentence preview = approvals.preview(action);
            if (OperatorAction.Adjust.exceedsPayment(preview)) {
                throw ProblemException.conflict("error.exceeds-payment", preview);
            }
        }
        return approvals.request(action, actor, reason);
    }

    public Sentence preview(LedgerAdjustment wanted) {
        return approvals.preview(action(wanted));
    }

    private OperatorAction.Adjust action(LedgerAdjustment wanted) {
        EffectKind kind = EffectKind.of(LedgerApi.id("kind", wanted.kind()))
                .filter(known -> known.sign() != 0)
                .orElseThrow(() -> ProblemException.badRequest("kind", "ledger.invalid-choice", movingKinds()));
        String currency = LetterCase.upper(LedgerApi.id("currency", wanted.currency()));
        if (isoDecimals(currency).isEmpty()) {
            throw ProblemException.badRequest("currency", "ledger.invalid-currency");
        }
        if (wanted.amountMinor() < 1 || wanted.amountMinor() > AMOUNT_MAX) {
            throw ProblemException.badRequest("amountMinor", "ledger.invalid-amount");
        }
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Instant time = wanted.occurredAt()
                .map(given -> LedgerQuery.time("occurredAt", given, ZoneOffset.UTC))
                .orElse(now);
        if (time.isAfter(now.plus(Duration.ofDays(1)))) {
            throw ProblemException.badRequest("occurredAt", "ledger.future-time");
        }
        return new OperatorAction.Adjust(
                LedgerApi.id("endpoint", wanted.endpoint()),
                LedgerApi.id("orderId", wanted.orderId()),
                kind,
                wanted.amountMinor(),
                currency,
                time,
                wanted.paymentId().map(id -> LedgerApi.id("paymentId", id)).orElse(""),
                wanted.reference().map(id -> LedgerApi.id("reference", id)).orElse(""),
                wanted.booked().orElse(false));
    }

    private static String movingKinds() {
        return Stream.of(EffectKind.values())
                .filter(kind -> kind.sign() != 0)
                .map(EffectKind::code)
                .collect(Collectors.joining(", "));
    }

    private AdminResponse undoVoid(AdminRequest call) {
        return TasksApi.requested(approvals, requestUndo(call, TasksApi.reason(call)));
    }

    public long requestUndo(AdminRequest call, String reason) {
        return approvals.request(new OperatorAction.UndoVoid(new TaskId(call.id("id"))), call.actor(), reason);
    }

    /** The order's entries, oldest first. */
    public List<LedgerRow> entriesOf(String order) {
        return ledger.ofOrder(order);
    }

    /** The correction that the query parameters name. */
    public static Correction correction(AdminRequest call) {
        return switch (call.require(ACTION)) {
            case "void" -> new Correction.VoidMovement();
            case "undo-void" -> new Correction.UndoVoid();
            default ->
                new Correction.Assign(LedgerApi.id("orderId", call.get(ORDER).orElse("")));
        };
    }

    public Correction.Preview preview(AdminRequest call, Correction correction) {
        return ledger.preview(new TaskId(call.id("id")), correction);
    }

    private AdminResponse preview(AdminRequest call) {
        return AdminResponse.ok(new CorrectionPreview(preview(call, correction(call)).entries().stream()
                .map(PreviewedEntry::of)
                .toList()));
    }
}
