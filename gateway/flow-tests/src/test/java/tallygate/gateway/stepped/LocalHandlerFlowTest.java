package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mysql.cj.jdbc.JdbcConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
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
import tallygate.callback.receiver.Receiver;
import tallygate.gateway.admin.Management;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.stepped.ScriptedHandler.Mistake;
import tallygate.gateway.task.LastOutcome;
import tallygate.project.TestPorts;

/**
 * The user's own code takes effect once, and its mistakes stay on its route. Every payment also goes to a second route.
 */
@Tag("slow")
@Tag("mysql")
class LocalHandlerFlowTest {
    private static final Duration RETRY = Duration.ofSeconds(6);

    private SteppedGateway gateway;
    private String config;
    private volatile boolean isReleased;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        var database = TestDatabases.embedded();
        config = """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders },
                        { name: other, provider: stripe, secrets: [SECRET], route: other }]
            routes:
              other: { handler: { kind: http, url: "RECEIVER/other" } }
              orders:
                retry: { schedule: [5s, 5s, 5s, 5s, 5s, 5s], jitter: 0%% }
                breaker: { calls: 0 }
                handler:
                  kind: local
                  class: tallygate.gateway.stepped.ScriptedHandler
                  database: { url: "%s", username: %s, password: "%s", pool-size: 3 }
                  settings: { api-key: s3cr3t-of-the-shop }
                  timeout: 8s
            """.formatted(
                        database.root().url(),
                        database.root().username(),
                        database.root().password());
        gateway = new SteppedGateway(folder, config, database);
        gateway.execute(EffectGuard.TABLE);
        gateway.execute("CREATE TABLE booked (order_no VARCHAR(64), what VARCHAR(9), amount BIGINT)");
    }

    @AfterEach
    void stop() throws Exception {
        isReleased = true;
        ScriptedHandler.MISTAKES.clear();
        ScriptedHandler.UNKNOWN_ORDERS.clear();
        gateway.execute("DROP TABLE IF EXISTS booked, applied_effect, locks");
        gateway.close();
    }

    private void pay(String order, Mistake... mistakes) throws Exception {
        ScriptedHandler.MISTAKES.put(order, new ConcurrentLinkedQueue<>(List.of(mistakes)));
        for (String endpoint : List.of("shop", "shop", "other")) {
            assertThat(gateway.stripe(endpoint, gateway.payment(order, 500))).isEqualTo(200);
        }
    }

    private List<String> booked(String order) throws SQLException {
        return gateway.column("SELECT CONCAT(what, ' ', amount) FROM booked WHERE order_no = '" + order + "'");
    }

    private String task(String order, String column) throws SQLException {
        return gateway.column(
                        "SELECT " + column + " FROM async_task WHERE endpoint = 'shop' AND biz_id = '" + order + "'")
                .getFirst();
    }

    private void assertBookedOnce(String order) throws SQLException {
        assertThat(booked(order))
                .as("%s: %s", order, task(order, "last_error"))
                .containsExactlyInAnyOrder("points 500", "coupon 500");
        assertThat(task(order, "status")).isEqualTo("2");
        assertThat(gateway.receiver().orders("/other")).containsEntry(order, 500L);
    }

    private void assertFailedAs(String order, LastOutcome outcome, String error) throws SQLException {
        assertThat(task(order, "last_outcome")).isEqualTo(Integer.toString(outcome.code()));
        assertThat(task(order, "last_error")).contains(error);
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static Mistake swallowed(Mistake mistake) {
        return transaction -> {
            try {
                mistake.make(transaction);
            } catch (SQLException _) {
                // The mistake under test.
            }
        };
    }

    private static Mistake thenThrow(Mistake mistake) {
        return transaction -> {
            mistake.make(transaction);
            throw new IllegalStateException("coupons are down");
        };
    }

    private void asRoot(String sql) throws SQLException {
        try (Connection root = gateway.database().connectAsRoot()) {
            run(root, sql);
        }
    }

    @Test
    void keyAndWritesStayTogetherWhateverTheHandlerDoesToItsTransaction() throws Exception {
        asRoot("CREATE PROCEDURE undo_all() ROLLBACK");
        Map<String, Mistake> mistakes = new LinkedHashMap<>();
        mistakes.put("error", _ -> {
            throw new NoClassDefFoundError("shop/Missing");
        });
        mistakes.put("commit", thenThrow(Connection::commit));
        mistakes.put("close", thenThrow(Connection::close));
        mistakes.put("autocommit", thenThrow(one -> one.setAutoCommit(true)));
        mistakes.put(
                "viaResult",
                thenThrow(one -> one.createStatement()
                        .executeQuery("SELECT 1")
                        .getStatement()
                        .getConnection()
                        .commit()));
        mistakes.put(
                "viaMetadata",
                thenThrow(one -> one.getMetaData().getConnection().commit()));
        mistakes.put(
                "viaDriver", thenThrow(one -> one.unwrap(JdbcConnection.class).commit()));
        mistakes.put("rollback", Connection::rollback);
        mistakes.put("procedure", one -> run(one, "CALL undo_all()"));
        mistakes.put("killed", swallowed(one -> run(one, "KILL CONNECTION_ID()")));
        for (String sql : List.of(
                "/* done */ commit", "ROLLBACK", "START TRANSACTION", "SET @@autocommit = 1", "TRUNCATE booked")) {
            mistakes.put("sql" + mistakes.size(), swallowed(one -> run(one, sql)));
        }
        for (var mistake : mistakes.entrySet()) {
            pay(mistake.getKey(), mistake.getValue());
        }
        gateway.runUntilIdle();
        asRoot("DROP PROCEDURE undo_all");

        assertThat(gateway.column("SELECT order_no FROM booked")).isEmpty();
        assertThat(gateway.number("SELECT COUNT(*) FROM applied_effect")).isZero();
        assertThat(gateway.receiver().orders("/other")).hasSameSizeAs(mistakes);
        gateway.advance(RETRY);
        for (String order : mistakes.keySet()) {
            assertBookedOnce(order);
        }
    }

    @Test
    void aRenamedRouteRunsOnlyWithANameForItsKeys() throws Exception {
        pay("A");
        gateway.runUntilIdle();
        String renamed = config.replace("route: orders", "route: payments").replace("  orders:", "  payments:");

        gateway.writeConfig(renamed);
        assertThat(gateway.command("reload").err()).contains("name: orders");
        gateway.restart();
        pay("B");
        gateway.runUntilIdle();
        assertThat(booked("B")).isEmpty();
        assertThat(task("B", "last_error")).contains("name: orders");

        gateway.reload(renamed.replace("kind: local", "kind: local\n      name: orders"));
        gateway.advance(RETRY);
        assertBookedOnce("B");

        gateway.writeConfig(renamed);
        assertThat(gateway.command("reload").err()).contains("name: orders");
    }

    @Test
    void theConsoleNamesAHandlerThatKeepsThrowing() throws Exception {
        Mistake down = thenThrow(_ -> {});
        for (String order : List.of("A", "B", "C")) {
            pay(order, down, down, down, down, down);
        }
        gateway.advance(RETRY).advance(RETRY).advance(RETRY);

        for (String page : List.of("/", "/tasks", "/payments", "/alerts", "/lanes", "/lanes/orders")) {
            assertThat(gateway.get(page).status()).as(page).isEqualTo(200);
        }
        assertThat(gateway.get("/").body()).contains("Receiver " + ScriptedHandler.class.getName() + " is failing");
    }

    @Test
    void aHandlerCannotLeaveItsPooledConnectionInAnotherDatabase() throws Exception {
        gateway.reload(config.replace("pool-size: 3", "pool-size: 1"));
        pay("call", one -> one.setCatalog("information_schema"));
        pay("statement", one -> run(one, "USE information_schema"));
        pay("same", one -> one.setCatalog(one.getCatalog()));
        gateway.runUntilIdle();
        assertBookedOnce("same");

        gateway.advance(RETRY);
        assertBookedOnce("call");
        assertBookedOnce("statement");
    }

    @Test
    void whatLibrariesDoToAConnectionIsHarmless() throws Exception {
        var kept = new AtomicReference<Connection>();
        pay("A", transaction -> {
            kept.set(transaction);
            var savepoint = transaction.setSavepoint();
            run(transaction, "DELETE FROM booked");
            transaction.rollback(savepoint);
            swallowed(one -> run(one, "SELECT * FROM no_such_table")).make(transaction);
            transaction.commit();
            transaction.setAutoCommit(true);
            transaction.close();
            Thread.currentThread().interrupt();
        });
        gateway.runUntilIdle();

        assertBookedOnce("A");
        assertThatThrownBy(() -> run(kept.get(), "DELETE FROM booked")).hasMessageContaining("has ended");
    }

    @Test
    void aSwallowedDeadlockIsRetriedWhole() throws Exception {
        gateway.execute("CREATE TABLE locks (id INT PRIMARY KEY, n INT)");
        gateway.execute("INSERT INTO locks VALUES (1, 0), (2, 0)");
        var barrier = new CyclicBarrier(2);
        for (int first : List.of(1, 2)) {
            pay("D" + first, swallowed(transaction -> {
                run(transaction, "UPDATE locks SET n = n + 1 WHERE id = " + first);
                barrier.await();
                run(transaction, "UPDATE locks SET n = n + 1 WHERE id = " + (3 - first));
            }));
        }
        gateway.runUntilIdle();
        assertThat(gateway.column("SELECT what FROM booked")).containsExactlyInAnyOrder("points", "coupon");

        gateway.advance(RETRY);
        assertBookedOnce("D1");
        assertBookedOnce("D2");
    }

    @Test
    void aFailureAfterAHiddenCommitIsReportedInsteadOfSkipped() throws Exception {
        asRoot("CREATE PROCEDURE keep_all() COMMIT");
        pay("A", thenThrow(one -> run(one, "CALL keep_all()")));
        gateway.advance(RETRY);
        asRoot("DROP PROCEDURE keep_all");

        assertThat(task("A", "status")).isEqualTo("3");
        assertThat(task("A", "last_error")).contains("complete the order by hand");
    }

    @Test
    void aFailedCommitIsUnknown() throws Exception {
        gateway.reload(config.replace("stepped.ScriptedHandler", "stepped.LocalHandlerFlowTest$CutOff"));
        pay("A", transaction -> {
            try (ResultSet id = transaction.createStatement().executeQuery("SELECT CONNECTION_ID()")) {
                id.next();
                asRoot("KILL " + id.getLong(1));
            }
        });
        gateway.runUntilIdle();

        assertFailedAs("A", LastOutcome.UNKNOWN, "the handler's transaction failed");
    }

    /** Returns true right after the mistake. */
    public static final class CutOff implements CallbackHandler {
        @Override
        public boolean handle(Envelope event, HandlerContext context) throws Exception {
            ScriptedHandler.MISTAKES.get(event.bizId()).remove().make(context.transaction());
            return true;
        }
    }

    @Test
    void anExceptionIsShownMaskedWithItsLineAndStaysOutOfTheLog() throws Exception {
        pay("A", _ -> {
            throw new IllegalStateException("no coupon for 4242424242424242, li@example.com, s3cr3t-of-the-shop");
        });
        pay("B", _ -> {
            throw new DeliveryRefusedException("wrong amount");
        });
        gateway.runUntilIdle();

        assertThat(gateway.get("/api/v1/tasks/" + task("A", "id") + "/attempts").body())
                .contains("no coupon for 424242••••••4242", "LocalHandlerFlowTest.java:")
                .doesNotContain("li@example.com", "s3cr3t");
        assertFailedAs("A", LastOutcome.REFUSED, "LocalHandlerFlowTest.java:");
        assertThat(task("A", "last_error") + gateway.log()).doesNotContain("no coupon");
        gateway.advance(RETRY);
        assertBookedOnce("A");
        assertThat(booked("B")).isEmpty();
        assertThat(task("B", "CONCAT(status, ' ', last_error)"))
                .isEqualTo("3 permanent: the handler refused: wrong amount");
    }

    @Test
    void anUnknownOrderWaitsWithoutUsingARetry() throws Exception {
        ScriptedHandler.UNKNOWN_ORDERS.add("A");
        pay("A");
        gateway.advance(RETRY);
        assertThat(booked("A")).isEmpty();
        assertThat(task("A", "retry_count")).isEqualTo("0");

        ScriptedHandler.UNKNOWN_ORDERS.clear();
        gateway.advance(Duration.ofMinutes(1));
        assertBookedOnce("A");
    }

    @Test
    void itSharesItsKeysWithTheReceiverLibrary() throws Exception {
        gateway.reload(config.replace("kind: local", "kind: local\n      name: shop/payments"));
        var receiver = new Receiver("shop/payments", SteppedGateway.SECRET);
        Function<String, Envelope> paid = order -> Envelope.parse(
                ("{\"idempotencyKey\":\"shop:paid:pi_" + order + "\"}").getBytes(StandardCharsets.UTF_8));
        try (Connection transaction = gateway.database().connect()) {
            transaction.setAutoCommit(false);
            receiver.handle(transaction, paid.apply("before"), _ -> true);
            new Receiver("another", SteppedGateway.SECRET).handle(transaction, paid.apply("shared"), _ -> true);
            transaction.commit();
            for (String order : List.of("before", "shared", "new")) {
                pay(order);
            }
            gateway.runUntilIdle();

            assertThat(receiver.handle(transaction, paid.apply("new"), _ -> true))
                    .isEqualTo(200);
        }
        assertThat(booked("before")).isEmpty();
        assertThat(task("before", "status")).isEqualTo("2");
        assertBookedOnce("shared");
        assertBookedOnce("new");
    }

    /** Runs the jobs until a call has entered the mistake, and then lets its timeout pass. */
    private void timeOut(Semaphore entered) {
        gateway.pass(RETRY);
        gateway.whileNodesWork(() -> assertThatCode(() ->
                        assertThat(entered.tryAcquire(1, TimeUnit.MINUTES)).isTrue())
                .doesNotThrowAnyException());
        gateway.pass(Duration.ofSeconds(9));
        gateway.runUntilIdle();
    }

    @Test
    void aCallThatNeverReturnsKeepsItsSlotAndIsReportedAndItsRetryBooksOnce() throws Exception {
        var entered = new Semaphore(0);
        Mistake spins = _ -> {
            entered.release();
            while (!isReleased) {
                Thread.onSpinWait();
            }
        };
        Mistake ignoresInterrupts = _ -> {
            entered.release();
            while (!isReleased) {
                Thread.interrupted();
                LockSupport.parkNanos(1_000_000);
            }
        };
        pay("sleeps", _ -> {
            entered.release();
            new CountDownLatch(1).await();
        });
        timeOut(entered);
        gateway.advance(RETRY);
        assertBookedOnce("sleeps");
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("handler-stuck");

        pay("twice", ignoresInterrupts, ignoresInterrupts);
        timeOut(entered);
        timeOut(entered);
        pay("good");
        gateway.advance(RETRY);
        assertBookedOnce("good");
        assertThat(task("twice", "last_error")).contains("still running");

        pay("spins", spins);
        timeOut(entered);
        gateway.advance(RETRY);
        assertThat(task("spins", "last_error")).contains("no free slot");
        assertThat(gateway.receiver().orders("/other")).containsKey("spins");
        assertThat(gateway.get("/api/v1/alerts").body()).contains("handler-stuck", "LocalHandlerFlowTest.java:");

        isReleased = true;
        gateway.advance(RETRY).advance(Duration.ofMinutes(1));
        assertBookedOnce("twice");
        assertBookedOnce("spins");
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("handler-stuck");
    }

    @Test
    void moreDeliveriesThanConnectionsWaitTheirTurn() throws Exception {
        for (int i = 0; i < 20; i++) {
            pay("A" + i, one -> run(one, "DO SLEEP(0.01)"));
        }
        gateway.runUntilIdle();

        for (int i = 0; i < 20; i++) {
            assertBookedOnce("A" + i);
        }
    }

    @Test
    void deliveriesWaitForADatabaseThatIsDownAtTheStart() throws Exception {
        gateway.writeConfig(config.replaceFirst(":\\d+/", ":" + TestPorts.next() + "/"));
        assertThat(gateway.command("check-config").out()).contains("cannot be reached");
        gateway.restart();
        pay("A");
        gateway.runUntilIdle();
        assertThat(task("A", "last_error")).contains("no connection to the handler's database");
        assertThat(gateway.receiver().orders("/other")).containsKey("A");

        gateway.reload(config).advance(RETRY);
        assertBookedOnce("A");
    }

    @Test
    void aBadInstallationIsNamedAndNotReloaded() throws Exception {
        String type = "tallygate.gateway.stepped.ScriptedHandler";
        var remedies = Map.of(
                config.replace(type, "shop.Missing"), "put its jar into lib/ext",
                config.replace(type, "java.lang.String"), "must implement",
                config.replace("jdbc:mysql:", "jdbc:nosuch:"), "put the driver's jar into lib/ext",
                config.replaceFirst("password: \"", "$0wrong"), "Access denied",
                config.replaceFirst("database: .*", "database: {}"), "database.url is missing");
        for (var bad : remedies.entrySet()) {
            gateway.writeConfig(bad.getKey());
            var checked = gateway.command("check-config");
            assertThat(checked.out()).contains(bad.getValue());
            assertThat(checked.exit()).isEqualTo(78);
            assertThat(gateway.node().reload()).isInstanceOf(Management.Reload.Kept.class);
        }
        pay("A");
        gateway.runUntilIdle();
        assertBookedOnce("A");

        gateway.writeConfig(config.replace(type, "shop.Missing"));
        gateway.restart();
        pay("B");
        gateway.runUntilIdle();
        assertThat(task("B", "last_error")).contains("shop.Missing was not found");
        gateway.reload(config).advance(RETRY);
        assertBookedOnce("B");
    }

    @Test
    void deliveriesWaitForTheTableOfKeys() throws Exception {
        for (var table : Map.of(
                        "(idempotency_key VARBINARY(128))",
                        "takes a key twice",
                        "(idempotency_key VARBINARY(128) PRIMARY KEY) ENGINE = MyISAM",
                        "InnoDB")
                .entrySet()) {
            gateway.execute("DROP TABLE applied_effect");
            gateway.execute("CREATE TABLE applied_effect " + table.getKey());
            assertThat(gateway.command("check-config").out()).contains(table.getValue());
        }
        gateway.execute("DROP TABLE applied_effect");
        pay("A");
        gateway.reload(config);
        String error = task("A", "last_error");
        assertThat(gateway.command("check-config").out()).contains(error);

        gateway.execute(error.substring(error.indexOf("CREATE TABLE")));
        gateway.advance(RETRY);
        assertBookedOnce("A");
        assertThat(gateway.command("check-config").exit()).isZero();
    }

    @Test
    void withoutADatabaseAnExceptionIsAnUnknownOutcome() throws Exception {
        gateway.reload(config.replaceFirst("database: .*", ""));
        pay("A");
        gateway.runUntilIdle();

        assertFailedAs("A", LastOutcome.UNKNOWN, "the handler threw");
        assertThat(gateway.get("/api/v1/tasks/" + task("A", "id") + "/attempts").body())
                .contains("add database");
    }

    @Test
    void aReloadReopensOnlyAChangedHandler() throws Exception {
        String first = config.replace("api-key:", "label: first, api-key:");
        gateway.reload(first).reload(first).advance(RETRY);
        assertThat(ScriptedHandler.LIFECYCLE).containsExactly("open first");
        ScriptedHandler.LIFECYCLE.clear();

        gateway.reload(config).advance(RETRY);
        assertThat(ScriptedHandler.LIFECYCLE.poll(1, TimeUnit.MINUTES)).isEqualTo("close first");

        gateway.writeConfig(first.replace("first", "broken"));
        assertThat(gateway.node().reload())
                .isInstanceOf(Management.Reload.Kept.class)
                .asString()
                .contains("could not be opened");
        pay("kept");
        gateway.runUntilIdle();
        assertBookedOnce("kept");
        ScriptedHandler.LIFECYCLE.clear();

        gateway.restart();
        pay("A");
        gateway.runUntilIdle();
        assertThat(ScriptedHandler.LIFECYCLE)
                .containsExactly("open broken", "close broken", "open broken", "close broken");
        assertThat(task("A", "last_error")).contains("could not be opened", "ScriptedHandler.java:");
    }
}
