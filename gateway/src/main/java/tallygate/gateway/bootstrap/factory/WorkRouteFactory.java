package tallygate.gateway.bootstrap.factory;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.Handlers;
import tallygate.callback.handler.HttpProbe;
import tallygate.config.Backoff;
import tallygate.config.DispatchConfig;
import tallygate.config.EarlyConfig;
import tallygate.config.HandlerDatabaseConfig;
import tallygate.config.OrderConfig;
import tallygate.config.ProbeConfig;
import tallygate.config.RetryConfig;
import tallygate.config.RouteConfig;
import tallygate.config.value.Secret;
import tallygate.gateway.local.DatabaseProbe;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.worker.policy.ProbeRule;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WaitPolicy;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

/** Builds the worker's routes, with handlers and retry policies, from the configuration. */
public final class WorkRouteFactory {
    private WorkRouteFactory() {}

    /**
     * @param inProcess makes the handler of a route that runs a saga or the user's own code
     * @param withEmbeddedSchema completes a probe's database that has no URL
     */
    public static List<WorkRoute> of(
            Map<String, RouteConfig> routes,
            HandlerTools tools,
            Function<RouteConfig, Optional<Handler>> inProcess,
            UnaryOperator<HandlerDatabaseConfig> withEmbeddedSchema) {
        return routes.values().stream()
                .map(route -> route(route, tools, inProcess, withEmbeddedSchema))
                .toList();
    }

    public static WorkConfig.Tuning tuning(tallygate.config.WorkConfig work) {
        return new WorkConfig.Tuning(
                work.leaseCheckInterval(),
                work.dueScan(),
                work.leaseScan(),
                WorkConfig.Tuning.STANDARD.probe(),
                work.crashesMax(),
                work.concurrency());
    }

    private static WorkRoute route(
            RouteConfig route,
            HandlerTools tools,
            Function<RouteConfig, Optional<Handler>> inProcess,
            UnaryOperator<HandlerDatabaseConfig> withEmbeddedSchema) {
        Handler handler =
                inProcess.apply(route).orElseGet(() -> Handlers.of(HandlerFactory.of(route.handler()), tools));
        Duration scan = scan(route);
        Map<String, RetryPolicy> byBizType = new HashMap<>();
        route.bizTypes()
                .forEach((type, rules) -> byBizType.put(
                        type,
                        policy(
                                rules.retry(),
                                rules.early(),
                                Map.of(),
                                roundingStep(
                                        scan,
                                        rules.scan().orElse(route.dispatch().scan())))));
        return new WorkRoute(
                route.name(),
                route.dispatch().version().orElseGet(() -> HandlerVersion.of(route.handler())),
                handler,
                policy(
                        route.retry(),
                        route.early(),
                        byBizType,
                        roundingStep(scan, route.dispatch().scan())),
                new WorkRoute.Limits(route.concurrency(), route.waiting(), route.runMax(), route.rate()),
                rules(route.name(), route.dispatch(), tools, withEmbeddedSchema).scannedEvery(scan));
    }

    /** A lane is polled as a whole, at the shortest interval of its business types. */
    private static Duration scan(RouteConfig route) {
        return route.bizTypes().values().stream()
                .flatMap(type -> type.scan().stream())
                .reduce(route.dispatch().scan(), (a, b) -> a.compareTo(b) <= 0 ? a : b);
    }

    /** The rounding step for tasks whose scan interval is longer than their lane's. */
    private static Duration roundingStep(Duration lane, Duration own) {
        return own.compareTo(lane) > 0 ? own : Duration.ZERO;
    }

    private static RetryPolicy policy(
            RetryConfig retry, EarlyConfig early, Map<String, RetryPolicy> byBizType, Duration step) {
        Map<LastOutcome, Backoff> byOutcome = new HashMap<>();
        retry.refused().ifPresent(pauses -> byOutcome.put(LastOutcome.REFUSED, pauses));
        retry.unknown().ifPresent(pauses -> byOutcome.put(LastOutcome.UNKNOWN, pauses));
        return new RetryPolicy(
                retry.backoff(),
                retry.jitter(),
                byOutcome,
                byBizType,
                new WaitPolicy(early.first(), early.max(), early.deadline(), retry.retryAfterMax()),
                retry.deadline(),
                step);
    }

    private static RouteRules rules(
            String route,
            DispatchConfig dispatch,
            HandlerTools tools,
            UnaryOperator<HandlerDatabaseConfig> withEmbeddedSchema) {
        return new RouteRules(
                dispatch.priority(),
                dispatch.concurrencyMin(),
                dispatch.scan(),
                dispatch.poison(),
                Optional.of(dispatch.breaker()).filter(breaker -> breaker.calls() > 0),
                dispatch.order().map(WorkRouteFactory::order),
                dispatch.probe()
                        .map(probe -> probe(probe, tools))
                        .or(() -> dispatch.databaseProbe()
                                .map(probe -> new ProbeRule(
                                        probe.asksBalance()
                                                ? ShopProbes.open(route, probe, tools.nanos(), withEmbeddedSchema)
                                                : new DatabaseProbe(route, probe, tools.nanos()),
                                        probe.after(),
                                        probe.batch(),
                                        Integer.MAX_VALUE,
                                        false))));
    }

    private static ProbeRule probe(ProbeConfig probe, HandlerTools tools) {
        boolean isReopening = probe.whenMissing() == ProbeConfig.WhenMissing.REOPEN;
        return new ProbeRule(httpProbe(probe, tools), probe.after(), probe.batch(), probe.queriesMax(), isReopening);
    }

    public static HttpProbe httpProbe(ProbeConfig probe, HandlerTools tools) {
        var settings = new HttpProbe.Settings(
                probe.url(),
                probe.timeout(),
                probe.secrets().stream().map(Secret::reveal).toList(),
                ClientOptionsLoader.load(probe.client()));
        return new HttpProbe(settings, tools);
    }

    private static Ordering order(OrderConfig order) {
        return new Ordering(
                order.settle(),
                order.whenFailed() == OrderConfig.WhenFailed.WAIT,
                order.by() == OrderConfig.By.PAYMENT,
                !order.isImplied());
    }
}
