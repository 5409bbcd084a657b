package tallygate.gateway.cli.check;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.HttpConfig;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.provider.BoundProvider;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.RouteConfig;
import tallygate.config.key.BilingualText;
import tallygate.config.text.Language;
import tallygate.gateway.bootstrap.factory.ClientOptionsLoader;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.ForwardingFactory;
import tallygate.gateway.bootstrap.factory.HandlerFactory;
import tallygate.gateway.forwarding.HarmlessWebhook;

/**
 * Checks the receivers of a configuration's HTTP routes, with each route's own URL, credentials and reading of
 * responses.
 */
final class ReceiverChecks {
    static final String POINT = "receiver-path";

    /** What is tested of an envelope receiver once its path is proven. */
    @FunctionalInterface
    interface Rules {
        Rules NONE = _ -> List.of();

        List<ReceiverFinding> test(EnvelopeCheck check) throws InterruptedException;
    }

    private final GatewayConfig config;
    private final EndpointBindings bindings;

    ReceiverChecks(GatewayConfig config, EndpointBindings bindings) {
        this.config = config;
        this.bindings = bindings;
    }

    static HandlerTools tools(ClientOptions outbound) {
        var plain = new HandlerTools(Clock.systemUTC(), System::nanoTime, new SecureRandom());
        return new HandlerTools(
                plain.clock(), plain.nanos(), plain.dice(), plain.lateResults(), plain.tokens(), 1, outbound);
    }

    /** The HTTP routes that get webhooks. */
    List<RouteConfig> routes() {
        return config.routes().values().stream()
                .filter(route -> route.handler() instanceof HttpHandlerConfig
                        && !endpointsOf(route).isEmpty())
                .toList();
    }

    private List<EndpointConfig> endpointsOf(RouteConfig route) {
        return config.endpoints().stream()
                .filter(endpoint -> endpoint.feeds(route.name()))
                .toList();
    }

    List<ReceiverFinding> check(RouteConfig route, Rules rules) throws InterruptedException {
        HttpConfig http;
        HandlerTools tools;
        try {
            http = HandlerFactory.http((HttpHandlerConfig) route.handler());
            tools = tools(ClientOptionsLoader.load(config.outbound()));
        } catch (IllegalArgumentException e) {
            return List.of(ReceiverFinding.failed("unusable", String.valueOf(e.getMessage()))
                    .about(route.name()));
        }
        if (!route.sendsOriginal()) {
            // A route's own body expression may leave out the order and the effect, so only the path is tested.
            return envelope(http, tools, http.body().isPresent() ? Rules.NONE : rules).stream()
                    .map(finding -> finding.about(route.name()))
                    .toList();
        }
        List<ReceiverFinding> findings = new ArrayList<>();
        for (EndpointConfig endpoint : endpointsOf(route)) {
            Optional<BoundProvider> provider = bindings.provider(endpoint.name());
            ReceiverFinding finding = provider.isEmpty()
                    ? ReceiverFinding.failed("unusable", "endpoints." + endpoint.name())
                    : PluginCheck.run(
                            http,
                            tools,
                            provider.get(),
                            new HarmlessWebhook(
                                    endpoint.name(),
                                    endpoint.provider(),
                                    provider.get(),
                                    route.name(),
                                    tools.clock().instant()),
                            endpoint.provider().equals("stripe")
                                    && ForwardingFactory.doubts204((HttpHandlerConfig) route.handler()),
                            endpoint.path().isPresent());
            findings.add(finding.about(
                    route.name().equals(endpoint.name()) ? route.name() : endpoint.name() + " → " + route.name()));
        }
        return List.copyOf(findings);
    }

    static List<ReceiverFinding> envelope(HttpConfig http, HandlerTools tools, Rules rules)
            throws InterruptedException {
        var check = new EnvelopeCheck(http, tools);
        List<ReceiverFinding> findings = new ArrayList<>(List.of(check.path()));
        if (check.isAccepted()) {
            findings.addAll(rules.test(check));
        }
        return findings;
    }

    /**
     * The point for {@code tallygate checklist}; it sends nothing that could be booked. The operator's attestation
     * makes an unproven finding pass, but never a failed one.
     */
    Checkpoint checkpoint(Map<String, String> attested, Predicate<String> lacksSecret) throws InterruptedException {
        BilingualText title = ReceiverFinding.text("checklist.title");
        List<ReceiverFinding> findings = new ArrayList<>();
        for (RouteConfig route : routes()) {
            boolean isIncomplete = lacksSecret.test("routes." + route.name())
                    || lacksSecret.test("outbound")
                    || (route.sendsOriginal()
                            && endpointsOf(route).stream()
                                    .anyMatch(endpoint -> lacksSecret.test("endpoints." + endpoint.name())));
            findings.addAll(
                    isIncomplete
                            ? List.of(ReceiverFinding.unproven("secret-unavailable")
                                    .about(route.name()))
                            : check(route, Rules.NONE));
        }
        if (findings.isEmpty()) {
            return Checkpoint.notApplicable(POINT, title, ReceiverFinding.text("no-routes"));
        }
        boolean hasPassed = findings.stream().allMatch(finding -> switch (finding.kind()) {
            case PASSED -> true;
            case UNPROVEN -> attested.containsKey(POINT);
            case FAILED -> false;
        });
        Function<Language, String> evidence = language ->
                findings.stream().map(finding -> finding.text().in(language)).collect(Collectors.joining(" "))
                        + Attestation.words(attested, POINT).in(language);
        return Checkpoint.evaluated(
                POINT,
                title,
                hasPassed,
                new BilingualText(evidence.apply(Language.ENGLISH), evidence.apply(Language.CHINESE)),
                ReceiverFinding.text("checklist.remedy"));
    }
}
