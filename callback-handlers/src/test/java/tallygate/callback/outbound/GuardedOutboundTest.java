package tallygate.callback.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundAnswer.Answered;
import tallygate.callback.outbound.OutboundAnswer.NotSent;
import tallygate.callback.outbound.OutboundAnswer.Unknown;

/** Permitted calls against misbehaving servers. */
@Timeout(60)
@Tag("full")
class GuardedOutboundTest {
    private static final OutboundLimits LIMITS =
            new OutboundLimits(Duration.ofSeconds(20), Duration.ofSeconds(20), 1000);

    private static GuardedOutbound outbound(InsideHosts inside, NameService names) {
        return new GuardedOutbound(new UrlGuard(inside), names, ClientOptions.DEFAULT, System::nanoTime);
    }

    private static OutboundAnswer send(Destination to, NameService names) throws InterruptedException {
        return send(to, names, LIMITS.total());
    }

    private static OutboundAnswer send(Destination to, NameService names, Duration total) throws InterruptedException {
        return outbound(InsideHosts.NONE, names).send(OutboundRequest.get(to).within(LIMITS.withTotal(total)));
    }

    /** Nobody listens there. */
    private static URI closed(String path) throws IOException {
        try (var socket = new ServerSocket(0, 1, Canary.LOOPBACK)) {
            return URI.create("http://127.0.0.1:" + socket.getLocalPort() + path);
        }
    }

    @Test
    @Tag("T-07")
    void returnsRedirectWithoutFollowing() throws Exception {
        try (var canary = Canary.answering("HTTP/1.1 302 Found\r\nLocation: /elsewhere\r\nContent-Length: 0\r\n\r\n")) {
            OutboundAnswer answer = send(new Destination.Configured(canary.url("/")), NameService.SYSTEM);
            assertThat(((Answered) answer).status()).isEqualTo(302);
            assertThat(((Answered) answer).isSuccess()).isFalse();
            assertThat(canary.connections).hasValue(1);
        }
    }

    @Test
    void abortsOversizedResponse() throws Exception {
        try (var canary = new Canary(socket -> {
            Canary.write(socket, "HTTP/1.1 200 OK\r\nContent-Length: 1000000000\r\n\r\n");
            byte[] block = new byte[64 * 1024];
            while (true) {
                socket.getOutputStream().write(block);
            }
        })) {
            assertThat(send(new Destination.Configured(canary.url("/")), NameService.SYSTEM))
                    .isInstanceOfSatisfying(
                            Unknown.class,
                            u -> assertThat(u.why().english())
                                    .contains("HTTP 200")
                                    .contains("1000 bytes"));
        }
    }

    @Test
    void slowResponseHitsTotalTimeout() throws Exception {
        try (var canary = new Canary(GuardedOutboundTest::trickle)) {
            assertThat(send(new Destination.Configured(canary.url("/")), NameService.SYSTEM, Duration.ofSeconds(3)))
                    .isInstanceOf(Unknown.class);
        }
    }

    /** One byte every 50 ms never triggers the read timeout. */
    private static void trickle(Socket socket) throws IOException {
        Canary.write(socket, "HTTP/1.1 200 OK\r\nContent-Length: 900\r\n\r\n");
        socket.setSoTimeout(50);
        while (true) {
            try {
                if (socket.getInputStream().read() < 0) {
                    return;
                }
            } catch (SocketTimeoutException _) {
                Canary.write(socket, "x");
            }
        }
    }

    @Test
    @Tag("F-46")
    void reportsDnsFailureAsNotSent() throws Exception {
        Destination to = new Destination.Configured(URI.create("http://shop.example/"));
        var never = new CompletableFuture<List<InetAddress>>();
        assertThat(send(to, _ -> never.join(), Duration.ofSeconds(1)))
                .isEqualTo(new NotSent(Sentence.of("outcome.lookup-failed", "shop.example"), false));
        assertThat(send(to, host -> {
                    throw new UnknownHostException(host);
                }))
                .isEqualTo(new NotSent(Sentence.of("outcome.lookup-failed", "shop.example"), false));
        never.complete(List.of());
    }

    @Test
    void closedPortIsNotSentAndMalformedResponseIsUnknown() throws Exception {
        try (var canary = Canary.answering("HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nhalf")) {
            assertThat(send(new Destination.Configured(canary.url("/")), NameService.SYSTEM))
                    .isInstanceOf(Unknown.class);
        }
        assertThat(send(new Destination.Configured(closed("/")), NameService.SYSTEM))
                .isInstanceOfSatisfying(
                        NotSent.class, n -> assertThat(n.isForbidden()).isFalse());
    }

    @Test
    void reportsUntrustedCertificateAsNotSent() throws Exception {
        try (TlsServer server = TlsServer.selfSigned("localhost")) {
            URI url = URI.create("https://localhost:" + server.port() + "/");
            assertThat(send(new Destination.Configured(url), _ -> List.of(Canary.LOOPBACK)))
                    .isInstanceOfSatisfying(
                            NotSent.class,
                            n -> assertThat(n.why().english()).contains("TLS handshake failed", "tls.ca"));
            assertThat(server.requests()).isZero();
        }
    }

    @Test
    void reportsHostnameMismatchAsNotSent() throws Exception {
        try (TlsServer server = TlsServer.selfSigned("other.example")) {
            var outbound = new GuardedOutbound(
                    new UrlGuard(InsideHosts.NONE), _ -> List.of(Canary.LOOPBACK), server.trusting(), System::nanoTime);
            String rest = ":" + server.port() + "/";
            assertThat(outbound.send(
                            OutboundRequest.get(new Destination.Configured(URI.create("https://shop.example" + rest)))
                                    .within(LIMITS)))
                    .isInstanceOf(NotSent.class);
            assertThat(outbound.send(
                            OutboundRequest.get(new Destination.Configured(URI.create("https://other.example" + rest)))
                                    .within(LIMITS)))
                    .isInstanceOf(Answered.class);
            assertThat(server.requests()).isOne();
        }
    }

    @Test
    @Tag("T-23")
    void keepsSecretsOutOfLogText() throws Exception {
        URI url = closed("/bot/hook-s3cret?key=s3cret");
        OutboundRequest request = OutboundRequest.post(new Destination.Configured(url), "text/plain", "s3cret body")
                .with("Authorization", "s3cret");
        assertThat(request.toString()).doesNotContain("s3cret");
        assertThat(outbound(InsideHosts.NONE, NameService.SYSTEM).send(request).toString())
                .doesNotContain("s3cret");
        assertThat(outbound(InsideHosts.NONE, NameService.SYSTEM)
                        .send(request.with("X", "s3cret\r\nEvil: 1"))
                        .toString())
                .contains("isForbidden=true")
                .doesNotContain("s3cret");
    }
}
