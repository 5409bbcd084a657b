package tallygate.gateway.stepped;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.Sentence;
import tallygate.callback.handler.BalanceProbe;
import tallygate.callback.handler.OutcomeProbe.Answer;
import tallygate.callback.handler.ShopBalance;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.DeliveryRefusedException;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;
import tallygate.callback.receiver.Receiver;
import tallygate.callback.receiver.ReceiverKeys;
import tallygate.callback.receiver.SeparateWrites;
import tallygate.callback.receiver.SeparateWrites.Kind;
import tallygate.config.DatabaseProbeConfig;
import tallygate.config.HandlerDatabaseConfig;
import tallygate.config.value.Secret;
import tallygate.gateway.local.DatabaseBalanceProbe;
import tallygate.gateway.local.DatabaseProbe;
import tallygate.gateway.stepped.ScriptedHandler.Mistake;
import tallygate.gateway.task.work.OrderQuery.Reply;

/**
 * Locks in the shop's database: between routes, between releases, and after a timeout. Each subclass brings a server.
 */
abstract class HandlerDatabaseContract {
    /** The name of a Spring receiver that has moved into the handler. */
    private static final String NAME = "shop/payments";

    private static final Duration RETRY = Duration.ofSeconds(6);

    /**
     * @param url with user and password
     * @param waiting counts the sessions that wait for {@code busy}, {@code applied_effect} or an order's lock
     * @param lockTable locks the table {@code %s} until the connection closes
     */
    record Server(String url, String keyType, String waiting, String lockTable) {}

    private Server server;
    private SteppedGateway gateway;
    private final CompletableFuture<Void> testEnded = new CompletableFuture<>();

