package tallygate.gateway.bootstrap.factory;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import tallygate.callback.handler.SelectExpression;
import tallygate.callback.outbound.ClientOptions;
import tallygate.config.GatewayConfig;
import tallygate.config.HttpClientConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.OutboundConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.config.source.Origin;
import tallygate.config.source.Problem;
import tallygate.gateway.http.tls.PemKey;
import tallygate.gateway.http.tls.TlsFilesException;
import tallygate.gateway.local.DatabaseProbe;
import tallygate.signature.Header;

/**
 * Reads the files that outbound settings refer to. Unusable files cause an IllegalArgumentException that names them.
 */
public final class ClientOptionsLoader {
    private ClientOptionsLoader() {}

    /** Reads every such file, so that a bad one is reported before any handler is started or replaced. */
    public static List<Problem> problems(GatewayConfig config) {
        Map<String, Runnable> checks = new LinkedHashMap<>();
        checks.put("outbound", () -> load(config.outbound()));
        config.routes().forEach((name, route) -> {
            if (!(route.handler() instanceof SagaHandlerConfig || route.handler() instanceof LocalHandlerConfig)) {
                checks.put("routes." + name + ".handler", () -> HandlerFactory.of(route.handler()));
            }
            if (route.handler() instanceof HttpHandlerConfig http) {
                checks.put("routes." + name + ".handler.signing-key", () -> ForwardingFactory.signing(http.resign()));
            }
            route.select()
                    .ifPresent(text -> checks.put("routes." + name + ".select", () -> SelectExpression.compile(text)));
            route.dispatch()
                    .probe()
                    .ifPresent(probe -> checks.put("routes." + name + ".probe", () -> load(probe.client())));
            // Without a URL, it has the database of the route's local handler, which is checked with that.
            route.dispatch()
                    .databaseProbe()
                    .filter(probe -> probe.database().url().isPresent())
                    .ifPresent(probe -> checks.put(
                            "routes." + name + ".probe.database",
                            () -> new DatabaseProbe(name, probe, System::nanoTime).close()));
        });
        config.sagas()
                .participants()
                .forEach((name, participant) -> checks.put("sagas.participants." + name, () -> {
                    load(participant.client());
                    participant.kafka().ifPresent(HandlerFactory::kafka);
                }));
        List<Problem> problems = new ArrayList<>();
        checks.forEach((path, check) -> {
            try {
                check.run();
            } catch (IllegalArgumentException e) {
                problems.add(new Problem(path, Origin.NOWHERE, String.valueOf(e.getMessage())));
            }
        });
        return problems;
    }

    public static ClientOptions load(OutboundConfig config) {
        List<X509Certificate> authorities = new ArrayList<>();
        config.ca().ifPresent(file -> {
            authorities.addAll(certificates(file));
            authorities.addAll(jvmAuthorities());
        });
        return new ClientOptions(
                List.of(),
                config.proxy().map(url -> URI.create(url.reveal())),
                config.noProxy(),
                authorities,
                Optional.empty());
    }

    static ClientOptions load(HttpClientConfig config) {
        HttpClientConfig.Tls tls = config.tls();
        return new ClientOptions(
                config.headers().entrySet().stream()
                        .map(header ->
                                new Header(header.getKey(), header.getValue().reveal()))
                        .toList(),
                config.proxy().map(url -> URI.create(url.reveal())),
                List.of(),
                tls.ca().map(ClientOptionsLoader::certificates).orElse(List.of()),
                tls.certificate().map(file -> identity(file, tls.key().orElseThrow())));
    }

    private static KeyStore.PrivateKeyEntry identity(Path certificate, Path key) {
        List<X509Certificate> chain = certificates(certificate);
        try {
            return new KeyStore.PrivateKeyEntry(
                    PemKey.read(key, chain.getFirst().getPublicKey()), chain.toArray(X509Certificate[]::new));
        } catch (TlsFilesException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static List<X509Certificate> certificates(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (found.isEmpty()) {
                throw new IllegalArgumentException(file + " holds no certificate");
            }
            return found;
        } catch (IOException | CertificateException e) {
            throw new IllegalArgumentException("cannot read the certificates in " + file + ": " + e.getMessage(), e);
        }
    }

    private static List<X509Certificate> jvmAuthorities() {
        try {
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("cannot read the JVM's trust store: " + e.getMessage(), e);
        }
    }
}
