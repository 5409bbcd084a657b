package tallygate.gateway.cli.verify;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.offline.RecordedRequest;
import tallygate.callback.provider.offline.VerificationReport;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.source.Problem;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.ProviderLoader;
import tallygate.gateway.cli.support.ConfigFiles;

/** Verifies recorded requests. A misconfigured endpoint fails only its own requests. */
final class OfflineVerifier {
    private final List<EndpointConfig> endpoints;
    private final EndpointBindings bindings;
    private final List<Problem> problems;

    private OfflineVerifier(
            List<EndpointConfig> endpoints, EndpointBindings bindings, List<Problem> problems, ProviderLoader own) {
        this.endpoints = endpoints;
        this.bindings = bindings;
        this.problems =
                Stream.concat(problems.stream(), own.problems().stream()).toList();
    }

    static OfflineVerifier of(Path config) {
        ProviderLoader own = ProviderLoader.beside(config);
        return switch (GatewayConfig.load(config, ConfigFiles.environment(config))) {
            case Loading.Loaded loaded ->
                new OfflineVerifier(
                        loaded.config().endpoints(),
                        EndpointBindings.of(loaded.config().endpoints(), own.providers())
                                .withDownloaded(loaded.config()),
                        List.of(),
                        own);
            case Loading.Broken broken ->
                new OfflineVerifier(
                        broken.intact(), EndpointBindings.of(broken.intact(), own.providers()), broken.problems(), own);
        };
    }

    /** False when no endpoint can verify anything. */
    boolean hasUsableEndpoint() {
        return !bindings.bound().isEmpty();
    }

    List<String> problems() {
        List<Problem> all = new ArrayList<>(problems);
        all.addAll(bindings.allProblems());
        return all.stream().map(Problem::toString).toList();
    }

    EndpointConfig settings(String endpoint) {
        return endpoints.stream()
                .filter(config -> config.name().equals(endpoint))
                .findFirst()
                .orElseThrow();
    }

    Optional<BoundProvider> provider(String endpoint) {
        return Optional.ofNullable(bindings.bound().get(endpoint));
    }

    /** The verdict as one line of JSON. */
    String verify(String endpoint, RecordedRequest recorded) {
        return provider(endpoint)
                .map(provider -> VerificationReport.of(endpoint, provider, recorded.request(), recorded.at()))
                .orElseGet(() -> VerificationReport.unjudged(endpoint, whyBroken(endpoint)));
    }

    /** Like {@link #verify}, but also tries a rejected request with the keys of all other endpoints. */
    String verifyWithDiagnosis(String endpoint, RecordedRequest recorded) {
        Map<String, BoundProvider> others = new LinkedHashMap<>(bindings.bound());
        others.remove(endpoint);
        return provider(endpoint)
                .map(provider -> VerificationReport.of(endpoint, provider, recorded.request(), recorded.at(), others))
                .orElseGet(() -> VerificationReport.unjudged(endpoint, whyBroken(endpoint)));
    }

    String whyBroken(String endpoint) {
        List<Problem> own = bindings.problems().getOrDefault(endpoint, List.of());
        List<Problem> found = own.isEmpty()
                ? problems.stream()
                        .filter(p -> p.path().equals("endpoints." + endpoint)
                                || p.path().startsWith("endpoints." + endpoint + "."))
                        .toList()
                : own;
        return found.isEmpty()
                ? "no endpoint is named " + endpoint
                : String.join("; ", found.stream().map(Problem::toString).toList());
    }
}
