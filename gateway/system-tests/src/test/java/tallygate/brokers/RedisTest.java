package tallygate.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import tallygate.callback.Outcome;
import tallygate.callback.ShopReason;
import tallygate.callback.handler.BrokerAccess;
import tallygate.callback.handler.DoneWhen;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.Handlers;
import tallygate.callback.handler.RedisConfig;
import tallygate.callback.handler.ResultTokens;
import tallygate.callback.outbound.ClientOptions;
import tallygate.project.TestPorts;

/** The Redis handler's outcome for each behaviour of a real Redis and its consumers. */
@Tag("slow")
class RedisTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    private static Optional<RedisServer> server = Optional.empty();

    private final List<AutoCloseable> open = new ArrayList<>();
    private final LateBook late = new LateBook();
    private String queue;
    private RedisClient shop;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = RedisServer.start(folder);
    }

    @AfterAll
    static void stop() {
        server.ifPresent(RedisServer::close);
    }

    @BeforeEach
    void needsTheServer(TestInfo test) {
        assumeTrue(server.isPresent(), "no Redis here: Debian's redis-server is not installed");
        queue = test.getTestMethod().orElseThrow().getName();
        shop = server.orElseThrow().client();
        open.add(shop);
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

        BrokerAccess refused = check(URI.create("redis://nobody:wrong-password@127.0.0.1:" + right.getPort()));
        assertThat(refused.missing()).singleElement().asString().doesNotContain("wrong-password");

        BrokerAccess away = check(URI.create("redis://127.0.0.1:" + TestPorts.next()));
        assertThat(away.missing()).isEmpty();
        assertThat(away.unchecked()).isPresent();
    }

    private BrokerAccess check(URI uri) {
        return BrokerAccess.check(new RedisConfig(uri, queue, new DoneWhen.Published(), Duration.ofSeconds(10)));
    }

    private Handler handler(DoneWhen doneWhen) {
        return handler(server.orElseThrow().uri(), doneWhen);
    }

    private Handler handler(URI uri, DoneWhen doneWhen) {
        Handler handler = Handlers.of(
                new RedisConfig(uri, queue, doneWhen, Duration.ofSeconds(10)),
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

    /** As a consumer tells it that got this message. */
    private static String result(String task, String message, String result) {
        String token = message.replaceFirst(".*\"resultToken\":\"([^\"]+)\".*", "$1");
        return "{\"taskId\":\"" + task + "\",\"resultToken\":\"" + token + "\"," + result + "}";
    }

    private static DoneWhen result(Duration longest) {
        return new DoneWhen.Result(longest, Duration.ofMinutes(10));
    }

    @Test
    void pushesATaskOntoTheList() throws Exception {
        assertThat(handler(new DoneWhen.Published()).handle(BrokerDeliveries.of(1, 1)))
                .isInstanceOf(Outcome.Done.class);
        assertThat(shop.rpop(queue)).contains("\"taskId\":\"1\"", "\"effectKey\":\"shop:paid:1\"");
    }

    @Test
    void completesATaskOnItsConsumersResult() throws Exception {
        Handler handler = handler(result(SOON));
        Thread consumer = Thread.ofVirtual().start(() -> {
            String message = shop.brpop(10, queue).get(1);
            shop.lpush(queue + ":results", result("5", message, "\"result\":\"done\""));
        });
        assertThat(handler.handle(BrokerDeliveries.of(5, 1))).isInstanceOf(Outcome.Done.class);
        consumer.join();
        await().atMost(SOON).until(() -> shop.llen(queue + ":results:taken") == 0);
    }

    @Test
    void storesALateResultAndKeepsItDuringAStoreOutage() throws Exception {
        Handler handler = handler(result(Duration.ofMillis(20)));
        assertThat(handler.handle(BrokerDeliveries.of(6, 1))).isInstanceOf(Outcome.Unknown.class);
        late.isAway = true;
        String message = shop.rpop(queue);
        shop.lpush(queue + ":results", "{\"taskId\":\"6\",\"result\":\"done\"}");
        shop.lpush(queue + ":results", result("6", message, "\"result\":\"permanent\",\"error\":\"no such order\""));
        await().atMost(SOON)
                .until(() -> shop.llen(queue + ":results:taken") == 1 && shop.llen(queue + ":results") == 0);
        late.isAway = false;
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(late.settled.get(6L))
                        .isEqualTo(new Outcome.Permanent(ShopReason.of("no such order"))));
        await().atMost(SOON)
                .until(() -> shop.llen(queue + ":results:taken") == 0 && shop.llen(queue + ":results") == 0);
    }

    @Test
    void leavesResultsUnreadWhilePaused() throws Exception {
        late.isPaused = true;
        handler(result(Duration.ofMillis(20))).handle(BrokerDeliveries.of(9, 1));
        shop.lpush(queue + ":results", result("9", shop.rpop(queue), "\"result\":\"done\""));
        late.awaitPauseChecks();
        assertThat(shop.llen(queue + ":results")).isOne();

        late.isPaused = false;
        await().atMost(SOON).until(() -> late.settled.containsKey(9L));
    }

    @Test
    void requeuesADelayedMessageWhenDue() throws Exception {
        handler(result(Duration.ofMillis(20)));
        long now = InstantSource.system().instant().getEpochSecond();
        shop.zadd(queue + ":delay", (double) (now - 5), "{\"taskId\":\"7\",\"retryCount\":1}");
        shop.zadd(queue + ":delay", (double) (now + 3600), "{\"taskId\":\"8\",\"retryCount\":1}");
        await().atMost(SOON).until(() -> shop.llen(queue) == 1);
        assertThat(shop.rpop(queue)).contains("\"7\"");
        assertThat(shop.zcard(queue + ":delay")).isEqualTo(1);
    }

    @Test
    void aThousandDueMessagesAreMovedOnceEachByTwoNodes() throws Exception {
        for (int i = 0; i < 1000; i++) {
            shop.zadd(queue + ":delay", i, "{\"taskId\":\"" + (i + 1) + "\"}");
        }
        handler(result(Duration.ofMillis(20)));
        handler(result(Duration.ofMillis(20)));
        await().atMost(SOON).until(() -> shop.zcard(queue + ":delay") == 0);
        assertThat(shop.lrange(queue, 0, -1)).hasSize(1000).doesNotHaveDuplicates();
    }

    @Test
    void pushesAgainAfterRedisLosesAMessage() throws Exception {
        Handler handler = handler(result(Duration.ofMillis(20)));
        assertThat(handler.handle(BrokerDeliveries.of(9, 1))).isInstanceOf(Outcome.Unknown.class);
        server.orElseThrow().kill();
        assertThat(handler.handle(BrokerDeliveries.of(10, 1)))
                .isInstanceOfAny(Outcome.Retry.class, Outcome.Unknown.class);
        server.orElseThrow().restart();
        shop = server.orElseThrow().client();
        open.add(shop);
        assertThat(shop.llen(queue)).isZero();
        // A pooled connection from before the crash may cost a try or two, each of them unknown.
        await().atMost(SOON).until(() -> {
            assertThat(handler.handle(BrokerDeliveries.of(9, 2))).isInstanceOf(Outcome.Unknown.class);
            return shop.llen(queue) > 0;
        });
        assertThat(shop.lrange(queue, 0, -1))
                .anySatisfy(message -> assertThat(message).contains("\"taskId\":\"9\""));
    }

    @Test
    void reportsAKeyOfTheWrongTypeAsAConfigurationFault() throws Exception {
        shop.set(queue, "a string");
        assertThat(handler(new DoneWhen.Published()).handle(BrokerDeliveries.of(1, 1)))
                .isInstanceOfSatisfying(
                        Outcome.Misconfigured.class,
                        fault -> assertThat(fault.error().english()).contains("WRONGTYPE"));
    }

    @Test
    void reportsNotSentWhenRedisIsUnreachable() throws Exception {
        URI nobody = URI.create("redis://127.0.0.1:" + TestPorts.next());
        assertThat(handler(nobody, new DoneWhen.Published()).handle(BrokerDeliveries.of(1, 1)))
                .isInstanceOf(Outcome.Retry.class);
    }

    @Test
    void depthsAreRead() throws Exception {
        Handler handler = handler(new DoneWhen.Published());
        handler.handle(BrokerDeliveries.of(1, 1));
        shop.zadd(queue + ":delay", 4e9, "x");
        assertThat(handler.readings())
                .containsEntry("ready", 1.0)
                .containsEntry("retrying", 1.0)
                .containsEntry("manual", 0.0);
    }

    /** The consumer's results may all go to other nodes. */
    @Test
    void aMessageThatLeavesTheListCountsAsActivityOfAConsumer() {
        for (DoneWhen doneWhen : List.of(new DoneWhen.Published(), result(SOON))) {
            Handler handler = handler(doneWhen);
            shop.del(queue);
            handler.readings();
            shop.lpush(queue, "first", "second");
            assertThat(handler.readings()).containsEntry("consumer.activity", 0.0);
            shop.lpush(queue, "third");
            assertThat(handler.readings()).containsEntry("consumer.activity", 0.0);

            shop.rpop(queue);
            shop.lpush(queue, "fourth");
            assertThat(handler.readings()).containsEntry("ready", 3.0).containsEntry("consumer.activity", 1.0);
        }
    }

    @Test
    void pushesToAClusterOnlyIfResultsCanBeRead(@TempDir Path folder) throws Exception {
        try (RedisServer cluster = RedisServer.startCluster(folder);
                RedisClient consumer = cluster.client()) {
            assertThat(handler(cluster.uri(), result(Duration.ZERO)).handle(BrokerDeliveries.of(1, 1)))
                    .isInstanceOfSatisfying(
                            Outcome.Misconfigured.class,
                            fault -> assertThat(fault.error().english()).contains("hash tag"));
            assertThat(consumer.llen(queue)).isZero();

            queue = "{orders}";
            handler(cluster.uri(), result(Duration.ZERO)).handle(BrokerDeliveries.of(2, 1));
            consumer.lpush(queue + ":results", result("2", consumer.rpop(queue), "\"result\":\"done\""));
            await().atMost(SOON).until(() -> late.settled.containsKey(2L));
        }
    }

    @Test
    void dropsConnectionsToAPrimaryThatBecameAReplica(@TempDir Path folder) throws Exception {
        try (RedisServer former = RedisServer.start(folder).orElseThrow();
                var admin = new Jedis(former.uri())) {
            Handler handler = handler(former.uri(), new DoneWhen.Published());
            handler.handle(BrokerDeliveries.of(1, 1));
            admin.replicaof("127.0.0.1", server.orElseThrow().uri().getPort());
            assertThat(handler.handle(BrokerDeliveries.of(2, 1))).isInstanceOf(Outcome.Retry.class);
            await().atMost(SOON).until(() -> {
                handler.handle(BrokerDeliveries.of(2, 2));
                return !admin.clientList().matches("(?s).*cmd=(lpush|eval).*");
            });
        }
    }
}
