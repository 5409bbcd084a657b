package tallygate.gateway.bootstrap.factory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.NonBlockingHandler;
import tallygate.callback.handler.ResponseForm;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Resigner;
import tallygate.config.GatewayConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.ResignConfig;
import tallygate.config.RouteConfig;
import tallygate.gateway.database.Database;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.forwarding.ForwardingHandler;
import tallygate.gateway.forwarding.LateState;
import tallygate.gateway.forwarding.LateStateHandler;
import tallygate.gateway.forwarding.RefusalWatch;
import tallygate.gateway.forwarding.RevokedSignatures;
import tallygate.gateway.forwarding.StaleSignatures;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.response.DoubtedSuccesses;
import tallygate.gateway.response.Responder;
import tallygate.gateway.response.ResponseForms;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.signature.SigningKey;
import tallygate.signature.UnusableKeyException;

/**
 * Wraps the handlers of HTTP routes, because a shop's 2xx does not always mean success. On every such route,
 * {@link DoubtedSuccesses} reports a response of an unusual form. A route with {@code format: original} also gets
 * {@link ForwardingHandler}, which renews aged signatures, and {@link LateStateHandler}, which resends the newest state
 * after a late event. If it accepts any 2xx, {@link RefusalWatch} detects a 2xx that is a refusal.
 */
public final class ForwardingFactory {
    private ForwardingFactory() {}

    /** What a delivery needs only if it is late or lacks a current signature. */
    public record Stores(
            StaleSignatures staleSignatures,
            Function<LeasedTask, Optional<LateState>> lateStates,
            AdminStore tasks,
            DiscrepancyStore discrepancies) {
        public static Stores of(Database database) {
            return new Stores(
                    database.stuckEntries(), database.lateStates(), database.admin(), database.discrepancies());
        }
    }

    /** @param endpoints the endpoints in force at each call, with their downloaded certificates */
    public static List<WorkRoute> wrap(
            List<WorkRoute> routes,
            GatewayConfig config,
            Function<String, Optional<Endpoint>> endpoints,
            Stores database,
            ResponseForms forms,
            RuntimeContext runtime) {
        Function<String, Optional<ForwardingHandler.Source>> sources = name -> endpoints
                .apply(name)
                .map(endpoint -> new ForwardingHandler.Source(endpoint.bound(), endpoint.aliases()));
        Function<String, Optional<BoundProvider>> providers =
                name -> endpoints.apply(name).map(Endpoint::bound);
        return routes.stream()
                .map(route -> {
                    RouteConfig settings =
                            Objects.requireNonNull(config.routes().get(route.name()));
                    if (!(settings.handler() instanceof HttpHandlerConfig http)
                            || !(route.handler() instanceof NonBlockingHandler client)) {
                        return route;
                    }
                    if (!settings.sendsOriginal()) {
                        return route.withHandler(new DoubtedSuccesses(client, forms, http, providers));
                    }
                    Handler sender = acceptsAny2xx(http)
                            ? new RefusalWatch(
                                    client,
                                    providers,
                                    runtime.clock(),
                                    () -> doubts204(http) && !mayAcceptWith204(route.name(), http, forms))
                            : client;
                    var handler = new ForwardingHandler(
                            new DoubtedSuccesses(sender, forms, http, providers),
                            signing(http.resign()),
                            sources,
                            database.staleSignatures(),
                            new RevokedSignatures(database.discrepancies()),
                            runtime.clock());
                    return route.withHandler(new LateStateHandler(
                            handler, database.lateStates(), database.tasks(), database.discrepancies()));
                })
                .toList();
    }

    /** False if the route names its statuses itself. They are then trusted, and never tested for being a refusal. */
    private static boolean acceptsAny2xx(HttpHandlerConfig http) {
        return IntStream.range(200, 300).allMatch(http.success().status()::contains)
                && http.alreadyDone().isEmpty();
    }

    /**
     * Whether the route tests a 204 to a Stripe event, with which WooCommerce refuses a signature. If a wrong signature
     * gets 204 too, the delivery is retried. A route that accepts even error pages accepts any 204.
     */
    public static boolean doubts204(HttpHandlerConfig http) {
        return acceptsAny2xx(http) && !http.success().acceptsPages();
    }

    /**
     * True spares a 204 the test with a wrong signature: the shop is no WooCommerce ({@code wc-api}), and has so far
     * accepted without a body. A script that verifies nothing would fail the test, and get each payment again and
     * again.
     */
    private static boolean mayAcceptWith204(String route, HttpHandlerConfig http, ResponseForms forms) {
        return http.success().htmlPage().isEmpty()
                && !http.url().toString().contains("wc-api")
                && forms.mayBeSuccess(Responder.route(route), ResponseForm.EMPTY);
    }

    /** @throws IllegalArgumentException if the key cannot be read */
    static ForwardingHandler.Signing signing(ResignConfig config) {
        return new ForwardingHandler.Signing(
                config.isEnabled(), config.key().map(file -> new Resigner.OwnKey(config.keyId(), read(file))));
    }

    private static SigningKey read(Path file) {
        try {
            return SigningKey.read(Files.readString(file));
        } catch (IOException | UnusableKeyException e) {
            throw new IllegalArgumentException("signing-key " + file + " cannot be used: " + e.getMessage(), e);
        }
    }
}
