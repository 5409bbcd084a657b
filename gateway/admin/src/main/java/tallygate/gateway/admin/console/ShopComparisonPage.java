package tallygate.gateway.admin.console;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.LedgerApi;
import tallygate.gateway.admin.api.ShopComparisonApi;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.PaymentWording;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.probe.ComparisonSummary;
import tallygate.gateway.probe.OrderComparison;
import tallygate.gateway.probe.ShopComparer;

/** Compares a route's latest orders with its shop for a few seconds, and offers to go on from there. */
public final class ShopComparisonPage {
    private static final Duration TIME_MAX = Duration.ofSeconds(5);
    private static final int DIFFERING_MAX = 200;

    private final Views views;
    private final ShopComparisonApi comparisons;
    private final LongSupplier nanos;

    public ShopComparisonPage(Views views, ShopComparisonApi comparisons, LongSupplier nanos) {
        this.views = views;
        this.comparisons = comparisons;
        this.nanos = nanos;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.post("/lanes/{route}/compare", Permission.RECONCILE, this::compare)
                .alsoFor(List.of(Permission.OPERATE))
                .query(LedgerApi.AFTER));
    }

    private AdminResponse compare(AdminRequest call) {
        String route = call.path("route");
        long began = nanos.getAsLong();
        var summary = new ComparisonSummary();
        Optional<LedgerStore.Cursor> next = call.get(LedgerApi.AFTER);
        ShopComparer.Compared part;
        do {
            part = comparisons.compareRecent(route, next);
            summary.add(part.orders());
            next = part.next();
        } while (next.isPresent()
                && summary.failure().isEmpty()
                && summary.differing().size() < DIFFERING_MAX
                && nanos.getAsLong() - began < TIME_MAX.toNanos());

        PageContext context = views.context(call);
        String path = "/lanes/" + LocalUrls.encode(route);
        List<Row> rows =
                summary.differing().stream().map(order -> row(context, order)).toList();
        Listing list = new Listing(
                        context,
                        context.text("route.compared"),
                        context.text(
                                call.get(LedgerApi.AFTER).isPresent()
                                        ? "route.compared-further"
                                        : "route.compared-lead"),
                        rows)
                .columns("common.order", "discrepancy.gateway-amount", "discrepancy.shop-amount")
                .parent(route, path);
        summary.sentences().forEach(sentence -> list.remark(context.text(sentence)));
        if (!rows.isEmpty() && !part.isProven()) {
            list.note(context.text(Sentence.of("compared.unproven")), "wait");
        }
        next.ifPresent(place -> list.form(
                context.text("route.compared-until", context.time(place.time())),
                path + "/compare?after=" + LocalUrls.encode(place.text()),
                context.text("route.compare-on")));
        return views.table(call, list);
    }

    private static Row row(PageContext context, OrderComparison order) {
        OrderComparison.Amounts amounts = order.amounts().orElseThrow();
        String currency = amounts.ledger().currency();
        return new Row(
                order.order(),
                PaymentWording.address(order.order()),
                Cell.of(context.shortened(order.order())),
                Cell.of(context.money(amounts.ledger().minor(), currency)),
                Cell.of(context.money(amounts.shopMinor(), currency)));
    }
}
