package tallygate.gateway.admin.api;

import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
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
import tallygate.gateway.operations.OperatorAction.AssignOrder;
import tallygate.gateway.operations.OperatorAction.VoidEvent;
import tallygate.gateway.order.DailyTotals;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.admin.AdminStore;

/** The ledger's totals, entries and export, and an operator's corrections. */
public final class LedgerApi {
    public static final Parameter<LedgerStore.Cursor> AFTER =
            Parameter.after(ValueType.cursor(LedgerStore.Cursor::parse));

    private static final int ORDER_MAX = 255;

    /**
     * Totals by day, account and currency.
     *
     * @param complete false while the tasks of an earlier version are still being entered into the ledger
     */
    public record LedgerTotals(String from, String through, String zone, boolean complete, List<LedgerDay> totals) {}

    /** In minor units. Each sum is net of its reversals; refunds and disputes are positive. */
    public record LedgerDay(
            String day,
            String account,
            String currency,
            long collectedMinor,
            long refundedMinor,
            long disputedMinor,
            long netMinor,
            long entries) {}

    /**
     * One movement of money.
     *
     * @param corrects for a correction, the effect key of the effect's first entry
     * @param enteredAt when the ledger got it; a correction has the {@code occurredAt} of what it corrects
     */
    public record LedgerEntry(
            Instant occurredAt,
            String account,
            String provider,
            String orderId,
            String paymentId,
            String kind,
            long deltaMinor,
            String currency,
            String effectKey,
            Optional<String> corrects,
            String delivery,
            Optional<String> taskId,
            Instant enteredAt) {
        static LedgerEntry of(LedgerRow row) {
            return new LedgerEntry(
                    row.time(),
                    row.account(),
                    row.provider(),
                    row.order(),
                    row.paymentId(),
                    row.kind().code(),
                    row.amount().minor(),
                    row.amount().currency(),
                    row.effectKey(),
                    Optional.of(row.corrects()).filter(key -> !key.isEmpty()),
                    row.delivery().code(),
                    row.task().map(TaskId::toString),
                    row.enteredAt());
        }
    }

    /** The order that the task's payment belongs to. */
    public record OrderAssignment(String orderId, String reason) {}

    /** A page of entries, and the cursor of the next. */
    public record Entries(List<LedgerRow> rows, Optional<String> next) {}

    private final LedgerStore ledger;
    private final ApprovalStore approvals;
    private final AdminStore audit;
    private final Supplier<Map<String, List<String>>> accounts;
    private final InstantSource clock;

    /** @param accounts the configured accounts, each with its current and earlier names */
    public LedgerApi(
            LedgerStore ledger,
            ApprovalStore approvals,
            AdminStore audit,
            Supplier<Map<String, List<String>>> accounts,
            InstantSource clock) {
        this.ledger = ledger;
        this.approvals = approvals;
        this.audit = audit;
        this.accounts = accounts;
        this.clock = clock;
    }

    public List<AdminRoute> routes() {
        return List.of(
                filtered(AdminRoute.get("/api/v1/ledger/totals", Permission.READ, "ledger.totals", this::totals))
                        .responseType(LedgerTotals.class),
                filteredByEntry(AdminRoute.get(
                                "/api/v1/ledger/entries", Permission.READ, "ledger.entries", this::entries))
                        .pages(LedgerEntry.class, AFTER),
                filteredByEntry(AdminRoute.get(
                                "/api/v1/ledger/export",
                                Permission.READ,
                                "ledger.export",
                                call -> export(query(call, ZoneOffset.UTC), call.actor())))
                        .responseType(AdminRoute.Csv.class),
                AdminRoute.post("/api/v1/tasks/{id}/assign-order", Permission.OPERATE, "ledger.assign", this::assign)
                        .previewedBy("GET /api/v1/tasks/{id}/correction?action=assign-order&orderId=ORDER")
                        .body(OrderAssignment.class)
                        .responseType(TasksApi.Asked.class)
                        .requiringConfirmation(),
                AdminRoute.post(
                                "/api/v1/tasks/{id}/void",
                                Permission.OPERATE,
                                "ledger.void",
                                call -> TasksApi.requested(approvals, requestVoid(call, TasksApi.reason(call))))
                        .previewedBy("GET /api/v1/tasks/{id}/correction?action=void")
                        .body(TasksApi.Why.class)
                        .responseType(TasksApi.Asked.class)
                        .requiringConfirmation());
    }

