package tallygate.callback.handler;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.JedisURIHelper;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.ServerAddress;

/**
 * Pushes a route's messages to a Redis list, in batches. One background loop moves the messages that consumers have
 * delayed back to that list when they are due. If the route awaits results, another loop passes them to the sink.
 */
final class RedisQueue implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RedisQueue.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final double POP_SECONDS = 1;
    private static final int MOVE_BATCH_SIZE = 200;
    private static final int PUSH_BATCH_SIZE = 128;
    private static final int DEFAULT_PORT = 6379;

    /** Moves due messages atomically, using the Redis server's clock. */
    private static final String MOVE_DUE = """
        local now = redis.call('TIME')[1]
        local due = redis.call('ZRANGEBYSCORE', KEYS[1], '-inf', now, 'LIMIT', 0, ARGV[1])
        for _, message in ipairs(due) do
          redis.call('ZREM', KEYS[1], message)
          redis.call('LPUSH', KEYS[2], message)
        end
        return #due
        """;

    /** Removes the settled results in ARGV from the processing list, and moves the next ones there. */
    private static final byte[] NEXT_RESULTS = bytes("""
        for _, result in ipairs(ARGV) do redis.call('LREM', KEYS[2], -1, result) end
        local taken = {}
        while #taken < %d do
          local result = redis.call('LMOVE', KEYS[1], KEYS[2], 'RIGHT', 'LEFT')
          if not result then break end
          taken[#taken + 1] = result
        end
        return taken
        """.formatted(ResultSink.BATCH_MAX));

    private record Push(byte[] message, CompletableFuture<Boolean> done) {}

    /** Bounded by the route's concurrency. */
    private final BlockingQueue<Push> unpushed = new LinkedBlockingQueue<>();

    private final AtomicBoolean isPushing = new AtomicBoolean();
    private final RedisConfig config;
    private final ResultSink results;
    private final RedisClient client;
    private final List<Thread> loops;
    private volatile boolean isClosed;

    private volatile boolean canReadResults;
    private byte @Nullable [] oldestMessage;

    RedisQueue(RedisConfig config, ResultSink results) {
        this.config = config;
        this.results = results;
        this.client = client(config);
        var delayThread = Thread.ofVirtual().name("redis-delay").unstarted(() -> loop(this::moveDue));
        var listener = Thread.ofVirtual().name("redis-results").unstarted(() -> loop(this::takeResults));
        this.loops =
                config.doneWhen() instanceof DoneWhen.Result ? List.of(delayThread, listener) : List.of(delayThread);
        loops.forEach(Thread::start);
    }

    static RedisClient client(RedisConfig config) {
        int millis = (int) config.timeout().toMillis();
        ServerAddress address = ServerAddress.of(config.server());
        var settings = DefaultJedisClientConfig.builder()
                .connectionTimeoutMillis(millis)
                .socketTimeoutMillis(millis)
                .blockingSocketTimeoutMillis(millis + 5_000)
                .user(JedisURIHelper.getUser(address.parsed()))
                .password(JedisURIHelper.getPassword(address.parsed()))
                .database(JedisURIHelper.getDBIndex(config.server()));
        if ("rediss".equals(config.server().getScheme())) {
            settings.sslOptions(SslOptions.defaults());
        }
        HostAndPort server = new HostAndPort(address.host(), address.portOr(DEFAULT_PORT));
        return RedisClient.builder()
                .hostAndPort(server)
                .clientConfig(settings.build())
                .build();
    }

    private interface LoopBody {
        void run() throws InterruptedException;
    }

    private void loop(LoopBody round) {
        // A full Redis still serves the loop that only reads.
        boolean isUnavailable = false;
        while (!isClosed) {
            try {
                round.run();
                isUnavailable = false;
            } catch (InterruptedException _) {
                return;
            } catch (RuntimeException e) {
                discardConnections();
                if (!isClosed && !isUnavailable) {
                    isUnavailable = true;
                    log.warn("queue={} Redis is unavailable; retrying every second: {}", config.queue(), reason(e));
                }
                try {
                    Thread.sleep(PAUSE);
                } catch (InterruptedException _) {
                    return;
                }
            }
        }
    }

    private void moveDue() throws InterruptedException {
        Object moved = client.eval(
                MOVE_DUE, List.of(config.delaySet(), config.queue()), List.of(Integer.toString(MOVE_BATCH_SIZE)));
        if (!(moved instanceof Long count) || count < MOVE_BATCH_SIZE) {
            Thread.sleep(PAUSE);
        }
    }

    /** A result stays in the processing list until it is stored, so a crash loses none. */
    private void takeResults() throws InterruptedException {
        if (results.isPaused()) {
            Thread.sleep(PAUSE);
            return;
        }
        List<byte[]> lists = List.of(bytes(config.resultList()), bytes(config.processingList()));
        byte[] first =
                client.blmove(lists.getFirst(), lists.getLast(), ListDirection.RIGHT, ListDirection.LEFT, POP_SECONDS);
        if (first == null) {
            // The list is idle, so pick up what a crashed node left unsettled.
            for (long left = client.llen(config.processingList()); left > 0; left--) {
                requeueUnsettledResult();
            }
            return;
        }
        List<byte[]> batch = List.of(first);
        while (!batch.isEmpty()) {
            BitSet again = results.acceptAll(batch);
            if (!again.isEmpty()) {
                Thread.sleep(PAUSE);
            }
            List<byte[]> settled = IntStream.range(0, batch.size())
                    .filter(i -> !again.get(i))
                    .mapToObj(batch::get)
                    .toList();
            batch = client.eval(NEXT_RESULTS, lists, settled) instanceof List<?> next
                    ? next.stream().map(byte[].class::cast).toList()
                    : List.of();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Messages that come during one push share the next command, and its failure. */
    void push(byte[] message) throws InterruptedException {
        var push = new Push(message, new CompletableFuture<>());
        unpushed.add(push);
        startPushing();
        try {
            push.done().get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (InterruptedException e) {
            unpushed.remove(push);
            throw e;
        }
    }

    /** On a thread of its own, since interrupting an attempt would close the connection under the others. */
    private void startPushing() {
        if (!unpushed.isEmpty() && isPushing.compareAndSet(false, true)) {
            Thread.ofVirtual().name("redis-push").start(() -> {
                List<Push> batch = new ArrayList<>();
                try {
                    unpushed.drainTo(batch, PUSH_BATCH_SIZE);
                    if (!batch.isEmpty()) {
                        pushAll(batch.stream().map(Push::message).toArray(byte[][]::new));
                    }
                    batch.forEach(push -> push.done().complete(true));
                } catch (RuntimeException e) {
                    batch.forEach(push -> push.done().completeExceptionally(e));
                } finally {
                    isPushing.set(false);
                    startPushing();
                }
            });
        }
    }

    private void pushAll(byte[][] messages) {
        try {
            if (config.doneWhen() instanceof DoneWhen.Result && !canReadResults) {
                // Fails on a server whose results we could never read, before a consumer gets the task.
                requeueUnsettledResult();
                canReadResults = true;
            }
            client.lpush(bytes(config.queue()), messages);
        } catch (JedisException e) {
            discardConnections();
            throw e;
        }
    }

    /** Safe at any time: settling a result twice changes nothing. */
    private void requeueUnsettledResult() {
        client.lmove(config.processingList(), config.resultList(), ListDirection.RIGHT, ListDirection.RIGHT);
    }

    /** After a failover, pooled connections still lead to the former primary. New ones resolve the address again. */
    private void discardConnections() {
        canReadResults = false;
        client.getPool().clear();
    }

    /** Depths by name; empty if Redis is unavailable. */
    Map<String, Double> depths() {
        var depths = new HashMap<String, Double>();
        try {
            depths.put("ready", (double) client.llen(config.queue()));
            depths.put("retrying", (double) client.zcard(config.delaySet()));
            depths.put("manual", (double) client.llen(config.manualList()));
        } catch (JedisException e) {
            log.debug("queue={} could not read the queue depth: {}", config.queue(), reason(e));
        }
        return depths;
    }

    /** Whether the message that was the oldest at the last call has left the list. Only consumers take messages. */
    synchronized boolean hasAdvanced() {
        byte[] before = oldestMessage;
        try {
            oldestMessage = client.lindex(bytes(config.queue()), -1);
        } catch (JedisException e) {
            log.debug("queue={} could not read the oldest message: {}", config.queue(), reason(e));
        }
        return before != null && !Arrays.equals(before, oldestMessage);
    }

    /** Messages of the client name addresses and commands, never values. */
    static Sentence reason(RuntimeException e) {
        String message = e.getMessage();
        if (message == null || !(e instanceof JedisException)) {
            return Sentence.verbatim(e.getClass().getSimpleName());
        }
        if (message.startsWith("CROSSSLOT") || message.startsWith("MOVED")) {
            return Sentence.of("outcome.redis-cluster", message);
        }
        return message.startsWith("ERR unknown command") && message.contains("LMOVE")
                ? Sentence.of("outcome.redis-version")
                : Sentence.verbatim(message);
    }

    @Override
    public void close() {
        isClosed = true;
        loops.forEach(Thread::interrupt);
        client.close();
    }
}
