package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import tallygate.gateway.admin.Management;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.PaymentRecords;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.json.PlainJson;
import tallygate.imitation.StripeCallback;
import tallygate.imitation.StripeEvents;

/**
 * The whole gateway in the test's JVM, on a real database. Time stands still and no background job runs until the test
 * calls {@link #runUntilIdle} or {@link #advance}.
 *
 * <p>A configuration leaves out {@code server}, {@code database}, {@code data-dir} and {@code mode}. In it,
 * {@code RECEIVER} stands for the URL of {@link #receiver()} and {@code SECRET} for the secret that {@link #stripe}
 * signs with. A line such as {@code callbacks: { proxy-protocol: optional }} adds to {@code server.callbacks}, and
 * the line {@code approvals: off} lets one operator act alone.
 */
public final class SteppedGateway implements StoredRows, AutoCloseable {
    public static final String SECRET = "whsec_c3RlcHBlZC1nYXRld2F5LXNlY3JldC0wMTIzNDU2Nzg5";
    public static final String TOKEN = "0123456789abcdef0123456789abcdef";

    /** Four of these cover every poll interval, and stay below the first retry delay. */
    private static final Duration TICK = Duration.ofMillis(130);

    private static final Pattern CALLBACKS = Pattern.compile("(?m)^callbacks: \\{(.+)}$");
    private static final String APPROVALS_OFF = "approvals: off\n";
    private static final int IDLE_TICKS = 4;
    private static final int ADVANCE_STEPS_MAX = 10;

    /** After a long step they would take work that has not had its turn yet for work that is stuck. */
    private static final List<String> ALERT_JOBS = List.of(
            "database-health", "outage-rules", "alert-rules", "task-alerts", "alert-delivery", "alert-heartbeat");

    /** Real time. Only a job that never rests or a call that never ends can reach it. */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    /** Real time. A write of outcomes that has lost a deadlock would wait for a clock that stands still. */
    private static final Duration RETRY_OUTCOMES_AFTER = Duration.ofSeconds(1);

    /** Racing nodes can deadlock now and then. More than this in one test points to a changed order of locks. */
    private static final int DEADLOCKS_MAX = 5;

    /** A line of the configuration. Without it, the gateway runs in development mode. */
    public static final String PRODUCTION = "mode: production\n";

    public record Response(int status, String body, HttpHeaders headers) {
        public Response(int status, String body) {
            this(status, body, HttpHeaders.of(Map.of(), (_, _) -> true));
        }

