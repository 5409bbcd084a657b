package tallygate.gateway.stepped;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import tallygate.config.text.Decoding;
import tallygate.gateway.json.PlainJson;

/** An HTTP server that stands in for receivers, saga participants and providers' APIs. It records every call. */
public final class StubReceiver implements AutoCloseable {
    public record Reply(int status, Map<String, String> headers, String body) {
        /** Closes the connection after reading the request, which is an unknown outcome. */
        public static final Reply DROP = of(-1);

        public static Reply of(int status) {
            return new Reply(status, Map.of(), "");
        }

        public static Reply gbk(String body) {
            return new Reply(200, Map.of("Content-Type", "text/plain;charset=GBK"), body);
        }

        public static Reply json(String body) {
            return new Reply(200, Map.of("Content-Type", "application/json"), body);
        }
    }

    /** @param target the path and query */
    public record Request(String method, String target, Headers headers, String body) {
        public String key() {
            return String.valueOf(headers.getFirst("Idempotency-Key"));
        }

        public JsonNode json() {
            try {
                return PlainJson.MAPPER.readTree(body);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private record Call(Request request, Reply reply) {}

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final Map<String, Function<Request, Reply>> rules = new ConcurrentHashMap<>();
    private final AtomicInteger held = new AtomicInteger();
    private final Semaphore releases = new Semaphore(0);
    private boolean isHolding;

    public StubReceiver() throws IOException {
        this(0);
    }

    public StubReceiver(int port) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 512);
        respond("/", 200);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public void respond(String pathPrefix, int status) {
        respond(pathPrefix, _ -> Reply.of(status));
    }

    /** The longest matching prefix wins. */
    public void respond(String pathPrefix, Function<Request, Reply> rule) {
        rules.put(pathPrefix, rule);
    }

    /**
     * Records calls, but responds to none until {@link #release}. Each counts as one piece of the gateway's active
     * work.
     */
    public synchronized void hold() {
        isHolding = true;
    }

    public synchronized void release() {
        isHolding = false;
        releases.release(held.getAndSet(0));
    }

    int heldCalls() {
        return held.get();
    }

    public List<Request> requests(String pathPrefix) {
        return calls.stream()
                .map(Call::request)
                .filter(request -> request.target().startsWith(pathPrefix))
                .toList();
    }

    /**
     * The balances of a shop that follows the manual: it adds each delta to the named order, once per idempotency key.
     * A dropped call is booked too. Orders at zero are left out.
     */
    public Map<String, Long> orders(String pathPrefix) {
        return orders(request -> request.target().startsWith(pathPrefix));
    }

    public Map<String, Long> orders(Predicate<Request> isOfShop) {
        Map<String, Long> orders = new HashMap<>();
        Set<String> keys = new HashSet<>();
        for (Call call : calls) {
            if (isOfShop.test(call.request()) && call.reply().status() < 300) {
                JsonNode envelope = call.request().json();
                String order = envelope.path("bizId").asText();
                if (!order.isEmpty() && keys.add(call.request().key())) {
                    orders.merge(order, envelope.at("/effect/deltaMinor").asLong(), Long::sum);
                }
            }
        }
        orders.values().removeIf(net -> net == 0);
        return orders;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var request = new Request(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    exchange.getRequestHeaders(),
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            Reply reply = rules.entrySet().stream()
                    .filter(rule -> request.target().startsWith(rule.getKey()))
                    .max(Map.Entry.comparingByKey())
                    .orElseThrow()
                    .getValue()
                    .apply(request);
            calls.add(new Call(request, reply));
            if (joinHeld()) {
                releases.acquireUninterruptibly();
            }
            if (!reply.equals(Reply.DROP)) {
                byte[] body =
                        reply.body().getBytes(Decoding.charsetOf(reply.headers().getOrDefault("Content-Type", "")));
                reply.headers().forEach(exchange.getResponseHeaders()::set);
                exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private synchronized boolean joinHeld() {
        if (isHolding) {
            held.incrementAndGet();
        }
        return isHolding;
    }

    @Override
    public void close() {
        release();
        server.stop(0);
        threads.close();
    }
}
