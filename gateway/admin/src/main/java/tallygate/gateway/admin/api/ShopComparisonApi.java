package tallygate.gateway.admin.api;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.GivenTime;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.probe.ExpectedBalance;
import tallygate.gateway.probe.OrderComparison;
import tallygate.gateway.probe.ShopBooks;
import tallygate.gateway.probe.ShopComparer;
import tallygate.gateway.runtime.StoreException;

/**
 * Compares the ledger with a shop's own books, order by order. The route's <em>probe</em> (a configured call to the
 * receiver, or a query on the shop's database) gives each order's balance, and a difference opens a discrepancy once
 * that probe has been seen to agree with the ledger. A caller cannot supply a probe of its own. A second call only
 * lists the balances that the ledger expects.
 *
 * <p>Each call covers a part of the period, and returns a cursor for the next.
 */
public final class ShopComparisonApi {
    public static final Duration DEFAULT_PERIOD = Duration.ofDays(7);

    private static final int ENTRIES_MAX = 256;
    private static final Instant END = Instant.parse("9999-01-01T00:00:00Z");
    private static final Parameter<GivenTime> SINCE = Parameter.of(
            "since",
            ValueType.TIME,
            "only orders with an entry at or after this time or day, in UTC; default: 7 days ago");
    private static final Parameter<GivenTime> UNTIL = Parameter.of(
            "until", ValueType.TIME, "only orders with an entry before this time, or up to this day; default: all");
    private static final Parameter<String> WITH =
            Parameter.text("with", "other routes that feed the same books, separated by commas");

    /** @param batch how many orders its probe takes at once */
    public record Shop(ShopBooks books, int batch) {}

    /**
     * How the comparison of an order has ended.
     *
     * @param result agrees, differs, or why it was skipped: accepted, unsettled, refund-unnotified, earlier-money,
     *     two-currencies, unknown-money, no-order, left-out or failed
     * @param ledgerMinor the sum of its entries; absent if it was skipped
     * @param shopMinor the balance that the shop has given
     * @param error why the probe has failed
     */
    public record ComparedOrder(
            String orderId,
            String result,
            Optional<String> currency,
            Optional<Long> ledgerMinor,
            Optional<Long> shopMinor,
            Optional<Sentence> error) {
        public static ComparedOrder of(OrderComparison order) {
            Optional<OrderComparison.Amounts> amounts = order.amounts();
            return new ComparedOrder(
                    order.order(),
                    order.result().code(),
                    amounts.map(one -> one.ledger().currency()),
                    amounts.map(one -> one.ledger().minor()),
                    amounts.map(OrderComparison.Amounts::shopMinor),
                    Optional.of(order.error()).filter(error -> !error.isEmpty()));
        }
    }

    /**
     * @param orders newest first
     * @param proven false until the probe has once agreed with the ledger; no discrepancy is opened until then
     * @param next pass it as after to go on; absent at the end
     */
    public record ShopComparison(List<ComparedOrder> orders, boolean proven, Optional<String> next) {}

    /**
     * What a shop should have booked for an order.
     *
     * @param ledgerMinor the sum of the entries that its routes have had
     * @param chargebacksMinor the part of it that an unchanged shop may lack
     * @param since the opening of its account
     * @param earlierMinor the part that is dated before that, which a shop that counts from there may lack
     * @param hasEarlierMoney the shop has money from before the opening, so only a balance that counts from there can agree
     */
    public record ExpectedOrder(
            String orderId,
            String currency,
            long ledgerMinor,
            long chargebacksMinor,
            Instant since,
            long earlierMinor,
            boolean hasEarlierMoney) {
        static ExpectedOrder of(ExpectedBalance order) {
            return new ExpectedOrder(
                    order.order(),
                    order.total().currency(),
                    order.total().minor(),
                    order.chargebacksMinor(),
                    order.since(),
                    order.earlierMinor(),
                    order.hasEarlierMoney());
        }
    }

