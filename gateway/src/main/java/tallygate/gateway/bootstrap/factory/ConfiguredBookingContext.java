package tallygate.gateway.bootstrap.factory;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.VerificationResult;
import tallygate.config.DatabaseProbeConfig;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.ProbeConfig;
import tallygate.config.RouteConfig;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.PaymentIds;
import tallygate.gateway.payment.PaymentTask;
import tallygate.signature.RawRequest;

/**
 * Answers booking's questions from the configuration: which route gets an entry now, and which other accounts may see
 * the same payment. A reload applies from the next booking.
 */
public final class ConfiguredBookingContext implements BookingContext {
    private final Supplier<GatewayConfig> config;
    private final Function<String, Optional<BoundProvider>> providers;
    private volatile Neighbours neighbours = new Neighbours(List.of(), Map.of());

    /** By endpoint and account, the other accounts of the same merchant. Every webhook needs them, so they are kept. */
    private record Neighbours(List<EndpointConfig> endpoints, Map<String, List<String>> accounts) {}

    /** @param providers by endpoint name */
    public ConfiguredBookingContext(
            Supplier<GatewayConfig> config, Function<String, Optional<BoundProvider>> providers) {
        this.config = config;
        this.providers = providers;
    }

    public Function<String, Optional<BoundProvider>> providers() {
        return providers;
    }

    public static ConfiguredBookingContext of(Supplier<GatewayConfig> config, Supplier<EndpointBindings> bindings) {
        return new ConfiguredBookingContext(config, endpoint -> bindings.get().provider(endpoint));
    }

    @Override
    public Optional<Route> route(PaymentTask.Event event, String name, boolean isMain) {
        GatewayConfig current = config.get();
        return presentName(current.endpoints(), event, name, isMain)
                .map(current.routes()::get)
                .map(route -> new Route(
                        route.name(),
                        route.events(),
                        route.orderWait(),
                        route.siblingWait(),
                        current.sagas().isStartedBy(route.handler()),
                        route.sendsOriginal(),
                        route.select().isPresent()));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a reload replaces the list
    public List<String> otherAccounts(PaymentTask.Event event, boolean ofSameMerchant) {
        if (!PaymentIds.areUniqueAcrossMerchants(event.provider())) {
            return List.of();
        }
        List<EndpointConfig> all = config.get().endpoints();
        if (!ofSameMerchant) {
            return otherAccounts(all, event, Merchants::areOfOneProvider);
        }
        Neighbours known = neighbours;
        if (known.endpoints() != all) {
            known = new Neighbours(all, new ConcurrentHashMap<>());
            neighbours = known;
        }
        return known.accounts()
                .computeIfAbsent(
                        event.endpoint() + " " + event.account(),
                        _ -> otherAccounts(all, event, Merchants::mayShareMerchant));
    }

    private static List<String> otherAccounts(
            List<EndpointConfig> all, PaymentTask.Event event, BiPredicate<EndpointConfig, EndpointConfig> isRelated) {
        return all.stream()
                .filter(own -> own.name().equals(event.endpoint()))
                .filter(own ->
                        own.account().equals(event.account()) || own.formerly().contains(event.account()))
                .flatMap(own -> all.stream().filter(other -> isRelated.test(own, other)))
                .map(EndpointConfig::account)
                .distinct()
                .toList();
    }

    @Override
    public boolean haveSameReceiver(String route, String other) {
        RouteConfig one = config.get().routes().get(route);
        RouteConfig two = config.get().routes().get(other);
        if (one == null || two == null) {
            return route.equals(other);
        }
        return one.handler() instanceof HttpHandlerConfig first && two.handler() instanceof HttpHandlerConfig second
                ? first.url().equals(second.url()) && first.format() == second.format()
                : one.handler().equals(two.handler());
    }

    @Override
    public Optional<Duration> balanceDelay(String route) {
        return Optional.ofNullable(config.get().routes().get(route))
                .map(RouteConfig::dispatch)
                .flatMap(dispatch -> dispatch.probe()
                        .map(ProbeConfig::after)
                        .or(() -> dispatch.databaseProbe()
                                .filter(DatabaseProbeConfig::asksBalance)
                                .map(DatabaseProbeConfig::after)));
    }

    /**
     * The route that now stands for one on which the event's payment had a task. That is the same route while an
     * endpoint of the account feeds it. Otherwise a main route is replaced by the endpoint's present one, and an
     * additional route by none.
     */
    private static Optional<String> presentName(
            List<EndpointConfig> endpoints, PaymentTask.Event event, String route, boolean isMain) {
        EndpointConfig closest = null;
        for (EndpointConfig endpoint : endpoints) {
            boolean isOwn = endpoint.name().equals(event.endpoint());
            if (isOwn
                    || endpoint.account().equals(event.account())
                    || endpoint.formerly().contains(event.account())) {
                if (endpoint.feeds(route)) {
                    return Optional.of(route);
                }
                closest = isOwn || closest == null ? endpoint : closest;
            }
        }
        // Without an endpoint, as for imported tasks, a route counts for as long as it is defined.
        return closest == null
                ? Optional.of(route)
                : Optional.of(closest.route()).filter(_ -> isMain);
    }

    @Override
    public List<PaymentEvent> read(String endpoint, RawRequest request) {
        Optional<VerificationResult> verified =
                providers.apply(endpoint).map(provider -> provider.judge(request, Optional.empty()));
        return verified.isPresent() && verified.get() instanceof VerificationResult.Genuine genuine
                ? genuine.events()
                : List.of();
    }
}
