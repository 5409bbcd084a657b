package tallygate.gateway.cli.drill;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The drill's receiver. It applies each idempotency key once and can be stopped or slowed down. */
final class DrillReceiver implements AutoCloseable {
    /** Longer than any call's timeout. */
    private static final long HANG_SECONDS = 60;

    private static final long SLOW_SECONDS = 2;

    enum Behavior {
        NORMAL,
        SLOW,
        /** Accepts the call and never responds, so callers time out. */
        HANG
    }

    private final int port;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    /** Calls by idempotency key; a key in it is an effect that was applied. */
    private final Map<String, Integer> calls = new ConcurrentHashMap<>();

    private volatile Behavior behavior = Behavior.NORMAL;
    private @Nullable HttpServer server;

    DrillReceiver(int port) {
        this.port = port;
    }

    int port() {
        return port;
    }

    void start() throws IOException {
        HttpServer fresh = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 128);
        fresh.setExecutor(threads);
        fresh.createContext("/", this::handle);
        fresh.start();
        server = fresh;
    }

    void stop() {
        HttpServer now = server;
        if (now != null) {
            now.stop(0);
            server = null;
        }
    }

    void setBehavior(Behavior next) {
        behavior = next;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            String key = String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            Behavior now = behavior;
            if (now == Behavior.HANG) {
                TimeUnit.SECONDS.sleep(HANG_SECONDS);
                return;
            }
            calls.merge(key, 1, Integer::sum);
            if (now == Behavior.SLOW) {
                TimeUnit.SECONDS.sleep(SLOW_SECONDS);
            }
            exchange.sendResponseHeaders(204, -1);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** The number of distinct idempotency keys, each of which is one effect. */
    int effects() {
        return calls.size();
    }

    int calls() {
        return calls.values().stream().mapToInt(Integer::intValue).sum();
    }

    @Override
    public void close() {
        stop();
        threads.shutdownNow();
    }
}
