package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.saga.SagaId;
import tallygate.project.Repository;

/**
 * The example shop as a process behind the gateway. Its tables are in the gateway's database, where triggers and locks
 * inject faults.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExampleShopTest {
    private SteppedGateway gateway;
    private ShopProcess shop;

    /**
     * The shop checks timestamps by the real clock, so all tests together may advance the gateway's by less than five
     * minutes.
     */
    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        shop = new ShopProcess(folder);
        gateway = new SteppedGateway(folder, shop.gatewayConfig());
        startShop();
    }

    private void startShop() throws IOException {
        var database = gateway.database().settings();
        shop.start(database.url(), database.username(), database.password(), "schema.sql");
    }

    @BeforeEach
    void hideErrors() throws IOException {
        shop.setHabits("handler", "wrapper");
    }

    @AfterAll
    void stop() throws Exception {
        shop.kill();
        gateway.close();
    }

    private long paid(String order) throws Exception {
        return gateway.number("SELECT paid_minor FROM orders WHERE order_no = '" + order + "'");
    }

    private void addOrder(String order) throws Exception {
        gateway.execute("INSERT INTO orders (order_no, currency) VALUES ('" + order + "', 'USD')");
    }

    private void failAfter(String change) throws Exception {
        RootSql.execute(
                gateway.database(), "CREATE TRIGGER fault AFTER " + change + " FOR EACH ROW SIGNAL SQLSTATE '45000'");
    }

    @Test
    void endsAtTheRightSumAsAHandlerAWrapperAndALoginWallAreAdded() throws Exception {
        shop.setHabits("handler");
        payThroughAnExceptionAndAResend("sum-1");
        payThroughAKill("sum-2");

        shop.setHabits("handler", "wrapper");
        payThroughAnExceptionAndAResend("sum-3");
        payThroughAKill("sum-4");

        shop.setHabits("handler", "wrapper", "wall");
        addOrder("sum-5");
        gateway.stripe("stripe", gateway.payment("sum-5", 50));
        gateway.runUntilIdle();
        assertThat(gateway.column("SELECT status FROM async_task_view WHERE biz_id = 'sum-5'"))
                .containsExactly("pending");

        shop.setHabits("handler", "wrapper");
        gateway.advance(Duration.ofSeconds(10));
        assertThat(gateway.number("SELECT SUM(paid_minor) FROM orders WHERE order_no LIKE 'sum-%'"))
                .isEqualTo(3850);
        assertThat(gateway.column("SELECT status FROM async_task_view WHERE biz_id LIKE 'sum-%'"))
                .hasSize(5)
                .containsOnly("success");
    }

    private void payThroughAnExceptionAndAResend(String order) throws Exception {
        addOrder(order);
        failAfter("UPDATE ON orders");
        gateway.stripe("stripe", gateway.payment(order, 1000));
        gateway.runUntilIdle();
        assertThat(paid(order)).isZero();

        RootSql.execute(gateway.database(), "DROP TRIGGER fault");
        gateway.advance(Duration.ofSeconds(6));
        assertThat(paid(order)).isEqualTo(1000);

        // As after a response that was lost.
        gateway.execute(
                "UPDATE async_task SET status = 0, next_retry_time = UTC_TIMESTAMP(3) WHERE biz_id = '" + order + "'");
        gateway.runUntilIdle();
        assertThat(gateway.column(
                        "SELECT CONCAT(status, ' ', attempts) FROM async_task WHERE biz_id = '" + order + "'"))
                .containsExactly("2 3");
        assertThat(paid(order)).isEqualTo(1000);
    }

    @Test
    void waitsForAnOrderWithoutKeepingTheKey() throws Exception {
        gateway.stripe("stripe", gateway.payment("B", 700));
        gateway.runUntilIdle();
        assertThat(gateway.column("SELECT wait_reason FROM async_task_view WHERE biz_id = 'B'"))
                .containsExactly("early");

        addOrder("B");
        gateway.advance(Duration.ofSeconds(20));

        assertThat(paid("B")).isEqualTo(700);
    }

    private static void awaitBlockedUpdate(Statement sql) {
        await().atMost(ShopProcess.START_MAX).until(() -> {
            try (var waiting =
                    sql.executeQuery("SELECT 1 FROM information_schema.processlist WHERE info LIKE 'UPDATE orders%'")) {
                return waiting.next();
            }
        });
    }

    /** Kills the shop between the key and the booking. */
    private void payThroughAKill(String order) throws Exception {
        addOrder(order);
        try (Connection other = gateway.database().connect();
                Statement lock = other.createStatement();
                var thread = Executors.newSingleThreadExecutor()) {
            other.setAutoCommit(false);
            lock.execute("SELECT * FROM orders WHERE order_no = '" + order + "' FOR UPDATE");
            gateway.stripe("stripe", gateway.payment(order, 900));
            var delivery = thread.submit(gateway::runUntilIdle);
            awaitBlockedUpdate(lock);
            shop.kill();
            other.rollback();
            delivery.get();
        }
        startShop();
        gateway.advance(Duration.ofSeconds(30));

        assertThat(paid(order)).isEqualTo(900);
    }

    @Test
    void behindALoginWallNothingIsDeliveredAndOneAlertNamesTheCause(@TempDir Path folder) throws Exception {
        shop.setHabits("handler", "wrapper", "wall");
        try (var walled = new SteppedGateway(folder, shop.gatewayConfig() + """
            alerts:
              channels: [{ name: ops, kind: webhook, url: "RECEIVER/alerts", severity: warning }]
            """)) {
            for (int i = 0; i < 3; i++) {
                walled.stripe("stripe", walled.payment("W" + i, 1000));
            }
            walled.advance(Duration.ofMinutes(10));

            assertThat(walled.column("SELECT status FROM async_task_view"))
                    .hasSize(3)
                    .doesNotContain("success");
            assertThat(walled.receiver().requests("/alerts"))
                    .map(alert -> alert.json().toString())
                    .filteredOn(alert -> alert.contains("payments"))
                    .singleElement()
                    .asString()
                    .contains("401");
        }
    }

    @Test
    void theProbeRedeliversOnlyWhatTheShopHasLost(@TempDir Path folder) throws Exception {
        try (var probing =
                new SteppedGateway(folder, shop.gatewayConfig().replace("probe: {", "probe: { after: 5s,"))) {
            addOrder("kept");
            addOrder("lost");
            probing.stripe("stripe", probing.payment("kept", 300));
            probing.runUntilIdle();
            gateway.execute("CREATE TABLE backup AS SELECT * FROM applied_effect");
            probing.stripe("stripe", probing.payment("lost", 400));
            probing.runUntilIdle();
            gateway.execute(
                    "DELETE FROM applied_effect WHERE idempotency_key NOT IN (SELECT idempotency_key FROM backup)");
            gateway.execute("UPDATE orders SET paid_minor = 0 WHERE order_no = 'lost'");

            // A probe that a busy shop does not answer in time is repeated after a minute.
            probing.advance(Duration.ofMinutes(3));

            assertThat(List.of(paid("kept"), paid("lost"))).as(probing::log).containsExactly(300L, 400L);
            assertThat(probing.metric("tallygate_probe_total", "answer=\"not-applied\""))
                    .isEqualTo(1);
            assertThat(probing.metric("tallygate_probe_total", "answer=\"applied\""))
                    .as(probing::log)
                    .isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/payments", "/printed"})
    void answersOnlyASignedProbeAndKnowsEventsWithoutMoney(String path) throws Exception {
        String key = "no-money" + path;
        addOrder(path);
        assertThat(shop.isApplied(path, key)).isFalse();
        assertThat(shop.deliver(path, key, path, 0)).isEqualTo(204);
        assertThat(shop.isApplied(path, key)).isTrue();
        assertThat(shop.probe(path, key, "whsec_" + "A".repeat(32)).statusCode())
                .isEqualTo(401);

        assertThat(shop.deliver(path, key, path, 100))
                .as("the key is not used up")
                .isEqualTo(204);
        assertThat(paid(path)).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/payments", "/printed", "/faulty", "/second"})
    void aProbeGetsEachOrdersCurrentBalance(String path) throws Exception {
        String order = "balance" + path;
        addOrder(order);
        shop.pay(path, order);
        assertThat(shop.balances(path, order, "2147483647", "")).containsExactly("true 100", "false 0", "false absent");

        shop.deliver(path, "refunded:" + order, order, -130);
        assertThat(shop.balances(path, order)).containsExactly("true -30");
    }

    @Test
    void aMappersMethodGivesTheBalanceOfTheReceiverThatItNames() throws Exception {
        addOrder("mapped");
        shop.pay("/moved", "mapped");

        assertThat(shop.balances("/moved", "mapped", "2147483647")).containsExactly("true 100", "false null");
        assertThat(shop.balances("/unchecked", "mapped")).containsExactly("null absent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/printed", "/faulty"})
    void anOrderIsReadOnceForEachSignedProbe(String path) throws Exception {
        String order = "once" + path;
        assertThat(shop.probeOrders(path, "whsec_" + "A".repeat(32), order).statusCode())
                .isEqualTo(401);
        assertThat(shop.balances(path, order, "other", order)).containsExactly("false 0", "false 0", "false 0");

        assertThat(shop.log()).containsOnlyOnce("asked about " + order);
    }

    @ParameterizedTest
    @ValueSource(strings = {"throws", "throws-checked", "throws-error", "bad-sql", "inner-transaction", "rolls-back"})
    void aBalanceThatFailsIsLoggedAndSpoilsNoOtherAnswer(String failure) throws Exception {
        for (String path : List.of("/faulty", "/printed")) {
            String failing = "balance" + path + ":" + failure;
            String sound = failing + "-not";
            for (String order : List.of(failing, sound)) {
                addOrder(order);
                shop.pay(path, order);
            }

            assertThat(shop.balances(path, failing, sound, failing))
                    .as(path)
                    .containsExactly("true \"error\"", "true 100", "true \"error\"");
            assertThat(shop.log()).containsOnlyOnce("could not read the balance of order " + failing);
        }
    }

    @Test
    void theStarterReadsTheNextBalanceOnANewConnectionIfOneIsLost() throws Exception {
        assertThat(shop.balances("/faulty", "lost:disconnects", "next")).containsExactly("false \"error\"", "false 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"runtime", "checked", "error", "rollback-only", "commit", "deadlock"})
    void noFailureBecomesASuccess(String failure) throws Exception {
        for (String path : List.of("/faulty", "/printed")) {
            String order = path + ":" + failure;
            addOrder(order);
            assertThat(List.of(shop.pay(path, order), shop.pay(path, order), shop.pay(path, order)))
                    .as(path)
                    .containsExactly(500, 204, 200);
            assertThat(paid(order)).isEqualTo(100);
        }
        String order = "step:" + failure;
        addOrder(order);
        assertThat(List.of(shop.perform("/step", order), shop.perform("/step", order)))
                .containsExactly(500, 200);
        assertThat(paid(order)).isEqualTo(100);
        assertThat(List.of(shop.compensate("/step", order), shop.compensate("/step", order)))
                .containsExactly(500, 200);
        assertThat(paid(order)).isZero();
    }

    @Test
    void aReceiverDoesNotWaitForAnotherThatHasTheSameKey() throws Exception {
        addOrder("slow");
        addOrder("quick");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                Connection other = gateway.database().connect();
                Statement lock = other.createStatement()) {
            other.setAutoCommit(false);
            lock.execute("SELECT * FROM orders WHERE order_no = 'slow' FOR UPDATE");
            Future<Integer> slow = threads.submit(() -> shop.deliver("/faulty", "neighbours", "slow", 100));
            awaitBlockedUpdate(lock);

            assertThat(shop.deliver("/payments", "neighbours", "quick", 100)).isEqualTo(204);
            assertThat(slow).isNotDone();
            other.rollback();
            assertThat(slow.get()).isEqualTo(204);
        }
        assertThat(List.of(paid("slow"), paid("quick"))).containsOnly(100L);
    }

    @Test
    void eachReceiverBooksTheLongestKeyOnceAlsoAtTheSameTime() throws Exception {
        addOrder("G");
        String key = "k".repeat(128);
        assertThat(shop.deliver("/payments", key, "G", 100)).isEqualTo(204);
        assertThat(shop.probe("/faulty", key, SteppedGateway.SECRET).body())
                .isEqualTo("{\"answers\":[{\"taskId\":\"1\",\"applied\":null,\"otherName\":true}]}");

        List<Callable<Integer>> copies = Stream.of(
                        "/payments", "/faulty", "/printed", "/payments", "/faulty", "/printed")
                .<Callable<Integer>>map(path -> () -> shop.deliver(path, key, "G", 100))
                .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(copies))
                    .map(Future::resultNow)
                    .containsExactlyInAnyOrder(200, 200, 200, 200, 204, 204);
        }
        assertThat(shop.deliver("/moved", key, "G", 100))
                .as("under the name of /payments")
                .isEqualTo(200);
        assertThat(paid("G")).isEqualTo(300);
    }

    @Test
    void sharesTheTableWithAnInstanceOfVersion040() throws Exception {
        addOrder("H");
        gateway.execute("INSERT INTO applied_effect (idempotency_key) VALUES ('old')");
        for (String path : List.of("/payments", "/faulty", "/printed")) {
            assertThat(shop.isApplied(path, "old")).isTrue();
            assertThat(shop.deliver(path, "old", "H", 100)).isEqualTo(200);
        }
        assertThat(paid("H")).isZero();

        assertThat(shop.deliver("/payments", "new", "H", 100)).isEqualTo(204);
        assertThatThrownBy(() -> gateway.execute("INSERT INTO applied_effect (idempotency_key) VALUES ('new')"))
                .hasMessageContaining("Duplicate entry");
        assertThat(gateway.number("""
            SELECT COUNT(*) FROM applied_effect WHERE idempotency_key IN
                (CONCAT('booked:', SHA2('shop/payments\\nnew', 256)), CONCAT('marker:', SHA2('\\nnew', 256)))
            """))
                .as("the stored form, which later versions must find")
                .isEqualTo(2);
    }

    @Test
    void aRenamedReceiverRefusesWhatItMayHaveBookedUnderItsOtherName(@TempDir Path folder) throws Exception {
        try (var other = new SteppedGateway(folder, shop.gatewayConfig())) {
            var database = other.database().settings();
            var renamed = new ShopProcess(folder);
            try {
                renamed.start(database.url(), database.username(), database.password(), "schema.sql");
                other.execute("INSERT INTO orders (order_no, currency) VALUES ('before', 'USD'), ('after', 'USD')");
                assertThat(renamed.pay("/payments", "before")).isEqualTo(204);
                renamed.kill();

                renamed.rename("store");
                renamed.start(database.url(), database.username(), database.password(), "schema.sql");
                assertThat(List.of(renamed.pay("/payments", "before"), renamed.retry("/payments", "before")))
                        .containsOnly(422);
                assertThat(List.of(renamed.pay("/payments", "after"), renamed.pay("/payments", "after")))
                        .containsExactly(204, 200);
                assertThat(other.column("SELECT paid_minor FROM orders")).containsExactly("100", "100");
                assertThat(renamed.log()).contains("name = \"store/payments\"");
            } finally {
                renamed.kill();
            }
        }
    }

    @Test
    void aNamedTransactionManagerRollsBackItsOwnDataSource() throws Exception {
        String order = "second:runtime";
        addOrder(order);
        assertThat(List.of(shop.pay("/second", order), shop.pay("/second", order)))
                .containsExactly(500, 204);
        assertThat(List.of(shop.perform("/second-step", order), shop.perform("/second-step", order)))
                .containsExactly(500, 200);
        assertThat(paid(order)).isEqualTo(200);
    }

    /** The second response is to an automatic retry. {@code ShopAdditions.play} explains the scripts. */
    @ParameterizedTest
    @CsvSource({
        "new-add+fail,            422, 422, 100",
        "ds-add+fail,             422, 422, 100",
        "dstx-add+fail,           422, 422, 100",
        "read+new-add+fail,       422, 422, 100",
        "audit+new-add+fail,      422, 422, 100",
        "audit+ds-add+fail,       422, 422, 100",
        "new-audit+fail+add,      422, 422, 0",
        "new-add+false,           422, 422, 100",
        "new-audit+add+fail,      500, 204, 100",
        "add+ds-audit+fail,       500, 204, 100",
        "add+dstx-audit+commit,   500, 204, 100",
        "ds-read+fail+add,        500, 204, 100",
        "new-read+fail+add,       500, 204, 100",
        "dstx-read+fail+add,      500, 204, 100",
        "new-undone,              500, 204, 100",
        "new-audit+false,         425, 425, 0",
        "ds-miss+new-miss+false,  425, 425, 0",
        "new-add,                 204, 200, 100",
        "add+refuse,              422, 422, 0"
    })
    void aFailureIsRetriedUnlessItMayHaveBookedApart(String script, int first, int second, long paid) throws Exception {
        String order = "faulty=" + script;
        addOrder(order);

        assertThat(List.of(shop.pay("/faulty", order), shop.retry("/faulty", order)))
                .containsExactly(first, second);
        assertThat(paid(order)).isEqualTo(paid);
    }

    @ParameterizedTest
    @CsvSource({
        "new-add+fail,       422, 422, 100",
        "ds-add+fail,        422, 422, 100",
        "new-audit+add+fail, 500, 204, 100",
        "add+refuse,         422, 422, 0"
    })
    void thePrintedControllerStopsItToo(String script, int first, int second, long paid) throws Exception {
        String order = "printed=" + script;
        addOrder(order);

        assertThat(List.of(shop.pay("/printed", order), shop.retry("/printed", order)))
                .containsExactly(first, second);
        assertThat(paid(order)).isEqualTo(paid);
    }

    @Test
    void aDeliveryThatBookedApartOrWasRefusedWaitsForAnOperator(@TempDir Path folder) throws Exception {
        String config = shop.gatewayConfig().replace("/payments\"", "/faulty\"");
        try (var failing = new SteppedGateway(folder, config)) {
            List<String> orders = List.of("a=new-add+commit", "b=new-audit+fail+add", "c=refuse");
            for (String order : orders) {
                addOrder(order);
                failing.stripe("stripe", failing.payment(order, 100));
            }
            failing.advance(Duration.ofSeconds(10));

            assertThat(failing.column(
                            "SELECT CONCAT_WS(' ', status, attempts, last_outcome, last_error) FROM async_task"
                                    + " ORDER BY biz_id"))
                    .satisfiesExactly(
                            task -> assertThat(task).startsWith("3 1 2 ").contains("Check the order before a retry"),
                            task -> assertThat(task).startsWith("3 1 2 ").contains("Check the order before a retry"),
                            task -> assertThat(task).isEqualTo("3 1 1 permanent: the receiver refused: sold out"));

            String unbooked = failing.column("SELECT id FROM async_task WHERE biz_id LIKE 'b=%'")
                    .getFirst();
            var retry = failing.command("deliveries", "retry", unbooked, "--reason", "not booked");
            assertThat(retry.exit()).as(retry.err()).isZero();
            failing.runUntilIdle();
            assertThat(List.of(paid(orders.get(0)), paid(orders.get(1)))).containsOnly(100L);
        }
    }

    @Test
    void aStepThatWroteApartIsHeldUntilAnOperatorDecides(@TempDir Path folder) throws Exception {
        String config = shop.gatewayConfig().replaceFirst("(?s)/saga\"(.*)", "\"$1") + """
                apart:
                  steps:
                    - { name: hold, participant: shop, action: /step, compensation: /step/undo }
            """;
        try (var sagas = new SteppedGateway(folder, config)) {
            List<String> orders =
                    List.of("a=ds-add+refuse", "b=new-add+fail", "c=new-audit+fail+add", "d=ds-read+refuse");
            for (String order : orders) {
                addOrder(order);
                sagas.post(
                        "/api/v1/sagas",
                        "{\"saga\":\"apart\",\"key\":\"%1$s\",\"bizId\":\"%1$s\",\"payload\":{}}".formatted(order));
            }
            sagas.advance(Duration.ofSeconds(10));
            String states = "SELECT CONCAT(status, ' ', held) FROM saga_instance ORDER BY biz_id";
            assertThat(sagas.column(states)).containsExactly("1 1", "1 1", "1 1", "4 0");
            assertThat(sagas.column("SELECT last_error FROM compensation_dead_letter"))
                    .hasSize(3)
                    .allMatch(error -> error.contains("Check the order"));

            List<String> ids = sagas.column("SELECT saga_id FROM saga_instance ORDER BY biz_id");
            var store = sagas.stores().sagaAdmin();
            var operator = new Actor("li", "test");
            store.compensateAfterCheck(new SagaId(ids.get(0)), operator, "sold out");
            store.skip(ids.get(1) + ":s1", operator, "it is booked");
            store.retry(ids.get(2) + ":s1", operator, "it is not booked");
            sagas.advance(Duration.ofSeconds(10));
            assertThat(sagas.column(states)).containsExactly("5 0", "2 0", "2 0", "4 0");
            assertThat(List.of(paid(orders.get(0)), paid(orders.get(1)), paid(orders.get(2))))
                    .containsOnly(100L);
        }
    }

    @Test
    void aStepThatWroteApartIsRepeatedOrUndoneOnlyOnAnOperatorsWord() throws Exception {
        String order = "lost=new-add+fail";
        addOrder(order);
        String action = "{\"requestId\":\"lost:s1\",\"bizId\":\"" + order + "\",\"attempt\":%d}";
        String undo = """
            {"requestId":"lost:c:s1","compensates":"lost:s1","bizId":"%s","attempt":%%d,"input":{"result":{"skipped":true}}}
            """.formatted(order);
        for (int attempt = 1; attempt <= 2; attempt++) {
            assertThat(shop.post("/step", action.formatted(attempt), SteppedGateway.SECRET)
                            .headers()
                            .firstValue("Tallygate-Failure"))
                    .hasValue("booked-apart");
            assertThat(paid(order)).isEqualTo(100);
        }
        for (int attempt = 1; attempt <= 2; attempt++) {
            assertThat(shop.post("/step/undo", undo.formatted(attempt), SteppedGateway.SECRET)
                            .headers()
                            .firstValue("Tallygate-Failure"))
                    .hasValue("booked-apart");
            assertThat(paid(order)).isZero();
        }
    }

    @Test
    void warnsOfANamedManagerWhoseDataSourceNoBeanUses() throws Exception {
        assertThat(shop.log()).containsOnlyOnce("uses the data source of the transaction manager 'second'");
    }

    @Test
    void aStepsResultMayHoldDates() throws Exception {
        assertThat(shop.post("/dated", "{\"requestId\":\"dated:s1\"}", SteppedGateway.SECRET)
                        .body())
                .isEqualTo("""
                    {"until":"2026-01-02T03:04:05","at":"1970-01-01T00:00:00Z","day":"2026-01-02","lasts":"PT1H"}\
                    """);
    }

    @Test
    void passesTheReceiverCheck() throws Exception {
        addOrder("D");
        var result = gateway.command("check-receiver", "--order", "D", "--amount-minor", "500", "--currency", "USD");

        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(paid("D")).isZero();
    }

    /** @return the saga's status, and the order's state, stock, coupon and balance */
    private String placeOrder(String id, int balance) throws Exception {
        gateway.execute("INSERT INTO stock VALUES ('" + id + "', 5)");
        gateway.execute("INSERT INTO coupon (code) VALUES ('" + id + "')");
        gateway.execute("INSERT INTO wallet VALUES ('" + id + "', " + balance + ")");
        failAfter("UPDATE ON coupon");
        var started = gateway.post("/api/v1/sagas", """
            {"saga":"order-create","key":"%1$s","bizId":"%1$s",
             "payload":{"currency":"USD","goods":"%1$s","quantity":2,"coupon":"%1$s","customer":"%1$s","amountMinor":800}}
            """.formatted(id));
        assertThat(started.status()).as(started.body()).isLessThan(300);
        gateway.runUntilIdle().execute("DROP TRIGGER fault");
        gateway.advance(Duration.ofSeconds(10));
        return gateway.column("""
            SELECT CONCAT_WS(' ', s.status, o.state, k.available, COALESCE(c.used_by, 'unused'), w.balance_minor)
              FROM saga_instance s, orders o, stock k, coupon c, wallet w
             WHERE s.biz_id = '%1$s' AND o.order_no = '%1$s' AND k.goods = '%1$s' AND c.code = '%1$s' AND w.customer = '%1$s'
            """.formatted(id)).getFirst();
    }

    @Test
    void theOrderSagaCompletesAfterAnException() throws Exception {
        assertThat(placeOrder("E", 1000)).isEqualTo("2 placed 3 E 200");
    }

    @Test
    void aRefusedPaymentUndoesTheThreeEarlierSteps() throws Exception {
        assertThat(placeOrder("F", 100)).isEqualTo("4 cancelled 5 unused 100");
    }

    @Test
    void theCheckoutShipsWhatIsPaidAndALateOrderOnceItIsRunAgain(@TempDir Path folder) throws Exception {
        try (var checkout = new SteppedGateway(folder, shop.gatewayConfig().replace("within: 35m", "within: 20s"))) {
            for (String id : List.of("cart-abandoned", "cart-late", "cart-paid")) {
                gateway.execute("INSERT INTO stock VALUES ('" + id + "', 5)");
                gateway.execute("INSERT INTO coupon (code) VALUES ('" + id + "')");
                checkout.post("/api/v1/sagas", """
                    {"saga":"checkout","key":"%1$s","bizId":"%1$s",
                     "payload":{"currency":"USD","goods":"%1$s","quantity":2,"coupon":"%1$s","amountMinor":800}}
                    """.formatted(id));
            }
            checkout.advance(Duration.ofSeconds(2)).stripe("checkout", checkout.payment("cart-paid", 800));
            checkout.advance(Duration.ofSeconds(30)).stripe("checkout", checkout.payment("cart-late", 800));
            checkout.advance(Duration.ofMinutes(1));
            assertThat(carts()).containsExactly("cancelled 0 5 unused", "cancelled 800 5 unused", "shipped 800 3 used");

            List<String> undone = checkout.get("/api/v1/discrepancies").json().findValuesAsText("sagaId");
            assertThat(undone).hasSize(1);
            checkout.post("/api/v1/sagas/" + undone.getFirst() + "/rerun", "{\"reason\":\"paid late\"}");
            checkout.advance(Duration.ofSeconds(10));
            assertThat(carts()).containsExactly("cancelled 0 5 unused", "shipped 800 3 used", "shipped 800 3 used");
        }
    }

    @Test
    void takesTheManualsFirstOrderAndOneWithoutACouponButNoShippedOrderAgain(@TempDir Path folder) throws Exception {
        String request = Pattern.compile("(?s)/api/v1/sagas -d '(.*?)'")
                .matcher(Repository.text(Path.of("docs/en/sagas.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .replace("A-1", "first-1")
                .replace("CNY", "USD");
        try (var checkout = new SteppedGateway(folder, shop.gatewayConfig())) {
            checkout.post("/api/v1/sagas", request);
            checkout.post("/api/v1/sagas", request.replace("first-1", "first-2").replace("\"coupon\": \"NEW\", ", ""));
            checkout.advance(Duration.ofSeconds(2));
            checkout.stripe("checkout", checkout.payment("first-1", 800));
            checkout.stripe("checkout", checkout.payment("first-2", 800));
            checkout.advance(Duration.ofSeconds(2));
            checkout.post("/api/v1/sagas", request.replace("checkout-first-1", "again"));
            checkout.advance(Duration.ofMinutes(1));

            assertThat(gateway.column(
                            "SELECT CONCAT(state, ' ', paid_minor) FROM orders WHERE order_no LIKE 'first-%'"))
                    .containsExactly("shipped 800", "shipped 800");
            assertThat(checkout.get("/api/v1/sagas").json().findValuesAsText("status"))
                    .containsExactly("compensated", "completed", "completed");
            assertThat(checkout.get("/api/v1/alerts").body()).doesNotContain("saga");
        }
    }

    @Test
    void reportsItsOrdersWithAShopTokenAndChecksOutWhenThatFails(@TempDir Path folder) throws Exception {
        try (var checkout = new SteppedGateway(folder, shop.gatewayConfig().replace("within: 35m", "within: 20s"))) {
            restartReporting(
                    checkout.node().managementUrl(),
                    checkout.command("token", "add", "web", "--permission", "shop")
                            .out()
                            .strip());
            checkOut(checkout, "checkout", "told-abandoned");
            checkOut(checkout, "checkout", "told-paid");
            checkOut(checkout, "order-create", "told-wallet");
            assertThat(reports(checkout)).containsExactly("told-abandoned open 800 USD", "told-paid open 800 USD");

            checkout.stripe("checkout", checkout.payment("told-paid", 800));
            checkout.advance(Duration.ofSeconds(30));
            assertThat(reports(checkout)).containsExactly("told-abandoned closed 800 USD", "told-paid paid 800 USD");

            checkout.receiver()
                    .respond(
                            "/api/v1/orders",
                            request -> request.body().contains("open")
                                    ? StubReceiver.Reply.DROP
                                    : StubReceiver.Reply.of(503));
            restartReporting(checkout.receiver().url(), "any");
            checkOut(checkout, "checkout", "told-unheard");
            checkout.stripe("checkout", checkout.payment("told-unheard", 800));
            checkout.advance(Duration.ofSeconds(2));
            assertThat(checkout.receiver().requests("/api/v1/orders"))
                    .map(report -> report.json().path("status").asText())
                    .containsExactly("open", "paid");
            assertThat(gateway.column("SELECT state FROM orders WHERE order_no LIKE 'told-%' ORDER BY order_no"))
                    .containsExactly("cancelled", "shipped", "shipped", "placed");
        } finally {
            restartReporting(gateway.node().managementUrl(), "");
        }
    }

    private void restartReporting(String url, String token) throws Exception {
        shop.kill();
        shop.reportTo(url, token);
        startShop();
    }

    private static void checkOut(SteppedGateway checkout, String saga, String order) {
        checkout.post("/api/v1/sagas", """
            {"saga":"%s","key":"%2$s","bizId":"%2$s",
             "payload":{"currency":"USD","goods":"tea","quantity":1,"customer":"alice","amountMinor":800}}
            """.formatted(saga, order));
        checkout.advance(Duration.ofSeconds(2));
    }

    private static List<String> reports(SteppedGateway checkout) throws Exception {
        return checkout.column("""
            SELECT CONCAT_WS(' ', order_no, ELT(status + 1, 'open', 'paid', 'closed'), amount_minor, currency)
              FROM told_order ORDER BY order_no
            """);
    }

    private List<String> carts() throws Exception {
        return gateway.column("""
            SELECT CONCAT_WS(' ', o.state, o.paid_minor, k.available, IF(c.used_by IS NULL, 'unused', 'used'))
              FROM orders o JOIN stock k ON k.goods = o.order_no JOIN coupon c ON c.code = o.order_no
             WHERE o.order_no LIKE 'cart-%' ORDER BY o.order_no
            """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh"})
    void theManualsSnippetsComeFromTheShop(String language) {
        String sources = Repository.files(".java", ".sql").stream()
                .filter(file -> file.startsWith("callback-handlers/example-shop"))
                .map(Repository::text)
                .collect(Collectors.joining());
        List<String> snippets = Pattern.compile("(?s)<!-- example-shop -->\n```\\w+\n(.*?)```")
                .matcher(Repository.text(Path.of("docs", language, "java.md")))
                .results()
                .map(block -> block.group(1))
                .toList();

        assertThat(snippets)
                .hasSize(4)
                .allSatisfy(snippet -> assertThat(sources).contains(snippet));
    }
}
