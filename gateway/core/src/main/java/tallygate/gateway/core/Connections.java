package tallygate.gateway.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tallygate.gateway.encryption.AttemptResponses;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadKeys;
import tallygate.gateway.encryption.ShopReasons;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.ingest.store.LiveAccounts;
import tallygate.gateway.ingest.store.MySqlIntakeStore;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.ConnectionPool;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.jdbc.DedicatedConnection;
import tallygate.gateway.jdbc.ShortDeadline;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.schema.Migrations;
import tallygate.gateway.schema.OlderNodes;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.store.ClaimOrder;
import tallygate.gateway.task.store.ClaimTransaction;
import tallygate.gateway.task.store.CompletionTransaction;
import tallygate.gateway.task.store.KnownRefusals;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.LateResultLease;
import tallygate.gateway.task.store.MySqlWorkStore;
import tallygate.gateway.task.work.WorkStore;

/**
 * What all stores of a node share: the connections to one MySQL or MariaDB database, the keys that encrypt its content,
 * and a few caches of its rows. Connections are opened lazily, so the gateway can start without the database.
 */
public final class Connections implements AutoCloseable {
    private static final Duration WORK_TIMEOUT = Duration.ofSeconds(5);

    private final DatabaseSettings settings;
    private final ConnectionFactory connector;
    private final LongSupplier nanos;
    private final ConnectionPool pool;
    private final Transactor urgent;
    private final LaneIds lanes;
    private final PayloadKeys keys;
    private final PayloadCipher cipher;
    private final LiveAccounts liveAccounts;
    private final KnownRefusals refusals = new KnownRefusals();
    private final List<DedicatedConnection> dedicated = new CopyOnWriteArrayList<>();
    private final List<Runnable> connectionLossListeners = new CopyOnWriteArrayList<>();

    /**
     * @param wrapping wraps the keys that encrypt tasks, rejected requests and conflicts
     * @param nanos a monotonic clock, for pauses between connection attempts
     */
    public Connections(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        this.settings = settings;
        this.nanos = nanos;
        this.connector = new ConnectionFactory(settings);
        this.pool = new ConnectionPool(settings, connector);
        this.urgent = new ShortDeadline(pool, settings, nanos);
        connectionLossListeners.add(pool::validateNextConnections);
        this.lanes = new LaneIds(pool);
        this.keys = new PayloadKeys(wrapping, pool);
        this.cipher = new PayloadCipher(keys);
        this.liveAccounts = new LiveAccounts(nanos);
    }

    public Transactor pool() {
        return pool;
    }

    /** The pool with a short deadline, for threads whose one stuck statement would stop sagas, bookings or deliveries. */
    public Transactor urgent() {
        return urgent;
    }

    /** Opens a connection outside the pool, for one thread that must never wait for another. */
    public DedicatedConnection openDedicated(String name) {
        return openDedicated(name, WORK_TIMEOUT);
    }

    private DedicatedConnection openDedicated(String name, Duration socketTimeout) {
        DedicatedConnection connection = new DedicatedConnection(
                name, connector, socketTimeout, nanos, () -> connectionLossListeners.forEach(Runnable::run));
        dedicated.add(connection);
        return connection;
    }

    public LaneIds laneIds() {
        return lanes;
    }

    public PayloadKeys keys() {
        return keys;
    }

    public PayloadCipher cipher() {
        return cipher;
    }

    public LiveAccounts liveAccounts() {
        return liveAccounts;
    }

    public KnownRefusals refusals() {
        return refusals;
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

    /** A thread-safe intake store for tasks that the merchant submits. */
    public IntakeStore shopIntake(Supplier<TaskId> newIds) {
        return new MySqlIntakeStore(pool, lanes, newIds, cipher, liveAccounts);
    }

    /** A work store with two dedicated connections. */
    public WorkStore work(ClaimOrder order, LateResultLease.Reporter lateResults) {
        return new MySqlWorkStore(
                new ClaimTransaction(openDedicated("claimer").inTransactions(), lanes, cipher, order),
                new CompletionTransaction(openDedicated("completer"), new AttemptResponses(cipher), order),
                new LateResultLease(pool, cipher, lateResults),
                refusals,
                new ShopReasons(pool, cipher));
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

    /** Closes all connections; stores that were handed out fail from then on. */
    @Override
    public void close() {
        dedicated.forEach(DedicatedConnection::close);
        pool.close();
    }
}
