package tallygate.gateway.core;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tallygate.gateway.alert.AlertLedger;
import tallygate.gateway.alert.TrackedIncident;
import tallygate.gateway.audit.AuditChainStore;
import tallygate.gateway.encryption.AttemptResponses;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadKeys;
import tallygate.gateway.encryption.ResultKey;
import tallygate.gateway.encryption.ShopReasons;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.history.HistoryStore;
import tallygate.gateway.history.MySqlHistoryStore;
import tallygate.gateway.ingest.RejectedPayments;
import tallygate.gateway.ingest.store.LiveAccounts;
import tallygate.gateway.ingest.store.MySqlDuplicateStore;
import tallygate.gateway.ingest.store.MySqlIntakeStore;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.ConnectionPool;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.jdbc.DedicatedConnection;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.ShortDeadline;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.node.IncidentRows;
import tallygate.gateway.node.MySqlAlertLedger;
import tallygate.gateway.node.MySqlNodeStore;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.node.RunStore;
import tallygate.gateway.publicurl.PublicUrlStore;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.schema.Migrations;
import tallygate.gateway.schema.OlderNodes;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.intake.AccountStore;
import tallygate.gateway.task.intake.DuplicateStore;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.intake.MissedWebhookStore;
import tallygate.gateway.task.intake.MySqlRejectedStore;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.WebhookHistory;
import tallygate.gateway.task.store.BackoffStore;
import tallygate.gateway.task.store.ClaimOrder;
import tallygate.gateway.task.store.ClaimTransaction;
import tallygate.gateway.task.store.CompletionTransaction;
import tallygate.gateway.task.store.KeyOrder;
import tallygate.gateway.task.store.KnownRefusals;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.LateResultLease;
import tallygate.gateway.task.store.MySqlAdminStore;
import tallygate.gateway.task.store.MySqlArrivalStore;
import tallygate.gateway.task.store.MySqlLaneStore;
import tallygate.gateway.task.store.MySqlProbeStore;
import tallygate.gateway.task.store.MySqlWorkStore;
import tallygate.gateway.task.work.ArrivalStore;
import tallygate.gateway.task.work.HandlerNames;
import tallygate.gateway.task.work.LaneStore;
import tallygate.gateway.task.work.ProbeStore;
import tallygate.gateway.task.work.WorkStore;

/**
 * The connections to one MySQL or MariaDB database, and the stores that carry a callback from its commit to its
 * delivery. Connections are opened lazily, so the gateway can start without the database.
 */
public class CoreStores implements AutoCloseable {
    protected static final Duration WORK_TIMEOUT = Duration.ofSeconds(5);

    protected final KnownRefusals refusals = new KnownRefusals();
    protected final DatabaseSettings settings;
    protected final ConnectionFactory connector;
    protected final LongSupplier nanos;
    protected final ConnectionPool pool;
    private final MissedWebhookStore missedWebhooks;

    /** For the threads whose one stuck statement would stop a node's sagas, bookings or deliveries. */
    protected final Transactor urgent;

    protected final LaneIds lanes;
    protected final PayloadKeys keys;
    protected final PayloadCipher cipher;
    protected final LiveAccounts liveAccounts;
    private final List<DedicatedConnection> dedicated = new CopyOnWriteArrayList<>();
    private final List<Runnable> connectionLossListeners = new CopyOnWriteArrayList<>();

    /**
     * @param wrapping wraps the keys that encrypt tasks, rejected requests and conflicts
     * @param nanos a monotonic clock, for pauses between connection attempts
     */
    public CoreStores(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        this.settings = settings;
        this.nanos = nanos;
        this.connector = new ConnectionFactory(settings);
        this.pool = new ConnectionPool(settings, connector);
        this.missedWebhooks = new MissedWebhookStore(pool);
        this.urgent = new ShortDeadline(pool, settings, nanos);
        connectionLossListeners.add(pool::validateNextConnections);
        this.lanes = new LaneIds(pool);
        this.keys = new PayloadKeys(wrapping, pool);
        this.cipher = new PayloadCipher(keys);
        this.liveAccounts = new LiveAccounts(nanos);
    }

    protected ClaimOrder claimOrder() {
        return new KeyOrder();
    }

    /** See {@link MySqlLaneStore.BeforeResume}. */
    protected void beforeResume(JdbcSession session, int lane) throws SQLException {}

    /** See {@link MySqlAdminStore.ReleaseCheck}. */
    protected boolean releaseNeedsApproval(JdbcSession session, TaskId task) throws SQLException {
        return false;
    }

    /** See {@link LateResultLease.Reporter}. */
    protected void reportLateResult(JdbcSession session, TaskRow task) throws SQLException {}

    /** Queries that find a row while a later module has work, which keeps the nodes from going idle. */
    protected List<String> otherWork() {
        return List.of();
    }

    /** See {@link ConnectionFactory#usePassword}. */
    public void usePassword(String configured, Supplier<Optional<String>> reread) {
        connector.usePassword(configured, reread);
    }

    public DatabaseSettings settings() {
        return settings;
    }

    /** Why the configured keys cannot be used on this database; empty if they can. Writes nothing. */
    public Optional<String> checkPayloadKeys() {
        return keys.check();
    }

    /** Writes a row the way a writer does and reads it from a second connection. Leaves nothing behind. */
    public Finding probeCommit() {
        return probe(CommitProbe::run);
    }

    /** See {@link CommitProbe#routing}. */
    public Finding probeRouting() {
        return probe(CommitProbe::routing);
    }

