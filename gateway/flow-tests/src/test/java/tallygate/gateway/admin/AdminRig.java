package tallygate.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import tallygate.callback.handler.ReportedResults;
import tallygate.callback.handler.ResultTokens;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.Problem;
import tallygate.gateway.admin.web.AdminDispatcher;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.alert.RecentDeliveries;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.bootstrap.AdminModule;
import tallygate.gateway.bootstrap.RefusingEndpoint;
import tallygate.gateway.bootstrap.factory.RigEndpoints;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.DirectSql;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.http.codec.TestReplies;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.Passwords;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Role;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.saga.start.SagaStarter;
import tallygate.gateway.stepped.StoredRows;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.worker.Worker;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** The management side without a socket, on a real database and with an adjustable clock. */
public final class AdminRig implements StoredRows, AutoCloseable {
    static final String TOKEN = "the-management-token";
    /** Argon2id at its lowest cost. At the production cost, hashing would take most of these tests' time. */
    static final Passwords.Cost CHEAP_HASHING = new Passwords.Cost(8, 1, 1);

    private static final String CHEAP_PASSWORD_HASH = "$argon2id$v=19$m=8,t=1,p=1$dGVzdHNhbHQ$aPc886159Br7wvvO3VFotw";

    private final DirectSql direct;
    private final Database stores;
    private final TaskIds ids = new TaskIds(1, 0, Clock.systemUTC());
    private final IntakeStore intake;
    private final AdjustableClock clock = new AdjustableClock();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final RigEndpoints endpoints;
    private final RefusingEndpoint refusing;
    private final AdminModule admin;
    private final AdminDispatcher dispatcher;

    public AdminRig() {
        this("");
    }

    /** @param settings more lines of the configuration */
    public AdminRig(String settings) {
        this(settings, TestDatabases.embedded());
    }

    public AdminRig(String settings, TestDatabases.TestDatabase database) {
        this.direct = new DirectSql(database);
        this.stores = new Database(database.open());
        this.intake = LedgerStoreRig.intake(stores.connections(), "writer", ids::next);
        this.endpoints = RigEndpoints.make(settings);
        this.refusing = new RefusingEndpoint(stores, ids, clock, endpoints.all());
        this.admin = adminModule();
        this.dispatcher = admin.dispatcher(TOKEN);
    }

    static Management management() {
        return new Management(
                () -> new Health(true, true, Map.of()),
                _ -> "tallygate_x 1\n",
                () -> new Management.Reload.Applied(List.of()),
                TOKEN);
    }

    /** A node that is not started, but takes results. */
    private AdminModule adminModule() {
        var orders = new WorkRoute(
                "orders",
                _ -> {
                    throw new IllegalStateException("nothing is run here");
                },
                RetryPolicy.DEFAULT,
                WorkRoute.Limits.DEFAULT);
        var runtime = new RuntimeContext(
                Clock.systemUTC(), System::nanoTime, new SplittableRandom(1), new SimpleMeterRegistry());
        Worker worker = Worker.of(stores.work(), new WorkConfig(7, WorkConfig.LEASE_DEFAULT, List.of(orders)), runtime);
        return new AdminModule(
                stores,
                new RuntimeContext(clock, clock::nanos, new SplittableRandom(1), meters),
                management(),
                endpoints::configuration,
                endpoints::bindings,
                ids::next,
                new ReportedResults(worker.results(), new ResultTokens(stores::resultKey)),
                new SagaStarter(stores.sagas(), stores.definitions(), stores.arrivals())::begin,
                refusing.endpoints(),
                refusing.keyService(),
                AdminRig::toCome,
                () -> RecentDeliveries.NONE,
                List::of);
    }

    private static Binding toCome(String endpoint) {
        return new Binding.Refused(List.of(new Problem("endpoints", "the file has no endpoint " + endpoint)));
    }

    public RefusingEndpoint refusing() {
        return refusing;
    }

