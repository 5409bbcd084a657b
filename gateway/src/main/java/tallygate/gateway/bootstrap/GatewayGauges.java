package tallygate.gateway.bootstrap;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.BooleanSupplier;
import tallygate.callback.handler.ResultTokens;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.Database;
import tallygate.gateway.node.DatabaseHealth;
import tallygate.gateway.node.NodeMembership;
import tallygate.gateway.node.ProcessInfo;

/** Registers process-level metrics. */
final class GatewayGauges {
    private GatewayGauges() {}

    static void register(NodeMembership node, DatabaseHealth database, BooleanSupplier isReady, MeterRegistry meters) {
        Gauge.builder("tallygate.clock.skew.seconds", node, n -> n.skew().toNanos() / 1e9)
                .description("How far this node's clock is ahead of the database's.")
                .register(meters);
        Gauge.builder("tallygate.config.drift", node, NodeMembership::driftingNodes)
                .description("Live nodes whose configuration differs from this one's.")
                .register(meters);
        Gauge.builder("tallygate.database.up", () -> database.isUp() ? 1 : 0)
                .description("1 while the database accepts this node's heartbeats.")
                .register(meters);
        Gauge.builder("tallygate.ready", () -> isReady.getAsBoolean() ? 1 : 0)
                .description("1 while the node is ready for callbacks.")
                .register(meters);
    }

    /** @param kind {@code task} or {@code step} */
    static void register(ResultTokens tokens, String kind, MeterRegistry meters) {

        for (ResultTokens.Why why : ResultTokens.Why.values()) {
            FunctionCounter.builder("tallygate.results.refused", tokens, all -> all.count(why))
                    .description("Consumer results dropped because their delivery token was missing or invalid")
                    .tag("kind", kind)
                    .tag("reason", why.label())
                    .register(meters);
        }
    }

    static void register(Database stores, MeterRegistry meters) {
        Gauge.builder("tallygate.pool.busy", stores.connections(), Connections::busyConnections)
                .description("Pooled database connections in use, excluding dedicated ones.")
                .register(meters);
        Gauge.builder("tallygate.pool.waiting", stores.connections(), Connections::waitingForConnections)
                .description("Threads that wait for a pooled database connection.")
                .register(meters);
        Gauge.builder("tallygate.build.info", () -> 1)
                .description("Always 1; the version is the label.")
                .tag("version", ProcessInfo.version())
                .register(meters);
    }
}
