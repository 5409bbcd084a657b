package tallygate.gateway.bootstrap.factory;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tallygate.callback.handler.DeliveryMark;
import tallygate.callback.provider.BoundProvider;
import tallygate.config.Credential;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.IngestConfig;
import tallygate.config.RouteConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.config.value.Size;
import tallygate.gateway.ingest.commit.IngestLimits;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.IpAllowList;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.publicurl.PublicUrl;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.EventSelector;
import tallygate.gateway.task.routing.Sandboxes;

/** Builds endpoints and ingest limits from the configuration. */
public final class EndpointFactory {
    /**
     * Providers known to send all webhooks to the account's present URL. With any other, an order may keep the URL that
     * it was created with. Only providers whose payments can be recovered are listed.
     */
    private static final Set<String> URL_PER_ACCOUNT = Set.of(
            "adyen", "app-store", "gmo-pg", "gocardless", "mollie", "paypal", "razorpay", "square", "stripe", "toss");

    private EndpointFactory() {}

    /** Only endpoints that could be bound; the caller has refused the others before. */
    public static EndpointTable table(GatewayConfig config, EndpointBindings bindings) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (EndpointConfig endpoint : config.endpoints()) {
            BoundProvider bound = bindings.bound().get(endpoint.name());
            if (bound != null) {
                endpoints.add(endpoint(config, endpoint, bound));
            }
        }
        // These Via marks let the intake recognise a webhook that this gateway has forwarded back to itself.
        Set<String> ownMarks = config.routes().values().stream()
                .filter(RouteConfig::sendsOriginal)
                .map(route -> DeliveryMark.of(((HttpHandlerConfig) route.handler()).url()))
                .collect(Collectors.toSet());
        return new EndpointTable(endpoints, ownMarks);
    }

    private static Endpoint endpoint(GatewayConfig config, EndpointConfig endpoint, BoundProvider bound) {
        return new Endpoint(
                endpoint.name(),
                endpoint.account(),
                endpoint.provider(),
                routing(config, endpoint),
                bound,
                Set.of("GET", "POST", "PUT"),
                endpoint.path().map(List::of).orElse(List.of()),
                new IpAllowList(endpoint.allowFrom()),
                endpoint.bodyBytesMax().map(Size::bytes).map(Math::toIntExact).orElse(Integer.MAX_VALUE),
                endpoint.clientNames().stream()
                        .map(name -> name.toLowerCase(Locale.ROOT))
                        .collect(Collectors.toSet()));
    }

    /** Where each endpoint's provider calls it. Empty unless {@code server.callbacks.public-url} is set. */
    public static List<PublicUrl> publicUrls(GatewayConfig config, EndpointBindings bindings) {
        return config.server().callbacks().publicUrl().stream()
                .map(base -> base.toString().replaceFirst("/+$", ""))
                .flatMap(base -> config.endpoints().stream()
                        .map(endpoint -> new PublicUrl(
                                endpoint.name(),
                                PublicUrl.withoutUser(Optional.ofNullable(
                                                bindings.bound().get(endpoint.name()))
                                        .flatMap(BoundProvider::publicUrl)
                                        .orElse(base
                                                + endpoint.path().orElse(EndpointTable.PREFIX + endpoint.name()))))))
                .toList();
    }

    /** Creates the tasks of operators' adjustments, with each endpoint's account and routes as configured now. */
    public static AdjustmentTasks adjustments(Supplier<GatewayConfig> configuration, Supplier<TaskId> newIds) {
        return new AdjustmentTasks(
                name -> {
                    GatewayConfig config = configuration.get();
                    return config.endpoints().stream()
                            .filter(endpoint -> endpoint.name().equals(name))
                            .findFirst()
                            .map(endpoint -> new AdjustmentTasks.Target(
                                    endpoint.account(),
                                    endpoint.provider(),
                                    routing(config, endpoint),
                                    isTest(endpoint)));
                },
                newIds);
    }

    static boolean isTest(EndpointConfig endpoint) {
        return endpoint.credentials().value("environment").orElse(null) instanceof Credential.Text text
                && text.secret().reveal().equals("test");
    }

    static EventRouting routing(GatewayConfig config, EndpointConfig endpoint) {
        List<EndpointConfig> ofAccount = config.endpoints().stream()
                .filter(other -> other.account().equals(endpoint.account()))
                .toList();
        ZoneId zone = Optional.ofNullable(config.statements().get(endpoint.account()))
                .map(ConfiguredAccounts::zone)
                .orElse(ZoneOffset.UTC);
        return new EventRouting(
                subscription(config.routeOf(endpoint)),
                endpoint.additionalRoutes().stream()
                        .map(name -> subscription(
                                Objects.requireNonNull(config.routes().get(name), name)))
                        .toList(),
                endpoint.credentials().values().containsKey("environment"),
                ofAccount.stream()
                        .flatMap(other -> other.formerly().stream())
                        .distinct()
                        .toList(),
                ofAccount.stream()
                        .flatMap(other -> other.opened().stream())
                        .map(time -> Instant.from(time instanceof LocalDate day ? day.atStartOfDay(zone) : time))
                        .min(Comparator.naturalOrder()),
                ofAccount.stream().map(EndpointConfig::provider).noneMatch(URL_PER_ACCOUNT::contains),
                isSandbox(endpoint),
                config.routes().values().stream()
                        .anyMatch(
                                route -> route.handler() instanceof SagaHandlerConfig && endpoint.feeds(route.name())));
    }

    /** Whether only {@code environment: test} shows that the events are tests, since the provider marks none. */
    public static boolean isSandbox(EndpointConfig endpoint) {
        return isTest(endpoint) && Sandboxes.PROVIDERS.contains(endpoint.provider());
    }

    private static EventRouting.Subscription subscription(RouteConfig route) {
        return new EventRouting.Subscription(
                route.name(), new EventSelector(route.events()), route.deliversEveryEvent(), route.sendsOriginal());
    }

    public static RejectionLimits rejectionLimits(GatewayConfig config) {
        IngestConfig ingest = config.ingest();
        return RejectionLimits.of(
                new RejectionLimits.Alarm(
                        ingest.rejectedAlertCount(), ingest.rejectedAlertTime(), ingest.isRejectedAlertCountSet()),
                new RejectionLimits.Rates(ingest.rejectedPerSecondPerSource(), ingest.rejectedPerSecondPerEndpoint()));
    }

    /** Slightly below the listener's timeout, so that the retry response has the provider's format. */
    private static Duration responseTimeout(GatewayConfig config) {
        Duration answer = config.server().callbacks().limits().deadlines().response();
        return answer.minus(answer.dividedBy(20));
    }

    public static IngestLimits limits(GatewayConfig config) {
        return new IngestLimits(
                config.database().writers(),
                config.ingest().batchRowsMax(),
                config.ingest().batchBytesMax().bytes(),
                config.ingest().queueRows(),
                config.ingest().queueBytes().bytes(),
                responseTimeout(config),
                config.work().lease(),
                config.dedup().cacheBytes().bytes(),
                config.dedup().memory(),
                config.ingest().verifyThreads(),
                config.ingest().verifyQueue(),
                // The rest stays free for ordinary webhooks.
                config.server()
                                .callbacks()
                                .limits()
                                .sizes()
                                .bodyBytesInFlightMax()
                                .bytes()
                        / 4);
    }
}
