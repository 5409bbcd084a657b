package tallygate.gateway.cli.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Gatherers;
import tallygate.callback.Sentence;
import tallygate.callback.handler.BalanceProbe;
import tallygate.callback.handler.ShopBalance;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.probe.BalanceResult;
import tallygate.gateway.probe.ExpectedBalance;
import tallygate.gateway.probe.OrderComparison;
import tallygate.gateway.probe.PacedShop;

/**
 * Helps commands compare the ledger's balance of each order with the shop's. The management API returns the orders in
 * pages, called parts: either already compared, or as the ledger's sums for {@link #askShop}.
 */
public final class ShopComparisonClient {
    private ShopComparisonClient() {}

    /** @param parameters the period, and where to go on */
    public static String path(String route, String action, Map<String, Optional<?>> parameters) {
        return AdminApiMixin.path("/api/v1/lanes/" + LocalUrls.encode(route) + "/" + action, parameters);
    }

    /** Where the next part begins; empty after the last. */
    public static Optional<String> next(JsonNode part) {
        return Optional.ofNullable(part.path("next").textValue());
    }

    /** Asks the shop from this process about a part of the ledger's sums, so the probe need not be the gateway's. */
    public static List<OrderComparison> askShop(JsonNode part, BalanceProbe probe, int batch)
            throws InterruptedException {
        var shop = new PacedShop(probe, System::nanoTime);
        List<OrderComparison> results = new ArrayList<>();
        for (List<ExpectedBalance> orders : part.path("orders")
                .valueStream()
                .map(ShopComparisonClient::expected)
                .gather(Gatherers.windowFixed(batch))
                .toList()) {
            Map<String, Instant> questions = new LinkedHashMap<>();
            orders.forEach(order -> questions.put(order.order(), order.since()));
            Map<String, ShopBalance> balances = shop.balances(questions);
            orders.forEach(order -> results.add(order.compare(Objects.requireNonNull(balances.get(order.order())))));
        }
        results.addAll(compared(part.path("skipped")));
        return results;
    }

    private static ExpectedBalance expected(JsonNode order) {
        return new ExpectedBalance(
                order.path("orderId").asText(),
                ledger(order),
                order.path("chargebacksMinor").asLong(),
                Instant.parse(order.path("since").asText()),
                order.path("earlierMinor").asLong(),
                order.path("hasEarlierMoney").asBoolean());
    }

    static List<OrderComparison> compared(JsonNode orders) {
        return orders.valueStream()
                .map(order -> new OrderComparison(
                        order.path("orderId").asText(),
                        BalanceResult.of(order.path("result").asText()).orElse(BalanceResult.FAILED),
                        Optional.of(order)
                                .filter(one -> one.hasNonNull("shopMinor"))
                                .map(one -> new OrderComparison.Amounts(
                                        ledger(one), one.path("shopMinor").asLong())),
                        Sentence.verbatim(order.path("error").asText(""))))
                .toList();
    }

    private static Money ledger(JsonNode order) {
        return new Money(
                order.path("ledgerMinor").asLong(), order.path("currency").asText());
    }
}
