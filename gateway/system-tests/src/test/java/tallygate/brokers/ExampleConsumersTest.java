package tallygate.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.blackbox.DatabaseGate;
import tallygate.callback.participant.Guard;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.task.TaskStatus;
import tallygate.project.InstalledPrograms;
import tallygate.project.Repository;

/** Runs the manual's consumers unchanged behind a gateway, while their database goes away and returns. */
@Tag("full")
class ExampleConsumersTest {
    private static final Path EXAMPLES = Repository.path("docs/examples");
    private static final Path NODE_MODULES = Path.of("target/consumer-node").toAbsolutePath();

    /** What the examples leave to their user. The order A-FLAKY fails once. */
    private static final String PHP = """
        require 'PhpAmqpLib/autoload.php';
        $channel = (new PhpAmqpLib\\Connection\\AMQPStreamConnection('127.0.0.1', $argv[2], 'guest', 'guest'))->channel();
        $redis = new Redis();
        $redis->connect('127.0.0.1', (int) $argv[3]);
        if (str_contains($argv[1], '0.9.0')) { $db = new PDO(getenv('DB_DSN'), getenv('DB_USER'), getenv('DB_PASSWORD')); }
        function apply_once($db, $key, $event) {
            static $failures = 0;
            if ($event['bizId'] === 'A-FLAKY' && $failures++ === 0) { throw new RuntimeException('not now'); }
            $db->prepare('REPLACE INTO booked VALUES (?)')->execute([$key]);
            return 'done';
        }
        function freeze($db, $input) { return ['frozen' => $db->exec('INSERT INTO booked VALUES (UUID())')]; }
        require $argv[1];
        """;

    private static final String NODE = """
        const pool = require('mysql2/promise').createPool(process.env.DB_URL);
        require('amqplib').connect('amqp://127.0.0.1:' + process.argv[2]).then((link) => link.createChannel()).then((channel) =>
          require(process.argv[1])(channel, pool, async (db) => { await db.query('INSERT INTO booked VALUES (UUID())'); }));
        """;

    private static RabbitServer rabbit;
    private static RedisServer redis;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private SteppedGateway gateway;
    private DatabaseGate gate;
    private Process consumer;

    @TempDir
    Path folder;

    @BeforeAll
    static void startBrokers(@TempDir Path home) throws IOException {
        InstalledPrograms.assumePhpWithMySql();
        assumeTrue(
                InstalledPrograms.succeeds("php", "-r", "require 'PhpAmqpLib/autoload.php'; new Redis();"),
                "php-amqplib or php-redis is not installed");
        redis = RedisServer.start(home).orElseGet(() -> abort("Redis is not installed"));
        rabbit = RabbitServer.start(home).orElseGet(() -> abort("RabbitMQ is not installed"));
    }

