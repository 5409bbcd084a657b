package tallygate.gateway.local;

import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.function.LongSupplier;
import tallygate.callback.saga.Reply;
import tallygate.config.DatabaseProbeConfig;
import tallygate.gateway.task.work.OrderQuery;
import tallygate.gateway.task.work.ProbeParameter;

/** Asks the shop's database whether an order has ever been paid. */
public final class DatabaseProbe implements OrderQuery {
    private final DatabaseProbeConfig config;
    private final ShopQuery<Reply> query;

    /** @throws IllegalArgumentException if no driver takes the URL */
    public DatabaseProbe(String route, DatabaseProbeConfig config, LongSupplier nanos) {
        this.config = config;
        this.query = new ShopQuery<>(
                route,
                config,
                config.database(),
                nanos,
                ProbeResult::read,
                error -> new Reply(Answer.UNKNOWN, error, false));
    }

    @Override
    public ProbeParameter parameter() {
        return ProbeParameter.of(config);
    }

    @Override
    public String sql() {
        return config.sql();
    }

    @Override
    public String digest() {
        return ShopQuery.digest(config);
    }

    @Override
    public Map<String, Reply> askAbout(Collection<String> orders) {
        return query.askAbout(orders, _ -> Instant.EPOCH);
    }

    /** One query on a connection of its own, for commands. */
    public ShopQuery.Checked<Reply> check(String order) {
        return query.check(order);
    }

    @Override
    public void close() {
        query.close();
    }
}