    abstract Server server() throws Exception;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        server = server();
        execute("CREATE TABLE applied_effect (idempotency_key " + server.keyType() + " PRIMARY KEY)");
        execute("CREATE TABLE booked (order_no VARCHAR(64), what VARCHAR(9), amount BIGINT)");
        for (String table : List.of("busy", "orders")) {
            execute("CREATE TABLE " + table + " (id INT PRIMARY KEY, n INT)");
            execute("INSERT INTO " + table + " VALUES (0, 0), (1, 0), (2, 0)");
        }
        gateway = new SteppedGateway(folder, config(""));
    }

    @AfterEach
    void stop() throws Exception {
        testEnded.complete(null);
        ScriptedHandler.MISTAKES.clear();
        if (gateway != null) {
            gateway.close();
            execute("DROP TABLE applied_effect, booked, busy, orders");
        }
    }

    private String config(String additionalRoute) {
        return """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders, additional-routes: [%1$s] }]
            routes:
              other: { handler: { kind: http, url: "RECEIVER/other" } }
              points:
                retry: { schedule: [5s, 5s, 5s], jitter: 0%% }
                handler: { kind: local, class: %2$s, database: { url: "%3$s", pool-size: 3 } }
              orders:
                retry: { schedule: [5s, 5s, 5s], jitter: 0%% }
                breaker: { calls: 0 }
                handler: { kind: local, class: %2$s, database: { url: "%3$s", pool-size: 3 }, name: %4$s, timeout: 8s }
            """.formatted(additionalRoute, ScriptedHandler.class.getName(), server.url(), NAME);
    }

    private Connection transaction() throws SQLException {
        Connection connection = DriverManager.getConnection(server.url());
        connection.setAutoCommit(false);
        return connection;
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server.url())) {
            run(connection, sql);
        }
    }

    private long number(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server.url());
                ResultSet row = connection.createStatement().executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }

    private long waiting() throws SQLException {
        return number(server.waiting());
    }

    private long bookings(String order) throws SQLException {
        return number("SELECT COUNT(*) FROM booked WHERE what = 'points' AND order_no = '" + order + "'");
    }

    private static void book(Connection transaction, String order) throws SQLException {
        run(transaction, "INSERT INTO booked VALUES ('" + order + "', 'points', 500)");
    }

    private static String key(String order) {
        return "shop:paid:pi_" + order;
    }

    private void pay(String order, Mistake... mistakes) throws Exception {
        ScriptedHandler.MISTAKES.put(order, new ConcurrentLinkedQueue<>(List.of(mistakes)));
        assertThat(gateway.stripe("shop", gateway.payment(order, 500))).isEqualTo(200);
    }

    /** Waits for the server, whose sessions no clock can step. */
    private void workUntil(Callable<Boolean> condition) {
        gateway.whileNodesWork(() -> await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(20))
                .until(condition));
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.startVirtualThread(task);
        return task;
    }

    /** @return whether the release has booked the order */
    private boolean deliverTo(ReleasedKeys release, String name, String order) throws SQLException {
        try (Connection transaction = transaction()) {
            boolean isNew = release.claim(transaction, name, key(order));
            if (isNew) {
                book(transaction, order);
            }
            transaction.commit();
            return isNew;
        }
    }

    private void assertDelivered(String order, long bookings) throws SQLException {
        assertThat(bookings(order)).as(order).isEqualTo(bookings);
        assertThat(gateway.column(
                        "SELECT CONCAT(status, IF(status = 2, '', last_error)) FROM async_task WHERE biz_id = '" + order
                                + "'"))
                .as(order)
                .containsOnly("2");
    }

    @Test
    void aRouteBooksWhileItsNeighbourIsStillInItsCall() throws Exception {
        gateway.reload(config("points"));
        var released = new CompletableFuture<Void>();
        pay("A", transaction -> {
            run(transaction, "SELECT * FROM orders");
            CompletableFuture.anyOf(released, testEnded).join();
        });
        workUntil(() -> bookings("A") == 1);

        released.complete(null);
        gateway.runUntilIdle();
        assertDelivered("A", 2);
    }

    @ParameterizedTest(name = "additional route: [{0}]")
    @ValueSource(strings = {"", "other"})
    void noReleaseBooksAKeyOfAnother(String additionalRoute) throws Exception {
        gateway.reload(config(additionalRoute));
        for (ReleasedKeys release : ReleasedKeys.values()) {
            String upgraded = "upgraded" + release;
            String refused = "refused" + release;
            String rolledBack = "rolledBack" + release;
            deliverTo(release, NAME, upgraded);
            deliverTo(release, NAME, refused);
            pay(upgraded);
            pay(refused, _ -> {
                throw new DeliveryRefusedException("the order is paid already");
            });
            pay(rolledBack);
            gateway.runUntilIdle();
            deliverTo(release, NAME, rolledBack);

            assertDelivered(upgraded, 1);
            assertDelivered(refused, 1);
            assertDelivered(rolledBack, 1);
            assertThat(deliverTo(release, "another", rolledBack))
                    .as("only a bare key counts for every receiver")
                    .isEqualTo(release != ReleasedKeys.BARE);
        }
    }

    @ParameterizedTest(name = "additional route: [{0}]")
    @ValueSource(strings = {"", "other"})
    void anOldAndANewInstanceThatOverlapBookOnce(String additionalRoute) throws Exception {
        gateway.reload(config(additionalRoute));
        for (ReleasedKeys release : ReleasedKeys.values()) {
            for (boolean commits : List.of(true, false)) {
                oldStartsFirst(release, "old" + release + commits, commits);
                newStartsFirst(release, "new" + release + commits, commits);
            }
        }
    }

    private void oldStartsFirst(ReleasedKeys release, String order, boolean commits) throws Exception {
        try (Connection old = transaction()) {
            release.claim(old, NAME, key(order));
            book(old, order);
            pay(order);
            workUntil(() -> waiting() == 1);
            run(old, commits ? "COMMIT" : "ROLLBACK");
        }
        gateway.runUntilIdle();
        assertDelivered(order, 1);
    }

    private void newStartsFirst(ReleasedKeys release, String order, boolean commits) throws Exception {
        var entered = new CompletableFuture<Void>();
        var released = new CompletableFuture<Void>();
        pay(order, _ -> {
            entered.complete(null);
            CompletableFuture.anyOf(released, testEnded).join();
            if (!commits) {
                throw new IllegalStateException("coupons are down");
            }
        });
        workUntil(entered::isDone);
        Future<Boolean> old = inBackground(() -> deliverTo(release, NAME, order));
        workUntil(() -> old.isDone() || waiting() == 1);
        released.complete(null);
        old.get();
        gateway.runUntilIdle().advance(RETRY);
        assertDelivered(order, 1);
    }

    @Test
    void aDeadlockWithAnOldNeighbourIsRetriedAndBothBookOnce() throws Exception {
        gateway.reload(config("other"));
        try (Connection old = transaction()) {
            ReleasedKeys.NAMED.claim(old, "another", key("A"));
            pay("A", transaction -> run(transaction, "UPDATE orders SET n = n + 1 WHERE id = 0"));
            workUntil(() -> waiting() == 1);
            try {
                run(old, "UPDATE orders SET n = n + 1 WHERE id = 0");
                book(old, "A");
                old.commit();
            } catch (SQLException e) {
                assertThat(e.getSQLState()).startsWith("40");
            }
        }
        gateway.runUntilIdle().advance(RETRY);
        deliverTo(ReleasedKeys.NAMED, "another", "A");

        assertDelivered("A", 2);
    }

    @Test
    void aRepeatOfABareKeyDoesNotCallTheHandler() throws Exception {
        gateway.reload(config("other"));
        pay(
                "A",
                _ -> {
                    throw new IllegalStateException("coupons are down");
                },
                _ -> {});
        gateway.runUntilIdle();
        deliverTo(ReleasedKeys.BARE, NAME, "A");
        gateway.advance(RETRY);

        assertDelivered("A", 1);
        assertThat(ScriptedHandler.MISTAKES.get("A")).hasSize(1);
    }

    /** As the starter calls the library. */
    private int receive(String name, String order, Receiver.Booking first) throws SQLException {
        var receiver = new Receiver(name, SteppedGateway.SECRET);
        Envelope event = Envelope.parse(("{\"idempotencyKey\":\"" + key(order) + "\"}").getBytes(UTF_8));
        try (Connection transaction = transaction()) {
            if (receiver.isBooked(transaction, event)) {
                return 200;
            }
            transaction.commit();
            int status = receiver.handleUnbooked(transaction, event, _ -> {
                book(transaction, order);
                return first.apply(event);
            });
            transaction.commit();
            return status;
        }
    }

    @Test
    void theLibraryKeepsTheKeysOfEveryReleaseAndLetsItsNeighboursPass() throws Exception {
        for (ReleasedKeys release : ReleasedKeys.values()) {
            deliverTo(release, NAME, "upgraded" + release);
            assertThat(receive(NAME, "upgraded" + release, _ -> true)).isEqualTo(200);
            assertThat(receive(NAME, "rolledBack" + release, _ -> true)).isEqualTo(204);
            assertThat(deliverTo(release, NAME, "rolledBack" + release)).isFalse();
        }
        assertThatThrownBy(() -> receive(NAME, "overtaken", _ -> deliverTo(ReleasedKeys.BARE, NAME, "overtaken")))
                .hasMessageContaining("in the meantime");
        assertThat(receive(NAME, "overtaken", _ -> true)).isEqualTo(200);
        assertThat(bookings("overtaken")).isEqualTo(1);

        assertThat(receive("slow", "both", _ -> receive(NAME, "both", _ -> true) == 204))
                .isEqualTo(204);
        pay("both");
        gateway.runUntilIdle();
        assertDelivered("both", 2);
    }

    /** The URL of a user who may only read and insert keys. */
    private String leastGrants() throws SQLException {
        String name = "u" + UUID.randomUUID().toString().substring(0, 8);
        boolean isPostgreSql = server.keyType().equals("BYTEA");
        execute("CREATE USER " + name + (isPostgreSql ? " PASSWORD" : " IDENTIFIED BY") + " 'pw'");
        execute("GRANT SELECT, INSERT ON applied_effect TO " + name);
        execute("GRANT SELECT, UPDATE ON orders TO " + name);
        return server.url().replaceFirst("user=\\w+(&password=[^&]*)?", "user=" + name + "&password=pw");
    }

    private static Envelope event(String key, String order) {
        return Envelope.parse("{\"idempotencyKey\":\"%s\",\"bizId\":\"%s\"}"
                .formatted(key, order)
                .getBytes(UTF_8));
    }

    /** As an ORM does it. */
    private static boolean loadAndSave(Connection transaction, int id, Runnable between) throws SQLException {
        try (ResultSet row = transaction.createStatement().executeQuery("SELECT n FROM orders WHERE id = " + id)) {
            row.next();
            between.run();
            run(transaction, "UPDATE orders SET n = " + (row.getInt(1) + 1) + " WHERE id = " + id);
        }
        return true;
    }

    enum Caller {
        /** {@code Receiver.handle}, whose caller ends the transaction. */
        LIBRARY,
        /** As the starter calls the library. */
        STARTER,
        /** As a local handler on another node. */
        NODE
    }

    private static boolean deliver(Caller caller, String url, Envelope event, int id, Runnable between)
            throws SQLException {
        try (Connection transaction = DriverManager.getConnection(url)) {
            transaction.setAutoCommit(false);
            return deliver(caller, transaction, event, _ -> loadAndSave(transaction, id, between));
        }
    }

    private static boolean deliver(Caller caller, Connection transaction, Envelope event, Receiver.Booking booking)
            throws SQLException {
        var receiver = new Receiver(NAME, SteppedGateway.SECRET);
        boolean isBooked = switch (caller) {
            case LIBRARY -> receiver.handle(transaction, event, booking) == 204;
            case STARTER -> receiver.handleUnbooked(transaction, event, booking) == 204;
            case NODE ->
                new ReceiverKeys(NAME).begin(transaction, event.idempotencyKey(), event.bizId())
                        && booking.apply(event);
        };
        transaction.commit();
        return isBooked;
    }

    /** Returns once the delivery is inside its booking, where it stays until it is released. */
    private Future<Boolean> hold(Caller caller, String url, Envelope event, CompletableFuture<Void> released) {
        var entered = new CompletableFuture<Void>();
        Future<Boolean> result = inBackground(() -> deliver(caller, url, event, 0, () -> {
            entered.complete(null);
            CompletableFuture.anyOf(released, testEnded).join();
        }));
        workUntil(() -> entered.isDone() || result.isDone());
        return result;
    }

    /** After twelve deliveries, the lock looks for its last row instead of trying each. */
    @ParameterizedTest
    @CsvSource({"LIBRARY, 0", "STARTER, 0", "NODE, 0", "LIBRARY, 12", "NODE, 12"})
    void threeDeliveriesOfAnOrderTakeTurnsWhenTheFirstRollsBack(Caller caller, int earlier) throws Exception {
        String url = leastGrants();
        for (int i = 0; i < earlier; i++) {
            deliver(caller, url, event("earlier" + i, "A"), 0, () -> {});
        }
        var released = new CompletableFuture<Void>();
        Future<Boolean> first = hold(caller, url, event("first", "A"), released);
        List<Future<Boolean>> later = Stream.of("second", "third")
                .map(key -> inBackground(() -> deliver(caller, url, event(key, "A"), 0, () -> {})))
                .toList();
        workUntil(() -> waiting() == 2);
        assertThat(deliver(caller, url, event("other", "B"), 1, () -> {})).isTrue();

        released.completeExceptionally(new IllegalStateException("coupons are down"));
        assertThatThrownBy(first::get).hasRootCauseMessage("coupons are down");
        assertThat(List.of(later.get(0).get(), later.get(1).get())).containsOnly(true);
        assertThat(number("SELECT n FROM orders WHERE id = 0")).isEqualTo(earlier + 2);
    }

    static Stream<Arguments> callersAndIsolationLevels() {
        return Stream.of(Caller.values())
                .flatMap(caller -> Stream.of(
                                Connection.TRANSACTION_READ_UNCOMMITTED,
                                Connection.TRANSACTION_READ_COMMITTED,
                                Connection.TRANSACTION_REPEATABLE_READ,
                                Connection.TRANSACTION_SERIALIZABLE)
                        .map(level -> Arguments.of(caller, level)));
    }

    /** Inserts the order's new balance as a row, in which no database sees a conflict. */
    private boolean appendBalance(Caller caller, int isolation, String key, Runnable between) throws SQLException {
        try (Connection transaction = transaction()) {
            transaction.setTransactionIsolation(isolation);
            return deliver(caller, transaction, event(key, "A"), _ -> {
                try (ResultSet row = transaction.createStatement().executeQuery("SELECT MAX(amount) FROM booked")) {
                    row.next();
                    between.run();
                    run(transaction, "INSERT INTO booked VALUES ('A', 'balance', " + (row.getLong(1) + 2500) + ")");
                }
                return true;
            });
        } catch (SQLException e) {
            assertThat(e.getSQLState()).as("asks for a retry").startsWith("40");
            assertThat(caller).as("owns its transaction, so it can begin again").isNotEqualTo(Caller.NODE);
            return appendBalance(caller, isolation, key, between);
        }
    }

    @ParameterizedTest
    @MethodSource("callersAndIsolationLevels")
    void eachBookingSeesThePreviousOneAtEveryIsolationLevel(Caller caller, int isolation) throws Exception {
        var entered = new CompletableFuture<Void>();
        var released = new CompletableFuture<Void>();
        List<Future<Boolean>> bookings = new ArrayList<>();
        bookings.add(inBackground(() -> appendBalance(caller, isolation, "first", () -> {
            entered.complete(null);
            CompletableFuture.anyOf(released, testEnded).join();
        })));
        workUntil(entered::isDone);
        for (String key : List.of("second", "third", "fourth")) {
            bookings.add(inBackground(() -> appendBalance(caller, isolation, key, () -> {})));
        }
        workUntil(() -> waiting() == 3);
        released.complete(null);
        for (Future<Boolean> booking : bookings) {
            assertThat(booking.get()).isTrue();
        }
        assertThat(number("SELECT MAX(amount) FROM booked")).isEqualTo(10_000);
    }

    @Test
    void anEmptyOrderTakesNoLock() throws Exception {
        var released = new CompletableFuture<Void>();
        Future<Boolean> first = hold(Caller.LIBRARY, server.url(), event("first", ""), released);
        for (Caller caller : Caller.values()) {
            assertThat(deliver(caller, server.url(), event(caller.name(), ""), 1, () -> {}))
                    .isTrue();
        }
        released.complete(null);
        assertThat(first.get()).isTrue();
    }

    @Test
    void theLibrarysLockLastsUntilItsCallerCommits() throws Exception {
        try (Connection first = transaction()) {
            new Receiver(NAME, SteppedGateway.SECRET)
                    .handle(first, event("first", "A"), _ -> loadAndSave(first, 0, () -> {}));
            Future<Boolean> second =
                    inBackground(() -> deliver(Caller.LIBRARY, server.url(), event("second", "A"), 0, () -> {}));
            workUntil(() -> waiting() == 1);
            first.commit();
            assertThat(second.get()).isTrue();
        }
        assertThat(number("SELECT n FROM orders WHERE id = 0")).isEqualTo(2);
    }

    @Test
    void aCallerThatReadBeforeTheLockOverwritesNoDelivery() throws Exception {
        int booked = 1;
        try (Connection stale = transaction()) {
            run(stale, "SELECT * FROM orders");
            deliver(Caller.LIBRARY, server.url(), event("first", "A"), 0, () -> {});
            try {
                new Receiver(NAME, SteppedGateway.SECRET)
                        .handle(stale, event("second", "A"), _ -> loadAndSave(stale, 0, () -> {}));
                booked++;
            } catch (SQLException _) {
                // It comes again. Under READ COMMITTED no retry is needed, since each statement sees what is committed.
            }
            stale.commit();
        }
        assertThat(number("SELECT n FROM orders WHERE id = 0")).isEqualTo(booked);
    }

    @Test
    void aHandlersCallsWaitForTheirOrderOnAnotherNode() throws Exception {
        var released = new CompletableFuture<Void>();
        Future<Boolean> otherNode = hold(Caller.NODE, server.url(), event("first", "A"), released);
        Mistake adds = transaction -> loadAndSave(transaction, 0, () -> {});
        ScriptedHandler.MISTAKES.put("A", new ConcurrentLinkedQueue<>(Collections.nCopies(2, adds)));
        payTwice("A");
        workUntil(() -> waiting() == 1);
        pay("B");
        workUntil(() -> bookings("B") == 1);
        assertThat(bookings("A")).isZero();

        released.complete(null);
        otherNode.get();
        gateway.runUntilIdle();
        assertDelivered("A", 2);
        assertThat(number("SELECT n FROM orders WHERE id = 0")).isEqualTo(3);
    }

    private void payTwice(String order) throws Exception {
        for (int i = 0; i < 2; i++) {
            gateway.stripe("shop", gateway.payment(order, 500).replaceAll("(pi|evt)_", "$1_" + i));
        }
    }

    @Test
    void aHandlersCallThatFollowsARollbackHoldsUpNoOtherOrder() throws Exception {
        var entered = new Semaphore(0);
        var fails = new CompletableFuture<Void>();
        var ends = new CompletableFuture<Void>();
        ScriptedHandler.MISTAKES.put(
                "A",
                Stream.of(fails, ends)
                        .<Mistake>map(released -> _ -> {
                            entered.release();
                            CompletableFuture.anyOf(released, testEnded).join();
                        })
                        .collect(Collectors.toCollection(ConcurrentLinkedQueue::new)));
        payTwice("A");
        workUntil(entered::tryAcquire);
        // This round trip gives the second call the time to reach its lock.
        assertThat(bookings("A")).isZero();
        fails.completeExceptionally(new IllegalStateException("coupons are down"));
        workUntil(entered::tryAcquire);
        pay("B");
        workUntil(() -> bookings("B") == 1);

        ends.complete(null);
        gateway.runUntilIdle().advance(RETRY);
        assertDelivered("A", 2);
    }

    /** Books outside its transaction, and then fails once for each order whose number starts with F. */
    public static final class OwnPoolHandler implements CallbackHandler {
        private static final List<String> BOOKED = new CopyOnWriteArrayList<>();

        @Override
        public boolean handle(Envelope event, HandlerContext context) {
            BOOKED.add(event.bizId());
            if (event.bizId().startsWith("F") && Collections.frequency(BOOKED, event.bizId()) == 1) {
                throw new IllegalStateException("the mail server is down");
            }
            return true;
        }
    }

    @Test
    void aHandlerThatBooksWithoutItsTransactionIsRepeatedOnlyByAnOperator() throws Exception {
        OwnPoolHandler.BOOKED.clear();
        gateway.reload("approvals: off\n"
                + config("").replace(ScriptedHandler.class.getName(), OwnPoolHandler.class.getName()));
        pay("A");
        gateway.runUntilIdle();
        pay("F1");
        gateway.restart();
        pay("F2");
        gateway.advance(RETRY).advance(RETRY);

        assertThat(OwnPoolHandler.BOOKED).containsExactly("A", "F1", "F2");
        List<String> failed =
                gateway.column("SELECT id FROM async_task WHERE last_error LIKE '%booked-apart%' ORDER BY id");
        assertThat(failed).hasSize(2);

        assertThat(gateway.command("deliveries", "retry", failed.getFirst(), "--reason=undone in the shop")
                        .err())
                .doesNotContain("tallygate:");
        gateway.runUntilIdle();
        assertThat(OwnPoolHandler.BOOKED).containsExactly("A", "F1", "F2", "F1");

        gateway.reload("approvals: off\n" + config(""));
        ScriptedHandler.MISTAKES.put("B", new ConcurrentLinkedQueue<>(List.of(_ -> {
            throw new IllegalStateException("a repaired handler fails");
        })));
        pay("B");
        gateway.advance(RETRY).advance(RETRY);
        assertDelivered("B", 1);
    }

    @Test
    void theServerTellsWhatATransactionHasWritten() throws Exception {
        try (Connection key = transaction();
                Connection other = transaction()) {
            Supplier<Kind> written = SeparateWrites.watch(other);
            run(other, "SELECT n, COUNT(*) FROM orders GROUP BY n");
            assertThat(written.get()).isEqualTo(Kind.NONE);
            written = SeparateWrites.watch(other);
            book(other, "A");
            assertThat(written.get()).isEqualTo(Kind.ADDED);
            run(other, "UPDATE orders SET n = 1 WHERE id = 1");
            assertThat(written.get()).isEqualTo(Kind.CHANGED);

            for (boolean joins : List.of(true, false)) {
                var writes = new SeparateWrites(key);
                writes.add(Kind.ADDED);
                run(key, joins ? "UPDATE orders SET n = 1 WHERE id = 0" : "SELECT * FROM orders");
                assertThatThrownBy(() -> run(key, "SELECT missing FROM orders")).isInstanceOf(SQLException.class);
                writes.end(true);
                assertThat(writes.mayHaveBooked()).isEqualTo(!joins);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"row", "busy", "applied_effect"})
    void aTimeoutEndsTheStatementAndFreesItsLocks(String locked) throws Exception {
        try (Connection other = transaction()) {
            run(
                    other,
                    locked.equals("row")
                            ? "UPDATE busy SET n = 1"
                            : server.lockTable().formatted(locked));
            for (int id = 0; id < 3; id++) {
                pay("A" + id, insisting(id));
            }
            workUntil(() -> waiting() == 3);
            gateway.pass(Duration.ofSeconds(9));
            gateway.runUntilIdle();

            workUntil(() -> waiting() == 0);
            execute("UPDATE orders SET n = n + 10");
        }
        ScriptedHandler.MISTAKES.clear();
        gateway.advance(RETRY);

        for (int id = 0; id < 3; id++) {
            assertDelivered("A" + id, 1);
        }
        assertThat(number("SELECT SUM(n) FROM orders")).isEqualTo(30);
    }

    /** Locks an order, waits for {@code busy}, and does so again when that is cancelled. */
    private static Mistake insisting(int id) {
        return transaction -> {
            run(transaction, "UPDATE orders SET n = n + 1 WHERE id = " + id);
            try (var update = transaction.prepareStatement("UPDATE busy SET n = 2")) {
                update.executeUpdate();
            } catch (SQLException _) {
                run(transaction, "UPDATE busy SET n = 2");
            }
        };
    }

    private Reply probe(String sql, String order) {
        var database =
                new HandlerDatabaseConfig(Optional.of(new Secret(server.url())), Optional.empty(), Optional.empty(), 1);
        var config = new DatabaseProbeConfig(database, sql, Duration.ofMinutes(1), Duration.ofSeconds(1), 10, false);
        try (var probe = new DatabaseProbe("shop", config, System::nanoTime)) {
            return probe.askAbout(List.of(order)).get(order);
        }
    }

    private ShopBalance balance(String sql, String order) throws InterruptedException {
        var database =
                new HandlerDatabaseConfig(Optional.of(new Secret(server.url())), Optional.empty(), Optional.empty(), 1);
        var config = new DatabaseProbeConfig(database, sql, Duration.ofMinutes(1), Duration.ofSeconds(1), 10, true);
        try (var probe = new DatabaseBalanceProbe("shop", config, database, System::nanoTime)) {
            return probe.resolveNulls(probe.balances(Map.of(order, Instant.parse("2026-03-01T12:00:00Z"))))
                    .get(order);
        }
    }

    @Test
    void aProbeReadsOneWholeBalance() throws Exception {
        execute("INSERT INTO booked VALUES ('A', 'paid', 1999), ('A', 'refunded', -700), ('N', 'paid', NULL)");
        String sum = "SELECT SUM(amount) FROM booked WHERE order_no = ?";
        String rows = "SELECT amount FROM booked WHERE order_no = ?";

        assertThat(List.of(
                        balance(sum, "A"),
                        balance("SELECT SUM(amount) / 100.0 * 100 FROM booked WHERE order_no = ?", "A"),
                        balance("SELECT (" + rows + " AND amount > 0) + (" + rows + " AND amount < 0)", "A")))
                .containsOnly(new ShopBalance.Amount(1299));
        assertThat(List.of(balance(sum, "B"), balance(rows, "B"))).containsOnly(new ShopBalance.Amount(0));
        assertThat(balance(rows, "N")).isEqualTo(new ShopBalance.Unchecked());
        assertThat(List.of(
                        balance(rows, "A"),
                        balance("SELECT SUM(amount) / 100.0 FROM booked WHERE order_no = ?", "A"),
                        balance("SELECT what FROM booked WHERE order_no = ?", "N"),
                        balance("DELETE FROM booked WHERE order_no = ? RETURNING 1", "N")))
                .hasOnlyElementsOfType(ShopBalance.Failed.class);
    }

    @Test
    void aProbeReadsTheFirstColumnAndWritesNothing() throws Exception {
        execute("INSERT INTO booked VALUES ('A''1', 'points', 500), ('B', 'points', 0), ('C', 'points', NULL)");
        String amount = "SELECT amount FROM booked WHERE order_no = ?";

        assertThat(List.of(
                        probe(amount, "A'1"),
                        probe("SELECT amount > 0 FROM booked WHERE order_no = ?", "A'1"),
                        probe("SELECT COUNT(*) / 2.0 FROM orders WHERE id = ?", "1")))
                .allMatch(reply -> reply.answer() == Answer.APPLIED);
        assertThat(List.of(
                        probe(amount, "B"),
                        probe(amount, "C"),
                        probe(amount, "' OR ''='"),
                        probe("SELECT n > 0 FROM orders WHERE id = ?", "1"),
                        probe("SELECT 1 FROM orders WHERE id = ?", BalanceProbe.NO_SUCH_ORDER)))
                .allMatch(reply -> reply.answer() == Answer.NOT_APPLIED);
        assertThat(List.of(
                        probe("SELECT what FROM booked WHERE order_no = ?", "B"),
                        probe("SELECT amount FROM booked WHERE order_no = ? AND what = ?", "B"),
                        probe("DELETE FROM booked WHERE order_no = ? RETURNING 1", "B")))
                .allMatch(reply -> reply.answer() == Answer.UNKNOWN);
        assertThat(bookings("B")).isOne();
    }

    @Test
    void aYesIsClearOnlyIfEveryRowGivesTrueOneOrAUnixTime() throws Exception {
        execute("INSERT INTO booked VALUES ('A', 'points', 500), ('A', 'stock', 0)");
        String query = "SELECT %s FROM booked WHERE order_no = ? ORDER BY amount DESC";

        for (String clear : List.of("TRUE", "1", "1.00", "'1'", "1767225600", "'1767225600'", "1767225600123")) {
            assertThat(probe(query.formatted(clear), "A"))
                    .as(clear)
                    .isEqualTo(new Reply(Answer.APPLIED, Sentence.verbatim("true"), false));
        }
        for (String unclear : List.of("2", "-1", "0.5", "'6'", "20260101", "amount > 0", "NULLIF(amount, 0) > 0")) {
            assertThat(probe(query.formatted(unclear), "A"))
                    .as(unclear)
                    .isEqualTo(new Reply(Answer.APPLIED, Sentence.verbatim("true"), true));
        }
        assertThat(probe(query.formatted("amount = 0"), "A").answer()).isEqualTo(Answer.NOT_APPLIED);
    }

    @Test
    void aProbeTakesNoAnswerAboutATruncatedNumber() {
        for (String order : List.of("1-5000", "1c9a1f00-52f1-4c3e-9b7a-0d6f1e2a3b4c", "1号")) {
            assertThat(probe("SELECT 1 FROM orders WHERE id = ?", order).answer())
                    .as(order)
                    .isEqualTo(Answer.UNKNOWN);
        }
    }

    @Test
    void aProbeBindsThePaymentIdWhereverItIsNamedOutsideQuotes() throws Exception {
        execute("INSERT INTO booked VALUES ('pi_1', ':payment', 1)");

        assertThat(probe(
                                "SELECT amount /* it's paid? */ FROM booked WHERE what = ':payment' AND (what ="
                                        + " :payment OR order_no=:payment)",
                                "pi_1")
                        .answer())
                .isEqualTo(Answer.APPLIED);
    }

    @Test
    void aProbeGivesUpOnALockedTable() throws Exception {
        try (Connection holder = transaction()) {
            run(holder, server.lockTable().formatted("booked"));

            assertThat(probe("SELECT 1 FROM booked WHERE order_no = ?", "A").answer())
                    .isEqualTo(Answer.UNKNOWN);
        }
    }

    @Test
    void aProbeReadsTheBalanceOfAUuidSinceTheOpening() throws Exception {
        String order = "1c9a1f00-52f1-4c3e-9b7a-0d6f1e2a3b4c";
        boolean hasUuids;
        try (Connection connection = transaction()) {
            hasUuids = server.keyType().equals("BYTEA")
                    || connection.getMetaData().getDatabaseProductVersion().contains("MariaDB");
        }
        execute("CREATE TABLE moves (order_no " + (hasUuids ? "UUID" : "CHAR(36)")
                + ", amount BIGINT, booked_at TIMESTAMP)");
        try {
            execute(
                    "INSERT INTO moves VALUES ('%1$s', 900, '2026-03-01 11:59:59'), ('%1$s', 500, '2026-03-01 12:00:00')"
                            .formatted(order));
            String sum = "SELECT SUM(amount) FROM moves WHERE order_no = ?";

            assertThat(balance(sum, order)).isEqualTo(new ShopBalance.Amount(1400));
            assertThat(balance(sum, order.replace('1', '2'))).isEqualTo(new ShopBalance.Amount(0));
            assertThat(balance(sum + " AND booked_at >= :since", order)).isEqualTo(new ShopBalance.Amount(500, true));
        } finally {
            execute("DROP TABLE moves");
        }
    }
}
