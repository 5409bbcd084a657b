package tallygate.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DeliverCallback;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.GetResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Outcome;
import tallygate.callback.ShopReason;
import tallygate.callback.handler.AmqpConfig;
import tallygate.callback.handler.BrokerAccess;
import tallygate.callback.handler.DoneWhen;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.Handlers;
import tallygate.callback.handler.ResultTokens;
import tallygate.callback.outbound.ClientOptions;
import tallygate.project.TestPorts;

/** The AMQP handler's outcome for each behaviour of a real RabbitMQ and its consumers. */
@Tag("slow")
class RabbitMqTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    private static Optional<RabbitServer> server = Optional.empty();

    private final List<AutoCloseable> open = new ArrayList<>();
    private final LateBook late = new LateBook();
    private String queue;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = RabbitServer.start(folder);
    }

    @AfterAll
    static void stop() {
        server.ifPresent(RabbitServer::close);
    }

    @BeforeEach
    void needsTheServer(TestInfo test) {
        assumeTrue(server.isPresent(), "no RabbitMQ here: Debian's rabbitmq-server is not installed");
        queue = test.getTestMethod().orElseThrow().getName();
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    @Test
    void aCheckTellsAWrongPasswordFromABrokerThatIsAway() {
        URI right = server.orElseThrow().uri();
        assertThat(check(right)).isEqualTo(new BrokerAccess(List.of(), Optional.empty()));

        BrokerAccess refused = check(URI.create("amqp://nobody:wrong-password@127.0.0.1:" + right.getPort()));
        assertThat(refused.missing()).singleElement().asString().doesNotContain("wrong-password");

        BrokerAccess away = check(URI.create("amqp://127.0.0.1:" + TestPorts.next()));
        assertThat(away.missing()).isEmpty();
        assertThat(away.unchecked()).isPresent();
    }

    private BrokerAccess check(URI uri) {
        return BrokerAccess.check(new AmqpConfig(
                uri,
                Optional.empty(),
                new AmqpConfig.Queues("x", queue, Duration.ofSeconds(1), true, Optional.empty()),
                new DoneWhen.Published(),
                Duration.ofSeconds(5)));
    }

    private Handler handler(DoneWhen doneWhen) {
        return handler(server.orElseThrow().uri(), doneWhen, true);
    }

    private Handler handler(URI uri, DoneWhen doneWhen, boolean isDeclared) {
        var queues = new AmqpConfig.Queues("x." + queue, queue, Duration.ofMillis(300), isDeclared, Optional.empty());
        var config = new AmqpConfig(
                uri, Optional.of(server.orElseThrow().management()), queues, doneWhen, Duration.ofSeconds(5));
        Handler handler = Handlers.of(
                config,
                new HandlerTools(
                        InstantSource.system(),
                        System::nanoTime,
                        new Random(1),
                        late,
                        new ResultTokens(() -> new byte[32]),
                        1,
                        ClientOptions.DEFAULT));
        open.add(handler);
        return handler;
    }

    private static DoneWhen result(Duration longest) {
        return new DoneWhen.Result(longest, Duration.ofMinutes(10));
    }

    private Channel channel() throws Exception {
        Connection connection = server.orElseThrow().connect();
        open.add(connection);
        return connection.openChannel().orElseThrow();
    }

    private void consumer(Channel channel, String result) throws IOException {
        DeliverCallback work = (_, message) -> {
            ConsumerSide.tell(channel, message.getProperties(), result);
            channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
        };
        channel.basicConsume(queue, false, work, _ -> {});
    }

    private Channel emptyQueue() throws Exception {
        handler(new DoneWhen.Published()).handle(BrokerDeliveries.of(1, 1));
        Channel channel = channel();
        channel.queuePurge(queue);
        return channel;
    }

    @Test
    void aConfirmedMessageIsDurablePersistentAndCarriesItsKey() throws Exception {
        Outcome outcome = handler(new DoneWhen.Published()).handle(BrokerDeliveries.of(1, 3));
        assertThat(outcome).isInstanceOf(Outcome.Done.class);
        GetResponse message = channel().basicGet(queue, true);
        assertThat(message.getProps().getDeliveryMode()).isEqualTo(2);
        assertThat(message.getProps().getHeaders().get("Idempotency-Key")).hasToString("shop:paid:1");
        assertThat(message.getProps().getHeaders().get("tallygate-attempt")).isEqualTo(3);
        assertThat(message.getProps().getReplyTo()).isNull();
        assertThat(new String(message.getBody(), StandardCharsets.UTF_8)).contains("\"taskId\":\"1\"", "evt_1");
    }

    @Test
    void completesATaskOnItsConsumersResult() throws Exception {
        Handler handler = handler(result(SOON));
        Channel channel = emptyQueue();
        consumer(channel, "\"result\":\"done\"");
        assertThat(handler.handle(BrokerDeliveries.of(2, 1))).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void distinguishesRetryableFromPermanentConsumerFailures() throws Exception {
        Handler handler = handler(result(SOON));
        Channel channel = emptyQueue();
        consumer(channel, "\"result\":\"retry\",\"error\":\"stock is locked\",\"retryAfterSeconds\":7");
        assertThat(handler.handle(BrokerDeliveries.of(2, 1)))
                .isEqualTo(new Outcome.Retry(ShopReason.of("stock is locked"), Optional.of(Duration.ofSeconds(7))));
    }

    @Test
    void outcomeIsUnknownUntilTheResultDeadline() throws Exception {
        Outcome outcome = handler(result(Duration.ofMillis(50))).handle(BrokerDeliveries.of(1, 1));
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Unknown.class,
                        unknown -> assertThat(unknown.notBefore()).isEqualTo(Duration.ofMinutes(10)));
    }

    @Test
    void storesALateResultAndKeepsItQueuedDuringAStoreOutage() throws Exception {
        Handler handler = handler(result(Duration.ofMillis(50)));
        assertThat(handler.handle(BrokerDeliveries.of(41, 1))).isInstanceOf(Outcome.Unknown.class);
        late.isAway = true;
        Channel channel = channel();
        GetResponse message = channel.basicGet(queue, true);
        ConsumerSide.tell(channel, message.getProps(), "\"result\":\"done\"");
        ConsumerSide.tell(channel, message.getProps(), "\"result\":\"done\"");
        late.isAway = false;
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(late.settled.get(41L)).isInstanceOf(Outcome.Done.class));
        await().atMost(SOON).until(() -> channel.messageCount(queue + ".results") == 0);
    }

    /** From RabbitMQ 4.0, a quorum queue has a limit of 20 deliveries by default. */
    @Test
    void keepsAResultThroughAnOutageThatOutlastsTheQueuesDeliveryLimit() throws Exception {
        Channel channel = channel();
        String results = queue + ".results";
        channel.queueDeclare(results, true, false, false, Map.of("x-queue-type", "quorum", "x-delivery-limit", 1));
        channel.queueDeclare(queue, true, false, false, Map.of());
        channel.exchangeDeclare("x." + queue, "direct", true);
        channel.queueBind(queue, "x." + queue, queue);
        Handler handler = handler(server.orElseThrow().uri(), result(Duration.ofMillis(50)), false);
        assertThat(handler.handle(BrokerDeliveries.of(42, 1))).isInstanceOf(Outcome.Unknown.class);
        late.isAway = true;
        ConsumerSide.tell(channel, channel.basicGet(queue, true).getProps(), "\"result\":\"done\"");
        await().atMost(SOON).until(() -> late.refusals.get() > 2);
        late.isAway = false;
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(late.settled.get(42L)).isInstanceOf(Outcome.Done.class));
    }

    @Test
    void leavesResultsUnreadWhilePaused() throws Exception {
        late.isPaused = true;
        handler(result(Duration.ofMillis(50))).handle(BrokerDeliveries.of(42, 1));
        Channel channel = channel();
        ConsumerSide.tell(channel, channel.basicGet(queue, true).getProps(), "\"result\":\"done\"");
        late.awaitPauseChecks();
        assertThat(channel.consumerCount(queue + ".results")).isZero();
        assertThat(late.settled).isEmpty();

        late.isPaused = false;
        await().atMost(SOON).until(() -> late.settled.containsKey(42L));
    }

    @Test
    void dropsAndCountsMalformedResults() throws Exception {
        Handler handler = handler(result(Duration.ofMillis(50)));
        handler.handle(BrokerDeliveries.of(1, 1));
        Channel channel = channel();
        AMQP.BasicProperties first = channel.basicGet(queue, true).getProps();
        for (String bad :
                List.of("", "[]", "{\"taskId\":\"x\"}", "{\"taskId\":\"5\",\"result\":\"maybe\"}", "\u0000")) {
            ConsumerSide.say(channel, queue + ".results", bad);
        }
        ConsumerSide.say(channel, queue + ".results", "{\"taskId\":\"77\",\"result\":\"done\"}");
        ConsumerSide.tell(channel, first, "\"result\":\"done\"");
        await().atMost(SOON).until(() -> late.settled.containsKey(1L));
        assertThat(late.settled).as("without its token").containsOnlyKeys(1L);
        assertThat(handler.readings().get("unreadable.results")).isEqualTo(5);
    }

    @Test
    void redeliversARejectedMessageAfterTheDelay() throws Exception {
        handler(new DoneWhen.Published()).handle(BrokerDeliveries.of(1, 1));
        Channel channel = channel();
        List<Delivery> seen = new CopyOnWriteArrayList<>();
        DeliverCallback reject = (_, message) -> {
            seen.add(message);
            if (seen.size() < 3) {
                channel.basicReject(message.getEnvelope().getDeliveryTag(), false);
            } else {
                channel.basicPublish("", queue + ".manual", message.getProperties(), message.getBody());
                channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
            }
        };
        channel.basicConsume(queue, false, reject, _ -> {});
        await().atMost(SOON).until(() -> seen.size() == 3);
        assertThat(ConsumerSide.rounds(seen.get(2))).isEqualTo(2);
        await().atMost(SOON).until(() -> channel.messageCount(queue + ".manual") == 1);
        assertThat(channel.messageCount(queue + ".retry")).isZero();
    }

    @Test
    void reportsAMissingExchangeAsAConfigurationFault() throws Exception {
        Outcome outcome = handler(server.orElseThrow().uri(), new DoneWhen.Published(), false)
                .handle(BrokerDeliveries.of(1, 1));
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Misconfigured.class,
                        fault -> assertThat(fault.error().english()).contains("no exchange 'x." + queue + "'"));
    }

    @Test
    void reportsAnUnroutableMessageAsAConfigurationFault() throws Exception {
        channel().exchangeDeclare("x." + queue, "direct", true);
        Outcome outcome = handler(server.orElseThrow().uri(), new DoneWhen.Published(), false)
                .handle(BrokerDeliveries.of(1, 1));
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Misconfigured.class,
                        fault -> assertThat(fault.error().english()).contains("NO_ROUTE"));
    }

    @Test
    void reportsAConflictingQueueDeclarationByName() throws Exception {
        channel().queueDeclare(queue, true, false, false, Map.of());
        Outcome outcome = handler(new DoneWhen.Published()).handle(BrokerDeliveries.of(1, 1));
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Misconfigured.class,
                        fault -> assertThat(fault.error().english()).contains(queue));
    }

    @Test
    void reportsAWrongPasswordWithoutRevealingIt() throws Exception {
        URI wrong = URI.create(server.orElseThrow().uri().toString().replace("guest:guest", "guest:s3cret"));
        Outcome outcome = handler(wrong, new DoneWhen.Published(), true).handle(BrokerDeliveries.of(1, 1));
        assertThat(outcome).isInstanceOf(Outcome.Misconfigured.class).asString().doesNotContain("s3cret");
    }

    @Test
    void retriesWhenTheBrokerIsUnreachable() throws Exception {
        URI nobody = URI.create("amqp://guest:guest@127.0.0.1:" + TestPorts.next() + "/%2F");
        assertThat(handler(nobody, new DoneWhen.Published(), true).handle(BrokerDeliveries.of(1, 1)))
                .isInstanceOf(Outcome.Retry.class);
    }

    @Test
    void depthsAndConsumersAreRead() throws Exception {
        Handler handler = handler(new DoneWhen.Published());
        handler.handle(BrokerDeliveries.of(1, 1));
        handler.handle(BrokerDeliveries.of(2, 1));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(handler.readings())
                        .containsEntry("ready", 2.0)
                        .containsEntry("consumers", 0.0)
                        .containsEntry("manual", 0.0));
    }

    @Test
    void readsUnacknowledgedCountsFromTheManagementApi() throws Exception {
        Handler handler = handler(new DoneWhen.Published());
        handler.handle(BrokerDeliveries.of(1, 1));
        channel().basicConsume(queue, false, (_, _) -> {}, _ -> {});
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(handler.readings())
                        .containsEntry("unacknowledged", 1.0)
                        .containsEntry("ready", 0.0)
                        .containsEntry("consumers", 1.0));
    }

    @Test
    void reconnectsAfterABrokerCrashAndKeepsConfirmedMessages() throws Exception {
        Handler handler = handler(result(Duration.ofMillis(50)));
        assertThat(handler.handle(BrokerDeliveries.of(1, 1))).isInstanceOf(Outcome.Unknown.class);
        server.orElseThrow().kill();
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(handler.handle(BrokerDeliveries.of(2, 1))).isInstanceOf(Outcome.Retry.class));
        server.orElseThrow().restart();
        consumer(channel(), "\"result\":\"done\"");
        await().atMost(SOON).until(() -> late.settled.containsKey(1L));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(handler.handle(BrokerDeliveries.of(3, 1)))
                        .isInstanceOfAny(Outcome.Done.class, Outcome.Unknown.class));
    }

    @Test
    void resumesConsumingResultsAfterTheirQueueWasDeleted() throws Exception {
        Handler handler = handler(result(Duration.ofMillis(20)));
        handler.handle(BrokerDeliveries.of(51, 1));
        Channel channel = channel();
        GetResponse message = channel.basicGet(queue, true);
        channel.queueDelete(queue + ".results");
        await().atMost(SOON).until(() -> {
            ConsumerSide.tell(channel, message.getProps(), "\"result\":\"done\"");
            return late.settled.containsKey(51L);
        });
    }

    @Test
    void declaresQuorumQueuesAndRestoresADeletedOne() throws Exception {
        Channel channel = channel();
        channel.queueDeclare(queue + ".manual", true, false, false, Map.of("x-queue-type", "quorum"));
        var queues = new AmqpConfig.Queues("x." + queue, queue, Duration.ofSeconds(1), true, Optional.of("quorum"));
        try (Handler handler = Handlers.of(
                new AmqpConfig(server.orElseThrow().uri(), Optional.empty(), queues, new DoneWhen.Published(), SOON),
                new HandlerTools(InstantSource.system(), System::nanoTime, new Random(1)))) {
            assertThat(handler.handle(BrokerDeliveries.of(1, 1))).isInstanceOf(Outcome.Done.class);
            channel.queueDelete(queue);
            await().atMost(SOON).until(() -> handler.handle(BrokerDeliveries.of(2, 1)) instanceof Outcome.Done);
        }
    }

    @ParameterizedTest
    @CsvSource({"memory, set_vm_memory_high_watermark, 0.00001, 0.4", "disk, set_disk_free_limit, 900000GB, 50MB"})
    void namesAResourceAlarmAndKeepsReading(String resource, String setting, String low, String usual)
            throws Exception {
        Handler handler = handler(new DoneWhen.Published());
        server.orElseThrow().control(setting, low);
        try {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(handler.handle(BrokerDeliveries.of(1, 1)))
                            .asString()
                            .contains("low on " + resource));

            assertThat(handler.handle(BrokerDeliveries.of(2, 1)))
                    .as("not published")
                    .isInstanceOf(Outcome.Retry.class);
            assertThat(handler.readings()).containsEntry("consumers", 0.0);
        } finally {
            server.orElseThrow().control(setting, usual);
        }
        await().atMost(SOON).until(() -> handler.handle(BrokerDeliveries.of(3, 1)) instanceof Outcome.Done);
    }
}
