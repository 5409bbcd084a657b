package tallygate.gateway.admin.api;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.GivenTime;
import tallygate.gateway.admin.web.Input;
import tallygate.gateway.admin.web.Problem;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.order.OrderLedger;
import tallygate.gateway.payment.query.OrderTotals;
import tallygate.gateway.reconcile.recovery.Backfill;

/** The totals of an order, and the backfill of events from before an account was configured. */
public final class PaymentsApi {
    /**
     * An order in the ledger.
     *
     * @param totals one per currency; empty if no entry names the order
     * @param complete false while the tasks of an earlier version are still being entered into the ledger
     */
    public record OrderTotalsView(String orderId, List<OrderTotals> totals, boolean complete) {}

    /**
     * What to backfill.
     *
     * @param since an instant such as 2026-03-01T00:00:00Z
     * @param until exclusive; default: five minutes ago
     * @param apply true stores and delivers the missing events; default: preview only
     */
    public record BackfillRequest(
            String account,
            Instant since,
            @Input(Input.Rule.FILTER) Optional<GivenTime> until,
            Optional<Boolean> apply) {}

    private final OrderLedger orders;
    private final Backfill backfill;

    public PaymentsApi(OrderLedger orders, Backfill backfill) {
        this.orders = orders;
        this.backfill = backfill;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/orders/totals", Permission.READ, "orders.totals", this::totals)
                        .query(PaymentListApi.ORDER)
                        .responseType(OrderTotalsView.class),
                backfillRoute(backfill));
    }

    public static AdminRoute backfillRoute(Backfill backfill) {
        return AdminRoute.post(
                        "/api/v1/backfills", Permission.RECONCILE, "backfills.run", call -> backfill(backfill, call))
                .previewedBy("POST /api/v1/backfills {\"apply\": false, …}")
                .body(BackfillRequest.class)
                .responseType(Backfill.BackfillReport.class);
    }

    private AdminResponse totals(AdminRequest call) {
        String order = call.require(PaymentListApi.ORDER);
        OrderLedger.Account account = orders.of(order);
        return AdminResponse.ok(new OrderTotalsView(order, account.totals(), account.isComplete()));
    }

    private static AdminResponse backfill(Backfill backfill, AdminRequest call) {
        BackfillRequest request = call.body(BackfillRequest.class);
        try {
            return AdminResponse.ok(backfill.run(
                    Objects.requireNonNullElse(request.account(), ""),
                    request.since(),
                    request.until().map(end -> end.end(ZoneOffset.UTC)),
                    request.apply().orElse(false),
                    call.actor()));
        } catch (Backfill.InvalidRequestException e) {
            throw ProblemException.badRequest(e.field(), "error.invalid-name", String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(
                    Problem.of(503, "again-later", "Not finished", "The node is stopping; run the backfill again."));
        }
    }
}
