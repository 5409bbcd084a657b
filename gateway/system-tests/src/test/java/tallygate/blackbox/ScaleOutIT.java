package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/** Several gateways take Stripe Checkout payments: on a three-node cluster whose primary is killed, and on one server. */
@Tag("nightly")
class ScaleOutIT {
    private static final Logger log = LoggerFactory.getLogger(ScaleOutIT.class);

    private final List<RunningGateway> gateways = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stopGateways() {
        gateways.forEach(RunningGateway::close);
    }

    @Test
    void survivesTheLossOfTheGaleraWriter() throws Exception {
        try (var cluster = GaleraCluster.form(folder)) {
            failOver(
                    "Galera",
                    "127.0.0.1:" + cluster.writerPort(),
                    cluster.nodes().getFirst()::beginKill,
                    cluster.nodes().get(1)::root);
        }
    }

    @Test
    void survivesTheLossOfTheGroupReplicationPrimary() throws Exception {
        try (var group = new ReplicationGroup()) {
            group.start(folder);
            failOver("Group Replication", group.hosts(), group::killPrimary, () -> group.connect(1));
        }
    }

    private void failOver(String engine, String hosts, Runnable killPrimary, Callable<Connection> survivor)
            throws Exception {
        try (var receiver = new Receiver();
                var load = new ProviderLoad()) {
            for (String name : List.of("a", "b", "c")) {
                gateways.add(GaleraScene.startGateway(folder.resolve(name), hosts, receiver));
            }
            gateways.forEach(RunningGateway::awaitReady);
            for (int sender = 0; sender < 3; sender++) {
                load.beginCheckouts(urls(gateways), Duration.ofMillis(20));
            }
            GaleraScene.grow(load, 200);

            long killedAt = System.nanoTime();
            killPrimary.run();
            GaleraScene.grow(load, 10); // more than can have been in flight
            log.warn("{}: ACKs resumed after {} ms", engine, (System.nanoTime() - killedAt) / 1_000_000);
            GaleraScene.grow(load, 200);
            load.end();

            assertThat(load.acknowledged()).hasSize(load.sent());
            GaleraScene.awaitStoredOnceAndDone(survivor, load.acknowledged());
            assertBooked(load, receiver, () -> {
                Connection connection = survivor.call();
                connection.setCatalog("tallygate");
                return connection;
            });
        }
    }

    /** Each payment is one event, so any wait would be for a lock of another payment. */
    @Test
    void aSecondGatewayAddsNoLockWaitsBetweenPayments() throws Exception {
        TestDatabase database = TestDatabases.embedded();
        try (var receiver = new Receiver();
                var load = new ProviderLoad()) {
            gateways.add(startGateway("a", database, receiver));
            gateways.add(startGateway("b", database, receiver));
            gateways.forEach(RunningGateway::awaitReady);
            for (int sender = 0; sender < 8; sender++) {
                load.begin(urls(gateways).get(sender % 2), Duration.ofMillis(2));
            }
            GaleraScene.grow(load, 100); // each node's first event marks the account as live
            excludeWaitsOfBackgroundJobs(database);
            long before = lockWaits(database);
            GaleraScene.grow(load, 4_000);
            load.end();

            await().atMost(GaleraScene.PATIENCE)
                    .untilAsserted(() -> assertThat(ledger(database::connect))
                            .hasSize(load.sent())
                            .isEqualTo(receiver.orders()));
            assertThat(lockWaits(database) - before).isZero();
        }
    }

    /** The steps of one payment can wait for each other, depending on the machine's load. A shared lock would make most events wait. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void booksCheckoutsWithFewLockWaits(int nodes) throws Exception {
        TestDatabase database = TestDatabases.embedded();
        try (var receiver = new Receiver();
                var load = new ProviderLoad()) {
            for (int node = 0; node < nodes; node++) {
                gateways.add(startGateway("node-" + node, database, receiver));
            }
            gateways.forEach(RunningGateway::awaitReady);
            long before = lockWaits(database);
            for (int sender = 0; sender < 8; sender++) {
                load.beginCheckouts(urls(List.of(gateways.get(sender % nodes))), Duration.ofMillis(2));
            }
            GaleraScene.grow(load, 4_000);
            load.end();

            assertBooked(load, receiver, database::connect);
            long waits = lockWaits(database) - before;
            log.warn("{} gateways: {} row lock waits for {} events", nodes, waits, load.sent());
            assertThat(waits).as("row lock waits").isLessThan(load.sent() / (nodes == 1 ? 100 : 15));
        }
    }

    private RunningGateway startGateway(String name, TestDatabase database, Receiver receiver) throws IOException {
        return new RunningGateway(Files.createDirectories(folder.resolve(name)), """
            database: { url: "%s", username: %s, password: "%s" }
            endpoints:
              - { name: shop, provider: stripe, secrets: ["%s"], route: orders }
            routes:
              orders: { handler: { kind: http, url: "http://127.0.0.1:%d/e" } }
            """.formatted(
                        database.settings().url(),
                        database.settings().username(),
                        database.settings().password(),
                        Sender.SECRET,
                        receiver.port()));
    }

    /**
     * InnoDB counts waits for the whole server, and nodes compete for the leases and cursors of background jobs. Those tables move to
     * another engine once the audit chain, which needs a row lock in one of them, is complete.
     */
    private static void excludeWaitsOfBackgroundJobs(TestDatabase database) throws SQLException {
        await().atMost(GaleraScene.PATIENCE)
                .until(() -> RootSql.query(database, "SELECT id FROM audit_log WHERE chain_seq IS NULL")
                        .isEmpty());
        for (String table : List.of("duty", "reconcile_mark", "retention_mark")) {
            RootSql.execute(database, "ALTER TABLE " + table + " ENGINE = Aria");
        }
    }

    private static long lockWaits(TestDatabase database) throws SQLException {
        return Long.parseLong(RootSql.query(
                        database,
                        "SELECT variable_value FROM information_schema.global_status WHERE variable_name ="
                                + " 'INNODB_ROW_LOCK_WAITS'")
                .getFirst());
    }

    private static List<URI> urls(List<RunningGateway> nodes) {
        return nodes.stream()
                .map(node -> URI.create(node.callbacksUrl() + "shop"))
                .toList();
    }

    /** The ledger and the receiver each end at the amount that was sent, order by order. */
    private static void assertBooked(ProviderLoad load, Receiver receiver, Callable<Connection> database) {
        await().atMost(GaleraScene.PATIENCE).untilAsserted(() -> {
            assertThat(ledger(database)).isEqualTo(load.orders());
            assertThat(receiver.orders()).isEqualTo(load.orders());
        });
    }

    private static Map<String, Long> ledger(Callable<Connection> database) throws Exception {
        Map<String, Long> orders = new HashMap<>();
        try (Connection connection = database.call();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT CONVERT(order_id USING utf8mb4) AS order_no, SUM(delta_minor) AS net"
                                + " FROM ledger_entry GROUP BY order_id HAVING net <> 0")) {
            while (row.next()) {
                orders.put(row.getString("order_no"), row.getLong("net"));
            }
        }
        return orders;
    }
}
