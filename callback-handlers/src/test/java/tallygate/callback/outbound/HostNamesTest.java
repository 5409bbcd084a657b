package tallygate.callback.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SNIHostName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tallygate.callback.Sentence;

/** Calls follow a name when its address changes, and indicate it to a TLS server. */
class HostNamesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final InetAddress FIRST = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress SECOND = InetAddress.ofLiteral("127.0.0.2");

    private final AtomicLong nanos = new AtomicLong();
    private List<InetAddress> addresses = List.of(FIRST);

    private HttpCalls calls(ClientOptions options) {
        NameService names = host -> {
            if (addresses.isEmpty()) {
                throw new UnknownHostException(host);
            }
            return addresses;
        };
        return new HttpCalls(new HttpCalls.Limits(TIMEOUT, TIMEOUT, TIMEOUT, 1000), options, nanos::get, names, false);
    }

    private static CallResult post(HttpCalls calls, String url) throws InterruptedException {
        return calls.call(new HttpCall("POST", HttpTarget.of(URI.create(url)), List.of(), new byte[0]));
    }

    private static HttpServer responding(InetAddress address, int port, int status) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(address, port), 16);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    private int statusAfter(int seconds, HttpCalls calls, String url) throws InterruptedException {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
        return post(calls, url) instanceof CallResult.Answered response ? response.status() : 0;
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aBusyConnectionFollowsAChangedAddressAndADeletedNameExpires() throws Exception {
        HttpServer old = responding(FIRST, 0, 200);
        HttpServer moved = responding(SECOND, old.getAddress().getPort(), 202);
        String url = "http://orders:" + old.getAddress().getPort() + "/";
        try (HttpCalls calls = calls(ClientOptions.DEFAULT)) {
            assertThat(statusAfter(0, calls, url)).isEqualTo(200);

            addresses = List.of(SECOND);
            statusAfter(16, calls, url);
            assertThat(statusAfter(0, calls, url)).isEqualTo(202);

            addresses = List.of();
            statusAfter(16, calls, url);
            assertThat(statusAfter(0, calls, url))
                    .as("a short failure of the resolver")
                    .isEqualTo(202);
            statusAfter(50, calls, url);
            assertThat(post(calls, url))
                    .isEqualTo(new CallResult.NotSent(Sentence.of("saga-error.unknown-host"), true));
        } finally {
            old.stop(0);
            moved.stop(0);
        }
    }

    @Test
    void indicatesANameWithoutADot() throws Exception {
        try (TlsServer server = TlsServer.selfSigned("orders");
                HttpCalls calls = calls(server.trusting())) {
            assertThat(statusAfter(0, calls, "https://orders:" + server.port())).isEqualTo(204);
            assertThat(server.serverNames()).containsExactly(new SNIHostName("orders"));
        }
    }

    @Test
    void explainsWhyHttpsRejectsAnUnderscore() throws Exception {
        try (TlsServer server = TlsServer.selfSigned("orders");
                HttpCalls calls = calls(server.trusting())) {
            assertThat(post(calls, "https://order_service:" + server.port()))
                    .isInstanceOf(CallResult.NotSent.class)
                    .asString()
                    .contains("only letters, digits, hyphens and dots");
        }
    }
}
