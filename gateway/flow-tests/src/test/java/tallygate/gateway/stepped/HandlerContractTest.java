package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.guard.EffectGuard;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.DeliveryRefusedException;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;
import tallygate.callback.receiver.TestDelivery;
import tallygate.gateway.database.TestDatabases;

/** A handler gets the same transaction and data source from the gateway and from {@link TestDelivery}. */
@Tag("slow")
@Tag("mysql")
class HandlerContractTest {
    private interface Step {
        void run(Connection transaction) throws Exception;
    }

    /** What the handler does between its two writes, and whether the delivery is then done. */
    private record Case(boolean isDone, Step step) {}

    private static final Map<String, Case> CASES = Map.ofEntries(
            done("plain", _ -> {}),
            done("closes", Connection::close),
            done("commits", Connection::commit),
            done("autocommit", one -> one.setAutoCommit(true)),
            done("savepoint", one -> one.rollback(one.setSavepoint())),
            done("interrupts", _ -> Thread.currentThread().interrupt()),
            done(
                    "sameConnection",
                    one -> assertThat(Shop.source.getConnection()).isSameAs(one)),
            done("otherThread", _ -> {
                var borrow = new FutureTask<Connection>(Shop.source::getConnection);
                Thread.ofPlatform().name("mailer").start(borrow);
                assertThatThrownBy(borrow::get).hasMessageContainingAll("no call", "thread mailer");
            }),
            done("askedOnOtherThread", one -> {
                var borrow = new FutureTask<>(
                        () -> Shop.handling.get(one).dataSource().getConnection());
                Thread.ofPlatform().start(borrow);
                assertThatThrownBy(borrow::get).hasMessageContaining("no call");
            }),
            done(
                    "keptFromOpen",
                    _ -> assertThatThrownBy(() -> run(Shop.opened, "SELECT 1")).hasMessageContaining("has ended")),
            failed("returnsFalse", Connection::commit),
            failed("refuses", _ -> {
                throw new DeliveryRefusedException("wrong amount");
            }),
            failed("commitsAndThrows", one -> {
                one.commit();
                one.setAutoCommit(true);
                one.createStatement().getConnection().commit();
                throw new IllegalStateException("coupons are down");
            }),
            failed("rollsBack", Connection::rollback),
            failed("commitsInSql", one -> run(one, "COMMIT")),
            failed("ddl", one -> run(one, "CREATE TABLE IF NOT EXISTS booked (id INT)")),
            failed("changesDatabase", one -> one.setCatalog("information_schema")),
            failed("rollsBackUnseen", one -> run(one, "CALL undo_contract()")));

    private SteppedGateway gateway;

    private static Map.Entry<String, Case> done(String order, Step step) {
        return Map.entry(order, new Case(true, step));
    }

    private static Map.Entry<String, Case> failed(String order, Step step) {
        return Map.entry(order, new Case(false, step));
    }

    /** Uses its data source as a framework does: reads metadata at the start, and closes each connection. */
    public static final class Shop implements CallbackHandler {
        static final Map<Connection, HandlerContext> handling = new ConcurrentHashMap<>();
        static volatile DataSource source;
        static volatile Connection opened;

        @Override
        public void open(HandlerContext context) throws SQLException {
            source = context.dataSource();
            try (Connection connection = source.getConnection()) {
                Objects.requireNonNull(connection.getMetaData().getDatabaseProductName());
                opened = connection;
            }
        }

        @Override
        public boolean handle(Envelope event, HandlerContext context) throws Exception {
            handling.put(context.transaction(), context);
            write(event);
            CASES.get(event.bizId()).step().run(context.transaction());
            write(event);
            return !event.bizId().equals("returnsFalse");
        }

        private static void write(Envelope event) throws SQLException {
            try (Connection connection = source.getConnection()) {
                run(connection, "INSERT INTO booked VALUES ('" + event.bizId() + "')");
            }
        }
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        var database = TestDatabases.embedded();
        var root = database.root();
        gateway = new SteppedGateway(
                folder, """
                    endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
                    routes:
                      orders:
                        breaker: { calls: 0 }
                        handler: { kind: local, class: "%s", database: { url: "%s", username: %s, password: "%s" } }
                    """.formatted(Shop.class.getName(), root.url(), root.username(), root.password()), database);
        gateway.execute(EffectGuard.TABLE);
        gateway.execute("CREATE TABLE booked (order_no VARCHAR(64))");
        asRoot("CREATE PROCEDURE undo_contract() ROLLBACK");
        gateway.runUntilIdle();
    }

    @AfterEach
    void stop() throws Exception {
        asRoot("DROP PROCEDURE undo_contract");
        gateway.execute("DROP TABLE booked, applied_effect");
        gateway.close();
    }

    private void asRoot(String sql) throws SQLException {
        try (Connection root = gateway.database().connectAsRoot()) {
            run(root, sql);
        }
    }

    @Test
    void inTheGateway() throws Exception {
        for (String order : CASES.keySet()) {
            assertThat(gateway.stripe("shop", gateway.payment(order, 500))).isEqualTo(200);
        }
        gateway.runUntilIdle();

        assertContract(gateway.column("SELECT biz_id FROM async_task WHERE status = 2"));
    }

    @Test
    void inAUnitTest() throws Exception {
        List<String> done = new ArrayList<>();
        try (Connection connection = gateway.database().connectAsRoot()) {
            connection.setAutoCommit(false);
            HandlerContext context = HandlerContext.of(connection, Map.of());
            var handler = new Shop();
            handler.open(context);
            for (String order : CASES.keySet()) {
                TestDelivery paid = TestDelivery.payment(order, 500, "USD");
                try {
                    if (paid.deliverTo(handler, context) && paid.duplicate().deliverTo(handler, context)) {
                        done.add(order);
                    }
                } catch (SQLException | IllegalStateException | DeliveryRefusedException _) {
                    // The attempt has failed.
                }
            }
            assertContract(done);
        }
    }

    private void assertContract(List<String> done) throws SQLException {
        List<String> expected = CASES.keySet().stream()
                .filter(order -> CASES.get(order).isDone())
                .toList();
        assertThat(done).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(gateway.column("SELECT CONCAT(order_no, ' ', COUNT(*)) FROM booked GROUP BY order_no"))
                .containsExactlyInAnyOrderElementsOf(
                        expected.stream().map(order -> order + " 2").toList());
        assertThatThrownBy(Shop.source::getConnection).hasMessageContaining("no call");
    }
}
