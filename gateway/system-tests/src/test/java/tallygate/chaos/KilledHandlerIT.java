package tallygate.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.blackbox.Kill;
import tallygate.blackbox.RunningGateway;
import tallygate.blackbox.Sender;
import tallygate.callback.guard.EffectGuard;
import tallygate.defences.Safeguard;
import tallygate.gateway.database.FaultProxy;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.imitation.StripeCallback;

/**
 * Two packaged nodes run a local handler, and each gets every webhook. A proxy holds back the handler's COMMIT, or the
 * response to it, until that node has been killed.
 */
@Tag("nightly")
class KilledHandlerIT {
    private static final Duration SOON = Duration.ofSeconds(120);

    private enum Moment {
        BEFORE_COMMIT,
        AFTER_COMMIT
    }

    @TempDir
    private Path folder;

    private final List<Node> nodes = new ArrayList<>();
    /** Each movement of money as its order and amount. */
    private final List<String> sent = new ArrayList<>();

    private MariaDb database;

    /** A gateway with its own proxy to the shop's database. */
    private final class Node {
        private final Path log;
        private final RunningGateway gateway;
        private FaultProxy proxy;

        Node(Path own, String jvmOptions) throws IOException {
            log = own.resolve("log.txt");
            proxy = new FaultProxy(database.port());
            gateway = new RunningGateway(own, configuration(), Map.of("TALLYGATE_JAVA_OPTS", jvmOptions));
        }

        private String configuration() {
            return """
                database: { url: "jdbc:mysql://127.0.0.1:%1$d/tallygate", username: tallygate, password: %3$s }
                work: { lease: 10s, lease-check-interval: 500ms, due-scan: 1s, lease-scan: 5s }
                endpoints: [{ name: shop, provider: stripe, secrets: ["%4$s"], route: orders }]
                routes:
                  orders:
                    handler:
                      kind: local
                      class: tallygate.chaos.PointsHandler
                      database: { url: "jdbc:mysql://127.0.0.1:%2$d/shop", username: tallygate, password: %3$s }
                      timeout: 5m
                """.formatted(database.port(), proxy.port(), MariaDb.PASSWORD, Sender.SECRET);
        }

        /** Opening the handler commits too, and the proxy must not take that for a delivery. */
        void awaitOpen() {
            gateway.awaitReady();
            await().atMost(SOON).until(() -> Files.readString(log).contains("the handler is open"));
        }

        void killAndRestart() throws Exception {
            gateway.kill(Kill.JVM);
            proxy.close();
            proxy = new FaultProxy(database.port());
            Files.delete(log);
            gateway.write(configuration());
            gateway.startAgain();
        }
    }

