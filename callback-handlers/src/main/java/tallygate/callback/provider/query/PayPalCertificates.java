package tallygate.callback.provider.query;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.Destination;
import tallygate.callback.outbound.OutboundLimits;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.QueryTools;
import tallygate.signature.LetterCase;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.RawRequest;
import tallygate.signature.TrustedRoots;
import tallygate.signature.UnusableKeyException;

/**
 * Downloads the certificate named by {@code PAYPAL-CERT-URL}. The URL is untrusted, so it is limited to one path on
 * PayPal's hosts, without redirects, 64 KiB and 3 s. The certificate must chain to a trusted root and be issued to a
 * PayPal signing host.
 */
final class PayPalCertificates implements CertificateSource {
    private static final String HEADER = "PAYPAL-CERT-URL";
    private static final String PATH = "/v1/notifications/certs/";
    private static final Duration TOTAL = Duration.ofSeconds(3);
    private static final int BYTES_MAX = 64 * 1024;

    private final Set<String> hosts;
    private final List<ProviderCertificate> roots;

    /**
     * @param hosts of the endpoint's environment
     * @param roots the configured roots, or the JVM's
     */
    PayPalCertificates(Set<String> hosts, List<ProviderCertificate> roots) {
        hosts = Set.copyOf(hosts);
        roots = List.copyOf(roots);
        this.hosts = hosts;
        this.roots = roots;
    }

    @Override
    public String slot() {
        return "certificate";
    }

    @Override
    public Optional<Duration> every() {
        return Optional.empty();
    }

    @Override
    public Optional<String> named(RawRequest refused) {
        List<String> urls = refused.headerValues(HEADER);
        return urls.size() == 1 && isCertificateUrl(urls.getFirst()) ? Optional.of(urls.getFirst()) : Optional.empty();
    }

    private boolean isCertificateUrl(String text) {
        try {
            URI url = URI.create(text);
            String path = url.getRawPath() == null ? "" : url.getRawPath();
            return "https".equals(url.getScheme())
                    && url.getHost() != null
                    && hosts.contains(LetterCase.lower(url.getHost()))
                    && url.getPort() < 0
                    && url.getRawUserInfo() == null
                    && url.getRawQuery() == null
                    && url.getRawFragment() == null
                    && path.startsWith(PATH)
                    && path.substring(PATH.length()).matches("[A-Za-z0-9-]{1,100}");
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public Fetched fetch(String name, QueryTools tools) throws InterruptedException {
        if (!isCertificateUrl(name)) {
            return new Fetched.Failed(Sentence.of("outcome.query.paypal-url"), false);
        }
        OutboundRequest request = OutboundRequest.get(new Destination.Listed(URI.create(name), hosts))
                .within(OutboundLimits.STANDARD.withTotal(TOTAL).withBodyBytesMax(BYTES_MAX));
        return switch (ApiResult.send(request, tools)) {
            case ApiResult.Failure failure -> new Fetched.Failed(failure.why(), false);
            case ApiResult.Response response
            when response.isMissing() || response.status() == 400 -> new Fetched.Certificates(List.of());
            case ApiResult.Response response
            when !response.isSuccess() ->
                new Fetched.Failed(
                        Sentence.of("outcome.query.paypal-no-certificate", Sentence.status(response.status())), false);
            case ApiResult.Response response ->
                validated(
                        new String(response.body(), StandardCharsets.US_ASCII),
                        tools.clock().instant());
        };
    }

    private Fetched validated(String pem, Instant now) {
        try {
            List<ProviderCertificate> chain = ProviderCertificate.readAll(pem);
            ProviderCertificate leaf = chain.getFirst();
            Optional<Sentence> error = isPayPalSigner(leaf.commonName())
                    ? TrustedRoots.of(roots.isEmpty() ? jvmRoots() : roots)
                            .objection(leaf, chain, Optional.of(now))
                            .map(Sentence::verbatim)
                    : Optional.of(Sentence.of("outcome.query.paypal-issued.quote", leaf.commonName()));
            return error.<Fetched>map(
                            why -> new Fetched.Failed(Sentence.of("outcome.query.paypal-rejected", why), true))
                    .orElseGet(() -> new Fetched.Certificates(List.of(pem)));
        } catch (UnusableKeyException | GeneralSecurityException e) {
            return new Fetched.Failed(Sentence.of("outcome.query.paypal-certificate", e), false);
        }
    }

    private static boolean isPayPalSigner(String commonName) {
        return commonName.startsWith("messageverificationcerts") && commonName.endsWith(".paypal.com");
    }

    private static List<ProviderCertificate> jvmRoots() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        List<ProviderCertificate> roots = new ArrayList<>();
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509TrustManager trusting) {
                for (X509Certificate root : trusting.getAcceptedIssuers()) {
                    read(root).ifPresent(roots::add);
                }
            }
        }
        return roots;
    }

    /** Skips roots with an unsupported key type. */
    private static Optional<ProviderCertificate> read(X509Certificate root) throws GeneralSecurityException {
        try {
            return Optional.of(ProviderCertificate.read("-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder().encodeToString(root.getEncoded()) + "\n-----END CERTIFICATE-----\n"));
        } catch (UnusableKeyException e) {
            return Optional.empty();
        }
    }
}
