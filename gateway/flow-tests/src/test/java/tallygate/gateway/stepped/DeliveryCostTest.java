package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.guard.EffectGuard;
import tallygate.gateway.database.TestDatabases;
import tallygate.imitation.StripeEvents;

/**
 * Bounds the database's work for each event of a batch, from its ACK until it is done, polls included. On a batched
 * path, one more statement for each event breaks the bound. The counters are the server's, which this JVM has to
 * itself.
 */
@Tag("slow")
class DeliveryCostTest {
    private static final int EVENTS = 96;
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { %s } }
        sagas:
          participants: { shop: { url: "RECEIVER" } }
          definitions:
            fulfil: { steps: [{ name: ship, participant: shop, action: /ship, pivot: true }] }
            checkout:
              lock: none
              steps:
                - { name: pay, await-payment: { within: 30m, amount: /payload/amountMinor, currency: /payload/currency } }
                - { name: send, participant: shop, action: /ship, pivot: true }
        """;
    private static final String ORIGINAL = "handler: { kind: http, url: RECEIVER, format: original }";

    private SteppedGateway gateway;

    @TempDir
    Path folder;

    @AfterEach
    void stop() throws Exception {
        gateway.execute("DROP TABLE IF EXISTS booked, applied_effect");
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        handler: { kind: http, url: RECEIVER }                                     | 2 | 30
        handler: { kind: http, url: RECEIVER, format: original }                   | 2 | 31
        handler: { kind: http, url: RECEIVER }, order: { settle: 4s }              | 2 | 50
        handler: { kind: http, url: RECEIVER }, order: { settle: 4s, by: payment } | 2 | 70
        handler: { kind: saga, saga: fulfil }                                      | 20 | 45
        """)
    void aPayment(String route, double statements, int rows) throws Exception {
        start(route);
        // The first delivery loads keys.
        gateway.stripe("shop", gateway.payment("first", 900));
        gateway.runUntilIdle().skip(Duration.ofSeconds(4));
        pay();
        assertCost(EVENTS, statements, rows);
        assertThat(gateway.receiver().requests("/")).hasSize(1 + EVENTS);
    }

    /** Nothing is batched here. The bound is the count of 0.12.0, which had no log of corrections and no check. */
    @Test
    void aCheckoutPaymentWhoseEventsArriveOneByOne() throws Exception {
        start("handler: { kind: http, url: RECEIVER }");
        checkout("first");
        long before = statements();

        checkout("A");

        assertThat(statements() - before)
                .as("statements, with those of the ACKs")
                .isLessThanOrEqualTo(19);
        assertThat(gateway.receiver().orders("/")).containsEntry("A", 900L);
    }

    @Test
    void aPaymentWhoseResponseHasAKnownForm() throws Exception {
        start("handler: { kind: http, url: RECEIVER }");
        gateway.receiver()
                .respond("/", request -> StubReceiver.Reply.json("{\"code\":0,\"data\":\"" + request.key() + "\"}"));
        gateway.stripe("shop", gateway.payment("first", 900));
        gateway.runUntilIdle().skip(Duration.ofSeconds(4));
        pay();
        assertCost(EVENTS, 2, 30);
    }

    @Test
    void aPaymentThatASagaAwaits() throws Exception {
        start("handler: { kind: saga, saga: checkout }");
        for (int i = 0; i < EVENTS; i++) {
            gateway.post("/api/v1/sagas", """
                {"saga": "checkout", "key": "k%1$d", "bizId": "A%1$d", "payload": {"amountMinor": 900, "currency": "usd"}}
                """.formatted(i));
        }
        gateway.runUntilIdle();
        pay();
        assertCost(EVENTS, 24, 70);
        assertThat(gateway.receiver().requests("/ship")).hasSize(EVENTS);
    }

    /** Includes the handler's own transaction with two inserts. */
    @Test
    void aPaymentForALocalHandler() throws Exception {
        var database = TestDatabases.embedded();
        String route = """
            handler: { kind: local, class: %s, database: { url: "%s", username: %s, password: "%s", pool-size: 3 } }\
            """.formatted(
                        ScriptedHandler.class.getName(),
                        database.root().url(),
                        database.root().username(),
                        database.root().password());
        gateway = new SteppedGateway(folder, CONFIG.formatted(route), database);
        gateway.execute(EffectGuard.TABLE);
        gateway.execute("CREATE TABLE booked (order_no VARCHAR(64), what VARCHAR(9), amount BIGINT)");
        pay();
        assertCost(EVENTS, 5.3, 25);
        assertThat(gateway.number("SELECT COUNT(*) FROM booked")).isEqualTo(2 * EVENTS);
    }

    @Test
    void lateEventsThatFollowEachOther() throws Exception {
        start(ORIGINAL);
        for (int i = 0; i < EVENTS; i++) {
            update(i, i / 4);
        }
        assertCost(EVENTS, 2.3, 45);
        assertThat(gateway.receiver().requests("/")).hasSize(EVENTS);
    }

    @Test
    void aLongHistoryIsNotReadButItsUnfinishedEventStillBlocks() throws Exception {
        start(ORIGINAL);
        update(0, 1);
        gateway.runUntilIdle();
        gateway.execute("""
            INSERT INTO async_task (id, source, route, lane, event_id, provider_txn_id, status, attempts, occurred_at, payment_flags, created_at, next_retry_time)
            WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 59)
            SELECT 1 + a.i * 60 + b.i, source, route, lane, CONCAT('old', a.i * 60 + b.i), provider_txn_id, status, attempts,
                   occurred_at - INTERVAL 1 DAY, payment_flags, created_at - INTERVAL 1 DAY, created_at - INTERVAL 1 DAY
              FROM async_task, n a, n b WHERE a.i < 50
            """);
        gateway.execute("ANALYZE TABLE async_task");
        gateway.advance(Duration.ofSeconds(10));
        for (int i = 1; i <= 8; i++) {
            update(i, 1);
        }
        assertCost(8, 35, 600);

        gateway.execute(
                "UPDATE async_task SET status = 0, next_retry_time = UTC_TIMESTAMP() + INTERVAL 1 HOUR WHERE id ="
                        + " 1500");
        update(9, 1);
        update(10, 2);
        update(11, 2);
        gateway.receiver().hold();
        gateway.runUntilIdle();
        List<String> sent = gateway.receiver().requests("/").stream()
                .map(request -> request.json().path("id").asText())
                .toList();
        gateway.receiver().release();
        assertThat(sent).hasSize(10).endsWith("e7", "e8", "e10");
    }

    private void start(String route) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG.formatted(route)).runUntilIdle();
    }

    private void pay() throws Exception {
        for (int i = 0; i < EVENTS; i++) {
            assertThat(gateway.stripe("shop", gateway.payment("A" + i, 900))).isEqualTo(200);
        }
    }

    private void checkout(String order) throws Exception {
        String ofOrder = "\"metadata\":{\"order_id\":\"" + order + "\"}";
        send(order, "charge.succeeded", """
            "id":"ch_%1$s","object":"charge","payment_intent":"pi_%1$s","amount":900,"amount_captured":900,"captured":true,"paid":true,"status":"succeeded"
            """.formatted(order));
        send(order, "payment_intent.succeeded", """
            "id":"pi_%s","object":"payment_intent","amount_received":900,"status":"succeeded",%s
            """.formatted(order, ofOrder));
        send(order, "checkout.session.completed", """
            "id":"cs_%1$s","object":"checkout.session","payment_intent":"pi_%1$s","amount_total":900,"mode":"payment","payment_status":"paid",%2$s
            """.formatted(order, ofOrder));
    }

    private void send(String order, String type, String fields) throws Exception {
        String event = StripeEvents.liveEvent(type + order, type, gateway.now(), fields + ",\"currency\":\"eur\"");
        assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        runInBatches();
    }

    /** Ten minutes late, so that it is compared with the newer events. */
    private void update(int event, int subscription) throws Exception {
        assertThat(gateway.stripe("shop", """
            {"id":"e%d","type":"customer.subscription.updated","created":%d,"data":{"object":{"id":"sub_%d"}}}
            """.formatted(event, gateway.now().getEpochSecond() - 600, subscription)))
                .isEqualTo(200);
    }

    private void assertCost(int events, double statementsMax, int rowsMax) throws SQLException {
        long statements = -statements();
        long rows = -rows();
        for (int millis : List.of(0, 250, 4000, 250, 250)) {
            gateway.clock().pass(Duration.ofMillis(millis));
            runInBatches();
        }
        rows += rows();
        statements += statements();
        assertThat(gateway.number("SELECT COUNT(*) FROM async_task WHERE status <> 2"))
                .isZero();
        assertThat((double) statements / events).as("statements per event").isLessThanOrEqualTo(statementsMax);
        assertThat(rows / events).as("rows read per event").isLessThanOrEqualTo(rowsMax);
    }

    /** All calls end before their outcomes are written, so the batches do not depend on the machine's speed. */
    private void runInBatches() {
        var jobs = gateway.node().scheduler();
        List<String> ran;
        do {
            jobs.suspend("work-completer");
            jobs.runDue();
            await().pollInterval(Duration.ofMillis(5))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> gateway.metric("tallygate_workers_waiting", "")
                                    + gateway.metric("tallygate_workers_busy", "")
                            == 0);
            jobs.resume("work-completer");
            jobs.suspend("work-claimer");
            ran = jobs.runDue();
            jobs.resume("work-claimer");
        } while (!ran.isEmpty());
        gateway.runDueJobs();
    }

    private long statements() throws SQLException {
        return counted("^Com_(select|insert|update|delete|commit)");
    }

    private long rows() throws SQLException {
        return counted("^Handler_read");
    }

    private long counted(String names) throws SQLException {
        long sum = 0;
        try (var connection = gateway.database().connect();
                var statement = connection.createStatement();
                var rows = statement.executeQuery("SHOW GLOBAL STATUS WHERE Variable_name REGEXP '" + names + "'")) {
            while (rows.next()) {
                sum += rows.getLong("Value");
            }
        }
        return sum;
    }
}