        public JsonNode json() {
            try {
                return PlainJson.MAPPER.readTree(body);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final String DATABASE_HEALTH = "database-health";

    public record CommandResult(int exit, String out, String err) {}

    private final TestDatabase database;
    private final Path folder;
    private final SteppedClock clock;
    private final StubReceiver receiver = new StubReceiver();
    private final List<SteppedNode> nodes = new ArrayList<>();
    private final CapturedLog log = new CapturedLog();
    private final Connection sql;
    private HttpClient client = newClient();
    private IntSupplier hangingCalls = () -> 0;
    private int nodesStarted;

    /** A value for {@code sagas.report-at} that keeps the daily reminder out of a test, whenever it is run. */
    public static String reportInTwelveHours() {
        return "[\"" + LocalTime.now(ZoneOffset.UTC).plusHours(12).truncatedTo(ChronoUnit.HOURS) + "\"]";
    }

    public SteppedGateway(Path folder, String config) throws IOException, SQLException {
        this(folder, config, TestDatabases.embedded());
    }

    /** @param database migrated; it may already hold data */
    public SteppedGateway(Path folder, String config, TestDatabase database) throws IOException, SQLException {
        this(folder, config, database, Instant.now().truncatedTo(ChronoUnit.SECONDS));
    }

    public SteppedGateway(Path folder, String config, Instant start) throws IOException, SQLException {
        this(folder, config, TestDatabases.embedded(), start);
    }

    public SteppedGateway(Path folder, String config, TestDatabase database, Instant start)
            throws IOException, SQLException {
        this.clock = new SteppedClock(start);
        this.folder = folder;
        this.database = database;
        this.sql = new ConnectionFactory(clock.drive(database.settings())).connect(STUCK_AFTER);
        Files.createDirectories(folder.resolve("data"));
        Files.writeString(folder.resolve("data/management-token"), TOKEN);
        writeConfig(config);
        addNode();
    }

    private static HttpClient newClient() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    public Path configFile() {
        return folder.resolve("tallygate.yaml");
    }

    /** Takes effect at the next start of a node. */
    public void writeConfig(String config) throws IOException {
        Matcher callbacks = CALLBACKS.matcher(config);
        String listener = callbacks.find() ? ", " + callbacks.group(1) : "";
        Files.writeString(
                configFile(),
                """
                mode: %s
                data-dir: "%s"
                server: { callbacks: { bind: "127.0.0.1:0"%s }, drain: { delay: 0s }%s }
                database: { url: "%s", username: %s, password: "%s" }
                """.formatted(
                                        config.contains(PRODUCTION) ? "production" : "development",
                                        folder.resolve("data").toAbsolutePath(),
                                        listener,
                                        config.contains(APPROVALS_OFF) ? ", management: { approvals: 'off' }" : "",
                                        database.settings().url(),
                                        database.settings().username(),
                                        database.settings().password())
                        + callbacks
                                .replaceFirst("")
                                .replace(APPROVALS_OFF, "")
                                .replace(PRODUCTION, "")
                                .replaceAll("\\bSECRET\\b", SECRET)
                                .replaceAll("\\bRECEIVER\\b", receiver.url()));
    }

    public SteppedGateway reload(String config) throws IOException {
        writeConfig(config);
        nodes.forEach(node -> assertThat(node.reload()).isInstanceOf(Management.Reload.Applied.class));
        return runUntilIdle();
    }

    public SteppedNode addNode() {
        var node = new SteppedNode(configFile(), clock.drive(database.settings()), clock, ++nodesStarted);
        nodes.add(node);
        runDueJobs();
        return node;
    }

    /** Lets the oldest node finish its work and leave, and starts another. */
    public SteppedGateway restart() throws InterruptedException {
        runUntilIdle();
        stopNode();
        addNode();
        return this;
    }

    /** The oldest node leaves, and none takes its place. */
    public void stopNode() throws InterruptedException {
        nodes.removeFirst().stop(false);
    }

    /** Like {@code kill -9} of the oldest node, and the start of another. Its leases expire as time passes. */
    public SteppedGateway crashAndRestart() throws InterruptedException {
        nodes.removeFirst().stop(true);
        addNode();
        return this;
    }

    /** Like {@code kill -9} of every node. */
    void crashAll() throws InterruptedException {
        while (!nodes.isEmpty()) {
            nodes.removeFirst().stop(true);
        }
    }

    /** Does all the work that waits for nothing but a poll. About half a second passes. */
    public SteppedGateway runUntilIdle() {
        runDueJobs();
        for (int i = 0; i < IDLE_TICKS; i++) {
            clock.pass(TICK);
            runDueJobs();
        }
        return this;
    }

    /** Lets time pass in up to ten equal steps, running the due jobs after each, and then runs until idle. */
    public SteppedGateway advance(Duration time) {
        runDueJobs();
        int steps = Math.clamp(time.toSeconds(), 1, ADVANCE_STEPS_MAX);
        for (int i = 0; i < steps; i++) {
            clock.pass(time.dividedBy(steps));
            runAfterJump();
        }
        pass(Duration.ZERO);
        return runUntilIdle();
    }

    /**
     * Lets time pass in one step, and then runs until idle. Each step of a long {@link #advance} runs every job, so
     * this is much cheaper for reaching a date before the first event.
     */
    public SteppedGateway skip(Duration time) {
        runDueJobs();
        pass(time);
        runAfterJump();
        return runUntilIdle();
    }

    /** The heartbeats come first, or the jump would look like a database outage, which holds back other alerts. */
    private void runAfterJump() {
        nodes.forEach(node -> node.scheduler().suspend(DATABASE_HEALTH));
        runDueJobs();
        nodes.forEach(node -> node.scheduler().resume(DATABASE_HEALTH));
        runDueJobs();
    }

    /** Lets time pass in one step, for a test that counts alerts: the jobs that raise them run after all others. */
    public void step(Duration time) {
        nodes.forEach(node -> ALERT_JOBS.forEach(node.scheduler()::suspend));
        pass(time);
        runDueJobs();
        nodes.forEach(node -> ALERT_JOBS.forEach(node.scheduler()::resume));
        runDueJobs();
    }

    /** Lets time pass while no job runs. */
    public void pass(Duration time) {
        clock.pass(time);
        // The listener may close a connection that has been idle for that long just as the client reuses it.
        client.shutdownNow();
        client = newClient();
    }

    /** Tells {@link #runDueJobs} how many calls hang until time passes, so that it does not wait for them. */
    public void allowHanging(IntSupplier calls) {
        hangingCalls = calls;
    }

    /** Runs what is due and waits for the calls that it starts. No time passes. */
    public void runDueJobs() {
        long deadline = System.nanoTime() + STUCK_AFTER.toNanos();
        long lastRun = System.nanoTime();
        while (true) {
            // Read first: work that ends after this has woken its job before the next round reads it again.
            int active =
                    nodes.stream().mapToInt(node -> node.gateway().activeWork()).sum()
                            - receiver.heldCalls()
                            - hangingCalls.getAsInt();
            List<String> ran = nodes.stream()
                    .flatMap(node -> node.scheduler().runDue().stream())
                    .toList();
            if (ran.isEmpty() && active <= 0) {
                return;
            }
            if (System.nanoTime() > deadline) {
                throw new AssertionError("the gateway does not become idle: " + active + " active, jobs " + ran);
            }
            if (!ran.isEmpty()) {
                lastRun = System.nanoTime();
                continue;
            }
            if (System.nanoTime() - lastRun > RETRY_OUTCOMES_AFTER.toNanos()) {
                nodes.forEach(node -> node.scheduler().retryOutcomeWriter());
            }
            LockSupport.parkNanos(200_000);
        }
    }

    /** Runs the action while every node runs its due jobs on a thread of its own, so that they race. */
    public void whileNodesWork(Runnable action) {
        var isOver = new AtomicBoolean();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (SteppedNode node : nodes) {
                threads.execute(() -> {
                    while (!isOver.get()) {
                        if (node.scheduler().runDue().isEmpty()) {
                            LockSupport.parkNanos(200_000);
                        }
                    }
                });
            }
            try {
                action.run();
            } finally {
                isOver.set(true);
            }
        }
        // A write of outcomes that has lost a lock to the race is repeated only after a pause.
        if (nodes.stream().anyMatch(node -> node.scheduler().isOutcomeWriterBackingOff())) {
            clock.pass(Duration.ofSeconds(1));
        }
    }

    /** Sends a Stripe event, signed now, and returns the status of the response. */
    public int stripe(String endpoint, String json) throws GeneralSecurityException {
        return stripe(node(), endpoint, json, SECRET);
    }

    public int stripe(SteppedNode node, String endpoint, String json, String secret) throws GeneralSecurityException {
        StripeCallback callback = StripeCallback.signed(json, secret, now());
        return webhook(node, "/callbacks/" + endpoint, callback.headers(), callback.body())
                .status();
    }

    /** Stripe's event for a whole payment, made now. The order is named like the id. */
    public String payment(String id, long amountMinor) {
        return StripeEvents.payment(id, amountMinor, now());
    }

    public Response webhook(String target, Map<String, String> headers, byte[] body) {
        return webhook(node(), target, headers, body);
    }

    private Response webhook(SteppedNode node, String target, Map<String, String> headers, byte[] body) {
        var request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + node.gateway().callbackPort() + target))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);
        return send(request);
    }

    /** Calls the management listener with the node's token. */
    public Response get(String path) {
        return call("GET", path, "", TOKEN);
    }

    public Response post(String path, String json) {
        return call("POST", path, json, TOKEN);
    }

    public Response upload(String path, byte[] file) {
        return send(HttpRequest.newBuilder(URI.create(node().managementUrl() + path))
                .header("Authorization", "Bearer " + TOKEN)
                .header("Content-Type", "application/octet-stream")
                .POST(HttpRequest.BodyPublishers.ofByteArray(file)));
    }

    public Response call(String method, String path, String json, String token) {
        return send(HttpRequest.newBuilder(URI.create(node().managementUrl() + path))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json)));
    }

    private Response send(HttpRequest.Builder request) {
        try {
            var response = client.send(request.timeout(STUCK_AFTER).build(), HttpResponse.BodyHandlers.ofString());
            return new Response(response.statusCode(), response.body(), response.headers());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs a command in this JVM with {@code --config}. A command keeps the real time. */
    public CommandResult command(String... words) throws IOException {
        String config = Files.readString(configFile());
        Path withManagement = folder.resolve("command.yaml");
        String bind = node().managementUrl().substring("http://".length());
        Files.writeString(
                withManagement,
                config.replace(", management: { approvals: 'off' }", "")
                        .replace("server: {", "server: { management: { bind: \"" + bind + "\" },"));
        var result = TestCommands.run(Stream.concat(Stream.of(words), Stream.of("--config", withManagement.toString()))
                .toArray(String[]::new));
        return new CommandResult(result.exit(), result.out(), result.err());
    }

    /** The sum of a metric's samples whose line has the label, such as {@code outcome="done"}. */
    public long metric(String name, String label) {
        return Math.round(node().meters()
                .scrape()
                .lines()
                .filter(line -> (line.startsWith(name + "{") || line.startsWith(name + " ")) && line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum());
    }

    public String log() {
        return log.text();
    }

    @Override
    public List<String> column(String query) throws SQLException {
        try (Statement statement = sql.createStatement()) {
            PaymentRecords.decompressFor(query, statement);
            ResultSet rows = statement.executeQuery(query);
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    /** The ledger's net amount per order, read on a new connection, since a fault may have ended the others. */
    public Map<String, Long> ledger() throws SQLException {
        Map<String, Long> orders = new HashMap<>();
        try (var connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT order_id, delta_minor FROM ledger_entry")) {
            while (rows.next()) {
                orders.merge(rows.getString(1), rows.getLong(2), Long::sum);
            }
        }
        return orders;
    }

    public long number(String query) throws SQLException {
        return Long.parseLong(column(query).getFirst());
    }

    /** As if each account's webhooks had long been sent here, so that even its first payment can be recovered. */
    public SteppedGateway assumeSwitched() throws SQLException {
        runUntilIdle()
                .execute("UPDATE event_gap_mark SET awaits_switch = FALSE, switched_at = NULL, configured_at ="
                        + " started_at");
        return this;
    }

    public void execute(String statement) throws SQLException {
        try (Statement one = sql.createStatement()) {
            PaymentRecords.decompressFor(statement, one);
            one.execute(statement);
        }
    }

    /** The oldest running node, which gets the requests. */
    public SteppedNode node() {
        return nodes.getFirst();
    }

    /** The writes of outcomes that have lost a deadlock, and that {@link #runDueJobs} has retried. */
    public long outcomeDeadlocks() {
        return log().lines()
                .filter(line -> line.contains("not written") && line.contains("error 1213"))
                .count();
    }

    public List<SteppedNode> nodes() {
        return List.copyOf(nodes);
    }

    public Database stores() {
        return node().stores();
    }

    public TestDatabase database() {
        return database;
    }

    public StubReceiver receiver() {
        return receiver;
    }

    public SteppedClock clock() {
        return clock;
    }

    /** As {@link #pass}, up to a moment. */
    public void passTo(Instant time) {
        pass(Duration.between(now(), time));
    }

    public Instant now() {
        return clock.instant();
    }

    @Override
    public void close() throws SQLException {
        long deadlocks = outcomeDeadlocks();
        receiver.close();
        client.shutdownNow();
        try (log;
                clock;
                sql) {
            for (SteppedNode node : nodes) {
                node.stop(false);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (deadlocks > 0) {
            LoggerFactory.getLogger(SteppedGateway.class).warn("outcome writes that lost a deadlock: {}", deadlocks);
        }
        assertThat(deadlocks)
                .as("outcome writes that lost a deadlock; has the order of locks changed?")
                .isLessThanOrEqualTo(DEADLOCKS_MAX);
    }
}
