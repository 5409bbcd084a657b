package tallygate.callback.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class EgressProxyTest {
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
    private static final String CREDENTIALS = "Proxy-Authorization: Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ=="; // RFC 7617
    private static final NameService NO_DNS = host -> {
        throw new UnknownHostException(host);
    };
    private static final NameService LOOPBACK = _ -> List.of(Canary.LOOPBACK);

    private static ClientOptions via(Canary proxy, String... noProxy) {
        return new ClientOptions(
                List.of(),
                Optional.of(URI.create("http://Aladdin:open%20sesame@127.0.0.1:" + proxy.port())),
                List.of(noProxy),
                List.of(),
                Optional.empty());
    }

    private static OutboundAnswer get(String url, ClientOptions options, NameService names)
            throws InterruptedException {
        return new GuardedOutbound(new UrlGuard(InsideHosts.NONE), names, options, System::nanoTime)
                .send(OutboundRequest.get(new Destination.Configured(URI.create(url)))
                        .within(new OutboundLimits(Duration.ofSeconds(30), Duration.ofSeconds(30), 1000)));
    }

    @Test
    void sendsPlainRequestsInAbsoluteFormWithoutResolvingTheHost() throws Exception {
        try (var proxy = Canary.answering(OK)) {
            assertThat(get("http://shop.example/a?b", via(proxy), NO_DNS)).isInstanceOf(OutboundAnswer.Answered.class);
            assertThat(proxy.head.get())
                    .startsWith("GET http://shop.example/a?b HTTP/1.1")
                    .contains(CREDENTIALS);
        }
    }

    @Test
    void tunnelsTlsAndVerifiesTheServerName() throws Exception {
        try (var server = TlsServer.selfSigned("shop.example");
                var proxy = new Canary(client -> tunnel(client, server.port()))) {
            ClientOptions options = via(proxy).withDefaults(server.trusting());
            assertThat(get("https://shop.example/", options, NO_DNS)).isInstanceOf(OutboundAnswer.Answered.class);
            assertThat(proxy.head.get())
                    .startsWith("CONNECT shop.example:443 HTTP/1.1")
                    .contains(CREDENTIALS);
            assertThat(get("https://other.example/", options, NO_DNS).toString())
                    .contains("TLS handshake failed");
            assertThat(server.requests()).isOne();
        }
    }

    private static void tunnel(Socket client, int port) throws IOException {
        try (var server = new Socket(Canary.LOOPBACK, port)) {
            Canary.write(client, "HTTP/1.0 200 Connection established\r\n\r\n");
            Thread.ofVirtual()
                    .start(new FutureTask<>(() -> server.getInputStream().transferTo(client.getOutputStream())));
            client.getInputStream().transferTo(server.getOutputStream());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void reportsRejectedProxyCredentialsAsNotSent(String scheme) throws Exception {
        try (var proxy = Canary.answering("HTTP/1.1 407 Denied\r\nContent-Length: 2\r\n\r\nno")) {
            assertThat(get(scheme + "://shop.example/", via(proxy), NO_DNS))
                    .isInstanceOfSatisfying(
                            OutboundAnswer.NotSent.class,
                            failure -> assertThat(failure.why().english()).contains("407"));
        }
    }

    @Test
    void callsExcludedDomainsDirectly() throws Exception {
        try (var proxy = Canary.answering(OK);
                var server = Canary.answering(OK)) {
            get("http://a.shop.example:" + server.port(), via(proxy, ".shop.example"), LOOPBACK);
            get("http://myshop.example:" + server.port(), via(proxy, ".shop.example"), LOOPBACK);
            assertThat(server.head.get()).contains("a.shop.example").doesNotContain("Proxy-Authorization");
            assertThat(proxy.head.get()).contains("myshop.example");
        }
    }

    @Test
    void checksAndPinsTheAddressOfAUrlFromOutside() throws Exception {
        try (var proxy = Canary.answering("HTTP/1.1 403 Denied\r\n\r\n")) {
            String authority = "shop.example:" + proxy.port();
            var request = OutboundRequest.get(new Destination.Foreign(URI.create("https://" + authority)));
            new GuardedOutbound(new UrlGuard(InsideHosts.NONE), LOOPBACK, via(proxy), System::nanoTime).send(request);
            assertThat(proxy.connections).hasValue(0);
            new GuardedOutbound(
                            new UrlGuard(new InsideHosts(Set.of(authority))), LOOPBACK, via(proxy), System::nanoTime)
                    .send(request);
            assertThat(proxy.head.get()).startsWith("CONNECT 127.0.0.1:");
        }
    }
}
