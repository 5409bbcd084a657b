package tallygate.gateway.bootstrap.factory;

import java.util.Optional;
import tallygate.config.RouteConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.gateway.probe.BalanceStore;
import tallygate.gateway.probe.RouteCheck;

/** Says how far a configured route is checked. */
public final class RouteChecks {
    private RouteChecks() {}

    /** Empty for a route that only feeds sagas, since no shop books its deliveries. */
    public static Optional<RouteCheck> of(RouteConfig route, BalanceStore store) {
        Optional<String> digest = ShopProbes.digest(route);
        if (digest.isPresent()) {
            return Optional.of(RouteCheck.of(
                    route.name(), digest.get(), route.dispatch().probe().isPresent(), store));
        }
        return route.dispatch().databaseProbe().isPresent()
                ? Optional.of(new RouteCheck(RouteCheck.Level.YES_OR_NO))
                : Optional.of(new RouteCheck(RouteCheck.Level.NONE))
                        .filter(_ -> !(route.handler() instanceof SagaHandlerConfig));
    }
}
