package tallygate.callback.provider.query;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tallygate.callback.provider.CertificateDownload;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.EndpointOptions.Environment;
import tallygate.callback.provider.Problem;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.UnusableKeyException;

/** Reads an endpoint's API credentials and collects their problems. */
final class ApiKeys {
    static final String API_URL = "api-url";

    private final Credentials credentials;
    private final EndpointOptions options;
    private final List<Problem> problems = new ArrayList<>();

    ApiKeys(Credentials credentials, EndpointOptions options) {
        this.credentials = credentials;
        this.options = options;
    }

    EndpointOptions options() {
        return options;
    }

    Credentials credentials() {
        return credentials;
    }

    List<Problem> problems() {
        return problems;
    }

    void problem(String key, String message) {
        problems.add(new Problem(key, message));
    }

    /** The stripped value of a setting; empty if unset. */
    String text(String key) {
        return credentials.text(key).map(String::strip).orElse("");
    }

    /** Whether all settings are present. A partial set is recorded as a problem. */
    boolean has(String... keys) {
        List<String> missing =
                Stream.of(keys).filter(key -> text(key).isEmpty()).toList();
        if (missing.size() < keys.length) {
            missing.forEach(key -> problem(key, "is missing: the provider's API requires " + String.join(", ", keys)));
        }
        return missing.isEmpty();
    }

    /** The readable certificates of {@code root-certificate}. The callback verifier reports the others. */
    List<ProviderCertificate> rootCertificates() {
        return credentials.texts("root-certificate").stream()
                .flatMap(text -> readQuietly(() -> ProviderCertificate.readAll(text)).stream())
                .flatMap(List::stream)
                .toList();
    }

    /** The address of an API that serves both environments, unless {@code api-url} overrides it. */
    Api api(String url) {
        return api(url, url);
    }

    /** The API's address: {@code api-url} if it is set, otherwise the one for the endpoint's environment. */
    Api api(String live, String test) {
        String override = text(API_URL);
        if (override.isEmpty()) {
            return Api.ofProvider(URI.create(options.environment() == Environment.TEST ? test : live));
        }
        try {
            return Api.configured(URI.create(override.replaceAll("/+$", "")));
        } catch (IllegalArgumentException e) {
            problem(API_URL, "must be an absolute http or https URL without query and fragment");
            return Api.ofProvider(URI.create(live));
        }
    }

    boolean downloadsCertificates() {
        String value = text(CertificateDownload.KEY);
        if (!value.isEmpty() && !value.equals("on") && !value.equals("off")) {
            problem(CertificateDownload.KEY, "must be on or off");
        }
        return CertificateDownload.isOn(credentials);
    }

    /** Runs a parser and records its failure as a problem. */
    <T> Optional<T> read(String key, Supplier<T> step) {
        try {
            return Optional.of(step.get());
        } catch (UnusableKeyException e) {
            problem(key, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** For a setting whose errors are reported elsewhere. */
    <T> Optional<T> readQuietly(Supplier<T> step) {
        try {
            return Optional.of(step.get());
        } catch (UnusableKeyException e) {
            return Optional.empty();
        }
    }
}
