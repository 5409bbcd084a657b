package tallygate.gateway.reconcile.run;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.store.OrderStore;

/**
 * Opens the discrepancy {@code order-unpaid} for each order that the shop calls paid and no payment covers, as part of
 * a reconciliation run. Such an order is stored as <em>unverified</em>, and every run checks it again until the ledger
 * has its money or a statement lists its payment. Its discrepancy is then resolved.
 */
final class OrderCheck {
    private static final int PAGE = 256;

    private final Reconciliation.Stores stores;
    private final Account account;
    private final DiscrepancyTracker tracker;

    OrderCheck(Reconciliation.Stores stores, Account account, DiscrepancyTracker tracker) {
        this.stores = stores;
        this.account = account;
        this.tracker = tracker;
    }

    /** @param openedAt earlier orders were paid before the gateway took over */
    void run(Period period, Instant openedAt) {
        OrderStore orders = stores.orders();
        Set<String> found = new HashSet<>();
        List<OrderStore.Unverified> page = orders.unverified(account.source(), "", PAGE);
        while (!page.isEmpty()) {
            List<String> numbers =
                    page.stream().map(OrderStore.Unverified::order).toList();
            Map<String, ShopOrder> reported = orders.find(account, numbers);
            Set<String> listed = paidOnlyInStatements(page);
            List<String> verified = new ArrayList<>();
            for (OrderStore.Unverified order : page) {
                Optional<ShopOrder> report = Optional.ofNullable(reported.get(order.order()));
                Optional<ShopOrder.Due> due =
                        report.flatMap(shop -> due(shop, order.collected().keySet()));
                if (isCovered(order, due) || listed.contains(order.order())) {
                    verified.add(order.order());
                } else if (claim(order) && !order.paidAt().isBefore(openedAt)) {
                    DiscrepancyFinding finding = new Findings(account.source(), account.dayOf(order.paidAt()))
                            .unpaid(order, due, report.flatMap(ShopOrder::totalWithoutCurrency));
                    found.add(finding.reference());
                    tracker.open(finding);
                }
            }
            orders.markVerified(verified);
            page = orders.unverified(account.source(), numbers.getLast(), PAGE);
        }
        tracker.settleGone(DiscrepancyKind.ORDER_UNPAID, period, _ -> true, found);
    }

    private static Optional<ShopOrder.Due> due(ShopOrder order, Set<String> paidIn) {
        return order.due()
                .or(() -> paidIn.size() == 1 ? order.dueIn(paidIn.iterator().next()) : Optional.empty());
    }

    /**
     * Whether the ledger has the order's total. Any money suffices if the total is unknown, or if the order takes
     * instalments until a deadline: {@link OrderMatcher} judges those with the payment's row.
     */
    private static boolean isCovered(OrderStore.Unverified order, Optional<ShopOrder.Due> due) {
        if (due.isEmpty()) {
            return !order.collected().isEmpty();
        }
        long collected = order.collected().getOrDefault(due.get().currency(), 0L);
        return due.get().until().isPresent()
                ? collected > 0
                : collected >= due.get().amountMinor();
    }

    /** A payment that only a statement has is reported by its row. */
    private Set<String> paidOnlyInStatements(List<OrderStore.Unverified> orders) {
        List<String> unbooked = orders.stream()
                .filter(order -> order.collected().isEmpty())
                .map(OrderStore.Unverified::order)
                .toList();
        return stores.statements().rowsNaming(account.source(), unbooked).stream()
                .map(StoredStatementRow::row)
                .filter(row -> row.kind() == RowKind.PAY)
                .map(row -> row.ids().order())
                .collect(Collectors.toSet());
    }

    /** Takes an order that names no account for this one, unless another has taken it, so that only one reports it. */
    private boolean claim(OrderStore.Unverified order) {
        return order.order().startsWith(account.rules().orderPrefix())
                && (order.namesAccount() || stores.orders().claim(order.order(), account.source()));
    }
}
