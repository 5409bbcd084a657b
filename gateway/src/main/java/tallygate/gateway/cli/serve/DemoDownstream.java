package tallygate.gateway.cli.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.privacy.DisplayText;

/** The demo's receiver. It listens on loopback and prints a line per delivery, except for the invented history. */
final class DemoDownstream implements AutoCloseable {

    private static final int BODY_BYTES_MAX = 1 << 20;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private final PrintWriter out;
    private final Set<String> refusedOrders = ConcurrentHashMap.newKeySet();

    DemoDownstream(PrintWriter out) throws IOException {
        this.out = out;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 128);
        server.setExecutor(threads);
        server.createContext("/payment-events", this::handle);

        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX);
            JsonNode event = PlainJson.MAPPER.readTree(body);
            String order = event.path("bizId").asText();
            if (event.has("effect") && order.isEmpty()) {
                // The effect comes again once its order is known; printing it now would look like a double booking.
                exchange.sendResponseHeaders(425, -1);
                return;
            }
            if (order.startsWith(DemoStripe.ORDER_PREFIX)) {
                // A few orders fail once, so that the console has retries to show.
                exchange.sendResponseHeaders(order.matches(".*[05]0") && refusedOrders.add(order) ? 503 : 204, -1);
                return;
            }
            String line = "%s order=%s effect=%s deltaMinor=%d %s"
                    .formatted(
                            event.path("eventType").asText(),
                            event.path("bizId").asText("-"),
                            event.at("/effect/kind").asText("none"),
                            event.at("/effect/deltaMinor").asLong(),
                            event.path("currency").asText(""));
            out.println("[demo receiver] " + DisplayText.text(line));
            out.flush();
            exchange.sendResponseHeaders(204, -1);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
    }
}
