package tallygate.gateway.bootstrap.factory;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.RouteConfig;
import tallygate.config.SagaConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.sql.SagaPaymentStore;
import tallygate.gateway.saga.sql.SagaPaymentStore.Link;
import tallygate.gateway.saga.sql.SagaPaymentStore.Recipient;

/**
 * Decides which saga definitions get an account's payments. A <em>link</em> says that an account pays the sagas of a
 * definition, and a definition's <em>feed</em> lists the routes through which its payments come. Links that leave the
 * configuration are remembered with their end. Example: a route moves from definition A to B at noon. A saga of A that
 * has waited since 11:00 still gets the account's payment. An account that never fed a definition pays none of its
 * sagas.
 */
public final class SagaFeeds {
    private final GatewayConfig config;
    private final Set<Link> configured;
    private final Map<Link, Instant> ended;
    private final Map<String, PaymentFeed> feeds = new ConcurrentHashMap<>();

    /** Records the configuration's links in the store. */
    public SagaFeeds(GatewayConfig config, SagaPaymentStore store) {
        this.config = config;
        this.configured = config.sagas().definitions().values().stream()
                .filter(SagaConfig::awaitsPayment)
                .flatMap(saga -> config.endpointsOfSaga(saga.name()).stream()
                        .map(endpoint -> new Link(saga.name(), endpoint.account())))
                .collect(Collectors.toSet());
        this.ended = store.link(configured);
    }

    public PaymentFeed feed(String saga) {
        return feeds.computeIfAbsent(saga, this::build);
    }

    /** A payment may be on its way through any saga route of the definition's accounts. */
    private PaymentFeed build(String saga) {
        List<EndpointConfig> current = config.endpointsOfSaga(saga);
        List<EndpointConfig> former = config.endpoints().stream()
                .filter(endpoint -> ended.keySet().stream()
                        .anyMatch(link -> link.sagaType().equals(saga) && isOf(link, endpoint.account())))
                .toList();
        List<EndpointConfig> present = config.endpoints().stream()
                .filter(endpoint -> configured.contains(new Link(saga, endpoint.account())))
                .toList();
        List<String> routes = config.routes().values().stream()
                .filter(route -> route.handler() instanceof SagaHandlerConfig)
                .filter(route -> route.handler().equals(new SagaHandlerConfig(saga))
                        || isFed(route, former)
                        || (config.sagas().isContinuedBy(route.handler()) && isFed(route, present)))
                .map(RouteConfig::name)
                .toList();
        PaymentFeed mode = SagaDefinitionFactory.feed(routes, current.isEmpty() ? former : current);
        PaymentFeed all = SagaDefinitionFactory.feed(
                routes, Stream.concat(present.stream(), former.stream()).toList());
        List<String> withoutRefunds = config.endpoints().stream()
                .map(EndpointConfig::account)
                .filter(account -> config.endpoints().stream()
                        .filter(endpoint -> endpoint.account().equals(account))
                        .allMatch(endpoint ->
                                RoutingWarnings.unheardRefunds(endpoint, config).isPresent()))
                .toList();
        return new PaymentFeed(
                routes, all.confirmationRoutes(), mode.hasLiveEndpoint(), mode.undeclaredAccounts(), withoutRefunds);
    }

    private static boolean isFed(RouteConfig route, List<EndpointConfig> endpoints) {
        return endpoints.stream().anyMatch(endpoint -> endpoint.feeds(route.name()));
    }

    /**
     * The definitions that get the account's money through any of its routes. One whose routes all have a
     * {@code select} gets only what they select, since that may tell two shops apart.
     */
    public List<Recipient> recipients(String account) {
        Stream<Recipient> current = configured.stream()
                .filter(link -> link.account().equals(account))
                .map(Link::sagaType)
                .filter(saga -> config.routes().values().stream()
                        .anyMatch(route -> route.handler().equals(new SagaHandlerConfig(saga))
                                && route.select().isEmpty()))
                .map(saga -> new Recipient(saga, feed(saga), Optional.empty()));
        Stream<Recipient> former = former(account).stream()
                .map(one -> wasLast(one) ? new Recipient(one.sagaType(), one.feed(), Optional.empty()) : one);
        return Stream.concat(current, former).toList();
    }

    /**
     * Whether no account has fed the definition after this one. The shop may go on starting the definition after its
     * route has moved, and no other account can be meant to pay those sagas, so this one pays the later ones too.
     */
    private boolean wasLast(Recipient former) {
        return configured.stream().noneMatch(link -> link.sagaType().equals(former.sagaType()))
                && ended.entrySet().stream()
                        .filter(other -> other.getKey().sagaType().equals(former.sagaType()))
                        .noneMatch(other ->
                                other.getValue().isAfter(former.startedBy().orElseThrow()));
    }

    /** The definitions that the account no longer feeds, for the sagas that were started while it did. */
    public List<Recipient> former(String account) {
        return ended.entrySet().stream()
                .filter(link -> isOf(link.getKey(), account)
                        && !configured.contains(new Link(link.getKey().sagaType(), account)))
                .map(link -> new Recipient(
                        link.getKey().sagaType(), feed(link.getKey().sagaType()), Optional.of(link.getValue())))
                .toList();
    }

    private boolean isOf(Link link, String account) {
        return link.account().equals(account)
                || config.endpoints().stream()
                        .anyMatch(endpoint -> endpoint.account().equals(account)
                                && endpoint.formerly().contains(link.account()));
    }
}
