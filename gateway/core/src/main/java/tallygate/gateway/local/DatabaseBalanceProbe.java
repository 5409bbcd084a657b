package tallygate.gateway.local;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import tallygate.callback.handler.BalanceProbe;
import tallygate.callback.handler.ShopBalance;
import tallygate.config.DatabaseProbeConfig;
import tallygate.config.HandlerDatabaseConfig;

/**
 * Runs a route's configured SQL on the shop's database to get the amount that the shop has booked for an order, which
 * the caller compares with the ledger. The query knows only orders, so {@link #ask} answers nothing about deliveries.
 */
public final class DatabaseBalanceProbe implements BalanceProbe {
    private final DatabaseProbeConfig config;
    private final ShopQuery<ShopBalance> query;

    /**
     * @param database the configured one, with the address of the embedded server if it names none
     * @throws IllegalArgumentException if no driver takes the URL
     */
    public DatabaseBalanceProbe(
            String route, DatabaseProbeConfig config, HandlerDatabaseConfig database, LongSupplier nanos) {
        boolean isSince = config.parameters().contains(DatabaseProbeConfig.Parameter.SINCE);
        this.config = config;
        this.query = new ShopQuery<>(
                route,
                config,
                database,
                nanos,
                (statement, order) -> ProbeResult.readBalance(statement, order).withSince(isSince),
                ShopBalance.Failed::new);
    }

    @Override
    public Map<String, ShopBalance> balances(Map<String, Instant> orders) {
        return query.askAbout(orders.keySet(), order -> orders.getOrDefault(order, Instant.EPOCH));
    }

    /** One query on a connection of its own, for commands. */
    public ShopQuery.Checked<ShopBalance> check(String order) {
        return query.check(order);
    }

    @Override
    public boolean knowsDeliveries() {
        return false;
    }

    @Override
    public Map<Long, Answer> ask(List<Question> questions) {
        return Map.of();
    }

    @Override
    public String digest() {
        return ShopQuery.digest(config);
    }

    @Override
    public String description() {
        return config.sql();
    }

    @Override
    public void close() {
        query.close();
    }
}
