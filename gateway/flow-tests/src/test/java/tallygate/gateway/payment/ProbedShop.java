package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver;

/** A receiver of envelopes that keeps its books in a table, and can answer a probe for balances. */
abstract class ProbedShop {
    static final String BALANCE = "SELECT minor FROM shop_orders WHERE order_no = ?";

    enum Via {
        SQL,
        URL
    }

    /** What the shop makes of its old balance and a delivery's delta. */
    enum Habit {
        CAREFUL(Long::sum),
        LOSES((old, _) -> old),
        DOUBLES((old, delta) -> old + 2 * delta),
        OVERWRITES((_, delta) -> delta);

        @SuppressWarnings("ImmutableEnumChecker")
        private final LongBinaryOperator books;

        Habit(LongBinaryOperator books) {
            this.books = books;
        }
    }

    @TempDir
    Path folder;

    final Map<String, Long> books = new ConcurrentHashMap<>();
    final Set<String> keys = ConcurrentHashMap.newKeySet();
    volatile Habit habit = Habit.CAREFUL;
    volatile int status = 204;
    volatile boolean repeatsSince;
    volatile BiConsumer<String, ObjectNode> edit = (_, _) -> {};
    SteppedGateway gateway;
    StripeShop stripe;

    /** One order has agreed, which proves the probe. */
    void start(Via via) throws Exception {
        startUnproven(via);
        pay("FIRST", 1200);
        pass(10);
    }

    void startUnproven(Via via) throws Exception {
        gateway = new SteppedGateway(folder, config(""));
        stripe = new StripeShop(gateway);
        gateway.execute("CREATE TABLE shop_orders (order_no VARCHAR(300) PRIMARY KEY, minor BIGINT)");
        gateway.receiver().respond("/orders", this::book);
        gateway.receiver().respond("/probe", this::answer);
        gateway.reload(config(probe(via)));
    }

    String probe(Via via) {
        return via == Via.URL ? "probe: { url: 'RECEIVER/probe' }" : query("balance-sql", BALANCE);
    }

    String query(String key, String sql) {
        var database = gateway.database().settings();
        return "probe: { database: { url: '%s', username: '%s', password: '%s' }, %s: \"%s\" }"
                .formatted(database.url(), database.username(), database.password(), key, sql);
    }

    static String config(String probe) {
        return """
            endpoints:
              - { name: shop, provider: stripe, secrets: [SECRET], route: orders }
              - { name: second, provider: stripe, secrets: [SECRET], route: others }
            routes:
              orders: { handler: { kind: http, url: "RECEIVER/orders" }, %1$s }
              others: { handler: { kind: http, url: "RECEIVER/orders" }, %1$s }
            """.formatted(probe);
    }

    synchronized StubReceiver.Reply book(StubReceiver.Request request) {
        JsonNode envelope = request.json();
        String order = envelope.path("bizId").asText();
        if (status == 204 && envelope.has("effect")) {
            if (order.isEmpty() || order.startsWith("tallygate")) {
                return StubReceiver.Reply.of(425);
            }
            if (keys.add(request.key())) {
                set(
                        order,
                        habit.books.applyAsLong(
                                books.getOrDefault(order, 0L),
                                envelope.at("/effect/deltaMinor").asLong()));
            }
        }
        if (status == 204) {
            keys.add(request.key());
        }
        return StubReceiver.Reply.of(status);
    }

    void set(String order, long minor) {
        books.put(order, minor);
        try {
            gateway.execute("REPLACE INTO shop_orders VALUES ('" + order + "', " + minor + ")");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    StubReceiver.Reply answer(StubReceiver.Request request) {
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        ArrayNode answers = response.putArray("answers");
        for (JsonNode question : request.json().path("questions")) {
            String order = question.path("bizId").asText();
            edit.accept(
                    order,
                    answers.addObject()
                            .put("taskId", question.path("taskId").asText())
                            .put(
                                    "applied",
                                    keys.contains(
                                            question.path("idempotencyKey").asText()))
                            .put("since", repeatsSince ? question.path("since").asText() : null)
                            .put("balanceMinor", books.getOrDefault(order, 0L)));
        }
        return StubReceiver.Reply.json(response.toString());
    }

    @AfterEach
    void stop() throws SQLException {
        try (SteppedGateway running = gateway) {
            assertThat(LedgerDifferences.in(running.stores().ledgerCheck())).isEmpty();
        }
    }

    void pay(String order, long minor) throws Exception {
        pay("shop", order, order, minor, "eur");
    }

    void pay(String endpoint, String id, String order, long minor, String currency) throws Exception {
        send(
                endpoint,
                id,
                "payment_intent.succeeded",
                "'id':'pi_%s','amount_received':%d,'currency':'%s','metadata':{'order_id':'%s'}"
                        .formatted(id, minor, currency, order));
    }

    void send(String endpoint, String id, String type, String fields) throws Exception {
        String event = "{'id':'evt_%s','type':'%s','livemode':true,'created':%d,'data':{'object':{%s}}}"
                .formatted(id, type, gateway.now().getEpochSecond(), fields);
        assertThat(gateway.stripe(endpoint, event.replace('\'', '"'))).isEqualTo(200);
        gateway.runUntilIdle();
    }

    /** Each wait is followed by a run of the probe. */
    void pass(int... minutes) {
        IntStream.of(minutes)
                .forEach(wait -> gateway.skip(Duration.ofMinutes(wait).plusSeconds(5)));
    }

    List<String> reports() throws SQLException {
        return gateway.column("SELECT CONCAT(kind, ': ', detail) FROM discrepancy WHERE status <> 2 ORDER BY id");
    }

    List<String> alerts() {
        return gateway.get("/api/v1/alerts")
                .json()
                .path("items")
                .valueStream()
                .filter(alert -> alert.path("kind").asText().matches("probe-failing|discrepancies-open"))
                .map(JsonNode::toString)
                .toList();
    }

    long rows() throws SQLException {
        return gateway.number("SELECT (SELECT COUNT(*) FROM balance_probe) + (SELECT COUNT(*) FROM task_probe)");
    }

    long comparisons() {
        return gateway.metric("tallygate_probe_total", "balance-");
    }

    void resolveReport() throws SQLException {
        String id = gateway.column("SELECT MAX(id) FROM discrepancy").getFirst();
        long version = gateway.number("SELECT version FROM discrepancy WHERE id = " + id);
        assertThat(gateway.post(
                                "/api/v1/discrepancies/" + id + "/resolve",
                                "{\"version\":" + version + ",\"reason\":\"seen\"}")
                        .status())
                .isEqualTo(200);
    }
}