    @AfterAll
    static void stopBrokers() {
        Optional.ofNullable(rabbit).ifPresent(RabbitServer::close);
        Optional.ofNullable(redis).ifPresent(RedisServer::close);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    static List<String> examples() throws IOException {
        try (Stream<Path> files = Files.list(EXAMPLES)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains("-consumer."))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void survivesARestartOfItsDatabase(String example) throws Exception {
        start(EXAMPLES.resolve(example), "A-1");
        until(Duration.ofMillis(10), this::isAllDone);

        gate.be(DatabaseGate.State.CLOSED);
        gateway.stripe("shop", gateway.payment("A-2", 100));
        // More failures than a step has retries.
        until(
                Duration.ofSeconds(1),
                () -> gateway.number("SELECT COUNT(*) FROM saga_note WHERE kind = 'result' AND outcome = 'unknown'")
                                + gateway.number("SELECT COUNT(*) FROM task_attempt WHERE error LIKE '%SQLSTATE%'")
                        >= 3);
        gate.be(DatabaseGate.State.OPEN);
        until(Duration.ofSeconds(1), this::isAllDone);

        assertThat(gateway.number("SELECT COUNT(*) FROM booked")).isEqualTo(2);
    }

    private boolean isAllDone() throws SQLException {
        return gateway.number("SELECT COUNT(*) FROM async_task WHERE status <> " + TaskStatus.SUCCESS.code())
                        + gateway.number(
                                "SELECT COUNT(*) FROM saga_instance WHERE status <> " + SagaStatus.COMPLETED.code())
                == 0;
    }

    private void until(Duration step, Callable<Boolean> condition) {
        await().pollInSameThread().atMost(Duration.ofSeconds(40)).until(() -> {
            assertThat(consumer.isAlive())
                    .as(Files.readString(folder.resolve("consumer.log")))
                    .isTrue();
            gateway.step(step);
            return condition.call();
        });
    }

    /** The first payment comes before the consumer, whose queue then exists. */
    private void start(Path example, String firstOrder) throws Exception {
        String name = example.getFileName().toString();
        String handler = switch (name.substring(0, name.indexOf('-'))) {
            case "rabbitmq" ->
                "kind: amqp, url: \"" + rabbit.uri() + "\", queue: warehouse, retry-delay: 100ms, result-wait: 0s";
            case "redis" -> "kind: redis, url: \"" + redis.uri() + "\", queue: coupons, result-wait: 0s";
            default -> "kind: saga, saga: checkout";
        };
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes: { orders: { handler: { %s }, retry: { schedule: [1s, 1s, 1s, 1s, 1s, 1s, 1s, 1s, 1s, 1s] } } }
            sagas:
              participants: { stock: { kind: amqp, broker: "%s", queue: stock, result-within: 10m } }
              definitions:
                checkout: { steps: [{ name: stock, participant: stock, action: freeze, compensation: unfreeze, retry: [1s] }] }
            """.formatted(handler, rabbit.uri()));
        opened.push(gateway);
        gateway.execute(Guard.TABLE);
        gateway.execute("CREATE TABLE booked (id VARCHAR(128) PRIMARY KEY)");
        gateway.stripe("shop", gateway.payment(firstOrder, 100));
        gateway.runUntilIdle();
        gate = new DatabaseGate(gateway.database().port(), DatabaseGate.State.OPEN);
        opened.push(gate);
        consumer = launch(example);
        opened.push(() -> consumer.destroyForcibly().waitFor());
    }

    private Process launch(Path example) throws IOException {
        boolean isPhp = example.toString().endsWith(".php");
        assumeTrue(
                isPhp
                        || InstalledPrograms.succeeds(
                                "npm",
                                "install",
                                "--silent",
                                "--no-audit",
                                "--prefix",
                                NODE_MODULES.toString(),
                                "mysql2@3",
                                "amqplib@0.10"),
                "mysql2 and amqplib could not be installed");
        var command = isPhp ? new ProcessBuilder("php", "-r", PHP) : new ProcessBuilder("node", "-e", NODE);
        command.command()
                .addAll(List.of(
                        example.toString(),
                        Integer.toString(rabbit.uri().getPort()),
                        Integer.toString(redis.uri().getPort())));
        var settings = gateway.database().settings();
        String schema = settings.url().replaceFirst(".*/", "");
        command.environment()
                .putAll(Map.of(
                        "NODE_PATH",
                        NODE_MODULES.resolve("node_modules").toString(),
                        "DB_URL",
                        "mysql://%s:%s@127.0.0.1:%d/%s"
                                .formatted(settings.username(), settings.password(), gate.port(), schema),
                        "DB_DSN",
                        "mysql:host=127.0.0.1;port=" + gate.port() + ";dbname=" + schema,
                        "DB_USER",
                        settings.username(),
                        "DB_PASSWORD",
                        settings.password()));
        return command.redirectErrorStream(true)
                .redirectOutput(folder.resolve("consumer.log").toFile())
                .start();
    }
}