    public Database stores() {
        return stores;
    }

    Instant now() {
        return clock.instant();
    }

    public void counted(String name, double more, String... tags) {
        meters.counter(name, tags).increment(more);
    }

    public void advanceClock(Duration time) {
        clock.pass(time);
    }

    /** Runs the action while only {@link #advanceClock} changes the time of day. */
    public void withClockStopped(Runnable action) {
        clock.whileStopped(action);
    }

    public TaskId task(String eventId) {
        TaskId id = ids.next();
        intake.insert(List.of(Samples.due(id, eventId).task()), 0, Duration.ofSeconds(30));
        return id;
    }

    /** The result token of the task's delivery. */
    String resultToken(TaskId task, int handOut) {
        return new ResultTokens(stores::resultKey).of("task " + task, handOut);
    }

    public TaskId failed(String eventId, String error) {
        TaskId id = task(eventId);
        change(
                "UPDATE async_task SET status = 3, retry_count = 7, last_error_sentence = NULL, last_error = ? WHERE"
                        + " id = ?",
                error,
                id.value());
        return id;
    }

    public int change(String sql, Object... values) {
        return direct.update(sql, values);
    }

    @Override
    public List<String> column(String sql) {
        return direct.column(sql);
    }

    public List<String> column(String sql, Object... values) {
        return direct.column(sql, values);
    }

    HttpReply send(String method, String target, String body, Header... headers) {
        RawRequest request = new RawRequest(
                method,
                "http",
                "127.0.0.1:8081",
                target,
                List.of(headers),
                body.getBytes(StandardCharsets.UTF_8),
                "127.0.0.1");
        return switch (dispatcher.handle(request, new ByteArrayInputStream(request.body()))) {
            case AdminResponse.Whole(HttpReply http) -> http;
            case AdminResponse.Chunked pieces -> {
                StringBuilder all = new StringBuilder();
                pieces.chunks().forEachRemaining(piece -> all.append(new String(piece, StandardCharsets.UTF_8)));
                yield new HttpReply(
                        200,
                        pieces.headers(),
                        pieces.contentType(),
                        all.toString().getBytes(StandardCharsets.UTF_8));
            }
            case AdminResponse.EventStream live ->
                TestReplies.text(200, live.next().get().orElse(""));
        };
    }

    public HttpReply api(String method, String target, String body, Header... more) {
        List<Header> headers = new ArrayList<>(List.of(more));
        headers.add(bearer(TOKEN));
        headers.add(new Header("Content-Type", "application/json"));
        return send(method, target, body, headers.toArray(Header[]::new));
    }

    /** A token's value. */
    public String token(String name, Permission permission) {
        return token(name, permission, "");
    }

    String token(String name, Permission permission, String days) {
        return admin.accounts().addToken(name, List.of(permission.word()), days, new Actor("test", "test"));
    }

    HttpReply apiAs(String token, String method, String target, String body) {
        return send(method, target, body, bearer(token), new Header("Content-Type", "application/json"));
    }

    public HttpReply get(String target) {
        return api("GET", target, "");
    }

    /** Adds a user with the password "correct horse battery" and signs in. */
    public Browser signIn(String name, Role role) {
        var user = new IdentityStore.NewUser(name, role, CHEAP_PASSWORD_HASH, false);
        assertThat(stores.identity().add(user, new Actor("test", "test")))
                .as("%s is a new user", name)
                .isTrue();
        Browser browser = new Browser(this);
        browser.signIn(name, "correct horse battery");
        return browser;
    }

    public AdminDispatcher dispatcher() {
        return dispatcher;
    }

    public List<AdminRoute> routes() {
        return admin.routes();
    }

    static Header bearer(String token) {
        return new Header("Authorization", "Bearer " + token);
    }

    public static String body(HttpReply reply) {
        return new String(reply.body(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        direct.close();
        refusing.close();
        stores.close();
    }
}
