package tallygate.gateway.probe;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import tallygate.gateway.payment.store.LedgerStore;

/**
 * Compares a shop's order balances with the ledger for a whole period, when an operator asks for it. Each call covers
 * one part of the period, newest first, and returns the cursor of the next. Thread-safe.
 */
public final class ShopComparer {
    /**
     * @param after the {@code next} of the previous part
     * @param entries how many of the period's entries the part covers
     */
    public record Part(Instant from, Instant until, Optional<LedgerStore.Cursor> after, int entries) {}

    /** @param isProven the probe has once agreed with the ledger, so that differences are reported */
    public record Compared(List<OrderComparison> orders, boolean isProven, Optional<LedgerStore.Cursor> next) {}

    /** @param skipped the orders about which no shop need be asked */
    public record Expected(
            List<ExpectedBalance> orders, List<OrderComparison> skipped, Optional<LedgerStore.Cursor> next) {}

    private final BalanceStore store;
    private final BalanceContext context;
    private final LongSupplier nanos;

    public ShopComparer(BalanceStore store, BalanceContext context, LongSupplier nanos) {
        this.store = store;
        this.context = context;
        this.nanos = nanos;
    }

    /**
     * Compares like the background probe, and so opens and closes discrepancies, but confirms a difference by asking
     * again at once.
     *
     * @param configured all routes
     */
    public Compared compare(ShopBooks books, Set<String> configured, Part part) throws InterruptedException {
        BalanceStore.Keys keys = store.ordersOf(part.from(), part.until(), part.after(), part.entries());
        BalanceStore.Standing standing = store.standing(books.probe().digest());
        var shop = new PacedShop(books.probe(), nanos);
        Map<String, OrderComparison> results = new HashMap<>();
        List<String> orders = keys.orders();
        for (int pass = 0; pass < 2 && !orders.isEmpty(); pass++) {
            var round = new BalanceRound(
                    store, books.withFormer(standing, configured), context, standing, BalanceRound.Timing.NOW);
            round.run(orders, shop::balances);
            results.putAll(round.results());
            standing = round.standing();
            orders = standing.hasAgreed() ? round.unconfirmed() : List.of();
        }
        return new Compared(
                keys.orders().stream()
                        .flatMap(key -> Stream.ofNullable(results.get(key)))
                        .toList(),
                standing.hasAgreed(),
                keys.next());
    }

    /** What the shop of these routes should have, test payments included. Asks nobody, and stores nothing. */
    public Expected expect(Set<String> routes, Part part) {
        BalanceStore.Keys keys = store.ordersOf(part.from(), part.until(), part.after(), part.entries());
        BalanceContext remembering = context.remembering();
        List<BalanceStore.Order> orders = new ArrayList<>(store.read(routes, keys.orders(), true));
        orders.sort(Comparator.comparingInt(order -> keys.orders().indexOf(order.key())));
        List<ExpectedBalance> expected = new ArrayList<>();
        List<OrderComparison> skipped = new ArrayList<>();
        for (BalanceStore.Order order : orders) {
            String number = order.records().order();
            switch (LedgerSums.of(routes, remembering, order.records(), true)) {
                case LedgerSum.NoMoney _ -> {}
                case LedgerSum.Unknown(BalanceResult why) -> skipped.add(OrderComparison.skipped(number, why));
                case LedgerSum.Known sum
                when sum.isSettled() && !store.hasPendingRefund(order) -> expected.add(sum.expected());
                case LedgerSum.Known _ -> skipped.add(OrderComparison.skipped(number, BalanceResult.UNSETTLED));
            }
        }
        return new Expected(expected, skipped, keys.next());
    }
}
