package tallygate.gateway.admin.console;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.admin.api.AdjustmentsApi;
import tallygate.gateway.admin.api.LedgerApi;
import tallygate.gateway.admin.api.LedgerQuery;
import tallygate.gateway.admin.console.view.PaymentWording;
import tallygate.gateway.admin.console.view.PaymentsView;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.payment.query.LedgerRow;

/** The ledger in the console: totals, entries, the export and an operator's corrections. */
public final class PaymentPages {
    private static final int ROWS = 100;

    private final Views views;
    private final LedgerApi ledger;
    private final AdjustmentsApi adjustments;
    private final boolean needsApproval;

    public PaymentPages(Views views, LedgerApi ledger, AdjustmentsApi adjustments, boolean needsApproval) {
        this.views = views;
        this.ledger = ledger;
        this.adjustments = adjustments;
        this.needsApproval = needsApproval;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/payments/totals", Permission.READ, this::totals),
                AdminRoute.get("/payments/entries", Permission.READ, this::entries),
                AdminRoute.get("/payments.csv", Permission.READ, call -> ledger.export(query(call), call.actor())),
                AdminRoute.get("/tasks/{id}/correction", Permission.OPERATE, this::review)
                        .requiringConfirmation(),
                AdminRoute.post("/tasks/{id}/assign-order", Permission.OPERATE, this::assign)
                        .requiringConfirmation(),
                AdminRoute.post("/tasks/{id}/void", Permission.OPERATE, this::voidEvent)
                        .requiringConfirmation(),
                AdminRoute.post("/tasks/{id}/undo-void", Permission.OPERATE, this::undoVoid)
                        .requiringConfirmation());
    }

    private LedgerQuery query(AdminRequest call) {
        return ledger.query(call, views.context(call).zone());
    }

    /** Pages show test payments until there are live ones. */
    private LedgerQuery shown(AdminRequest call) {
        return call.query("test").isEmpty() && ledger.hasOnlyTestEntries()
                ? query(call).ofTests()
                : query(call);
    }

    private AdminResponse totals(AdminRequest call) {
        LedgerQuery query = shown(call);
        boolean isComplete = ledger.isComplete();
        var view = new PaymentsView(query, ledger.totals(query), ledger.accounts(), isComplete);
        return views.page(call, "payments", Map.of("view", view));
    }

    private AdminResponse entries(AdminRequest call) {
        LedgerQuery query = shown(call);
        LedgerApi.Entries page = ledger.entries(query, call.get(LedgerApi.AFTER), ROWS);
        String next = page.next()
                .map(cursor -> query.address("/payments/entries") + "&after=" + LocalUrls.encode(cursor))
                .orElse("");
        return views.page(call, "paymentEntries", Map.of("query", query, "entries", page.rows(), "next", next));
    }

    /**
     * Shows the entries that a void, its undoing or a move to another order would add. It warns if the target order is
     * paid already, or if a void would leave the order below zero. The route asks for the password before this page, so
     * that the operator confirms these entries and not a form that was saved meanwhile.
     */
    private AdminResponse review(AdminRequest call) {
        Correction correction = AdjustmentsApi.correction(call);
        Optional<String> order =
                correction instanceof Correction.Assign(String assigned) ? Optional.of(assigned) : Optional.empty();
        Correction.Preview preview = adjustments.preview(call, correction);
        Set<String> moved = preview.standing().stream().map(Entry::paymentId).collect(Collectors.toSet());
        List<Money> onTarget = order.map(adjustments::entriesOf).orElse(List.of()).stream()
                .filter(entry -> !moved.contains(entry.paymentId()))
                .map(LedgerRow::amount)
                .toList();
        boolean isPaid = onTarget.stream().mapToLong(Money::minor).sum() > 0;
        return views.page(
                call,
                "correction",
                Map.of(
                        "task",
                        call.path("id"),
                        "action",
                        call.query("action").orElseThrow(),
                        "order",
                        order,
                        "paid",
                        isPaid ? Money.sums(onTarget) : "",
                        "overdrawn",
                        correction instanceof Correction.VoidMovement ? overdrawn(preview) : "",
                        "preview",
                        preview,
                        "needsApproval",
                        needsApproval));
    }

    /** What the order holds after a void, if that takes it below nothing; otherwise empty. */
    private String overdrawn(Correction.Preview preview) {
        return preview.entries().stream()
                .filter(entry -> entry.amount().minor() < 0 && !entry.order().isEmpty())
                .findFirst()
                .map(reversal -> reversal.amount()
                        .withMinor(Stream.concat(
                                        adjustments.entriesOf(reversal.order()).stream()
                                                .map(LedgerRow::amount),
                                        preview.entries().stream().map(Entry::amount))
                                .filter(amount -> amount.currency()
                                        .equals(reversal.amount().currency()))
                                .mapToLong(Money::minor)
                                .sum()))
                .filter(net -> net.minor() < 0)
                .map(Money::text)
                .orElse("");
    }

    private AdminResponse undoVoid(AdminRequest call) {
        long approval = adjustments.requestUndo(call, call.requiredField("reason"));
        return corrected(call, approval, "/tasks/" + call.id("id") + "/order?corrected=true");
    }

    private AdminResponse assign(AdminRequest call) {
        String order = call.requiredField("orderId").strip();
        long approval = ledger.requestAssignment(call, order, call.requiredField("reason"));
        return corrected(call, approval, PaymentWording.address(order) + "&corrected=true");
    }

    private AdminResponse voidEvent(AdminRequest call) {
        long approval = ledger.requestVoid(call, call.requiredField("reason"));
        return corrected(call, approval, "/tasks/" + call.id("id") + "/order?corrected=true");
    }

    private AdminResponse corrected(AdminRequest call, long approval, String order) {
        return needsApproval
                ? Notice.done("notice.awaits-approval").showOn(call, "/approvals/" + approval)
                : AdminResponse.seeOther(order);
    }
}
