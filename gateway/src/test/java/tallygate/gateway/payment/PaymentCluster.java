package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.bootstrap.Gateway;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.ingest.ConfirmedEventWriter;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.mysql.MySqlStores;
import tallygate.gateway.mysql.TestDatabases;
import tallygate.gateway.mysql.encryption.WrappingKeys;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.signature.RawRequest;

/** Two gateways with encrypted payloads on one database, and a receiver that records their deliveries. */
final class PaymentCluster {
    static final String STRIPE_SECRET = "whsec_cluster_0123456789";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CONFIG = """
        mode: development
        data-dir: data
        server: { callbacks: { bind: "127.0.0.1:0" }, drain: { delay: 0s } }
        endpoints:
          - { name: once, provider: stripe, route: once, secrets: [SECRET] }
          - { name: every, provider: stripe, route: every, secrets: [SECRET] }
          - { name: original, provider: stripe, route: original, secrets: [SECRET] }
          - { name: waiting, provider: stripe, route: waiting, secrets: [SECRET] }
          - { name: renamed, provider: stripe, route: once, formerly: [previous], secrets: [SECRET] }
          - { name: failing, provider: stripe, route: failing, secrets: [SECRET] }
          - { name: sandbox, provider: stripe, route: once, environment: test, secrets: [SECRET] }
          - { name: fan-out, provider: stripe, route: payments, additional-routes: [disputes, every, refusing], secrets: [SECRET] }
          - { name: refusing, provider: stripe, route: refusing, secrets: [SECRET] }
          - { name: no-amounts, provider: revolut, route: once, secrets: [SECRET] }
          - { name: debits, provider: gocardless, route: once, access-token: madeup, api-url: "URL/api", secrets: [SECRET] }
          - { name: older, provider: stripe, route: once, api-key: rk_madeup, api-url: "URL/api", secrets: [SECRET] }
        routes:
          once: { handler: { kind: http, url: "URL/once" } }
          every: { handler: { kind: http, url: "URL/every" }, effects: every-event }
          original: { handler: { kind: http, url: "URL/original", format: original }, early: { first: 100ms } }
          waiting: { handler: { kind: http, url: "URL/waiting" }, order-wait: 1h }
          payments: { handler: { kind: http, url: "URL/payments" }, events: ["charge.*"] }
          disputes: { handler: { kind: http, url: "URL/disputes" }, events: ["effect:charged-back"] }
          failing: { handler: { kind: http, url: "URL/failing" }, retry: { schedule: [100ms] } }
          refusing: { handler: { kind: http, url: "URL/refusing" } }
        """;

    record Received(String route, String key, JsonNode body) {}

    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final Queue<Received> received = new ConcurrentLinkedQueue<>();
    private final Path folder;
    private final HttpServer receiver;
    private Loading.Loaded loaded;
    private final List<Gateway> nodes = new ArrayList<>();
    private final MySqlStores stores = openStores();
    private final AtomicInteger turn = new AtomicInteger();

    PaymentCluster(Path folder) throws IOException {
        this(folder, CONFIG);
    }

