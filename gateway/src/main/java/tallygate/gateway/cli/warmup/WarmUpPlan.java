package tallygate.gateway.cli.warmup;

import java.util.ArrayList;
import java.util.List;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.RouteConfig;
import tallygate.config.SagaHandlerConfig;

/**
 * The code paths that a warm-up runs. This is all that it learns of the operator's configuration.
 *
 * @param usesSagaApi whether the shop may start sagas through the API
 */
public record WarmUpPlan(List<Flow> flows, boolean usesSagaApi) {
    static final String STRIPE = "stripe";

    /** With more, none would get enough webhooks to be compiled. Most of their code is shared anyway. */
    private static final int PROVIDERS_MAX = 4;

    public static final WarmUpPlan MINIMAL = new WarmUpPlan(List.of(new Flow(STRIPE, Target.ENVELOPE)), false);

    /** For the recorded start, which has to serve any configuration. */
    public static final WarmUpPlan GENERAL = new WarmUpPlan(
            List.of(
                    new Flow(STRIPE, Target.ENVELOPE),
                    new Flow(STRIPE, Target.ORIGINAL),
                    new Flow(STRIPE, Target.SAGA),
                    new Flow("alipay", Target.ENVELOPE),
                    new Flow("wechatpay-v3", Target.ORIGINAL)),
            true);

    /** A broker or a local handler counts as an envelope route, since calling it would have effects. */
    enum Target {
        ENVELOPE,
        ORIGINAL,
        SAGA
    }

    /** One provider's webhooks on one kind of route. */
    record Flow(String provider, Target target) {}

    public static WarmUpPlan of(GatewayConfig config) {
        List<String> providers = config.endpoints().stream()
                .map(EndpointConfig::provider)
                .distinct()
                .limit(PROVIDERS_MAX)
                .toList();
        List<Flow> flows = new ArrayList<>();
        for (EndpointConfig endpoint : config.endpoints()) {
            String provider = providers.contains(endpoint.provider()) ? endpoint.provider() : providers.getFirst();
            config.routes().values().stream()
                    .filter(route -> endpoint.feeds(route.name()))
                    .forEach(route -> flows.add(new Flow(provider, target(route))));
        }
        return new WarmUpPlan(
                flows.isEmpty() ? MINIMAL.flows() : flows.stream().distinct().toList(),
                !config.sagas().definitions().isEmpty());
    }

    private static Target target(RouteConfig route) {
        if (route.handler() instanceof SagaHandlerConfig) {
            return Target.SAGA;
        }
        return route.sendsOriginal() ? Target.ORIGINAL : Target.ENVELOPE;
    }

    boolean runsSagas() {
        return usesSagaApi || flows.stream().anyMatch(flow -> flow.target() == Target.SAGA);
    }
}
