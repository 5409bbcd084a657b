package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.deploy.BalancerTls;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.imitation.StripeCallback;

/** The callback listener requires client certificates, and one endpoint requires a specific client name. */
@Tag("T-16")
@Tag("full")
class MutualTlsIT {
    private static final String PROVIDER = "callbacks.provider.example";

    @TempDir
    private Path folder;

    private final TestDatabase database = TestDatabases.embedded();

    private RunningGateway gateway(BalancerTls server, Path authority) throws IOException {
        Map<String, String> environment = new HashMap<>();
        environment.put(
                "TALLYGATE__SERVER__CALLBACKS__TLS__CERTIFICATE",
                server.certificate().toString());
        environment.put("TALLYGATE__SERVER__CALLBACKS__TLS__KEY", server.key().toString());
        environment.put("TALLYGATE__SERVER__CALLBACKS__TLS__CLIENT_CA", authority.toString());
        return new RunningGateway(
                folder,
                """
                database: { url: "%s", username: %s, password: "%s" }
                mode: development
                endpoints:
                  - { name: shop, provider: stripe, secrets: ["%s"], route: orders }
                  - { name: named, provider: stripe, secrets: ["%s"], route: orders, client-names: [%s] }
                routes:
                  orders: { handler: { kind: log } }
                """.formatted(
                                database.settings().url(),
                                database.settings().username(),
                                database.settings().password(),
                                Sender.SECRET,
                                Sender.SECRET,
                                PROVIDER),
                environment);
    }

    private static int status(RunningGateway gateway, String endpoint, Optional<KeyManagerFactory> identity)
            throws Exception {
        try (HttpClient client = ProviderLoad.client("127.0.0.1", identity)) {
            URI url = URI.create("https://127.0.0.1:" + gateway.callbacksPort() + "/callbacks/" + endpoint);
            return client.send(
                            ProviderLoad.request(url, StripeCallback.of(Sender.newId(), Sender.SECRET), Map.of()),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    private static void refusedAtHandshake(RunningGateway gateway, Optional<KeyManagerFactory> identity)
            throws Exception {
        double before = gateway.metric("tallygate_http_handshakes_failed_total");
        assertThatThrownBy(() -> status(gateway, "shop", identity)).isInstanceOf(IOException.class);
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(gateway.metric("tallygate_http_handshakes_failed_total"))
                        .isGreaterThan(before));
    }

    /** Renegotiation: each costs the server far more than the client. */
    private static void aSecondHandshakeIsRefused(RunningGateway gateway, Optional<KeyManagerFactory> identity)
            throws Exception {
        try (SSLSocket socket = (SSLSocket) ProviderLoad.trustingEveryone(identity)
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), gateway.callbacksPort())) {
            socket.setSoTimeout(20_000);
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.startHandshake();
            byte[] request = "GET /callbacks/shop HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
            socket.getOutputStream().write(request);
            assertThat(socket.getInputStream().read()).as("the first one holds").isEqualTo('H');
            assertThatThrownBy(() -> {
                        socket.startHandshake();
                        socket.getOutputStream().write(request);
                        socket.getInputStream().readAllBytes();
                    })
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void servesARenewedCertificateWithoutAReload() throws Exception {
        TestAuthority ours = TestAuthority.make(folder, "ours");
        Optional<KeyManagerFactory> provider = Optional.of(ours.issue(PROVIDER));
        BalancerTls mounted = BalancerTls.make(folder);
        BalancerTls renewed = BalancerTls.make(Files.createDirectory(folder.resolve("renewed")));

        try (RunningGateway gateway = gateway(mounted, ours.certificate()).awaitReady()) {
            assertThat(gateway.reload(gateway.token()).body()).startsWith("reloaded\nno setting or secret has changed");
            Certificate first = served(gateway, provider);

            Files.move(renewed.certificate(), mounted.certificate(), StandardCopyOption.ATOMIC_MOVE);
            await().atMost(Duration.ofMinutes(1)).until(() -> gateway.wholeLog().contains("certificate not renewed"));
            assertThat(served(gateway, provider))
                    .as("the key is still the old one")
                    .isEqualTo(first);

            Files.move(renewed.key(), mounted.key(), StandardCopyOption.ATOMIC_MOVE);
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> !served(gateway, provider).equals(first));
            assertThat(status(gateway, "shop", provider)).isEqualTo(200);
        }
    }

    private static Certificate served(RunningGateway gateway, Optional<KeyManagerFactory> identity) throws Exception {
        try (SSLSocket socket = (SSLSocket) ProviderLoad.trustingEveryone(identity)
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), gateway.callbacksPort())) {
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    @Test
    void acceptsOnlyTrustedCertificatesAndListedClientNames() throws Exception {
        TestAuthority ours = TestAuthority.make(folder, "ours");
        TestAuthority theirs = TestAuthority.make(folder, "theirs");
        Optional<KeyManagerFactory> provider = Optional.of(ours.issue(PROVIDER));
        Optional<KeyManagerFactory> colleague = Optional.of(ours.issue("colleague.example"));
        Optional<KeyManagerFactory> stranger = Optional.of(theirs.issue("stranger.example"));
        Path authority = Files.copy(ours.certificate(), folder.resolve("authority.crt"));

        try (RunningGateway gateway =
                gateway(BalancerTls.make(folder), authority).awaitReady()) {
            refusedAtHandshake(gateway, Optional.empty());
            refusedAtHandshake(gateway, stranger);
            assertThat(gateway.metric("tallygate_callbacks_total")).isZero();

            assertThat(status(gateway, "shop", provider)).isEqualTo(200);
            assertThat(status(gateway, "shop", colleague)).isEqualTo(200);
            assertThat(status(gateway, "named", provider)).isEqualTo(200);
            assertThat(status(gateway, "named", colleague)).isEqualTo(401);

            aSecondHandshakeIsRefused(gateway, provider);

            Files.copy(theirs.certificate(), authority, StandardCopyOption.REPLACE_EXISTING);
            assertThat(gateway.reload(gateway.token()).statusCode()).isEqualTo(200);
            assertThat(status(gateway, "shop", stranger)).isEqualTo(200);
            refusedAtHandshake(gateway, provider);

            Files.writeString(authority, "no certificate");
            assertThat(gateway.reload(gateway.token()).statusCode()).isNotEqualTo(200);
            assertThat(status(gateway, "shop", stranger))
                    .as("the last good authority stays")
                    .isEqualTo(200);
        }
        assertThat(new Rows(database).byEvent()).hasSize(5);
    }
}