    private void start(String jvmOptions) throws Exception {
        assumeTrue(MariaDb.isHere(), "no MariaDB of Debian (/usr/sbin/mariadbd) is installed");
        database = MariaDb.fresh(folder.resolve("database"));
        database.sql(
                "CREATE DATABASE shop", "GRANT ALL ON shop.* TO tallygate@'127.0.0.1'", "USE shop", EffectGuard.TABLE);
        for (String table : PointsHandler.TABLES) {
            database.sql("CREATE TABLE shop." + table + " (order_id VARCHAR(64), delta_minor BIGINT)");
        }
        String options = "-XX:TieredStopAtLevel=1 " + AgentJar.option(folder, PointsHandler.class) + " " + jvmOptions;
        for (String name : List.of("first", "second")) {
            nodes.add(new Node(Files.createDirectory(folder.resolve(name)), options));
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (Node node : nodes) {
            node.gateway.close();
            node.proxy.close();
        }
        if (database != null) {
            database.close();
        }
    }

    @Test
    void pointsAndCouponsEqualTheLedger() throws Exception {
        start("");
        for (Moment moment : Moment.values()) {
            killDuringDelivery(moment, "order" + moment.ordinal(), 5000);
            killDuringDelivery(moment, "order" + moment.ordinal(), -1200);
        }

        assertThat(rows("ledger_entry")).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(rows("shop.points")).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(rows("shop.coupons")).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(LedgerDifferences.of(database.root())).isEmpty();
    }

    @Test
    void withoutTheKeyAKillAfterCommitBooksTwice() throws Exception {
        start(AgentJar.option(folder, PatchAgent.class, "$1")
                + Safeguard.LOCAL_HANDLER_KEY.patch().compile(folder));
        killDuringDelivery(Moment.AFTER_COMMIT, "A", 5000);

        assertThat(rows("ledger_entry")).containsOnlyOnce("A 5000");
        assertThat(rows("shop.points")).filteredOn("A 5000"::equals).hasSize(2);
    }

    private void killDuringDelivery(Moment moment, String order, long delta) throws Exception {
        boolean isCommitted = moment == Moment.AFTER_COMMIT;
        for (Node node : nodes) {
            node.awaitOpen();
            node.proxy.breakAtCommitOf(isCommitted ? FaultProxy.Cut.UNANSWERED : FaultProxy.Cut.SILENT, "coupons");
        }
        String movement = send(order, delta);
        Node victim = await().atMost(SOON)
                .until(
                        () -> nodes.stream()
                                .filter(node -> node.proxy.hasBroken())
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
        nodes.forEach(node -> node.proxy.heal());
        // The kill finds these other orders at any stage.
        for (int i = 0; i < 10; i++) {
            String other = "other" + sent.size();
            send(other, 900);
            send(other, -300);
        }
        assertThat(rows("shop.coupons", Connection.TRANSACTION_READ_UNCOMMITTED))
                .containsOnlyOnce(movement);
        await().atMost(SOON).until(() -> rows("shop.coupons").contains(movement) == isCommitted);
        var tables = new Tables(database);
        String task = "SELECT COUNT(*) FROM async_task WHERE event_id = 'evt_" + order + delta + "' AND ";
        assertThat(tables.number(task + "status = 1 AND attempts = 1")).isOne();

        victim.killAndRestart();
        await().atMost(SOON).until(() -> tables.number("SELECT COUNT(*) FROM async_task WHERE status <> 2") == 0);
        assertThat(tables.number(task + "attempts > 1")).isOne();
    }

    /** Sends both nodes a payment, or a refund if the amount is negative. Returns the movement. */
    private String send(String order, long delta) throws Exception {
        String event = delta > 0 ? """
            {"id":"evt_%1$s%2$d","type":"payment_intent.succeeded","created":%3$d,"data":{"object":{"id":"pi_%1$s",
            "object":"payment_intent","amount_received":%2$d,"currency":"usd","status":"succeeded","metadata":{"order_id":"%1$s"}}}}
            """ : """
                {"id":"evt_%1$s-%2$d","type":"refund.created","created":%3$d,"data":{"object":{"id":"re_%1$s",
                "object":"refund","amount":%2$d,"currency":"usd","status":"succeeded","payment_intent":"pi_%1$s"}}}
                """;
        var callback = StripeCallback.signed(
                event.formatted(order, Math.abs(delta), Instant.now().getEpochSecond()), Sender.SECRET);
        for (Node node : nodes) {
            await().atMost(SOON)
                    .pollDelay(Duration.ZERO)
                    .until(() ->
                            new Sender().send(node.gateway, order, callback).status() == 200);
        }
        sent.add(order + " " + delta);
        return sent.getLast();
    }

    private List<String> rows(String table) throws SQLException {
        return rows(table, Connection.TRANSACTION_READ_COMMITTED);
    }

    private List<String> rows(String table, int isolation) throws SQLException {
        List<String> found = new ArrayList<>();
        try (Connection connection = database.root();
                Statement statement = connection.createStatement()) {
            connection.setTransactionIsolation(isolation);
            try (ResultSet row = statement.executeQuery("SELECT order_id, delta_minor FROM " + table)) {
                while (row.next()) {
                    found.add(row.getString("order_id") + " " + row.getLong("delta_minor"));
                }
            }
        }
        return found;
    }
}
