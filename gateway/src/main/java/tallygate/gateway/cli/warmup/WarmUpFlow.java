package tallygate.gateway.cli.warmup;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.StringJoiner;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;

/**
 * One path that the warm-up exercises: a provider's webhooks on one kind of route. Its endpoint and its route both have
 * this name.
 */
record WarmUpFlow(String name, TrialProvider provider, WarmUpPlan.Target target) {
    /** The warm-up's own configuration, in which every URL leads to its receiver. */
    static GatewayConfig config(Collection<WarmUpFlow> flows, int receiverPort) {
        String receiver = "secret: whsec_%s, url: http://127.0.0.1:%s/".formatted("A".repeat(32), receiverPort);
        var endpoints = new StringJoiner(", ");
        var routes = new StringJoiner(", ");
        for (WarmUpFlow flow : flows) {
            endpoints.add("{ name: %1$s, provider: %2$s, route: %1$s }"
                    .formatted(flow.name(), flow.provider().name()));
            routes.add(flow.name() + ": "
                    + switch (flow.target()) {
                        case ENVELOPE -> "{ handler: { kind: http, " + receiver + flow.name() + " } }";
                        case ORIGINAL ->
                            "{ handler: { kind: http, format: original, " + receiver + flow.name() + " } }";
                        case SAGA ->
                            "{ events: [effect:paid], handler: { kind: saga, saga: " + WarmUpSagas.NAME + " } }";
                    });
        }
        String yaml = """
            endpoints: [%s]
            routes: { %s }
            dedup: { cache-bytes: 1MiB }
            sagas:
              participants: { shop: { %ssteps } }
              definitions:
                %s:
                  steps:
                    - { name: order, participant: shop, action: /order, compensation: /order/undo }
                    - { name: stock, participant: shop, action: /stock, compensation: /stock/undo }
                    - { name: ship, participant: shop, action: /ship, compensation: /ship/undo }
            """.formatted(endpoints, routes, receiver, WarmUpSagas.NAME);
        return switch (GatewayConfig.parse(yaml, Path.of("."), Map.of())) {
            case Loading.Loaded loaded -> loaded.config();
            case Loading.Broken broken ->
                throw new IllegalStateException("invalid warm-up configuration: " + broken.problems());
        };
    }
}
