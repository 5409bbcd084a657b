package tallygate.gateway.mysql;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tallygate.config.text.Language;
import tallygate.gateway.alert.AlertLedger;
import tallygate.gateway.audit.AuditChainStore;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.IdempotencyStore;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.TokenStore;
import tallygate.gateway.identity.oidc.LoginAttemptStore;
import tallygate.gateway.mysql.approval.MySqlApprovalStore;
import tallygate.gateway.mysql.audit.MySqlAuditChainStore;
import tallygate.gateway.mysql.encryption.AttemptResponses;
import tallygate.gateway.mysql.encryption.MySqlPayloadVault;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.encryption.PayloadKeys;
import tallygate.gateway.mysql.encryption.ResultKey;
import tallygate.gateway.mysql.encryption.WrappingKeys;
import tallygate.gateway.mysql.identity.MySqlIdempotencyStore;
import tallygate.gateway.mysql.identity.MySqlIdentityStore;
import tallygate.gateway.mysql.identity.MySqlLoginAttemptStore;
import tallygate.gateway.mysql.identity.MySqlTokenStore;
import tallygate.gateway.mysql.ingest.LiveAccounts;
import tallygate.gateway.mysql.ingest.MySqlAccounts;
import tallygate.gateway.mysql.ingest.MySqlDuplicateStore;
import tallygate.gateway.mysql.ingest.MySqlIntakeStore;
import tallygate.gateway.mysql.ingest.MySqlPublicUrlStore;
import tallygate.gateway.mysql.ingest.MySqlRejectedStore;
import tallygate.gateway.mysql.ingest.MySqlWebhookHistory;
import tallygate.gateway.mysql.jdbc.ConnectionFactory;
import tallygate.gateway.mysql.jdbc.ConnectionPool;
import tallygate.gateway.mysql.jdbc.DatabaseSettings;
import tallygate.gateway.mysql.jdbc.DedicatedConnection;
import tallygate.gateway.mysql.jdbc.ShortDeadline;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.node.MySqlAlertLedger;
import tallygate.gateway.mysql.node.MySqlNodeStore;
import tallygate.gateway.mysql.operations.MySqlAdminStore;
import tallygate.gateway.mysql.operations.MySqlBulkStore;
import tallygate.gateway.mysql.operations.MySqlOperationsStore;
import tallygate.gateway.mysql.operations.MySqlRetentionStore;
import tallygate.gateway.mysql.operations.MySqlRevocationStore;
import tallygate.gateway.mysql.operations.MySqlTaskImport;
import tallygate.gateway.mysql.order.MySqlPaymentList;
import tallygate.gateway.mysql.payment.BookingIntakeStore;
import tallygate.gateway.mysql.payment.DiscrepancyWriter;
import tallygate.gateway.mysql.payment.LateStates;
import tallygate.gateway.mysql.payment.MySqlGapReports;
import tallygate.gateway.mysql.payment.MySqlLedgerCheckStore;
import tallygate.gateway.mysql.payment.MySqlLedgerStore;
import tallygate.gateway.mysql.payment.MySqlPaymentStore;
import tallygate.gateway.mysql.payment.MySqlStuckEntries;
import tallygate.gateway.mysql.reconcile.MySqlDiscrepancyStore;
import tallygate.gateway.mysql.reconcile.MySqlFetchStore;
import tallygate.gateway.mysql.reconcile.MySqlFundStore;
import tallygate.gateway.mysql.reconcile.MySqlGapStore;
import tallygate.gateway.mysql.reconcile.MySqlImportedTasks;
import tallygate.gateway.mysql.reconcile.MySqlInquiryStore;
import tallygate.gateway.mysql.reconcile.MySqlOrderStore;
import tallygate.gateway.mysql.reconcile.MySqlReportStore;
import tallygate.gateway.mysql.reconcile.MySqlStatementStore;
import tallygate.gateway.mysql.reconcile.UnwantedEvents;
import tallygate.gateway.mysql.saga.MySqlSagaAdminStore;
import tallygate.gateway.mysql.saga.MySqlSagaDefinitionStore;
import tallygate.gateway.mysql.saga.MySqlSagaMonitorStore;
import tallygate.gateway.mysql.saga.MySqlSagaPaymentStore;
import tallygate.gateway.mysql.saga.MySqlSagaStore;
import tallygate.gateway.mysql.saga.MySqlTimeoutChanges;
import tallygate.gateway.mysql.saga.PendingRefunds;
import tallygate.gateway.mysql.saga.SagaPauses;
import tallygate.gateway.mysql.schema.CommitProbe;
import tallygate.gateway.mysql.schema.DatabaseChecks;
import tallygate.gateway.mysql.schema.Evidence;
import tallygate.gateway.mysql.schema.EvidenceQueries;
import tallygate.gateway.mysql.schema.Finding;
import tallygate.gateway.mysql.schema.Migrations;
import tallygate.gateway.mysql.schema.PlanChecks;
import tallygate.gateway.mysql.schema.Restored;
import tallygate.gateway.mysql.schema.RestoredQueries;
import tallygate.gateway.mysql.task.ClaimTransaction;
import tallygate.gateway.mysql.task.CompletionTransaction;
import tallygate.gateway.mysql.task.KnownRefusals;
import tallygate.gateway.mysql.task.LaneIds;
import tallygate.gateway.mysql.task.LateResultLease;
import tallygate.gateway.mysql.task.MySqlArrivalStore;
import tallygate.gateway.mysql.task.MySqlBackoffStore;
import tallygate.gateway.mysql.task.MySqlLaneStore;
import tallygate.gateway.mysql.task.MySqlOrderProbeStore;
import tallygate.gateway.mysql.task.MySqlProbeStore;
import tallygate.gateway.mysql.task.MySqlSelectionStore;
import tallygate.gateway.mysql.task.MySqlShopStore;
import tallygate.gateway.mysql.task.MySqlTaskHealthStore;
import tallygate.gateway.mysql.task.MySqlWorkStore;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.BulkStore;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.RevocationStore;
import tallygate.gateway.order.PaymentList;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.GapReports;
import tallygate.gateway.payment.LedgerCheckStore;
import tallygate.gateway.payment.LedgerStore;
import tallygate.gateway.payment.PaymentStore;
import tallygate.gateway.privacy.PayloadVault;
import tallygate.gateway.publicurl.PublicUrlStore;
import tallygate.gateway.reconcile.FundStore;
import tallygate.gateway.reconcile.OrderStore;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.reconcile.recovery.GapStore;
import tallygate.gateway.reconcile.recovery.ImportedTasks;
import tallygate.gateway.reconcile.recovery.InquiryStore;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.saga.MeasuredTimeouts;
import tallygate.gateway.saga.SagaAdminStore;
import tallygate.gateway.saga.SagaDefinitionStore;
import tallygate.gateway.saga.SagaMonitorStore;
import tallygate.gateway.saga.SagaPaymentStore;
import tallygate.gateway.saga.SagaStore;
import tallygate.gateway.selection.SelectionStore;
import tallygate.gateway.selection.StuckEntryStore;
import tallygate.gateway.task.AdminStore;
import tallygate.gateway.task.ArrivalStore;
import tallygate.gateway.task.BackoffStore;
import tallygate.gateway.task.DuplicateStore;
import tallygate.gateway.task.IntakeStore;
import tallygate.gateway.task.LaneStore;
import tallygate.gateway.task.LateState;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.OrderProbeStore;
import tallygate.gateway.task.ProbeStore;
import tallygate.gateway.task.RejectedStore;
import tallygate.gateway.task.RetentionStore;
import tallygate.gateway.task.Sandboxes;
import tallygate.gateway.task.ShopStore;
import tallygate.gateway.task.TaskHealthStore;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskImport;
import tallygate.gateway.task.WebhookHistory;
import tallygate.gateway.task.WorkStore;

