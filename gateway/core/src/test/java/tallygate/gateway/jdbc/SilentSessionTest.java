package tallygate.gateway.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.database.FaultProxy;
import tallygate.gateway.database.FaultProxy.Cut;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.runtime.StoreException;

/** The server measures silence in real time, so the cases of a test share one wait. */
@Tag("mysql")
class SilentSessionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PAST_THE_LIMIT = SessionSettings.SILENCE_LIMIT.plusSeconds(2);
    private static final String INSERT = "INSERT INTO lane (lane, route) VALUES (?, ?)";
    private static final String CONNECTION_ID = "SELECT CONNECTION_ID()";

    private final TestDatabase database = TestDatabases.embedded();
    private final AtomicInteger losses = new AtomicInteger();

    private DedicatedConnection dedicated(TestDatabase to) {
        return new DedicatedConnection(
                "test", new ConnectionFactory(to.settings()), TIMEOUT, System::nanoTime, losses::incrementAndGet);
    }

    private static long number(Transactor connection, String query) {
        return connection.read("number", session -> session.prepare(query).number());
    }

    private static void stall() {
        await().pollDelay(PAST_THE_LIMIT).forever().until(() -> true);
    }

    @Test
    void replacesTheServersOwnTimeouts() throws SQLException {
        try (Connection connection = database.connect();
                var session = new JdbcSession(connection)) {
            session.execute("SET wait_timeout = 4, net_write_timeout = 900 /*M! , idle_transaction_timeout = 900 */");
            SessionSettings.apply(connection);
            assertThat(session.prepare("SHOW SESSION VARIABLES LIKE '%timeout'")
                            .list(row -> row.getString("Variable_name") + "=" + row.getString("Value")))
                    .contains("wait_timeout=20", "net_read_timeout=20", "net_write_timeout=20")
                    .doesNotContain("idle_transaction_timeout=900");
        }
    }

    @Test
    void pingsDoNotDisturbATransaction() throws SQLException {
        try (Connection connection = database.connect();
                var session = new JdbcSession(connection)) {
            var pings = new AtomicInteger();
            new KeepAlive(connection, Duration.ofNanos(1), TIMEOUT, () -> pings.incrementAndGet() < 0).schedule();
            session.begin();
            for (int lane = 1; pings.get() < 100; lane++) {
                assertThat(session.update(INSERT, lane, "r" + lane)).isOne();
                assertThat(session.prepare("SELECT MAX(lane) FROM lane WHERE route = ?", "r" + lane)
                                .number())
                        .isEqualTo(lane);
            }
            session.rollback();
            assertThat(session.prepare("SELECT 1 FROM lane WHERE route = 'r1'").exists())
                    .isFalse();
        }
    }

    @Test
    void pingsWithAStatementEvenAfterAThreadCouldNotStart() throws SQLException {
        try (Connection connection = database.connect();
                var session = new JdbcSession(connection)) {
            connection.setNetworkTimeout(Runnable::run, 77_000);
            var starts = new AtomicInteger();
            new KeepAlive(connection, Duration.ofNanos(1), TIMEOUT, () -> false, round -> {
                        switch (starts.incrementAndGet()) {
                            case 1 -> throw new OutOfMemoryError("unable to create native thread");
                            case 2 -> Thread.ofPlatform().start(round);
                            default -> {}
                        }
                    })
                    .schedule();

            await().until(() -> starts.get() == 3);
            assertThat(session.prepare("SHOW SESSION STATUS LIKE 'Com_do'").list(row -> row.getLong("Value")))
                    .doesNotContain(0L)
                    .hasSize(1);
            assertThat(connection.getNetworkTimeout()).isEqualTo(77_000);
        }
    }

    /** The driver keeps a connection open after such an error, and its owner would never hear of the rollback. */
    @Test
    void aPingThatIsToldOfARollbackClosesTheConnection() throws SQLException {
        try (Connection real = database.connect()) {
            var rolledBack = (Connection) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Connection.class}, (_, method, arguments) -> {
                        if (method.getName().equals("createStatement")) {
                            throw new SQLException("Deadlock found", "40001", 1213);
                        }
                        return method.invoke(real, arguments);
                    });

            new KeepAlive(rolledBack, Duration.ofNanos(1), TIMEOUT, () -> false).schedule();

            await().untilAsserted(() -> assertThat(real.isClosed()).isTrue());
        }
    }

    @Test
    @Tag("full")
    void aCutNetworkFreesLocksWithinAMinuteWhereverItStrikes() throws Exception {
        List<Cut> cuts = List.of(Cut.SILENT, Cut.MID_REQUEST, Cut.MID_RESULT);
        try (var proxy = new FaultProxy(database.port());
                var node = dedicated(database.through(proxy.port()));
                var other = dedicated(database)) {
            for (Cut cut : cuts) {
                proxy.breakAt(cut, "REPEAT");
                assertThatThrownBy(() -> node.transaction("hold", session -> {
                            session.update(INSERT, cut.ordinal(), cut.name());
                            session.execute("SELECT REPEAT('x', 1000000) FROM information_schema.collations LIMIT 64");
                            return 0;
                        }))
                        .isInstanceOf(StoreException.class);
                assertThatThrownBy(() -> other.update("wait", INSERT, cut.ordinal(), cut.name()))
                        .hasMessageContaining("1205");
            }
            await().atMost(Duration.ofSeconds(40))
                    .ignoreException(StoreException.class)
                    .until(() -> !other.exists("lock", "SELECT 1 FROM lane WHERE lane BETWEEN 1 AND 99 FOR UPDATE"));
        }
    }

    @Test
    @Tag("full")
    void slowAndIdleClientsKeepTheirSessions() throws Exception {
        try (var pool = new ConnectionPool(database.settings(), new ConnectionFactory(database.settings()));
                var idle = dedicated(database);
                var killed = dedicated(database);
                var busy = dedicated(database);
                var threads = Executors.newCachedThreadPool()) {
            long idleId = number(idle, CONNECTION_ID);
            long killedId = number(killed, CONNECTION_ID);
            idle.update("kill", "KILL " + killedId);
            var slowImport = threads.submit(() -> pool.transaction("import", session -> {
                session.update(INSERT, 1, "before");
                stall();
                return session.update(INSERT, 2, "after");
            }));
            var slowExport = threads.submit(() -> pool.read("export", session -> {
                session.prepare("SELECT 1").forEach(_ -> stall());
                return session.prepare("SELECT 2").number();
            }));
            await().atMost(Duration.ofMinutes(1)).until(() -> number(busy, "SELECT 1") == 1 && slowImport.isDone());

            assertThat(slowImport.get()).isOne();
            assertThat(number(pool, "SELECT COUNT(*) FROM lane WHERE lane IN (1, 2)"))
                    .isEqualTo(2);
            assertThat(slowExport.get()).isEqualTo(2);
            assertThat(pings(busy)).isZero();
            assertThat(pings(idle)).isPositive();
            assertThat(number(idle, CONNECTION_ID)).isEqualTo(idleId);
            assertThat(losses).as("the dedup cache stays").hasValue(0);
            assertThat(number(killed, CONNECTION_ID)).isNotEqualTo(killedId);
            assertThat(losses).as("a failover may have happened").hasValue(1);
        }
    }

    private static long pings(Transactor connection) {
        return connection
                .first("pings", row -> row.getLong("Value"), "SHOW SESSION STATUS LIKE 'Com_do'")
                .orElseThrow();
    }
}
