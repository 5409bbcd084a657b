package tallygate.gateway.local;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import tallygate.callback.handler.Handler;
import tallygate.config.GatewayConfig;
import tallygate.config.HandlerDatabaseConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.RouteConfig;
import tallygate.config.value.Secret;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.TimeLeft;
import tallygate.gateway.task.work.HandlerNames;
import tallygate.signature.HashAlgorithm;

/** A node's local handlers, across reloads. One job enforces their timeouts and reports calls that do not return. */
public final class LocalHandlers {
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration OPEN_WAIT = Duration.ofSeconds(5);
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(5);

    private final RuntimeContext runtime;
    private final JobScheduler jobs;
    private final HandlerNames names;
    private final UnaryOperator<HandlerDatabaseConfig> withEmbeddedSchema;
    /** Includes replaced handlers whose threads still run. */
    private final List<LocalHandler> handlers = new CopyOnWriteArrayList<>();

    private final AtomicBoolean isWatching = new AtomicBoolean();
    private Set<String> alerted = Set.of();

    /** @param withEmbeddedSchema completes a database that has no URL */
    public LocalHandlers(
            RuntimeContext runtime, HandlerNames names, UnaryOperator<HandlerDatabaseConfig> withEmbeddedSchema) {
        this.runtime = runtime;
        this.names = names;
        this.jobs = runtime.newScheduler();
        this.withEmbeddedSchema = withEmbeddedSchema;
    }

    /** The route's handler, which the caller closes. An unchanged one keeps its object, pool and slots. */
    public Handler handler(RouteConfig route, LocalHandlerConfig written, GatewayConfig config) {
        Optional<String> formerName = formerName(route, written, config.routes());
        if (written.database().isPresent() && formerName.isEmpty()) {
            names.record(new HandlerNames.Name(
                    route.name(), written.className(), written.name().orElse(route.name())));
        }
        LocalHandler handler = retainOrOpen(route, written, formerName);
        // A neighbour is a route of the same endpoint, which gets the same idempotency keys and may share the database.
        handler.setHasNeighbours(config.routes().values().stream()
                .filter(other -> !other.name().equals(route.name()) && mayStoreKeys(other))
                .anyMatch(other -> config.endpoints().stream()
                        .anyMatch(endpoint -> endpoint.feeds(route.name()) && endpoint.feeds(other.name()))));
        return handler;
    }

    /** Which database a receiver uses is unknown, and two URLs may name the same one. */
    private static boolean mayStoreKeys(RouteConfig route) {
        return route.handler() instanceof HttpHandlerConfig
                || (route.handler() instanceof LocalHandlerConfig local
                        && local.database().isPresent());
    }

    /** Handlers that were opened ahead of a reload. Those that the reload has not taken up end when this is closed. */
    public record Opened(List<Handler> handlers, List<String> failures) implements AutoCloseable {
        @Override
        public void close() {
            handlers.forEach(Handler::close);
        }
    }

    /** Opens the new and changed handlers while the running ones still work, so that a reload can be refused. */
    public Opened openChanged(Map<String, RouteConfig> next, Map<String, RouteConfig> running) {
        var opened = new Opened(new ArrayList<>(), new ArrayList<>());
        for (RouteConfig route : next.values()) {
            HandlerChecks.changedHandler(route, running).ifPresent(local -> {
                LocalHandler handler = retainOrOpen(route, local, formerName(route, local, next));
                opened.handlers().add(handler);
                handler.awaitOpenFailure(OPEN_WAIT)
                        .ifPresent(error -> opened.failures().add("routes." + route.name() + ".handler: " + error));
            });
        }
        return opened;
    }

    /**
     * Detects a renamed route. A handler without a {@code name} stores its idempotency keys under its route's name, so
     * after a rename it would find none and book a resent delivery again. Returns the name under which this class has
     * stored its keys, if that differs; the handler then refuses to open.
     */
    private Optional<String> formerName(
            RouteConfig route, LocalHandlerConfig written, Map<String, RouteConfig> routes) {
        if (written.database().isEmpty() || written.name().isPresent()) {
            return Optional.empty();
        }
        List<HandlerNames.Name> stored = names.ofClass(written.className());
        return stored.stream()
                .filter(one -> one.route().equals(route.name()))
                .findFirst()
                .or(() -> stored.stream()
                        .filter(one -> !routes.containsKey(one.route()))
                        .findFirst())
                .map(HandlerNames.Name::name)
                .filter(name -> !name.equals(route.name()));
    }

    private LocalHandler retainOrOpen(RouteConfig route, LocalHandlerConfig written, Optional<String> formerName) {
        var config = new LocalHandlerConfig(
                written.className(),
                written.name(),
                written.database()
                        .map(database -> database.url().isPresent() ? database : withEmbeddedSchema.apply(database)),
                written.settings(),
                written.timeout());
        for (LocalHandler running : handlers) {
            if (running.retainFor(route.name(), config, route.concurrency())) {
                return running;
            }
        }
        if (isWatching.compareAndSet(false, true)) {
            jobs.schedule("local-handlers", INTERVAL, this::watch);
        }
        var handler = new LocalHandler(route.name(), config, formerName, route.concurrency(), runtime.nanos());
        handlers.add(handler);
        handler.open();
        return handler;
    }

    /** Changes with the jar and with the values of the settings, since correcting either repairs a handler. */
    public static String codeVersion(LocalHandlerConfig config) {
        return HashAlgorithm.SHA256.hex(new HandlerClass(config.className()).jarDigest()
                + config.settings().values().stream().map(Secret::reveal).toList());
    }

    private void watch() throws InterruptedException {
        Map<String, List<String>> stuck = new HashMap<>();
        for (LocalHandler handler : List.copyOf(handlers)) {
            handler.abandonOverdue()
                    .forEach(place -> stuck.computeIfAbsent(handler.route(), _ -> new ArrayList<>())
                            .add(place));
            if (handler.hasEnded(Duration.ZERO)) {
                handlers.remove(handler);
            }
        }
        stuck.forEach((route, places) -> runtime.alerts()
                .raise(new Alert(
                        AlertKind.HANDLER_STUCK,
                        route,
                        Alert.Severity.CRITICAL,
                        "The local handler of route " + route
                                + " ignores its timeout. Each such call keeps one of the route's slots"
                                + " until it returns or the node restarts.",
                        Map.of(
                                "route",
                                route,
                                "stuck_calls",
                                Integer.toString(places.size()),
                                "stuck_at",
                                Collections.min(places)))));
        alerted.stream()
                .filter(route -> !stuck.containsKey(route))
                .forEach(route -> runtime.alerts().resolve(AlertKind.HANDLER_STUCK, route));
        alerted = stuck.keySet();
    }

    /** How many handlers are being opened in the background. */
    public int opening() {
        return (int) handlers.stream().filter(LocalHandler::isOpening).count();
    }

    /** Gives the handlers, which the worker has closed, a few seconds to close their own resources. */
    public void awaitClosed() throws InterruptedException {
        jobs.close();
        var time = new TimeLeft(runtime.nanos(), CLOSE_WAIT);
        for (LocalHandler handler : handlers) {
            handler.hasEnded(time.remaining());
        }
    }
}
