package tallygate.gateway.bootstrap.factory;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tallygate.callback.handler.BalanceProbe;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.HttpProbe;
import tallygate.config.DatabaseProbeConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HandlerDatabaseConfig;
import tallygate.config.ProbeConfig;
import tallygate.config.RouteConfig;
import tallygate.gateway.local.DatabaseBalanceProbe;
import tallygate.gateway.local.ShopQuery;

/** Builds a route's balance probe, which asks the shop by HTTP or SQL how much it has booked for an order. */
public final class ShopProbes {
    private static final int BATCH = 100;

    private ShopProbes() {}

    /** A key that is equal for routes whose probes read the same shop data; empty without a balance probe. */
    public static Optional<String> digest(RouteConfig route) {
        return route.dispatch()
                .probe()
                .map(probe -> HttpProbe.digestOf(probe.url()))
                .or(() -> query(route).map(ShopQuery::digest));
    }

    public static Optional<DatabaseProbeConfig> query(RouteConfig route) {
        return route.dispatch().databaseProbe().filter(DatabaseProbeConfig::asksBalance);
    }

    /** How many orders its probe is asked about at once. */
    public static int batch(RouteConfig route) {
        return route.dispatch()
                .probe()
                .map(ProbeConfig::batch)
                .or(() -> query(route).map(DatabaseProbeConfig::batch))
                .orElse(BATCH);
    }

    /** The names of this route and of all others whose probes read the same shop data. */
    public static SortedSet<String> sharing(GatewayConfig config, RouteConfig route) {
        Optional<String> digest = digest(route);
        return config.routes().values().stream()
                .filter(other -> other.name().equals(route.name())
                        || (digest.isPresent() && digest(other).equals(digest)))
                .map(RouteConfig::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Opens the route's balance probe, if it has one. The caller closes it.
     *
     * @param withEmbeddedSchema completes a database that has no URL
     * @throws IllegalArgumentException if no driver takes the database's URL
     */
    public static Optional<BalanceProbe> open(
            RouteConfig route, HandlerTools tools, UnaryOperator<HandlerDatabaseConfig> withEmbeddedSchema) {
        return route.dispatch()
                .probe()
                .<BalanceProbe>map(probe -> WorkRouteFactory.httpProbe(probe, tools))
                .or(() -> query(route).map(query -> open(route.name(), query, tools.nanos(), withEmbeddedSchema)));
    }

    /** For a probe that is opened outside the workers. */
    public static HandlerTools tools(GatewayConfig config) {
        var plain = new HandlerTools(Clock.systemUTC(), System::nanoTime, new SecureRandom());
        return new HandlerTools(
                plain.clock(),
                plain.nanos(),
                plain.dice(),
                plain.lateResults(),
                plain.tokens(),
                1,
                ClientOptionsLoader.load(config.outbound()));
    }

    public static DatabaseBalanceProbe open(
            String route,
            DatabaseProbeConfig query,
            LongSupplier nanos,
            UnaryOperator<HandlerDatabaseConfig> withEmbeddedSchema) {
        HandlerDatabaseConfig database = query.database();
        return new DatabaseBalanceProbe(
                route, query, database.url().isPresent() ? database : withEmbeddedSchema.apply(database), nanos);
    }
}
