package tallygate.gateway.bootstrap.factory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.catalog.BookingSettings;
import tallygate.callback.provider.catalog.Providers;
import tallygate.callback.provider.query.ApiQueries;
import tallygate.callback.provider.query.Queries;
import tallygate.config.Credential;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.source.Problem;
import tallygate.gateway.confirm.CertificateCache;

/**
 * Each endpoint's provider, bound to the endpoint's keys.
 *
 * @param bound by endpoint name; excludes endpoints whose keys are refused
 * @param problems by endpoint name, with their position in the file
 * @param providers the provider catalog used
 */
public record EndpointBindings(
        Map<String, BoundProvider> bound, Map<String, List<Problem>> problems, Providers providers) {
    private static final Logger log = LoggerFactory.getLogger(EndpointBindings.class);

    public EndpointBindings {
        bound = Map.copyOf(bound);
        problems = Map.copyOf(problems);
    }

    /** Empty for an unknown endpoint, and for one whose keys are refused. */
    public Optional<BoundProvider> provider(String endpoint) {
        return Optional.ofNullable(bound.get(endpoint));
    }

    /** Binds every endpoint and reports everything that is wrong with their keys at once. */
    public static EndpointBindings of(Collection<EndpointConfig> endpoints, Providers providers) {
        Map<String, BoundProvider> bound = new LinkedHashMap<>();
        Map<String, List<Problem>> problems = new LinkedHashMap<>();
        for (EndpointConfig endpoint : endpoints) {
            List<Problem> found = new ArrayList<>();
            switch (providers.bind(endpoint.provider(), endpoint.name(), credentials(endpoint))) {
                case Binding.Bound(var provider) -> bound.put(endpoint.name(), provider);
                case Binding.Refused(var refused) -> refused.forEach(p -> found.add(withPosition(endpoint, p)));
            }
            if (endpoint.isProduction()) {
                found.addAll(missingSettings(endpoint, providers));
            }
            if (!found.isEmpty()) {
                problems.put(endpoint.name(), List.copyOf(found));
            }
        }
        return new EndpointBindings(bound, problems, providers);
    }

    static List<Problem> missingSettings(EndpointConfig endpoint, Providers providers) {
        return providers.missingSettings(endpoint.provider(), credentials(endpoint)).stream()
                .map(missing -> endpoint.credentials().problem(missing.key(), missing.advice(Locale.ENGLISH)))
                .toList();
    }

    /**
     * Adds downloaded certificates to the configured ones.
     *
     * @param fetched PEM texts by endpoint name
     */
    public EndpointBindings with(Collection<EndpointConfig> endpoints, Function<String, List<String>> fetched) {
        Map<String, BoundProvider> all = new LinkedHashMap<>(bound);
        for (EndpointConfig endpoint : endpoints) {
            BoundProvider configured = bound.get(endpoint.name());
            if (configured == null || configured.certificateSource().isEmpty()) {
                continue;
            }
            List<String> pems = fetched.apply(endpoint.name());
            String slot = configured.certificateSource().get().slot();
            Credentials credentials = credentials(endpoint).adding(slot, isMapById(endpoint.provider(), slot), pems);
            switch (providers.bind(endpoint.provider(), endpoint.name(), credentials)) {
                case Binding.Bound(var provider) -> all.put(endpoint.name(), provider);
                case Binding.Refused(var refused) ->
                    log.error(
                            "endpoint={} downloaded certificates are unusable; using only the configured ones: {}",
                            endpoint.name(),
                            refused);
            }
        }
        return new EndpointBindings(all, problems, providers);
    }

    /** Adds the certificates that a gateway has downloaded into this configuration's data directory. */
    public EndpointBindings withDownloaded(GatewayConfig config) {
        return with(config.endpoints(), new CertificateCache(config.dataDir())::read);
    }

    /** The download on which the endpoint's statements and queries depend, as those of WeChat Pay do. */
    public Optional<CertificateSource> apiCertificates(String endpoint) {
        return provider(endpoint)
                .filter(provider -> provider.statementSource().isPresent())
                .flatMap(BoundProvider::certificateSource)
                .filter(source -> source.every().isPresent());
    }

    /** Which API clients an endpoint is configured for. For inspection only: its credentials are not validated. */
    public static Queries apiClients(EndpointConfig endpoint) {
        return ApiQueries.bind(
                endpoint.provider(),
                BookingSettings.withoutDeclined(endpoint.provider(), credentials(endpoint)),
                EndpointOptions.named(endpoint.name()),
                new ArrayList<>());
    }

    /** Whether the provider takes this credential as a map from key id to key. */
    private boolean isMapById(String provider, String slot) {
        return providers.named(provider).stream()
                .flatMap(definition -> definition.keys().stream())
                .anyMatch(key -> key.name().equals(slot) && key.kind().isById());
    }

    public List<Problem> allProblems() {
        List<Problem> all = new ArrayList<>();
        problems.values().forEach(all::addAll);
        return all;
    }

    /** Adds the key's position in the file. A list index or map key, as in {@code secrets[1]}, stays in the path. */
    private static Problem withPosition(EndpointConfig endpoint, tallygate.callback.provider.Problem problem) {
        int bracket = problem.key().indexOf('[');
        String key = bracket < 0 ? problem.key() : problem.key().substring(0, bracket);
        Problem placed = endpoint.credentials().problem(key, problem.message());
        return bracket < 0
                ? placed
                : new Problem(placed.path() + problem.key().substring(bracket), placed.origin(), placed.text());
    }

    static Credentials credentials(EndpointConfig endpoint) {
        Map<String, Credentials.Value> values = new LinkedHashMap<>();
        endpoint.credentials().values().forEach((key, value) -> values.put(key, value(value)));
        endpoint.replayWindow()
                .ifPresent(window -> values.put("tolerance", new Credentials.Value.Text(window.toSeconds() + "s")));
        return new Credentials(values);
    }

    private static Credentials.Value value(Credential credential) {
        return switch (credential) {
            case Credential.Text text ->
                new Credentials.Value.Text(text.secret().reveal());
            case Credential.Texts texts ->
                new Credentials.Value.Texts(
                        texts.texts().stream().map(t -> t.secret().reveal()).toList());
            case Credential.TextMap map -> {
                Map<String, String> texts = new LinkedHashMap<>();
                map.texts().forEach((id, text) -> texts.put(id, text.secret().reveal()));
                yield new Credentials.Value.TextMap(texts);
            }
        };
    }

    /** The ids of the endpoint's keys; empty if it is not bound. */
    public List<String> keyIds(String endpoint) {
        return provider(endpoint).stream()
                .flatMap(bound -> bound.keys().stream())
                .map(HeldKey::id)
                .toList();
    }
}