    /** The tables that cannot be read. A start does not depend on this, since webhooks may still be stored. */
    public List<Finding> probeTables() {
        return pool.read("open tables", TableProbe::run);
    }

    private Finding probe(Function<CommitProbe, Finding> probe) {
        try (var writer = new DedicatedConnection(
                "commit-probe", connector, settings.timeouts().statement(), nanos, () -> {})) {
            return probe.apply(new CommitProbe(writer, pool));
        }
    }

    /** Migrates the schema and returns the number of migrations that were pending. Refuses while an older node runs. */
    public int migrate() {
        return migrate(OlderNodes.REFUSE_IF_ALIVE);
    }

    /** Migrates the schema once no older node runs, and returns the number of migrations that were pending. */
    public int migrate(OlderNodes.Waiter waiter) {
        return Migrations.apply(connector, settings.timeouts().statement(), waiter);
    }

    /**
     * An intake store with a dedicated connection, which leaves the events of payments in the booking lane.
     *
     * @param newIds replaces an id after a collision
     */
    public IntakeStore webhookIntake(String writer, Supplier<TaskId> newIds) {
        return new MySqlIntakeStore(
                openDedicated(writer, settings.writerTimeout()), lanes, newIds, cipher, liveAccounts);
    }

    /** A work store with two dedicated connections. */
    public WorkStore work() {
        ClaimOrder order = claimOrder();
        return new MySqlWorkStore(
                new ClaimTransaction(openDedicated("claimer", WORK_TIMEOUT).inTransactions(), lanes, cipher, order),
                new CompletionTransaction(
                        openDedicated("completer", WORK_TIMEOUT), new AttemptResponses(cipher), order),
                new LateResultLease(pool, cipher, this::reportLateResult),
                refusals,
                reasons());
    }

    public RejectedPayments rejectedPayments() {
        return new RejectedPayments(pool, rejected());
    }

    public ShopReasons reasons() {
        return new ShopReasons(pool, cipher);
    }

    public byte[] resultKey() {
        return ResultKey.of(pool);
    }

    public HandlerNames handlerNames() {
        return new MySqlLaneStore(urgent, lanes, this::beforeResume);
    }

    public LaneStore lanes() {
        return new MySqlLaneStore(urgent, lanes, this::beforeResume);
    }

    /** A thread-safe intake store for tasks that the merchant submits. */
    public IntakeStore shopIntake(Supplier<TaskId> newIds) {
        return new MySqlIntakeStore(pool, lanes, newIds, cipher, liveAccounts);
    }

    public AdminStore admin() {
        return new MySqlAdminStore(pool, cipher, this::releaseNeedsApproval);
    }

    public ProbeStore probes() {
        return new MySqlProbeStore(pool);
    }

    public ArrivalStore arrivals() {
        return new MySqlArrivalStore(pool);
    }

    public DuplicateStore duplicates() {
        return new MySqlDuplicateStore(pool);
    }

    public HistoryStore history() {
        return new MySqlHistoryStore(pool);
    }

    public RejectedStore rejected() {
        return new MySqlRejectedStore(pool, cipher);
    }

    public PublicUrlStore publicUrls() {
        return new PublicUrlStore(pool);
    }

    public NodeStore nodes() {
        return new MySqlNodeStore(urgent, otherWork());
    }

    public BackoffStore backoff() {
        return new BackoffStore(pool);
    }

    public RunStore runs() {
        return new RunStore(pool);
    }

    public WebhookHistory webhookHistory() {
        return new WebhookHistory(pool);
    }

    public MissedWebhookStore missedWebhooks() {
        return missedWebhooks;
    }

    public AuditChainStore auditChain() {
        return new AuditChainStore(pool);
    }

    /** The open alerts of all live nodes, oldest first. */
    public List<AlertLedger.Aged> openAlerts() {
        return MySqlAlertLedger.open(pool);
    }

    /** Those that were open at some time in the span, newest first. */
    public List<TrackedIncident> incidents(Instant from, Instant until, int limit) {
        return pool.read("incidents", session -> IncidentRows.between(session, from, until, limit));
    }

    /** @param incarnation this node's */
    public AlertLedger alertLedger(long incarnation) {
        return new MySqlAlertLedger(pool, incarnation);
    }

    public AccountStore accounts() {
        return new AccountStore(pool);
    }

    /** Connections that are kept outside the pool. */
    public int dedicatedConnections() {
        return dedicated.size();
    }

    /** Connections of the pool that are in use now. */
    public int busyConnections() {
        return pool.busy();
    }

    /** Requests that wait for a connection of the pool now. */
    public int waitingForConnections() {
        return pool.waiting();
    }

    /**
     * Notifies the listener whenever a dedicated connection breaks. The worker polls several times a second, so a
     * failed server is noticed that quickly, and before its successor is used.
     */
    public void addConnectionLossListener(Runnable listener) {
        connectionLossListeners.add(listener);
    }

    /** Opens the dedicated connections now, so that the first webhook does not wait for a handshake. */
    public void connectAll() {
        dedicated.forEach(DedicatedConnection::connect);
    }

    protected final DedicatedConnection openDedicated(String name, Duration socketTimeout) {
        DedicatedConnection connection = new DedicatedConnection(
                name, connector, socketTimeout, nanos, () -> connectionLossListeners.forEach(Runnable::run));
        dedicated.add(connection);
        return connection;
    }

    /** Closes all connections; stores that were handed out fail from then on. */
    @Override
    public void close() {
        dedicated.forEach(DedicatedConnection::close);
        pool.close();
    }
}
