package tallygate.gateway.selection;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.handler.SelectExpression;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.RouteConfig;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;

/**
 * The configuration that decides which of one endpoint's routes get a payment. A route with a {@code select} condition
 * gets only the payments that match it.
 *
 * @param conditions by route name; only routes that have one
 * @param main the endpoint's main route
 * @param all all routes of the endpoint, with or without {@code select}
 */
public record SelectingRoutes(Map<String, Selector> conditions, String main, Set<String> all) {
    /** @param waitMax how long a task may wait for an event with the fields that the condition reads */
    public record Selector(SelectExpression expression, Duration waitMax, boolean sendsOriginal) {}

    /** @param route is included while it is configured, even if the endpoint no longer feeds it */
    public static SelectingRoutes of(GatewayConfig config, String endpoint, String route) {
        Optional<EndpointConfig> found = config.endpoints().stream()
                .filter(candidate -> candidate.name().equals(endpoint))
                .findFirst();
        String main = found.map(EndpointConfig::route).orElse(route);
        Map<String, Selector> conditions = new LinkedHashMap<>();
        Set<String> all = new LinkedHashSet<>(List.of(main, config.routes().containsKey(route) ? route : main));
        found.ifPresent(known -> all.addAll(known.additionalRoutes()));
        all.stream()
                .flatMap(name -> Stream.ofNullable(config.routes().get(name)))
                .forEach(settings ->
                        selector(settings).ifPresent(selector -> conditions.put(settings.name(), selector)));
        return new SelectingRoutes(conditions, main, all);
    }

    /** Whether the endpoint's main route gets every payment. */
    boolean mainTakesAll() {
        return !conditions.containsKey(main);
    }

    /** What the route that one of the payment's tasks names is called now. Only the main route can be renamed. */
    String presentName(Payment payment, TaskId task, String route) {
        boolean wasRenamed = !all.contains(route)
                && payment.members().stream()
                        .anyMatch(member ->
                                member.task().equals(task) && member.scope().equals(Payment.MAIN));
        return wasRenamed ? main : route;
    }

    /** See {@link Payment#MAIN}. */
    String scopeOf(String route) {
        return route.equals(main) ? Payment.MAIN : EffectKeys.routeScope("", route);
    }

    private static Optional<Selector> selector(RouteConfig route) {
        return route.select()
                .map(text -> new Selector(SelectExpression.compile(text), route.selectWait(), route.sendsOriginal()));
    }
}
