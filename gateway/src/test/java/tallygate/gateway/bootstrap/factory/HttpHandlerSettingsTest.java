package tallygate.gateway.bootstrap.factory;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.brokers.BrokerDeliveries;
import tallygate.callback.Outcome;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.Handlers;
import tallygate.callback.handler.LateResults;
import tallygate.callback.handler.ResultTokens;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.http.ExpectedSignature;
import tallygate.gateway.http.Pem;
import tallygate.gateway.runtime.RuntimeContext;

/** Follows the keys of an HTTP handler from YAML to the wire. */
class HttpHandlerSettingsTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);

    @TempDir
    Path folder;

    private final List<HttpServer> servers = new ArrayList<>();
    private volatile Headers received = new Headers();
    private volatile String receivedBody = "";

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    private String serve(HttpServer server, int status, String body) throws IOException {
        server.bind(ANY_PORT, 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                received = exchange.getRequestHeaders();
                receivedBody = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(status, body.length());
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        servers.add(server);
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    private GatewayConfig config(String url, String keys, String outbound) {
        Loading loading = GatewayConfig.parse(
                "outbound: { %s }\nroutes: { r: { handler: { kind: http, timeout: 30s, connect-timeout: 30s, url: '%s', %s } } }"
                        .formatted(outbound, url, keys),
                folder,
                Map.of());
        assertThat(loading).isInstanceOf(Loading.Loaded.class);
        return ((Loading.Loaded) loading).config();
    }

    private Outcome deliver(String url, String keys, String outbound) throws InterruptedException {
        GatewayConfig config = config(url, keys, outbound);
        HandlerTools tools = new RuntimeContext(
                        Clock.systemUTC(), System::nanoTime, new Random(1), new SimpleMeterRegistry())
                .withOutbound(ClientOptionsLoader.load(config.outbound()))
                .tools(
                        (_, _, _) -> LateResults.Settlement.NOT_OURS,
                        new ResultTokens(() -> new byte[32]),
                        Optional.empty());
        try (Handler handler =
                Handlers.of(HandlerFactory.of(config.routes().get("r").handler()), tools)) {
            return handler.handle(BrokerDeliveries.of(1, 1));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "success-when: { body: success }, 200, fail, Unknown",
        "success-when: { body: success }, 200, success, Done",
        "success-when: { status: 200 }, 200, x, Done",
        "success-when: { status: 200 }, 201, x, Unknown",
        "success-when: { status: [302] }, 302, x, Done",
        "success-when: { status: 200 }, 200, <html></html>, Unknown",
        "success-when: { html-page: accept }, 200, <html></html>, Done",
        "success-when: { html-page: retry }, 200, <html></html>, Unknown",
        "success-when: { html-page: retry }, 200, x, Done",
        "'success-when: { html-page: retry, body: <html>ok</html> }', 200, <html>ok</html>, Done",
        "'success-when: { status: [200, 204], body: \"\" }', 200, '', Done",
        "'success-when: { status: [200, 204], body: \"\" }', 200, {}, Unknown",
        "'success-when: { status: [200, 204], body: \"\" }', 201, '', Unknown",
        "already-done: [409], 409, x, Done",
        "permanent: [500], 500, x, Permanent",
        "retry: [423], 423, x, Retry"
    })
    void appliesResponseRulesInBothFormats(String keys, int status, String body, String outcome) throws Exception {
        String url = serve(HttpServer.create(), status, body);
        for (String format : List.of("envelope", "original")) {
            assertThat(deliver(url, keys + ", format: " + format, "").getClass().getSimpleName())
                    .as(format)
                    .isEqualTo(outcome);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        format: envelope                                          | Unknown
        success-when: { html-page: retry }                        | Unknown
        success-when: { status: 200 }                             | Done
        success-when: { status: [2xx] }                           | Done
        success-when: { body: '{"code":500,"msg":"booked"}' }     | Done
        format: original                                          | Unknown
        format: original, success-when: { status: [200, 201, 202] } | Unknown
        format: original, success-when: { body: '{"code":500,"msg":"booked"}' } | Done
        """)
    void retriesAnErrorBodyUnlessTheRouteOrTheProviderDefinesSuccess(String keys, String outcome) throws Exception {
        String url = serve(HttpServer.create(), 200, "{\"code\":500,\"msg\":\"booked\"}");
        assertThat(deliver(url, keys, "").getClass().getSimpleName()).isEqualTo(outcome);
    }

    @Test
    void anErrorStatusThatTheRouteListsIsSuccessWhateverItsBody() throws Exception {
        String url = serve(HttpServer.create(), 400, "{\"code\":400,\"msg\":\"unhandled event\"}");
        assertThat(deliver(url, "format: original, success-when: { status: [200, 400] }", "")
                        .getClass()
                        .getSimpleName())
                .isEqualTo("Done");
    }

    @Test
    void signsWithEverySecret() throws Exception {
        deliver(
                serve(HttpServer.create(), 200, "x"),
                "secret: [whsec_MDEyMzQ1Njc4OWFiY2RlZg==, whsec_ZmVkY2JhOTg3NjU0MzIxMA==]",
                "");
        assertThat(received.getFirst("webhook-signature").split(" ", -1))
                .containsExactly(
                        ExpectedSignature.of("whsec_MDEyMzQ1Njc4OWFiY2RlZg==", received::getFirst, receivedBody),
                        ExpectedSignature.of("whsec_ZmVkY2JhOTg3NjU0MzIxMA==", received::getFirst, receivedBody));
    }

    @Test
    void sendsHeadersAndCredentials() throws Exception {
        String url = serve(HttpServer.create(), 200, "x");
        deliver(url, "headers: { user-agent: shop }, auth: { username: Aladdin, password: open sesame }", "");
        assertThat(received.get("User-Agent")).containsExactly("shop");
        assertThat(received.get("Authorization")).containsExactly("Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==");

        deliver(url, "format: original, auth: { bearer: t0k }", "");
        assertThat(received.get("Authorization")).containsExactly("Bearer t0k");
        assertThat(received.get("Accept-Encoding")).containsExactly("identity");
    }

    @Test
    void prefersTheHandlersProxyToTheGlobalOne() throws Exception {
        String url = serve(HttpServer.create(), 200, "direct");
        String global = "proxy: '" + serve(HttpServer.create(), 200, "global") + "'";
        String own = "proxy: '" + serve(HttpServer.create(), 200, "own") + "'";
        assertThat(List.of(
                        deliver(url, "success-when: { body: global }", global),
                        deliver(url, own + ", success-when: { body: own }", global),
                        deliver(url, "success-when: { body: direct }", global + ", no-proxy: [127.0.0.1]")))
                .hasOnlyElementsOfType(Outcome.Done.class);
    }

    @Test
    void usesAPrivateAuthorityAndAClientCertificate() throws Exception {
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(Pem.selfSigned(folder, "server").store(), Pem.PASSWORD);
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(Pem.selfSigned(folder, "client").store());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters connection) {
                var parameters = tls.getDefaultSSLParameters();
                parameters.setNeedClientAuth(true);
                connection.setSSLParameters(parameters);
            }
        });
        String url = serve(server, 200, "x");
        String identity = "certificate: client.crt, key: client.key";

        assertThat(deliver(url, "tls: { ca: server.crt, " + identity + " }", ""))
                .isInstanceOf(Outcome.Done.class);
        assertThat(deliver(url, "tls: { " + identity + " }", "ca: server.crt")).isInstanceOf(Outcome.Done.class);
        assertThat(deliver(url, "tls: { " + identity + " }", "")).isInstanceOf(Outcome.Misconfigured.class);
        assertThat(deliver(url, "tls: { ca: server.crt }", "")).isNotInstanceOf(Outcome.Done.class);
        assertThat(ClientOptionsLoader.problems(config(url, "tls: { certificate: client.crt, key: server.key }", "")))
                .singleElement()
                .asString()
                .contains("routes.r.handler", "another certificate");
    }
}
