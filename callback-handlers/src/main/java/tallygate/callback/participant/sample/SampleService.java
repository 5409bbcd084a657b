package tallygate.callback.participant.sample;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import tallygate.callback.participant.Guard;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;

/**
 * One participant of the demo saga, as an HTTP service on loopback. Beside its step and compensation it serves a
 * request's status at {@code /requests/ID}, its totals at {@code /books}, and {@code /switch} to simulate a fault.
 */
final class SampleService implements AutoCloseable {
    private static final int BODY_BYTES_MAX = 1 << 20;
    private static final long LATE_MILLIS = 4_000;

    private final OrderFlow business;
    private final CompletableFuture<SampleDatabase> database = new CompletableFuture<>();
    private final Guard guard = new Guard();
    private final GuardedWork work;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final HttpServer server;
    private volatile Mode forward = Mode.OK;
    private volatile Mode compensation = Mode.OK;

    /**
     * Starts listening, and reports unavailable until {@link #open}.
     *
     * @param port 0 for any free port
     */
    SampleService(OrderFlow business, int port, boolean isGuarded) throws IOException {
        this.business = business;
        this.work = new GuardedWork(business, guard, isGuarded);
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 128);
        server.setExecutor(threads);
        server.createContext(business.action(), exchange -> step(exchange, true));
        server.createContext(business.compensation(), exchange -> step(exchange, false));
        server.createContext("/requests/", this::status);
        server.createContext("/books", this::books);
        server.createContext("/switch", this::switchMode);
        server.start();
    }

    /** Creates the schema if needed and starts serving. */
    void open(SampleDatabase schema) throws IOException {
        schema.prepare(business);
        database.complete(schema);
    }

    private Connection connect() throws SQLException {
        SampleDatabase schema = database.getNow(null);
        if (schema == null) {
            throw new SQLException("the sample database is not ready");
        }
        return schema.open();
    }

    int port() {
        return server.getAddress().getPort();
    }

    void behave(Mode forwardMode, Mode compensationMode) {
        forward = forwardMode;
        compensation = compensationMode;
    }

    private void step(HttpExchange exchange, boolean isForward) throws IOException {
        try (exchange) {
            Mode mode = isForward ? forward : compensation;
            byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX);
            SampleResponse result = switch (mode) {
                case OK -> work(exchange, body, isForward);
                case FAIL -> new SampleResponse(500, "{}");
                case REFUSE -> refuse(exchange, isForward);
                case HANG -> {
                    closed.await();
                    yield new SampleResponse(500, "{}");
                }
                case LATE -> {
                    SampleResponse done = work(exchange, body, isForward);
                    closed.await(LATE_MILLIS, TimeUnit.MILLISECONDS);
                    yield done;
                }
                case LOSE -> {
                    work(exchange, body, isForward);
                    yield new SampleResponse(0, "");
                }
                case TWICE -> {
                    work(exchange, body, isForward);
                    yield work(exchange, body, isForward);
                }
            };
            if (result.status() > 0) {
                respond(exchange, result);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private SampleResponse work(HttpExchange exchange, byte[] body, boolean isForward) {
        String request = header(exchange, "Idempotency-Key");
        try (Connection connection = connect()) {
            JsonValue call = JsonReader.read(body);
            return isForward
                    ? work.run(connection, request, call)
                    : work.undo(connection, header(exchange, "Tallygate-Compensates"), request, call);
        } catch (SQLException e) {
            return new SampleResponse(503, "{\"reason\":\"database error " + e.getErrorCode() + "\"}");
        } catch (UnreadableException e) {
            return new SampleResponse(400, "{\"reason\":\"not JSON\"}");
        }
    }

    private SampleResponse refuse(HttpExchange exchange, boolean isForward) {
        if (!isForward) {
            return new SampleResponse(409, "{\"reason\":\"declined (simulated)\"}");
        }
        try (Connection connection = connect()) {
            return work.decline(connection, header(exchange, "Idempotency-Key"), "declined (simulated)");
        } catch (SQLException e) {
            return new SampleResponse(503, "{}");
        }
    }

    private static String header(HttpExchange exchange, String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)).orElse("");
    }

    private void status(HttpExchange exchange) throws IOException {
        try (exchange;
                Connection connection = connect()) {
            String request = exchange.getRequestURI().getPath().substring("/requests/".length());
            // A compensation's request id is that of its step with ":c" inserted, and the guard stores the step's
            // state.
            String stepState = guard.state(connection, request.replace(":c:", ":"));
            boolean isCompensated = stepState.equals("compensated");
            String state = request.contains(":c:")
                    ? (isCompensated ? stepState : "unknown")
                    : (isCompensated ? "failed" : stepState);
            respond(exchange, new SampleResponse(200, "{\"state\":\"" + state + "\",\"result\":{}}"));
        } catch (SQLException e) {
            respond(exchange, new SampleResponse(503, "{}"));
        }
    }

    private void books(HttpExchange exchange) throws IOException {
        try (exchange;
                Connection connection = connect()) {
            respond(exchange, new SampleResponse(200, business.books(connection)));
        } catch (SQLException e) {
            respond(exchange, new SampleResponse(503, "{}"));
        }
    }

    String books() throws SQLException {
        try (Connection connection = connect()) {
            return business.books(connection);
        }
    }

    /** {@code POST /switch?forward=late&compensation=ok}. */
    private void switchMode(HttpExchange exchange) throws IOException {
        try (exchange) {
            String query =
                    Optional.ofNullable(exchange.getRequestURI().getQuery()).orElse("");
            try {
                for (String pair : query.isEmpty() ? new String[0] : query.split("&", 10)) {
                    Mode mode =
                            Mode.valueOf(pair.substring(pair.indexOf('=') + 1).toUpperCase(Locale.ROOT));
                    if (pair.startsWith("forward=")) {
                        forward = mode;
                    } else if (pair.startsWith("compensation=")) {
                        compensation = mode;
                    }
                }
                respond(
                        exchange,
                        new SampleResponse(
                                200, "{\"forward\":\"" + forward + "\",\"compensation\":\"" + compensation + "\"}"));
            } catch (IllegalArgumentException e) {
                respond(
                        exchange,
                        new SampleResponse(400, "{\"reason\":\"modes: ok, refuse, fail, hang, late, lose, twice\"}"));
            }
        }
    }

    private static void respond(HttpExchange exchange, SampleResponse result) throws IOException {
        byte[] bytes = result.body().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(result.status(), bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.shutdownNow();
    }
}