    /** @param config may use the placeholders SECRET and URL */
    PaymentCluster(Path folder, String config) throws IOException {
        this.folder = folder;
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 512);
        receiver.createContext("/", this::receive);
        receiver.start();
        loaded = load(config);
        nodes.add(start());
        nodes.add(start());
    }

    private Loading.Loaded load(String config) {
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort();
        Loading loading =
                GatewayConfig.parse(config.replace("SECRET", STRIPE_SECRET).replace("URL", url), folder, Map.of());
        assertThat(loading).isInstanceOf(Loading.Loaded.class);
        return (Loading.Loaded) loading;
    }

    /** Restarts both nodes with another configuration. */
    void reconfigure(String config) throws InterruptedException {
        loaded = load(config);
        restartNode();
        restartNode();
    }

    private MySqlStores openStores() {
        MySqlStores opened = MySqlStores.open(
                database.settings(), new WrappingKeys(Map.of("k1", WrappingKeys.key(new byte[32]))), System::nanoTime);
        assertThat(opened.vault().prepare()).isEmpty();
        return opened;
    }

    private Gateway start() {
        var bindings = EndpointBindings.of(loaded.config().endpoints(), Providers.builtIn());
        assertThat(bindings.allProblems()).isEmpty();
        Gateway node = Gateway.listen(
                loaded,
                bindings,
                openStores(),
                new RuntimeContext(Clock.systemUTC(), System::nanoTime, new SecureRandom(), new SimpleMeterRegistry()));
        node.open();
        return node;
    }

    void restartNode() throws InterruptedException {
        nodes.removeFirst().drain();
        nodes.add(start());
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String route = exchange.getRequestURI().getPath().substring(1);
            JsonNode body = JSON.readTree(exchange.getRequestBody());
            received.add(new Received(
                    route, String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key")), body));
            int status = switch (route) {
                case "refusing" -> 422;
                case "failing" -> body.path("attempt").asInt() == 1 ? 500 : 429;
                default -> 204;
            };
            exchange.sendResponseHeaders(status, -1);
        }
    }

    /** Serves a resource of the provider API that the endpoints {@code debits} and {@code older} use. */
    void serveApi(String path, String json) {
        receiver.createContext("/api" + path, exchange -> {
            try (exchange) {
                byte[] body = json.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    /** Stores one event under the account, with the endpoint's routing. The nodes take turns. */
    TaskId send(String endpoint, String account, PaymentEvent event) {
        return send(endpoint, account, event.content(), List.of(event)).getFirst();
    }

    List<TaskId> send(String endpoint, String account, byte[] body, List<PaymentEvent> events) {
        CallbackIntake intake = nodes.get(turn.incrementAndGet() % nodes.size()).intake();
        Endpoint model = intake.endpoint(endpoint).orElseThrow();
        var target = new Endpoint(
                endpoint,
                account,
                model.provider(),
                model.routing(),
                model.bound(),
                model.methods(),
                List.of(),
                model.allowed(),
                model.bodyBytesMax(),
                Set.of());
        var request =
                new RawRequest("POST", "https", "pay.example", "/callbacks/" + endpoint, List.of(), body, "127.0.0.1");
        var result = await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(60))
                .until(
                        () -> intake.confirmedEventWriter().store(target, request, events, Instant.now()),
                        ConfirmedEventWriter.WriteResult.Stored.class::isInstance);
        return ((ConfirmedEventWriter.WriteResult.Stored) result).tasks();
    }

    /** Waits until every task of the account that is not held has ended. */
    void awaitDelivered(String accountPrefix) {
        await().atMost(Duration.ofSeconds(90))
                .until(() -> number("SELECT COUNT(*) FROM async_task WHERE status IN (0, 1) AND wait_reason <> 5 AND"
                                + " source LIKE '"
                                + accountPrefix + "%'")
                        == 0);
    }

    List<Received> received(String route, String account) {
        return received.stream()
                .filter(call -> call.route().equals(route)
                        && call.body().path("source").asText().equals(account))
                .toList();
    }

    /** The documented ledger rule: add the delta to the named order, once per idempotency key. Orders at zero are left out. */
    Map<String, Long> ledger(String route, String account) {
        Map<String, Long> orders = new HashMap<>();
        Set<String> keys = new HashSet<>();
        for (Received call : received(route, account)) {
            String order = call.body().path("bizId").asText();
            if (!order.isEmpty() && keys.add(call.key())) {
                orders.merge(order, call.body().at("/effect/deltaMinor").asLong(), Long::sum);
            }
        }
        orders.values().removeIf(net -> net == 0);
        return orders;
    }

    List<OrderTotals> totals(String order) {
        var ids = new TaskIds(900, 0, Clock.systemUTC());
        return new OrderLedger(stores.ledger(), stores.payments(BookingContext.NONE, ids::next))
                .of(order)
                .totals();
    }

    /** Has the nodes enter rows that a test inserted in the form of an earlier version. */
    void enterHistory() throws SQLException {
        execute("UPDATE ledger_history SET last_task_id = 0, is_complete = FALSE");
        await().atMost(Duration.ofSeconds(60)).until(() -> stores.ledger().state() == LedgerState.COMPLETE);
    }

    BoundProvider provider(String endpoint) {
        return nodes.getFirst().intake().endpoint(endpoint).orElseThrow().bound();
    }

    MySqlStores stores() {
        return stores;
    }

    long number(String sql) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        }
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    void stop() throws InterruptedException {
        for (Gateway node : nodes) {
            node.drain();
        }
        receiver.stop(0);
        try (stores) {
            assertThat(stores.ledgerCheck().checkAll()).isEmpty();
        }
    }
}
