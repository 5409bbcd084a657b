package tallygate.gateway.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.blackbox.DatabaseGate;
import tallygate.blackbox.Manual;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.gateway.task.EffectKeys;
import tallygate.project.InstalledPrograms;
import tallygate.project.Repository;
import tallygate.project.TestPorts;

/** Runs the manual's receiver samples unchanged, if their runtime is installed. */
@Tag("full")
class ReceiverGuideTest {
    private static final byte[] KEY = "0123456789abcdef01234567".getBytes(StandardCharsets.UTF_8);
    private static final String SECRET = "whsec_" + Base64.getEncoder().encodeToString(KEY);

    private final ReceiverGuide guide = ReceiverGuide.in("en");
    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final List<Process> processes = new ArrayList<>();
    private DatabaseGate gate;

    @TempDir
    Path folder;

    /** Sends one call and returns the status of the answer. */
    @FunctionalInterface
    private interface Call {
        int send(Map<String, String> headers, byte[] body) throws Exception;
    }

    @BeforeEach
    void openGate() throws IOException {
        gate = new DatabaseGate(database.port(), DatabaseGate.State.OPEN);
    }

    @AfterEach
    void stop() throws IOException {
        gate.close();
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void bothLanguagesShowTheSameCode() {
        assertThat(ReceiverGuide.in("zh").blocks()).isEqualTo(guide.blocks());
    }

    @Test
    void theNodeReceiverAppliesEachEffectOnce() throws Exception {
        assumeTrue(InstalledPrograms.succeeds("node", "--version"), "node is not on this machine");
        Path modules = Path.of("target", "receiver-node").toAbsolutePath();
        Files.createDirectories(modules);
        assumeTrue(
                Files.isDirectory(modules.resolve("node_modules/mysql2"))
                        || InstalledPrograms.succeeds(
                                "npm", "install", "--silent", "--prefix", modules.toString(), "mysql2@3"),
                "mysql2 could not be installed");
        int port = TestPorts.next();
        Path script = modules.resolve("receiver-" + port + ".js");
        Files.writeString(script, Files.readString(Repository.path("docs/examples/receiver.js")));
        start(port, Map.of("DB_URL", nodeUrl()), "node", script.toString());
        check(over(port));
    }

    @Test
    void thePhpReceiverAppliesEachEffectOnce() throws Exception {
        check(php(guide.code("php")));
    }

    @Test
    void theSubscriptionReceiverFollowsEachStepOfItsGuide() throws Exception {
        Call receiver = php(guide.code("php")
                .replace(
                        "JSON_THROW_ON_ERROR);\n",
                        "JSON_THROW_ON_ERROR);\n" + Manual.block("subscriptions.md", "php", "function note")));
        try (Connection db = database.connect();
                var gateway = new SteppedGateway(folder, """
                    endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
                    routes: { orders: { effects: every-event, handler: { kind: http, url: "RECEIVER/orders" } } }
                    """)) {
            create(db, guide.code("sql") + Manual.block("subscriptions.md", "sql", "CREATE"));
            insertOrder(db, "S-7");
            gateway.receiver().respond("/orders", request -> relay(request, receiver));
            var stripe = new Subscriber(gateway, db, Instant.now());

            stripe.send(
                    "checkout.session.completed",
                    "'id':'cs_1','mode':'subscription','payment_status':'paid','client_reference_id':'S-7','invoice':'in_1','subscription':'sub_1'");
            assertThat(stripe.pay(1, 365)).isEqualTo("900 0 active 365");
            assertThat(stripe.pay(2, 30)).as("after a change to monthly").isEqualTo("1800 0 active 30");
            assertThat(stripe.invoice("invoice.payment_failed", 3, 60)).isEqualTo("1800 0 past-due 30");
            assertThat(stripe.pay(3, 60)).isEqualTo("2700 0 active 60");
            stripe.invoice("invoice.paid", 1, 365);
            assertThat(stripe.invoice("invoice.payment_failed", 3, 60))
                    .as("after late events")
                    .isEqualTo("2700 0 active 60");
            assertThat(stripe.send(
                            "refund.created",
                            "'id':'re_1','object':'refund','payment_intent':'pi_2','amount':900,'status':'succeeded'"))
                    .isEqualTo("2700 900 active 60");
            assertThat(stripe.pay(4, -2)).isEqualTo("3600 900 expired -2");
            assertThat(stripe.send(
                            "customer.subscription.deleted",
                            "'id':'sub_1','object':'subscription','status':'canceled','ended_at':2500"))
                    .isEqualTo("3600 900 cancelled -2");
            assertThat(gateway.column("SELECT kind FROM discrepancy WHERE status <> 2"))
                    .isEmpty();
            assertThat(gateway.column("SELECT status FROM async_task")).containsOnly("2");
            assertThat(gateway.get("/payments?q=cus_1").body())
                    .contains("customer.subscription.deleted", "invoice.payment_failed");
        }
    }

    /** Each step gives what is paid and refunded, the state, and the days that are paid for. */
    private record Subscriber(SteppedGateway gateway, Connection db, Instant today) {
        String pay(int period, int days) throws Exception {
            send("payment_intent.succeeded", "'id':'pi_%d','amount_received':900".formatted(period));
            invoice("invoice.paid", period, days);
            return send(
                    "invoice_payment.paid",
                    "'id':'inpay_%1$d','invoice':'in_%1$d','amount_paid':900,'payment':{'payment_intent':'pi_%1$d'}"
                            .formatted(period));
        }

        String invoice(String type, int period, int days) throws Exception {
            boolean isPaid = type.equals("invoice.paid");
            return send(
                    type,
                    "'id':'in_%1$d','status':'%2$s','amount_due':900,'amount_paid':%3$d,'parent':{'subscription_details':{'subscription':'sub_1'}},'created':%1$d000,'lines':{'data':[{'amount':-100,'period':{'end':4000000000}},{'amount':1000,'period':{'end':%4$d}}]}"
                            .formatted(
                                    period,
                                    isPaid ? "paid" : "open",
                                    isPaid ? 900 : 0,
                                    today.plus(Duration.ofDays(days)).getEpochSecond()));
        }

        String send(String type, String fields) throws Exception {
            String event =
                    "{'id':'evt_%1$d','type':'%2$s','livemode':true,'created':%1$d,'data':{'object':{'currency':'usd','customer':'cus_1',%3$s}}}"
                            .formatted(gateway.now().getEpochSecond(), type, fields);
            assertThat(gateway.stripe("shop", event.replace('\'', '"'))).isEqualTo(200);
            gateway.advance(Duration.ofSeconds(15));
            try (var select = db.prepareStatement(Manual.block("subscriptions.md", "sql", "past-due"))) {
                select.setString(1, "S-7");
                try (var row = select.executeQuery()) {
                    return balance(db, "S-7")
                            + (row.next()
                                    ? " " + row.getString(1) + " " + (row.getLong(2) - today.getEpochSecond()) / 86_400
                                    : "");
                }
            }
        }
    }

    /** Signs anew, since the receiver's clock is not stepped. */
    private static StubReceiver.Reply relay(StubReceiver.Request request, Call receiver) {
        byte[] body = request.json().toString().getBytes(StandardCharsets.UTF_8);
        try {
            return StubReceiver.Reply.of(receiver.send(signed(request.key(), body), body));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static void create(Connection db, String tables) throws SQLException {
        for (String statement : tables.split(";\n")) {
            try (var create = db.createStatement()) {
                create.execute(statement);
            }
        }
    }

    private Call php(String code) throws Exception {
        InstalledPrograms.assumePhpWithMySql();
        Files.writeString(folder.resolve("receiver.php"), code);
        int port = TestPorts.next();
        start(
                port,
                Map.of(
                        "DB_DSN", "mysql:host=127.0.0.1;port=" + gate.port() + ";dbname=" + databaseName(),
                        "DB_USER", database.settings().username(),
                        "DB_PASSWORD", database.settings().password()),
                "php",
                "-S",
                "127.0.0.1:" + port,
                folder.resolve("receiver.php").toString());
        return over(port);
    }

    /** Refund before payment, copies, an order that comes late, a forgery, and a database that is away. */
    private void check(Call receiver) throws Exception {
        try (Connection db = database.connect()) {
            create(db, guide.code("sql"));
            insertOrder(db, "order-1");
            Map<String, String> forged = new HashMap<>(signed("k1", event("shop:paid:pi_1", "order-1", 1000)));
            forged.put("webhook-signature", "v1," + Base64.getEncoder().encodeToString(new byte[32]));
            assertThat(receiver.send(forged, event("shop:paid:pi_1", "order-1", 1000)))
                    .isEqualTo(401);

            assertThat(send(receiver, "shop:refunded:re_1", "order-1", 300)).isEqualTo(204);
            assertThat(send(receiver, "shop:paid:pi_1", "order-1", 1000)).isEqualTo(204);
            assertThat(send(receiver, "shop:paid:pi_1", "order-1", 1000)).isEqualTo(200);
            assertThat(send(receiver, "shop:refunded:re_1", "order-1", 300)).isEqualTo(200);
            assertThat(send(receiver, "shop:refunded:re_2", "order-1", 300)).isEqualTo(204);
            assertThat(balance(db, "order-1")).isEqualTo("1000 600");
            assertThat(send(receiver, "shop:refund-reversed:re_2", "order-1", 300))
                    .isEqualTo(204);
            assertThat(send(receiver, "shop:authorised:pi_1", "order-1", 1000)).isEqualTo(204);
            assertThat(balance(db, "order-1")).isEqualTo("1300 600");
            assertThat(send(receiver, "shop:paid:pi_2", "", 500)).isEqualTo(425);

            assertThat(send(receiver, "shop:paid:pi_2", "order-2", 500)).isEqualTo(425);
            insertOrder(db, "order-2");
            assertThat(send(receiver, "shop:paid:pi_2", "order-2", 500)).isEqualTo(204);
            assertThat(balance(db, "order-2")).isEqualTo("500 0");
            gate.be(DatabaseGate.State.CLOSED);
            assertThat(send(receiver, "shop:paid:pi_3", "order-1", 1)).isEqualTo(500);
            gate.be(DatabaseGate.State.OPEN);
            assertThat(send(receiver, "shop:paid:pi_3", "order-1", 1)).isEqualTo(204);

            assertThat(send(receiver, "", "order-2", 500)).isEqualTo(204);
            assertThat(balance(db, "order-2")).isEqualTo("500 0");
        }
    }

    private static void insertOrder(Connection db, String number) throws SQLException {
        try (var insert =
                db.prepareStatement("INSERT INTO orders (order_no, total_minor, currency) VALUES (?, 1000, 'USD')")) {
            insert.setString(1, number);
            insert.executeUpdate();
        }
    }

    private static String balance(Connection db, String number) throws SQLException {
        try (var select = db.prepareStatement("SELECT paid_minor, refunded_minor FROM orders WHERE order_no = ?")) {
            select.setString(1, number);
            try (var row = select.executeQuery()) {
                row.next();
                return row.getLong(1) + " " + row.getLong(2);
            }
        }
    }

    private static int send(Call receiver, String effectKey, String order, long amount) throws Exception {
        byte[] body = event(effectKey, order, amount);
        return receiver.send(signed(effectKey.isEmpty() ? "shop:event:evt_9" : effectKey, body), body);
    }

    private static byte[] event(String effectKey, String order, long amount) {
        ObjectNode event = new ObjectMapper()
                .createObjectNode()
                .put("taskId", "1")
                .put("idempotencyKey", effectKey)
                .put("bizId", order);
        EffectKeys.kind(effectKey)
                .ifPresent(kind -> event.putObject("effect")
                        .put("kind", kind.code())
                        .put("deltaMinor", kind.sign() * amount)
                        .put("currency", "USD"));
        return event.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static Map<String, String> signed(String key, byte[] body) throws Exception {
        String time = Long.toString(Instant.now().getEpochSecond());
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(KEY, "HmacSHA256"));
        mac.update(("msg_1." + time + ".").getBytes(StandardCharsets.UTF_8));
        return Map.of(
                "webhook-id",
                "msg_1",
                "webhook-timestamp",
                time,
                "webhook-signature",
                "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body)),
                "idempotency-key",
                key);
    }

    private static Call over(int port) {
        HttpClient client = HttpClient.newHttpClient();
        return (headers, body) -> {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                    .timeout(Duration.ofSeconds(20))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(body));
            headers.forEach(request::header);
            return client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        };
    }

    private void start(int port, Map<String, String> settings, String... command) throws IOException {
        var builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(settings);
        builder.environment().put("PORT", Integer.toString(port));
        builder.environment().put("TALLYGATE_SECRET", SECRET);
        processes.add(builder.start());
        await().atMost(Duration.ofSeconds(90)).until(() -> listens(port));
    }

    private static boolean listens(int port) {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private String databaseName() {
        return database.settings().url().replaceFirst(".*/", "");
    }

    private String nodeUrl() {
        return "mysql://%s:%s@127.0.0.1:%d/%s"
                .formatted(database.settings().username(), database.settings().password(), gate.port(), databaseName());
    }
}