    /**
     * @param orders newest first, with test payments
     * @param skipped those that have no sum to compare
     * @param next pass it as after to go on; absent at the end
     */
    public record ExpectedOrders(List<ExpectedOrder> orders, List<ComparedOrder> skipped, Optional<String> next) {}

    private final ShopComparer comparer;
    private final Supplier<Set<String>> routes;
    private final Function<String, Optional<Shop>> shops;
    private final InstantSource clock;

    /** @param shops opens a route's probe, which is closed here; empty if it has none that can ask for balances */
    public ShopComparisonApi(
            ShopComparer comparer,
            Supplier<Set<String>> routes,
            Function<String, Optional<Shop>> shops,
            InstantSource clock) {
        this.comparer = comparer;
        this.routes = routes;
        this.shops = shops;
        this.clock = clock;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/lanes/{route}/balances", Permission.READ, "routes.balances", this::expected)
                        .query(SINCE, UNTIL, WITH, LedgerApi.AFTER)
                        .responseType(ExpectedOrders.class),
                AdminRoute.post("/api/v1/lanes/{route}/compare", Permission.RECONCILE, "routes.compare", this::compare)
                        .alsoFor(List.of(Permission.OPERATE))
                        .query(SINCE, UNTIL, LedgerApi.AFTER)
                        .responseType(ShopComparison.class));
    }

    private AdminResponse expected(AdminRequest call) {
        Set<String> names = new HashSet<>(
                call.get(WITH).map(with -> List.of(with.split(","))).orElse(List.of()));
        names.add(known(call.path("route")));
        ShopComparer.Expected part = comparer.expect(
                names, new ShopComparer.Part(since(call), until(call), call.get(LedgerApi.AFTER), ENTRIES_MAX));
        return AdminResponse.ok(new ExpectedOrders(
                part.orders().stream().map(ExpectedOrder::of).toList(),
                part.skipped().stream().map(ComparedOrder::of).toList(),
                part.next().map(LedgerStore.Cursor::text)));
    }

    private AdminResponse compare(AdminRequest call) {
        ShopComparer.Compared part = compare(call.path("route"), since(call), until(call), call.get(LedgerApi.AFTER));
        return AdminResponse.ok(new ShopComparison(
                part.orders().stream().map(ComparedOrder::of).toList(),
                part.isProven(),
                part.next().map(LedgerStore.Cursor::text)));
    }

    /** The next part of the default period. */
    public ShopComparer.Compared compareRecent(String route, Optional<LedgerStore.Cursor> after) {
        return compare(route, clock.instant().minus(DEFAULT_PERIOD), END, after);
    }

    private ShopComparer.Compared compare(
            String route, Instant since, Instant until, Optional<LedgerStore.Cursor> after) {
        Shop shop = open(known(route));
        try {
            return comparer.compare(
                    shop.books(), routes.get(), new ShopComparer.Part(since, until, after, shop.batch()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new StoreException(StoreException.Kind.UNAVAILABLE, "the gateway is stopping");
        } finally {
            shop.books().probe().close();
        }
    }

    private Shop open(String route) {
        try {
            return shops.apply(route).orElseThrow(() -> ProblemException.conflict("error.no-balance-probe", route));
        } catch (IllegalArgumentException e) {
            throw ProblemException.conflict("common.verbatim", e);
        }
    }

    private String known(String route) {
        if (!routes.get().contains(route)) {
            throw ProblemException.notFound("error.no-route", route);
        }
        return route;
    }

    private Instant since(AdminRequest call) {
        return call.get(SINCE)
                .map(time -> LedgerQuery.time("since", time, ZoneOffset.UTC))
                .orElseGet(() -> clock.instant().minus(DEFAULT_PERIOD));
    }

    private Instant until(AdminRequest call) {
        Instant until = call.get(UNTIL)
                .map(time -> time.end(ZoneOffset.UTC))
                .filter(END::isAfter)
                .orElse(END);
        if (!since(call).isBefore(until)) {
            throw ProblemException.badRequest("until", "ledger.reversed-period");
        }
        return until;
    }
}
