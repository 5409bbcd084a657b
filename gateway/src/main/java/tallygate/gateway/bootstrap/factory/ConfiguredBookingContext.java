package tallygate.gateway.bootstrap.factory;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Judgement;
import tallygate.config.GatewayConfig;
import tallygate.config.RouteConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.gateway.payment.BookingContext;
import tallygate.signature.RawRequest;

/**
 * Follows the current configuration, so a reload applies from the next booking.
 *
 * @param providers by endpoint name
 */
public record ConfiguredBookingContext(
        Supplier<GatewayConfig> config, Function<String, Optional<BoundProvider>> providers) implements BookingContext {
    public static ConfiguredBookingContext of(Supplier<GatewayConfig> config, Supplier<EndpointBindings> bindings) {
        return new ConfiguredBookingContext(config, endpoint -> bindings.get().provider(endpoint));
    }

    @Override
    public Route route(String name) {
        RouteConfig route = config.get().routes().get(name);
        return route == null
                ? Route.DEFAULT
                : new Route(
                        route.orderWait(),
                        route.siblingWait(),
                        route.handler() instanceof SagaHandlerConfig,
                        route.sendsOriginal());
    }

    @Override
    public List<PaymentEvent> read(String endpoint, RawRequest request) {
        Optional<Judgement> verified =
                providers.apply(endpoint).map(provider -> provider.judge(request, Optional.empty()));
        return verified.isPresent() && verified.get() instanceof Judgement.Genuine genuine
                ? genuine.events()
                : List.of();
    }
}
