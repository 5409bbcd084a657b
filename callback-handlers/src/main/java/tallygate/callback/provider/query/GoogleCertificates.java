package tallygate.callback.provider.query;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.read.CompactJws;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.RawRequest;
import tallygate.signature.UnusableKeyException;

/**
 * Downloads the certificates with which Google signs OpenID Connect tokens. They are self-signed and trusted through
 * TLS.
 */
final class GoogleCertificates implements CertificateSource {
    private final Api api;

    GoogleCertificates(Api api) {
        this.api = api;
    }

    @Override
    public String slot() {
        return "certificate";
    }

    @Override
    public Optional<Duration> every() {
        return Optional.of(Duration.ofHours(1));
    }

    /** The token's key id, which only triggers a download of the whole list. */
    @Override
    public Optional<String> named(RawRequest refused) {
        String header = String.join("", refused.headerValues("Authorization"));
        try {
            return Optional.of(CompactJws.parse(header.substring(header.indexOf(' ') + 1))
                            .header()
                            .scalarAt("/kid"))
                    .filter(id -> id.matches("[\\w-]{1,64}"));
        } catch (UnreadableException _) {
            return Optional.empty();
        }
    }

    @Override
    public Fetched fetch(String name, QueryTools tools) throws InterruptedException {
        // Without these certificates every notification is rejected, so any failure raises the alert.
        return switch (ApiResult.send(api.get("/oauth2/v1/certs"), tools)) {
            case ApiResult.Failure failure -> new Fetched.Failed(failure.why(), true);
            case ApiResult.Response response -> {
                List<String> pems = certificates(response);
                yield pems.isEmpty()
                        ? new Fetched.Failed(
                                Sentence.of(
                                        "outcome.query.without-certificates",
                                        "Google",
                                        Sentence.status(response.status())),
                                true)
                        : new Fetched.Certificates(pems);
            }
        };
    }

    private static List<String> certificates(ApiResult.Response response) {
        try {
            List<String> pems = response.json().members().values().stream()
                    .map(JsonValue::scalar)
                    .toList();
            pems.forEach(ProviderCertificate::read);
            return response.isSuccess() ? pems : List.of();
        } catch (UnreadableException | UnusableKeyException _) {
            return List.of();
        }
    }
}
