package tallygate.gateway.stepped.badday;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;
import org.assertj.core.api.SoftAssertions;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.SteppedGateway.Response;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.StubReceiver.Request;
import tallygate.gateway.stepped.badday.InstalledProxy.Program;
import tallygate.project.TestPorts;

/**
 * Two nodes behind a proxy, set up by {@code init} with a public URL and a heartbeat, and all around them: providers,
 * shop, alert channels and the service that gets the heartbeat. It opens tomorrow at noon, UTC, which is later than the
 * leases that the migrations have stored.
 */
final class Installation implements AutoCloseable {
    static final String HOST = "pay.shop.test";

    /** How far the shop lets the time in a delivery's signature differ from its own clock. */
    private static final Duration SHOP_TOLERANCE = Duration.ofMinutes(5);

    final Channel onCall = new Channel();
    final Channel chat = new Channel();
    final Providers providers;
    final SteppedGateway gateway;
    final Console console;
    final String config;

    private final StubReceiver monitor = new StubReceiver();
    private final SSLContext tls;
    private final Proxy proxy;
    private final Proxy shopFront;
    private boolean isProxyFaulty;
    private volatile boolean isShopDown;
    private volatile Duration clockError = Duration.ZERO;

    /** @param coming chooses the proxy, and what {@link #setProxyFaulty} does to it; null for none */
    Installation(Path folder, TestDatabase database, SilentFault coming) throws Exception {
        int port = TestPorts.next();
        var authority = new Authority(HOST);
        tls = authority.context();
        TestNames.add(HOST);
        Path proxyFolder = Files.createDirectory(folder.resolve("proxy"));
        proxy = switch (coming) {
            case WRONG_PATH, REDIRECT -> new InstalledProxy(Program.NGINX, proxyFolder, port, authority, coming);
            case EXPIRED_CERTIFICATE, UNTRUSTED_PROXY ->
                new InstalledProxy(Program.HAPROXY, proxyFolder, port, authority, coming);
            case null, default -> new JavaProxy(port, tls.getServerSocketFactory(), this::trueTime, coming);
        };
        int shopPort = TestPorts.next();
        shopFront = new JavaProxy(shopPort, ServerSocketFactory.getDefault(), this::trueTime, null);
        providers = new Providers("https://" + HOST + ":" + port, false);
        providers.listEvents();
        Files.writeString(
                Files.createDirectory(folder.resolve("secrets")).resolve("heartbeat-url"), monitor.url() + "/ping");
        String written = new Init(folder, providers, onCall.url()).whole("http://127.0.0.1:" + shopPort);
        config = adapt(written, coming)
                + "outbound: { ca: \"%s\" }\n"
                        .formatted(Files.writeString(folder.resolve("ca.pem"), authority.rootPem()));
        gateway = new SteppedGateway(
                folder,
                config,
                database,
                Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(36)));
        gateway.receiver().respond("/", this::shop);
        shopFront.serve(List.of(URI.create(gateway.receiver().url()).getPort()), false);
        console = new Console(gateway);
    }

    private String adapt(String written, SilentFault coming) {
        return switch (coming) {
            case EXPIRED_CERTIFICATE, UNTRUSTED_PROXY ->
                written.replace("callbacks: {", "callbacks: { proxy-protocol: optional,");
            case DEAD_CHANNEL ->
                written.replace(
                        "channels: [", "channels: [{ name: chat, kind: webhook, url: \"%s\" }, ".formatted(chat.url()));
            case null, default -> written;
        };
    }

    private Reply shop(Request delivery) {
        if (isShopDown) {
            return Reply.of(502);
        }
        Instant signed = Instant.ofEpochSecond(Long.parseLong(delivery.headers().getFirst("webhook-timestamp")));
        return Reply.of(Duration.between(signed, trueTime()).abs().compareTo(SHOP_TOLERANCE) > 0 ? 401 : 204);
    }

    /**
     * Starts the second node and the proxy, and takes a first payment from each provider. The first node has called
     * its public URL before the proxy was there, so this lasts until that is tried again.
     */
    void open() throws IOException, GeneralSecurityException {
        addNode();
        providers.sell(trueTime());
        sendWebhooks();
        step(Duration.ofMinutes(11));
    }

    /** By the clocks of the providers and the shop. */
    Instant trueTime() {
        return gateway.now().minus(clockError);
    }

    void setClockError(Duration ahead) {
        gateway.clock().shift(ahead.minus(clockError));
        clockError = ahead;
    }

    void setShopDown(boolean isDown) {
        isShopDown = isDown;
    }

    void setProxyFaulty(boolean isFaulty) throws IOException {
        isProxyFaulty = isFaulty;
        updateProxy();
    }

    private void updateProxy() throws IOException {
        proxy.serve(
                gateway.nodes().stream()
                        .map(node -> node.gateway().callbackPort())
                        .toList(),
                isProxyFaulty);
    }

    void stopNode() throws IOException, InterruptedException {
        gateway.stopNode();
        updateProxy();
    }

    void addNode() throws IOException {
        gateway.addNode();
        updateProxy();
    }

    /** Replaces the oldest node. */
    void restartNode(String itsConfig) throws IOException, InterruptedException {
        stopNode();
        gateway.writeConfig(itsConfig);
        addNode();
    }

    /** Lets time pass, after which the providers repeat what is not acknowledged. */
    void step(Duration time) throws GeneralSecurityException {
        gateway.step(time);
        sendWebhooks();
    }

    void sendWebhooks() throws GeneralSecurityException {
        if (providers.hasWebhooks()) {
            try (HttpClient client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .sslContext(tls)
                    .build()) {
                providers.sendWebhooks((path, headers, body) -> post(client, path, headers, body), trueTime());
            }
            gateway.runUntilIdle();
        }
    }

    /** @return status 0 if no response came */
    private Response post(HttpClient client, String path, Map<String, String> headers, byte[] body) {
        var request = HttpRequest.newBuilder(URI.create(providers.publicUrl() + path))
                .timeout(Duration.ofMinutes(1))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);
        try {
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Response(response.statusCode(), response.body());
        } catch (IOException e) {
            return new Response(0, e.toString());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    int heartbeats() {
        return monitor.requests("/ping").size();
    }

    Overview overview() {
        console.signIn();
        return new Overview(console.get("/").body());
    }

    List<String> unfinished() {
        List<String> open = new ArrayList<>(Channel.names(console.openAlerts()));
        open.addAll(console.openWork());
        Map<String, Long> booked = gateway.receiver().orders("/");
        if (!booked.equals(providers.orders())) {
            open.add("the shop has %s of %s".formatted(booked, providers.orders()));
        }
        return open;
    }

    /** Nothing is open, the overview says so, and provider, ledger and shop agree. */
    void checkAllIsWell(SoftAssertions softly, String when) throws SQLException {
        softly.assertThat(unfinished()).as("open %s", when).isEmpty();
        softly.assertThat(gateway.ledger()).as("the ledger %s", when).isEqualTo(providers.orders());
        Overview overview = overview();
        softly.assertThat(overview.needsAttention())
                .as("Needs attention %s", when)
                .contains("No open items");
        softly.assertThat(overview.isGreenAboutWebhooks())
                .as("green on the overview %s", when)
                .isTrue();
        softly.assertThat(overview.html())
                .as("the URLs %s", when)
                .containsPattern("(?s)/stripe<.*Last passed.*/alipay<.*Last passed");
    }

    @Override
    public void close() throws IOException, SQLException {
        try (onCall;
                chat;
                monitor;
                providers;
                shopFront;
                proxy) {
            gateway.close();
        } finally {
            TestNames.remove(HOST);
        }
    }
}
