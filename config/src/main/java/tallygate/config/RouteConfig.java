package tallygate.config;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;
import tallygate.config.source.Paths;
import tallygate.config.value.DurationText;

/**
 * A destination for tasks, with its delivery settings.
 *
 * @param concurrency concurrent calls per node
 * @param rate calls per second and node; 0 for no limit
 * @param waiting leased tasks that may wait for a slot, so that claims can be batched
 * @param runMax interrupts a call if the handler's own timeouts fail
 * @param events event type patterns and {@code effect:KIND} entries; empty selects every event
 * @param select a JMESPath condition on a payment's events; empty selects every payment
 * @param selectWait how long a payment waits for an event with the fields that {@code select} reads
 * @param orderWait how long a money effect without an order waits for another event to name one
 * @param siblingWait replaces {@code orderWait} for a payment whose order another event usually names
 * @param dispatch priority, circuit breaker, ordering and probes
 * @param early the delays while the receiver does not have the order yet, or is still working
 * @param bizTypes overrides by business type
 */
public record RouteConfig(
        String name,
        HandlerConfig handler,
        int concurrency,
        int rate,
        int waiting,
        Duration runMax,
        Effects effects,
        List<String> events,
        Optional<String> select,
        Duration selectWait,
        Duration orderWait,
        Duration siblingWait,
        DispatchConfig dispatch,
        RetryConfig retry,
        EarlyConfig early,
        Map<String, BizTypeConfig> bizTypes) {
    /** Whether several events that report one effect are all delivered. */
    public enum Effects {
        /** Later events with the same effect are stored and linked, but not delivered. */
        ONCE,
        EVERY_EVENT
    }

    private static final Key<Integer> CONCURRENCY =
            Key.of("route.concurrency", Kinds.integer(1, 10_000)).or("64");
    private static final Key<Integer> RATE = Key.optional("route.requests-per-second", Kinds.integer(1, 10_000));
    private static final Key<Integer> WAITING =
            Key.of("route.waiting", Kinds.integer(0, 10_000)).or("192");
    private static final Key<Duration> RUN_MAX = Key.optional("route.run-max", Kinds.duration("100ms", "1h"));
    private static final Key<Effects> EFFECTS =
            Key.of("route.effects", Kinds.choice(Effects.class)).or("once");
    private static final Key<List<String>> EVENTS = Key.optional("route.events", Kinds.list(Kinds.line(255), 1, 200));
    private static final Key<String> SELECT = Key.optional("route.select", Kinds.line(4_000));
    private static final Key<Duration> SELECT_WAIT =
            Key.of("route.select-wait", Kinds.duration("0s", "12h")).or("5m");
    private static final Key<Duration> ORDER_WAIT = Key.optional("route.order-wait", Kinds.duration("0s", "1h"));
    private static final Duration SAGA_ORDER_WAIT = Duration.ofMinutes(5);

    private static final Duration SIBLING_WAIT = Duration.ofSeconds(10);
    private static final Duration DEFAULT_RUN_MAX = Duration.ofMinutes(1);

    private static final Group BIZ_TYPE = Group.of(
                    "routes.NAME.biz-types.TYPE", "route.biz-type.section", BizTypeConfig.SCAN)
            .with(Group.Branch.one("retry", RetryConfig.GROUP), Group.Branch.one("early", EarlyConfig.GROUP));

    static final Group GROUP = Group.of(
                    "routes.NAME",
                    "route.section",
                    CONCURRENCY,
                    RATE,
                    WAITING,
                    RUN_MAX,
                    EFFECTS,
                    EVENTS,
                    SELECT,
                    SELECT_WAIT,
                    ORDER_WAIT)
            .plus(DispatchConfig.KEYS)
            .with(
                    HandlerConfig.branch(),
                    Group.Branch.one("retry", RetryConfig.GROUP),
                    Group.Branch.one("early", EarlyConfig.GROUP),
                    Group.Branch.map("biz-types", BIZ_TYPE))
            .with(DispatchConfig.BRANCHES)
            .hint("deadline", "write retry: { deadline: … } or early: { deadline: … }");

    public RouteConfig {
        events = List.copyOf(events);
        bizTypes = Collections.unmodifiableMap(new LinkedHashMap<>(bizTypes));
        new Rules()
                .must(
                        runMax.compareTo(handler.longestCall()) >= 0,
                        "run-max (" + DurationText.format(runMax) + ") must not be below the handler's timeout ("
                                + DurationText.format(handler.longestCall()) + ")",
                        "run-max",
                        "handler")
                .throwIfBroken();
    }

    public boolean sendsOriginal() {
        return sendsOriginal(handler);
    }

    /** Empty unless it has a local handler with a database. */
    public Optional<HandlerDatabaseConfig> handlerDatabase() {
        return databaseOf(handler);
    }

    private static Optional<HandlerDatabaseConfig> databaseOf(HandlerConfig handler) {
        return handler instanceof LocalHandlerConfig local ? local.database() : Optional.empty();
    }

    private static boolean sendsOriginal(HandlerConfig handler) {
        return handler instanceof HttpHandlerConfig http && http.format() == HttpHandlerConfig.Format.ORIGINAL;
    }

    /** A saga route that selects its events starts one saga per effect, however many events report it. */
    public boolean deliversEveryEvent() {
        return effects == Effects.EVERY_EVENT && !(handler instanceof SagaHandlerConfig && !events.isEmpty());
    }

    static Optional<RouteConfig> from(String name, Section section, SagasConfig sagas) {
        if (!Paths.NAME.matcher(name).matches()) {
            section.problem("is not a valid route name; allowed: "
                    + Kinds.name().allowed().english());
        }
        Optional<HandlerConfig> written = HandlerConfig.from(section);
        Duration runMax = section.optional(RUN_MAX, () -> runMax(written));
        Optional<HandlerConfig> handler =
                written.map(one -> one instanceof HttpHandlerConfig http ? http.within(runMax) : one);
        // A shop's plugin has few workers, and cannot ask for an event to be sent later.
        boolean isPlugin = handler.filter(one -> sendsOriginal(one)).isPresent();
        int concurrency = isPlugin ? section.value(CONCURRENCY, "4") : concurrency(section, handler);
        int rate = section.optional(RATE).orElse(0);
        int waiting = section.value(WAITING);
        Effects effects = section.value(EFFECTS);
        List<String> events = section.optional(EVENTS).orElse(List.of());
        Optional<String> select = section.optional(SELECT);
        Duration selectWait = section.value(SELECT_WAIT);
        boolean isSaga = handler.filter(sagas::isStartedBy).isPresent();
        Duration orderWait = section.optional(ORDER_WAIT, () -> isSaga ? SAGA_ORDER_WAIT : Duration.ZERO);
        Duration siblingWait = isSaga ? orderWait : section.optional(ORDER_WAIT).orElse(SIBLING_WAIT);
        DispatchConfig dispatch = DispatchConfig.from(section, isPlugin, handler.flatMap(RouteConfig::databaseOf));
        RetryConfig retry = section.one("retry", RetryConfig::from);
        EarlyConfig early = section.one("early", EarlyConfig::from);
        Map<String, BizTypeConfig> bizTypes =
                section.map("biz-types", (type, below) -> BizTypeConfig.from(type, below, retry, early));
        return section.make(
                () -> handler.map(h -> new RouteConfig(
                        name,
                        h,
                        concurrency,
                        rate,
                        waiting,
                        runMax,
                        effects,
                        events,
                        select,
                        selectWait,
                        orderWait,
                        siblingWait,
                        dispatch,
                        retry,
                        early,
                        bizTypes)),
                Optional::empty);
    }

    private static Duration runMax(Optional<HandlerConfig> handler) {
        Duration longest =
                handler.map(HandlerConfig::longestCall).orElse(Duration.ZERO).plusSeconds(10);
        return longest.compareTo(DEFAULT_RUN_MAX) > 0 ? longest : DEFAULT_RUN_MAX;
    }

    /** Each call of a local handler holds one connection, so further calls would only spend their timeout waiting. */
    private static int concurrency(Section section, Optional<HandlerConfig> handler) {
        if (!(handler.orElse(null) instanceof LocalHandlerConfig local)
                || local.database().isEmpty()) {
            return section.value(CONCURRENCY);
        }
        int connections = local.database().get().poolSize();
        int wanted = section.value(CONCURRENCY, Integer.toString(connections));
        if (wanted > connections) {
            section.warning("concurrency", "is limited to " + connections + " by handler.database.pool-size");
        }
        return Math.min(wanted, connections);
    }
}
