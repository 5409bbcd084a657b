package tallygate.gateway.selection;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.handler.SelectExpression;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.RouteConfig;

/**
 * The routes of one endpoint that have {@code select}.
 *
 * @param mainTakesAll whether the endpoint's main route gets every payment
 */
public record SelectingRoutes(Map<String, Selector> byRoute, boolean mainTakesAll) {
    public record Selector(SelectExpression expression, Duration waitMax) {}

    /** @param route is included even if the endpoint no longer feeds it */
    public static SelectingRoutes of(GatewayConfig config, String endpoint, String route) {
        Optional<EndpointConfig> found = config.endpoints().stream()
                .filter(candidate -> candidate.name().equals(endpoint))
                .findFirst();
        String main = found.map(EndpointConfig::route).orElse(route);
        Map<String, Selector> byRoute = new LinkedHashMap<>();
        Stream.concat(Stream.of(main, route), found.stream().flatMap(known -> known.additionalRoutes().stream()))
                .distinct()
                .flatMap(name -> Stream.ofNullable(config.routes().get(name)))
                .forEach(settings -> selector(settings).ifPresent(selector -> byRoute.put(settings.name(), selector)));
        return new SelectingRoutes(byRoute, !byRoute.containsKey(main));
    }

    private static Optional<Selector> selector(RouteConfig route) {
        return route.select().map(text -> new Selector(SelectExpression.compile(text), route.selectWait()));
    }
}