/**
 * Creates all stores for one MySQL or MariaDB database. Connections are opened lazily, so the gateway can start without
 * it.
 */
public final class MySqlStores implements AutoCloseable {
    private static final Duration WORK_TIMEOUT = Duration.ofSeconds(5);
    private static final DiscrepancyWriter DISCREPANCIES = MySqlDiscrepancyStore.WRITER;

    private final KnownRefusals refusals = new KnownRefusals();
    private final DatabaseSettings settings;
    private final ConnectionFactory connector;
    private final LongSupplier nanos;
    private final ConnectionPool pool;

    /** For the threads whose one stuck statement would stop a node's sagas, bookings or deliveries. */
    private final Transactor urgent;

    private final LaneIds lanes;
    private final PayloadKeys keys;
    private final PayloadCipher cipher;
    private final LiveAccounts liveAccounts;
    private final List<DedicatedConnection> dedicated = new CopyOnWriteArrayList<>();
    private final List<Runnable> connectionLossListeners = new CopyOnWriteArrayList<>();

    private MySqlStores(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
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

    /** @param nanos a monotonic clock, for pauses between connection attempts */
    public static MySqlStores open(DatabaseSettings settings, LongSupplier nanos) {
        return new MySqlStores(settings, WrappingKeys.NONE, nanos);
    }

    /** @param wrapping wraps the keys that encrypt tasks, rejected requests and conflicts */
    public static MySqlStores open(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        return new MySqlStores(settings, wrapping, nanos);
    }

    /** See {@link ConnectionFactory#usePassword}. */
    public void usePassword(String configured, Supplier<Optional<String>> reread) {
        connector.usePassword(configured, reread);
    }

    public DatabaseSettings settings() {
        return settings;
    }

    public PayloadVault vault() {
        return new MySqlPayloadVault(pool, keys, cipher);
    }

    /** Why the configured keys cannot be used on this database; empty if they can. Writes nothing. */
    public Optional<String> checkPayloadKeys() {
        return keys.check();
    }

    /** Migrates the schema and returns the number of migrations that were pending. */
    public int migrate() {
        return Migrations.apply(connector, settings.timeouts().statement());
    }

    /** Writes a row the way a writer does and reads it from a second connection. Leaves nothing behind. */
    public Finding probeCommit() {
        try (var writer = new DedicatedConnection(
                "commit-probe", connector, settings.timeouts().statement(), nanos, () -> {})) {
            return new CommitProbe(writer, pool).run();
        }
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

    /** The same, but it also books those events before it returns, for routes with default settings. */
    public IntakeStore intake(String writer, Supplier<TaskId> newIds) {
        return new BookingIntakeStore(webhookIntake(writer, newIds), payments(BookingContext.NONE, newIds));
    }

    /** An intake store on the pool, which books recovered events before it returns. */
    public IntakeStore recoveryIntake(Supplier<TaskId> newIds, BookingContext context) {
        return new BookingIntakeStore(shopIntake(newIds), payments(context, newIds));
    }

    /** A work store with two dedicated connections. */
    public WorkStore work() {
        return new MySqlWorkStore(
                new ClaimTransaction(openDedicated("claimer", WORK_TIMEOUT).inTransactions(), lanes, cipher, refusals),
                new CompletionTransaction(openDedicated("completer", WORK_TIMEOUT), new AttemptResponses(cipher)),
                new LateResultLease(pool, cipher),
                refusals);
    }

    public byte[] resultKey() {
        return ResultKey.of(pool);
    }

    public LaneStore lanes() {
        return new MySqlLaneStore(urgent, lanes);
    }

    /** A thread-safe intake store for tasks that the merchant submits. */
    public IntakeStore shopIntake(Supplier<TaskId> newIds) {
        return new MySqlIntakeStore(pool, lanes, newIds, cipher, liveAccounts);
    }

    public PaymentStore payments(BookingContext context, Supplier<TaskId> newIds) {
        return new MySqlPaymentStore(pool, DISCREPANCIES, lanes, cipher, context, newIds);
    }

    /** A payment store with a dedicated connection, for {@link PaymentStore#bookNew} and {@link PaymentStore#book}. */
    public PaymentStore booker(BookingContext context, Supplier<TaskId> newIds) {
        return new MySqlPaymentStore(
                openDedicated("booker", WORK_TIMEOUT).inTransactions(), DISCREPANCIES, lanes, cipher, context, newIds);
    }

    /** A payment store for the one job that books what {@link #booker} has not, such as another node's events. */
    public PaymentStore dueBooker(BookingContext context, Supplier<TaskId> newIds) {
        return new MySqlPaymentStore(urgent, DISCREPANCIES, lanes, cipher, context, newIds);
    }

    public GapReports gapReports() {
        return new MySqlGapReports(pool, DISCREPANCIES);
    }

    public LedgerCheckStore ledgerCheck() {
        return new MySqlLedgerCheckStore(pool);
    }

    public Sandboxes sandboxes() {
        return liveAccounts.sandboxes(pool);
    }

    public StuckEntryStore stuckEntries() {
        return new MySqlStuckEntries(pool, admin(), discrepancies());
    }

    public SelectionStore selections() {
        return new MySqlSelectionStore(pool);
    }

    public LedgerStore ledger() {
        return new MySqlLedgerStore(pool);
    }

    public PaymentList paymentList() {
        return new MySqlPaymentList(pool, keys.customers());
    }

    public ShopStore shop() {
        return new MySqlShopStore(pool, new AttemptResponses(cipher));
    }

    public ArrivalStore arrivals() {
        return new MySqlArrivalStore(pool);
    }

    public OrderProbeStore orderProbes() {
        return new MySqlOrderProbeStore(pool);
    }

    public ProbeStore probes() {
        return new MySqlProbeStore(pool);
    }

    public DuplicateStore duplicates() {
        return new MySqlDuplicateStore(pool);
    }

    public RejectedStore rejected() {
        return new MySqlRejectedStore(pool, cipher);
    }

    public SagaStore sagas() {
        return new MySqlSagaStore(urgent);
    }

    public SagaPaymentStore sagaPayments(BookingContext context) {
        return new MySqlSagaPaymentStore(urgent, DISCREPANCIES, new PendingRefunds(cipher, context));
    }

    public SagaDefinitionStore definitions() {
        return new MySqlSagaDefinitionStore(pool);
    }

    public MeasuredTimeouts.ChangeLog timeoutChanges() {
        return new MySqlTimeoutChanges(pool);
    }

    public SagaMonitorStore sagaMonitor() {
        return new MySqlSagaMonitorStore(pool);
    }

    public SagaAdminStore sagaAdmin() {
        return new MySqlSagaAdminStore(pool);
    }

    /** Keeps the time since the last node ran out of the sagas' time limits. For a start after a restore. */
    public void recordDowntime() {
        pool.transaction("record downtime", SagaPauses::recordDowntime);
    }

    public PublicUrlStore publicUrls() {
        return new MySqlPublicUrlStore(pool);
    }

    public NodeStore nodes() {
        return new MySqlNodeStore(urgent);
    }

    public AdminStore admin() {
        return new MySqlAdminStore(pool, cipher);
    }

    public BackoffStore backoff() {
        return new MySqlBackoffStore(pool);
    }

    public TaskHealthStore taskHealth() {
        return new MySqlTaskHealthStore(pool, refusals, UnwantedEvents::new);
    }

    public Function<LeasedTask, Optional<LateState>> lateStates() {
        return task -> pool.read("find newer events", session -> LateStates.find(session, task, cipher));
    }

    public WebhookHistory webhookHistory() {
        return new MySqlWebhookHistory(pool);
    }

    public GapStore gaps() {
        return new MySqlGapStore(pool);
    }

    public FundStore funds() {
        return new MySqlFundStore(pool);
    }

    public OrderStore orders() {
        return new MySqlOrderStore(pool);
    }

    public FetchStore fetches() {
        return new MySqlFetchStore(pool);
    }

    public InquiryStore inquiries() {
        return new MySqlInquiryStore(pool, cipher);
    }

    public TaskImport taskImport() {
        return new MySqlTaskImport(pool);
    }

    public RetentionStore retention() {
        return new MySqlRetentionStore(pool);
    }

    public Reconciliation.Stores reconciliation() {
        return new Reconciliation.Stores(
                statements(), new MySqlReportStore(pool), funds(), orders(), discrepancies(), gaps());
    }

    public ImportedTasks importedTasks() {
        return new MySqlImportedTasks(pool);
    }

    public StatementStore statements() {
        return new MySqlStatementStore(pool);
    }

    public DiscrepancyStore discrepancies() {
        return new MySqlDiscrepancyStore(pool);
    }

    public IdentityStore identity() {
        return new MySqlIdentityStore(pool);
    }

    public LoginAttemptStore attempts() {
        return new MySqlLoginAttemptStore(pool);
    }

    public TokenStore tokens() {
        return new MySqlTokenStore(pool);
    }

    public ApprovalStore approvals() {
        return approvals(true);
    }

    public ApprovalStore approvals(boolean isRequired) {
        return approvals(isRequired, AdjustmentTasks.NONE);
    }

    public ApprovalStore approvals(boolean isRequired, AdjustmentTasks adjustments) {
        return new MySqlApprovalStore(pool, cipher, lanes, adjustments, isRequired);
    }

    public BulkStore bulk() {
        return new MySqlBulkStore(pool);
    }

    public RevocationStore revocations() {
        return new MySqlRevocationStore(pool);
    }

    public AuditChainStore auditChain() {
        return new MySqlAuditChainStore(pool);
    }

    public OperationsStore operations() {
        return new MySqlOperationsStore(pool, cipher);
    }

    public IdempotencyStore idempotency() {
        return new MySqlIdempotencyStore(pool);
    }

    /**
     * Checks durability, isolation, time, schema and query plans.
     *
     * @param clock this node's, to measure the skew
     */
    public List<Finding> check(InstantSource clock) {
        return check(clock, Language.ENGLISH);
    }

    /** @param language of the finding about data loss on failover */
    public List<Finding> check(InstantSource clock, Language language) {
        return pool.read("check", session -> new DatabaseChecks(session).run(clock, language));
    }

    /** Checks only the plans of hot queries. */
    public List<Finding> plans() {
        return pool.read("plans", PlanChecks::plans);
    }

    /** The checks plus usage data, for the go-live checklist. */
    public Evidence evidence(InstantSource clock) {
        return pool.read("evidence", session -> new EvidenceQueries(session).run(clock));
    }

    /** The open alerts of all live nodes, oldest first. */
    public List<AlertLedger.Aged> openAlerts() {
        return MySqlAlertLedger.open(pool);
    }

    /** @param incarnation this node's */
    public AlertLedger alertLedger(long incarnation) {
        return new MySqlAlertLedger(pool, incarnation);
    }

    /** Summarises a database restored from a backup. */
    public Restored restored() {
        return pool.read("restored", session -> new RestoredQueries(session).run());
    }

    public MySqlAccounts accounts() {
        return new MySqlAccounts(pool);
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

    private DedicatedConnection openDedicated(String name, Duration socketTimeout) {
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
