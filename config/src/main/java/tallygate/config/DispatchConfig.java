package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;

/**
 * A route's scheduling and receiver protection settings.
 *
 * @param priority 0 to 9; higher runs first
 * @param concurrencyMin the lower bound of the adaptive concurrency limit
 * @param scan the maximum polling interval
 * @param poison consecutive permanent failures that pause the handler version; 0 disables it
 * @param version the handler version; if empty, a digest of its configuration
 * @param order empty if tasks may run in any order
 * @param probe empty unless a URL is asked about outcomes
 * @param databaseProbe empty unless the shop's database is asked instead
 */
public record DispatchConfig(
        int priority,
        int concurrencyMin,
        Duration scan,
        int poison,
        Optional<String> version,
        BreakerConfig breaker,
        Optional<OrderConfig> order,
        Optional<ProbeConfig> probe,
        Optional<DatabaseProbeConfig> databaseProbe) {
    private static final Key<Integer> PRIORITY =
            Key.of("dispatch.priority", Kinds.integer(0, 9)).or("5");
    private static final Key<Integer> CONCURRENCY_MIN =
            Key.of("dispatch.concurrency-min", Kinds.integer(1, 10_000)).or("2");
    private static final Key<Duration> SCAN =
            Key.of("dispatch.scan", Kinds.duration("10ms", "1h")).or("200ms");
    private static final Key<Integer> POISON =
            Key.of("dispatch.poison", Kinds.integer(0, 100_000)).or("100");

    private static final Key<String> VERSION = Key.optional("dispatch.version", Kinds.name());

    /** Keys that appear directly under the route. */
    static final List<Key<?>> KEYS = List.of(PRIORITY, CONCURRENCY_MIN, SCAN, POISON, VERSION);

    static final List<Group.Branch> BRANCHES = List.of(
            Group.Branch.one("breaker", BreakerConfig.GROUP),
            Group.Branch.one("order", OrderConfig.GROUP),
            Group.Branch.one("probe", ProbeConfig.GROUP));

    private record Probes(Optional<ProbeConfig> url, Optional<DatabaseProbeConfig> database) {
        static Optional<Probes> from(Section probe, Optional<HandlerDatabaseConfig> ofHandler) {
            return Optional.of(
                    DatabaseProbeConfig.isWritten(probe)
                            ? new Probes(Optional.empty(), DatabaseProbeConfig.from(probe, ofHandler))
                            : new Probes(ProbeConfig.from(probe), Optional.empty()));
        }
    }

    static DispatchConfig from(Section route, boolean sendsOriginal, Optional<HandlerDatabaseConfig> ofHandler) {
        Optional<Probes> probes = route.optional("probe", probe -> Probes.from(probe, ofHandler));
        return new DispatchConfig(
                route.value(PRIORITY),
                route.value(CONCURRENCY_MIN),
                route.value(SCAN),
                route.value(POISON),
                route.optional(VERSION),
                route.one("breaker", BreakerConfig::from),
                OrderConfig.of(route, sendsOriginal),
                probes.flatMap(Probes::url),
                probes.flatMap(Probes::database));
    }
}
