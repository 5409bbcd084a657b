package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.project.Repository;
import tallygate.project.TestPorts;

/** The example shop as a process behind the gateway. Its tables are in the gateway's database, where triggers and locks inject faults. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExampleShopTest {
    private static final Path SHOP = Repository.root().resolve("callback-handlers/example-shop");
    private static final Duration START_MAX = Duration.ofMinutes(2);

    private final int port = TestPorts.next();
    private Path log;
    private SteppedGateway gateway;
    private Process shop;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        log = folder.resolve("shop.log");
        gateway = new SteppedGateway(
                folder,
                Files.readString(SHOP.resolve("tallygate.yaml"))
                        .replaceAll("\\$\\{env:\\w+}", "SECRET")
                        .replace(":9000", ":" + port));
        startShop();
    }

    private void startShop() throws IOException {
        var builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        SHOP.resolve("target/classes") + ":" + SHOP.resolve("target/lib/*"),
                        "tallygate.example.ExampleShop",
                        "--server.port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        var database = gateway.database().settings();
        builder.environment()
                .putAll(Map.of(
                        "DB_URL",
                        database.url(),
                        "DB_USER",
                        database.username(),
                        "DB_PASSWORD",
                        database.password(),
                        "TALLYGATE_SECRET",
                        SteppedGateway.SECRET));
        shop = builder.start();
        await().atMost(START_MAX)
                .failFast(() ->
                        assertThat(shop.isAlive()).as(Files.readString(log)).isTrue())
                .ignoreException(java.net.ConnectException.class)
                .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    }

    @AfterAll
    void stop() throws Exception {
        shop.destroyForcibly().waitFor();
        gateway.close();
    }

    private long paid(String order) throws Exception {
        return gateway.number("SELECT paid_minor FROM orders WHERE order_no = '" + order + "'");
    }

    private void addOrder(String order) throws Exception {
        gateway.execute("INSERT INTO orders (order_no, currency) VALUES ('" + order + "', 'USD')");
    }

    private void failAfter(String change) throws Exception {
        gateway.execute("CREATE TRIGGER fault AFTER " + change + " FOR EACH ROW SIGNAL SQLSTATE '45000'");
    }

    @Test
    void booksOnceThroughAnExceptionAndAResend() throws Exception {
        addOrder("A");
        failAfter("UPDATE ON orders");
        gateway.stripe("stripe", gateway.payment("A", 1000));
        gateway.runUntilIdle();
        assertThat(paid("A")).isZero();

        gateway.execute("DROP TRIGGER fault");
        gateway.advance(Duration.ofSeconds(6));
        assertThat(paid("A")).isEqualTo(1000);

        // As after a response that was lost.
        gateway.execute("UPDATE async_task SET status = 0, next_retry_time = UTC_TIMESTAMP(3) WHERE biz_id = 'A'");
        gateway.runUntilIdle();
        assertThat(gateway.column("SELECT CONCAT(status, ' ', attempts) FROM async_task WHERE biz_id = 'A'"))
                .containsExactly("2 3");
        assertThat(paid("A")).isEqualTo(1000);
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

    @Test
    void booksOnceAfterAKillBetweenTheKeyAndTheBooking() throws Exception {
        addOrder("C");
        try (Connection other = gateway.database().connect();
                Statement lock = other.createStatement();
                var thread = Executors.newSingleThreadExecutor()) {
            other.setAutoCommit(false);
            lock.execute("SELECT * FROM orders WHERE order_no = 'C' FOR UPDATE");
            gateway.stripe("stripe", gateway.payment("C", 900));
            var delivery = thread.submit(gateway::runUntilIdle);
            await().atMost(START_MAX).until(() -> {
                try (var waiting = lock.executeQuery(
                        "SELECT 1 FROM information_schema.processlist WHERE info LIKE 'UPDATE orders%'")) {
                    return waiting.next();
                }
            });
            shop.destroyForcibly().waitFor();
            other.rollback();
            delivery.get();
        }
        startShop();
        gateway.advance(Duration.ofSeconds(30));

        assertThat(paid("C")).isEqualTo(900);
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

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh"})
    void theManualsSnippetsComeFromTheShop(String language) {
        String sources = Repository.files(".java", "schema.sql").stream()
                .filter(file -> file.startsWith("callback-handlers/example-shop"))
                .map(Repository::text)
                .collect(Collectors.joining());
        List<String> snippets = Pattern.compile("(?s)<!-- example-shop -->\n```\\w+\n(.*?)```")
                .matcher(Repository.text(Path.of("docs", language, "java.md")))
                .results()
                .map(block -> block.group(1))
                .toList();

        assertThat(snippets)
                .hasSize(3)
                .allSatisfy(snippet -> assertThat(sources).contains(snippet));
    }
}
