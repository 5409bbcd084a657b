package tallygate.gateway.http;

import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.util.internal.ThreadExecutorMap;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.http.codec.TestReplies;
import tallygate.signature.RawRequest;

/**
 * A real listener on a loopback port whose clock is ticked by hand. Its handler keeps every request and answers 200 with
 * the body's length, unless the test takes the replies over.
 */
public final class TestListener implements AutoCloseable {
    static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    public final List<RawRequest> requests = new CopyOnWriteArrayList<>();
    final List<RequestHandler.Reply> waiting = new CopyOnWriteArrayList<>();
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    public final HttpListener listener;
    private final AtomicLong nanos = new AtomicLong();
    private final Set<Executor> loops = ConcurrentHashMap.newKeySet();

    private TestListener(Settings settings, RequestHandler handler) {
        listener = HttpListener.start(
                settings.config(), recording(handler), meters, Clock.fixed(NOW, ZoneOffset.UTC), this::readClock);
    }

    /** Also records the calling event loop. A loop reads the clock for every connection that it accepts. */
    private long readClock() {
        Executor loop = ThreadExecutorMap.currentExecutor();
        if (loop != null) {
            loops.add(loop);
        }
        return nanos.get();
    }

    static TestListener answering() {
        return answering(_ -> {});
    }

    public static TestListener answering(Consumer<Settings> changes) {
        return with(changes, (request, reply) -> reply.send(echo(request)));
    }

    /** The test answers: the replies are in {@link #waiting}. */
    static TestListener holding(Consumer<Settings> changes) {
        return with(changes, (_, _) -> {});
    }

    public static TestListener with(Consumer<Settings> changes, RequestHandler handler) {
        var settings = new Settings();
        changes.accept(settings);
        return new TestListener(settings, handler);
    }

    /** A bare listener with a clock that stands still. */
    static HttpListener start(Settings settings, RequestHandler handler) {
        return HttpListener.start(
                settings.config(), handler, new SimpleMeterRegistry(), Clock.fixed(NOW, ZoneOffset.UTC), () -> 0);
    }

    static HttpReply echo(RawRequest request) {
        return TestReplies.text(200, request.target() + " " + request.body().length);
    }

    private RequestHandler recording(RequestHandler handler) {
        return (request, reply) -> {
            requests.add(request);
            waiting.add(reply);
            handler.handle(request, reply);
        };
    }

    /** The listener knows the connection when this returns. */
    public RawClient connect() {
        double before = count("connections.opened");
        RawClient client = RawClient.to(listener.boundAddress());
        awaitQuickly(() -> count("connections.opened") > before);
        // A connection is counted before its deadline starts.
        awaitLoops();
        return client;
    }

    /** Sends, and returns when the listener has processed the bytes, so that any deadline they start is running. */
    public void send(RawClient client, String latin1) {
        double before = count("received.bytes");
        client.send(latin1);
        awaitQuickly(() -> count("received.bytes") >= before + latin1.length());
        // Bytes are counted before they are parsed.
        awaitLoops();
    }

    private static void awaitQuickly(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(2)).until(condition);
    }

    /** Returns when every event loop has finished the work that it had begun. */
    void awaitLoops() {
        loops.forEach(loop -> CompletableFuture.runAsync(() -> {}, loop).join());
    }

    RequestHandler.Reply waitFor(int index) {
        await().until(() -> waiting.size() > index);
        return waiting.get(index);
    }

    /** Every deadline sees the new time within the next tick. */
    public void advance(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    public double count(String name, String... tags) {
        Counter counter = meters.find("tallygate.http." + name).tags(tags).counter();
        return counter == null ? 0 : counter.count();
    }

    double gauge(String name) {
        Gauge gauge = meters.find("tallygate.http." + name).gauge();
        return gauge == null ? Double.NaN : gauge.value();
    }

    String body(int index) {
        return new String(requests.get(index).body(), StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() {
        listener.close();
    }
}
