package tallygate.oracles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.BrokerAccess;
import tallygate.callback.handler.DoneWhen;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.Handlers;
import tallygate.callback.handler.KafkaAccess;
import tallygate.callback.handler.KafkaConfig;
import tallygate.callback.handler.KafkaTopic;
import tallygate.callback.handler.LateResults;
import tallygate.callback.handler.ResultTokens;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.saga.KafkaParticipant;
import tallygate.callback.saga.Reply;
import tallygate.callback.saga.StepCall;
import tallygate.callback.saga.StepResults;
import tallygate.signature.RawRequest;

/** Tests the Kafka handler against a real broker. */
class KafkaTest {
    private static KafkaBroker broker;

    private final BlockingQueue<Long> late = new LinkedBlockingQueue<>();

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.NEVER) Path folder) throws Exception {
        broker = new KafkaBroker(folder);
        broker.create("plain", "repeating", "told", "told.results", "late", "late.results", "steps", "steps.results");
    }

    @AfterAll
    static void stop() throws Exception {
        broker.close();
    }

    private Handler handler(String topic, DoneWhen doneWhen) {
        return handler(new KafkaConfig(broker.servers(), topic, Map.of(), doneWhen, Duration.ofSeconds(10)));
    }

    private Handler handler(KafkaConfig config) {
        LateResults book = (task, _, _) -> {
            late.add(task);
            return LateResults.Settlement.APPLIED;
        };
        return Handlers.of(
                config,
                new HandlerTools(
                        InstantSource.system(),
                        System::nanoTime,
                        new Random(1),
                        book,
                        new ResultTokens(() -> new byte[32]),
                        1,
                        ClientOptions.DEFAULT));
    }

    private static DoneWhen result(Duration longest) {
        return new DoneWhen.Result(longest, Duration.ofMinutes(10));
    }

    private static Delivery delivery(long task) {
        byte[] content = "{}".getBytes(StandardCharsets.UTF_8);
        return new Delivery(
                task,
                "shop",
                "shop-stripe",
                "stripe",
                "orders",
                "payment",
                "order-7",
                "evt_" + task,
                "paid",
                "shop:paid:" + task,
                OptionalLong.of(1099),
                "USD",
                1,
                1,
                Instant.parse("2026-11-30T10:00:00Z"),
                "shop:paid:" + task,
                "",
                new RawRequest("POST", "https", "pay.example", "/callbacks/shop", List.of(), content, "192.0.2.1"),
                content,
                Optional.empty(),
                "",
                false);
    }

    private static KafkaConsumer<String, String> consumer(String topic) {
        var consumer = new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        broker.servers(),
                        "group.id",
                        "shop",
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        "false"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private static ConsumerRecord<String, String> next(KafkaConsumer<String, String> consumer) {
        for (int i = 0; i < 60; i++) {
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
                return record;
            }
        }
        throw new AssertionError("timed out after a minute");
    }

    private static String done(String task, ConsumerRecord<String, String> message) {
        String token = new String(
                message.headers().lastHeader("tallygate-result-token").value(), StandardCharsets.UTF_8);
        return "{\"taskId\":\"" + task + "\",\"resultToken\":\"" + token + "\",\"result\":\"done\"}";
    }

    private static void tell(String topic, String json) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", broker.servers()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, json)).get();
        }
    }

    @Test
    void keysRecordsByBusinessId() throws Exception {
        try (Handler handler = handler("plain", new DoneWhen.Published());
                KafkaConsumer<String, String> consumer = consumer("plain")) {
            assertThat(handler.handle(delivery(1))).isInstanceOf(Outcome.Done.class);
            ConsumerRecord<String, String> message = next(consumer);
            assertThat(message.key()).isEqualTo("order-7");
            assertThat(message.value()).contains("\"taskId\":\"1\"");
            assertThat(new String(
                            message.headers().lastHeader("Idempotency-Key").value(), StandardCharsets.UTF_8))
                    .isEqualTo("shop:paid:1");
        }
    }

    /** The client refuses an idempotent producer without retries. */
    @Test
    void theUserCanSwitchIdempotenceOff() throws Exception {
        var settings = Map.of("enable.idempotence", "false", "retries", "0");
        try (Handler handler = handler(new KafkaConfig(
                broker.servers(), "repeating", settings, new DoneWhen.Published(), Duration.ofSeconds(10)))) {
            assertThat(handler.handle(delivery(9))).isInstanceOf(Outcome.Done.class);
        }
    }

    @Test
    void completesTaskOnConsumerResult() throws Exception {
        try (Handler handler = handler("told", result(Duration.ofSeconds(60)))) {
            Thread consumer = Thread.ofPlatform().start(() -> {
                try (KafkaConsumer<String, String> shop = consumer("told")) {
                    tell("told.results", done("2", next(shop)));
                    shop.commitSync();
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                }
            });
            assertThat(handler.handle(delivery(2))).isInstanceOf(Outcome.Done.class);
            consumer.join();
        }
    }

    @Test
    void aLateResultGoesToTheStore() throws Exception {
        try (Handler handler = handler("late", result(Duration.ofMillis(20)))) {
            assertThat(handler.handle(delivery(3))).isInstanceOf(Outcome.Unknown.class);
            tell("late.results", "{\"taskId\":\"3\",\"result\":\"done\"}");
            try (KafkaConsumer<String, String> shop = consumer("late")) {
                tell("late.results", done("3", next(shop)));
            }
            assertThat(late.poll(60, TimeUnit.SECONDS)).isEqualTo(3L);
        }
    }

    @Test
    void leavesResultsUnreadWhilePaused() throws Exception {
        broker.create("paused", "paused.results");
        tell("paused.results", "waiting");
        var config = new KafkaConfig(
                broker.servers(), "paused", Map.of(), result(Duration.ofSeconds(1)), Duration.ofSeconds(10));
        BlockingQueue<String> taken = new LinkedBlockingQueue<>();
        var isPaused = new AtomicBoolean(true);
        var checks = new CountDownLatch(3);
        try (var _ = new KafkaTopic(config, result -> taken.add(new String(result, StandardCharsets.UTF_8)), () -> {
            checks.countDown();
            return isPaused.get();
        })) {
            assertThat(checks.await(60, TimeUnit.SECONDS)).isTrue();
            assertThat(taken).isEmpty();

            isPaused.set(false);
            assertThat(taken.poll(60, TimeUnit.SECONDS)).isEqualTo("waiting");
        }
    }

    @Test
    void takesOnlyResultsOfCommittedTransactions() throws Exception {
        broker.create("aborts.results");
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", broker.servers(), "transactional.id", "shop"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("aborts.results", "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("aborts.results", "committed"));
            producer.commitTransaction();
        }
        BlockingQueue<String> taken = new LinkedBlockingQueue<>();
        Map<String, String> careless = Map.of("isolation.level", "read_uncommitted");
        try (var _ = new KafkaTopic(
                new KafkaConfig(broker.servers(), "aborts", careless, result(Duration.ZERO), Duration.ofSeconds(10)),
                value -> taken.add(new String(value, StandardCharsets.UTF_8)),
                () -> false)) {
            assertThat(taken.poll(60, TimeUnit.SECONDS)).isEqualTo("committed");
        }
    }

    @Test
    void readsResultsFromBrokersThatRefuseAShortSession(@TempDir Path folder) throws Exception {
        BlockingQueue<byte[]> taken = new LinkedBlockingQueue<>();
        try (var strict = new KafkaBroker(folder, "group.min.session.timeout.ms=30000")) {
            strict.create("strict.results");
            try (var results = new KafkaTopic(
                            new KafkaConfig(
                                    strict.servers(),
                                    "strict.results",
                                    Map.of(),
                                    new DoneWhen.Published(),
                                    Duration.ofSeconds(20)),
                            _ -> true,
                            () -> false);
                    var _ = new KafkaTopic(
                            new KafkaConfig(
                                    strict.servers(),
                                    "strict",
                                    Map.of(),
                                    result(Duration.ZERO),
                                    Duration.ofSeconds(20)),
                            taken::add,
                            () -> false)) {
                assertThat(results.send("k", List.of(), new byte[] {7})).isInstanceOf(Outcome.Done.class);
                assertThat(taken.poll(60, TimeUnit.SECONDS)).containsExactly(7);
            }
        }
    }

    /** What a platform team may leave out. */
    enum Need {
        TOPIC("there is no topic NAME"),
        RESULTS("there is no topic NAME.results"),
        WRITE("the Kafka user lacks the right Write on topic NAME"),
        READ("the Kafka user lacks the right Read on topic NAME.results"),
        GROUP("the Kafka user lacks the right Read on group tallygate.NAME");

        private final String cause;

        Need(String cause) {
            this.cause = cause;
        }

        void provide(String name) throws Exception {
            switch (this) {
                case TOPIC -> broker.create(name);
                case RESULTS -> broker.create(name + ".results");
                case WRITE -> broker.allow(AclOperation.WRITE, ResourceType.TOPIC, name);
                case READ -> broker.allow(AclOperation.READ, ResourceType.TOPIC, name + ".results");
                case GROUP -> broker.allow(AclOperation.READ, ResourceType.GROUP, "tallygate." + name);
            }
        }

        /** With the right Describe, the gateway sees what it may not use. */
        KafkaConfig without(String prefix, boolean mayDescribe) throws Exception {
            String name = prefix + this + mayDescribe;
            if (mayDescribe) {
                broker.allow(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
                broker.allow(AclOperation.DESCRIBE, ResourceType.TOPIC, name + ".results");
                broker.allow(AclOperation.DESCRIBE, ResourceType.GROUP, "tallygate." + name);
            }
            for (Need other : EnumSet.complementOf(EnumSet.of(this))) {
                other.provide(name);
            }
            return guarded(name, KafkaBroker.LOGIN, result(Duration.ofMillis(200)));
        }

        String causeFor(KafkaConfig config) {
            return cause.replace("NAME", config.topic());
        }
    }

    private static KafkaConfig guarded(String topic, Map<String, String> login, DoneWhen doneWhen) {
        return new KafkaConfig(broker.guardedServers(), topic, login, doneWhen, Duration.ofSeconds(20));
    }

    /** Brokers apply new topics and rights a moment after they have confirmed them. */
    private static void eventually(ThrowingCallable assertion) throws Throwable {
        for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60); System.nanoTime() < end; Thread.sleep(100)) {
            if (catchThrowable(assertion) == null) {
                return;
            }
        }
        assertion.call();
    }

    @ParameterizedTest
    @EnumSource
    void theCheckNamesWhatIsMissing(Need need) throws Throwable {
        for (boolean mayDescribe : List.of(false, true)) {
            KafkaConfig config = need.without("check", mayDescribe);
            eventually(() -> assertThat(KafkaAccess.check(config)).satisfies(access -> {
                assertThat(access.missing()).extracting(Sentence::english).containsExactly(need.causeFor(config));
                assertThat(access.unchecked()).isEmpty();
            }));
            assertThat(KafkaAccess.check(guarded(config.topic(), KafkaBroker.LOGIN, new DoneWhen.Published()))
                            .missing())
                    .hasSize(need == Need.TOPIC || need == Need.WRITE ? 1 : 0);

            need.provide(config.topic());
            eventually(() ->
                    assertThat(KafkaAccess.check(config)).isEqualTo(new BrokerAccess(List.of(), Optional.empty())));
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.servers()))) {
            assertThat(admin.listGroups().all().get())
                    .noneMatch(group -> group.groupId().contains("check"));
        }
    }

    @Test
    void theCheckTellsAWrongPasswordFromAbsentBrokers() throws Exception {
        Map<String, String> wrong = new HashMap<>(KafkaBroker.LOGIN);
        wrong.compute("sasl.jaas.config", (_, line) -> line.replace("secret", "expired"));
        assertThat(KafkaAccess.check(guarded("t", wrong, result(Duration.ZERO))).missing())
                .extracting(Sentence::english)
                .containsExactly("the brokers rejected the credentials");

        BrokerAccess absent = KafkaAccess.check(
                new KafkaConfig("no-port", "t", Map.of(), result(Duration.ZERO), Duration.ofSeconds(1)));
        assertThat(absent.missing()).isEmpty();
        assertThat(absent.unchecked()).isPresent();
    }

    @ParameterizedTest
    @EnumSource(names = {"RESULTS", "READ", "GROUP"})
    void blamesUnreadableResultsOnTheirCause(Need need) throws Throwable {
        KafkaConfig config = need.without("run", true);
        String error = "published, but its result cannot be read: " + need.causeFor(config);
        var step = new StepCall(
                new StepCall.Request("sg1", "order", 1, "stock", "sg1:s1", "", 1, 1, "o-1"),
                "freeze",
                "",
                "{}",
                Duration.ofSeconds(1),
                Optional.empty());
        try (Handler handler = handler(config)) {
            eventually(() -> assertThat(handler.handle(delivery(6)))
                    .isInstanceOfSatisfying(Outcome.Unknown.class, unknown -> {
                        assertThat(unknown.error()).hasToString(error);
                        assertThat(unknown.notBefore()).isEqualTo(Duration.ofMinutes(10));
                    }));
        }
        try (var participant = new KafkaParticipant(
                config, (_, _, _) -> StepResults.Taken.APPLIED, new ResultTokens(() -> new byte[32]))) {
            eventually(() -> assertThat(participant.ask(step)).isInstanceOfSatisfying(Reply.Unknown.class, unknown -> {
                assertThat(unknown.error()).isEqualTo("unavailable: " + error);
                assertThat(unknown.isUnavailable()).isTrue();
            }));

            need.provide(config.topic());
            tell(config.topic() + ".results", "{}");
            eventually(() -> assertThat(participant.ask(step))
                    .isEqualTo(new Reply.Unknown(Sentence.of("saga-error.no-result", config.topic()))));
        }
    }

    @Test
    void reportsMissingTopic() throws Exception {
        try (Handler handler = handler("nowhere", new DoneWhen.Published())) {
            assertThat(handler.handle(delivery(4))).isInstanceOfAny(Outcome.Misconfigured.class, Outcome.Retry.class);
        }
    }

    @Test
    void startsWithoutAUsableBootstrapAddress() throws Exception {
        // Like a name that does not resolve, this fails in the constructors of the clients, but it needs no DNS.
        var config = new KafkaConfig("no-port", "t", Map.of(), result(Duration.ZERO), Duration.ofSeconds(1));
        try (Handler handler =
                Handlers.of(config, new HandlerTools(InstantSource.system(), System::nanoTime, new Random(1)))) {
            assertThat(handler.handle(delivery(5))).isInstanceOf(Outcome.Misconfigured.class);
        }
    }

    @Test
    void losesNoResultToATombstoneAStoreOutageOrAnException() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.servers());
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("split.results", 2, (short) 1)))
                    .all()
                    .get();
            for (int partition = 0; partition < 2; partition++) {
                producer.send(new ProducerRecord<>("split.results", partition, "k", null))
                        .get();
                producer.send(new ProducerRecord<>("split.results", partition, "k", "p" + partition))
                        .get();
            }
        }
        var calls = new AtomicInteger();
        BlockingQueue<String> settled = new LinkedBlockingQueue<>();
        Predicate<byte[]> store = value -> switch (calls.incrementAndGet()) {
            case 1 -> throw new IllegalStateException("injected");
            case 2 -> false;
            default -> value.length == 0 || settled.add(new String(value, StandardCharsets.UTF_8));
        };
        try (var _ = new KafkaTopic(
                new KafkaConfig(broker.servers(), "split", Map.of(), result(Duration.ZERO), Duration.ofSeconds(10)),
                store,
                () -> false)) {
            assertThat(Arrays.asList(settled.poll(60, TimeUnit.SECONDS), settled.poll(60, TimeUnit.SECONDS)))
                    .containsExactlyInAnyOrder("p0", "p1");
        }
    }

    @Test
    void sendsASagaStepAndTakesOnlyTheResultWithItsToken() throws Exception {
        BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
        StepResults store = (_, _, reply) -> {
            replies.add(reply);
            return StepResults.Taken.APPLIED;
        };
        var config =
                new KafkaConfig(broker.servers(), "steps", Map.of(), result(Duration.ZERO), Duration.ofSeconds(20));
        var request = new StepCall.Request("sg1", "order", 1, "stock", "sg1:s1", "", 1, 1, "o-1");
        try (var participant = new KafkaParticipant(config, store, new ResultTokens(() -> new byte[32]));
                var shop = consumer("steps")) {
            assertThat(participant.send(
                            new StepCall(request, "freeze", "", "{}", Duration.ofSeconds(1), Optional.empty())))
                    .isEqualTo(new Reply.Accepted("queue:steps", Duration.ofMinutes(10)));
            ConsumerRecord<String, String> step = next(shop);
            assertThat(step.key()).isEqualTo("sg1");
            assertThat(step.value()).contains("\"operation\":\"freeze\"");
            tell("steps.results", "{\"requestId\":\"sg1:s1\",\"result\":\"failed\"}");
            tell("steps.results", done("sg1:s1", step).replace("taskId", "requestId"));
            assertThat(replies.poll(60, TimeUnit.SECONDS)).isEqualTo(new Reply.Done("{}"));
        }
    }
}