    private static AdminRoute filtered(AdminRoute route) {
        return route.query(
                LedgerQuery.FROM,
                LedgerQuery.THROUGH,
                LedgerQuery.ZONE,
                LedgerQuery.ACCOUNT,
                LedgerQuery.CURRENCY,
                LedgerQuery.TEST);
    }

    private static AdminRoute filteredByEntry(AdminRoute route) {
        return filtered(route).query(LedgerQuery.ENTERED_SINCE, LedgerQuery.ENTERED_BEFORE);
    }

    public LedgerQuery query(AdminRequest call, ZoneId defaultZone) {
        return LedgerQuery.of(call, defaultZone, zone -> LocalDate.ofInstant(clock.instant(), zone));
    }

    public List<String> accounts() {
        return accounts.get().keySet().stream().sorted().toList();
    }

    public boolean hasOnlyTestEntries() {
        return ledger.hasOnlyTestEntries();
    }

    public boolean isComplete() {
        return ledger.state() == LedgerState.COMPLETE;
    }

    private LedgerStore.Filter filter(LedgerQuery query) {
        return query.filter(account -> accounts.get().getOrDefault(account, List.of(account)));
    }

    public List<DailyTotals.Line> totals(LedgerQuery query) {
        if (!query.entered().equals(Period.ALWAYS)) {
            throw ProblemException.badRequest("enteredSince", "ledger.totals-by-day");
        }
        return DailyTotals.of(ledger, filter(query), query.zone());
    }

    private AdminResponse totals(AdminRequest call) {
        LedgerQuery query = query(call, ZoneOffset.UTC);
        boolean isComplete = isComplete();
        List<LedgerDay> days = totals(query).stream()
                .map(line -> new LedgerDay(
                        line.day().toString(),
                        line.account(),
                        line.currency(),
                        line.sums().collected(),
                        line.sums().refunded(),
                        line.sums().disputed(),
                        line.sums().net(),
                        line.entries()))
                .toList();
        return AdminResponse.ok(new LedgerTotals(
                query.from().toString(),
                query.through().toString(),
                query.zone().getId(),
                isComplete,
                days));
    }

    public Entries entries(LedgerQuery query, Optional<LedgerStore.Cursor> after, int limit) {
        List<LedgerRow> rows = ledger.page(filter(query), after, limit + 1);
        if (rows.size() <= limit) {
            return new Entries(rows, Optional.empty());
        }
        return new Entries(
                rows.subList(0, limit),
                Optional.of(LedgerStore.Cursor.after(rows.get(limit - 1)).text()));
    }

    private AdminResponse entries(AdminRequest call) {
        Entries page = entries(query(call, ZoneOffset.UTC), call.get(AFTER), call.limit());
        return AdminResponse.ok(
                new Page<>(page.rows().stream().map(LedgerEntry::of).toList(), page.next()));
    }

    public AdminResponse export(LedgerQuery query, Actor actor) {
        String name = "ledger-" + query.from() + "-" + query.through() + (isComplete() ? "" : "-incomplete");
        AdminResponse export = LedgerExport.of(name, ledger, filter(query), query.zone());
        audit.audit(actor, "ledger-export", "ledger", query.address(""), "");
        return export;
    }

    private AdminResponse assign(AdminRequest call) {
        OrderAssignment wanted = call.body(OrderAssignment.class);
        return TasksApi.requested(
                approvals,
                requestAssignment(
                        call, Objects.requireNonNullElse(wanted.orderId(), ""), TasksApi.reason(wanted.reason())));
    }

    /** Returns the approval's id. */
    public long requestAssignment(AdminRequest call, String given, String reason) {
        return approvals.request(
                new AssignOrder(new TaskId(call.id("id")), id("orderId", given)), call.actor(), reason);
    }

    /** An order number or another id that must be given. */
    static String id(String field, @Nullable String given) {
        String id = Objects.requireNonNullElse(given, "").strip();
        if (id.isEmpty() || id.length() > ORDER_MAX) {
            throw ProblemException.badRequest(field, "error.length", ORDER_MAX, id.length());
        }
        return id;
    }

    /** Returns the approval's id. */
    public long requestVoid(AdminRequest call, String reason) {
        return approvals.request(new VoidEvent(new TaskId(call.id("id"))), call.actor(), reason);
    }
}
