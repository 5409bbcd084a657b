package tallygate.gateway.database;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tallygate.config.text.Language;
import tallygate.gateway.admin.store.ContentColumns;
import tallygate.gateway.alert.AlertLedger;
import tallygate.gateway.alert.TrackedIncident;
import tallygate.gateway.approval.MySqlApprovalStore;
import tallygate.gateway.approval.MySqlFormStore;
import tallygate.gateway.audit.AuditChainStore;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.check.DatabaseChecks;
import tallygate.gateway.database.check.Evidence;
import tallygate.gateway.database.check.EvidenceQueries;
import tallygate.gateway.database.check.PlanChecks;
import tallygate.gateway.database.check.Restored;
import tallygate.gateway.database.check.RestoredQueries;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.encryption.AttemptResponses;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.ResultKey;
import tallygate.gateway.encryption.ShopReasons;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.forwarding.LateState;
import tallygate.gateway.forwarding.PaymentOrder;
import tallygate.gateway.history.HistoryStore;
import tallygate.gateway.history.MySqlHistoryStore;
import tallygate.gateway.identity.IdempotencyStore;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.MySqlIdempotencyStore;
import tallygate.gateway.identity.MySqlIdentityStore;
import tallygate.gateway.identity.MySqlTokenStore;
import tallygate.gateway.identity.TokenStore;
import tallygate.gateway.identity.oidc.LoginAttemptStore;
import tallygate.gateway.ingest.RejectedPayments;
import tallygate.gateway.ingest.store.MySqlDuplicateStore;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.store.LedgerHooks;
import tallygate.gateway.node.IncidentRows;
import tallygate.gateway.node.MySqlAlertLedger;
import tallygate.gateway.node.MySqlNodeStore;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.node.RunStore;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.BulkStore;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.RetentionStore;
import tallygate.gateway.operations.RevocationStore;
import tallygate.gateway.operations.ShopStore;
import tallygate.gateway.operations.TaskImport;
import tallygate.gateway.order.PaymentList;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.store.BegunRefunds;
import tallygate.gateway.payment.store.BookingIntakeStore;
import tallygate.gateway.payment.store.DiscrepancyWriter;
import tallygate.gateway.payment.store.GapReports;
import tallygate.gateway.payment.store.LateStates;
import tallygate.gateway.payment.store.LedgerCheckStore;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.payment.store.PaymentStore;
import tallygate.gateway.privacy.PayloadVault;
import tallygate.gateway.probe.BalanceStore;
import tallygate.gateway.probe.OrderProbeStore;
import tallygate.gateway.provider.AskableAccounts;
import tallygate.gateway.provider.WaitingSagas;
import tallygate.gateway.publicurl.PublicUrlStore;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.reconcile.recovery.GapStore;
import tallygate.gateway.reconcile.recovery.ImportedTasks;
import tallygate.gateway.reconcile.recovery.InquiryStore;
import tallygate.gateway.reconcile.recovery.MerchantProofStore;
import tallygate.gateway.reconcile.recovery.MySqlGapStore;
import tallygate.gateway.reconcile.recovery.MySqlInquiryStore;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.store.FundStore;
import tallygate.gateway.reconcile.store.MySqlStatementStore;
import tallygate.gateway.reconcile.store.OrderCheckStore;
import tallygate.gateway.reconcile.store.OrderStore;
import tallygate.gateway.reconcile.store.ReportStore;
import tallygate.gateway.reconcile.store.UnwantedEvents;
import tallygate.gateway.saga.admin.MySqlSagaAdminStore;
import tallygate.gateway.saga.monitor.MeasuredTimeouts;
import tallygate.gateway.saga.monitor.MySqlTimeoutChanges;
import tallygate.gateway.saga.monitor.SagaMonitorStore;
import tallygate.gateway.saga.sql.MySqlSagaStore;
import tallygate.gateway.saga.sql.MySqlWaitingSagas;
import tallygate.gateway.saga.sql.PendingRefunds;
import tallygate.gateway.saga.sql.SagaClaims;
import tallygate.gateway.saga.sql.SagaDefinitionStore;
import tallygate.gateway.saga.sql.SagaPauses;
import tallygate.gateway.saga.sql.SagaPaymentStore;
import tallygate.gateway.saga.sql.SagaSql;
import tallygate.gateway.saga.store.SagaAdminStore;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.selection.SelectionStore;
import tallygate.gateway.selection.StuckEntryStore;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.intake.AccountStore;
import tallygate.gateway.task.intake.DuplicateStore;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.intake.MissedWebhookStore;
import tallygate.gateway.task.intake.MySqlRejectedStore;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.WebhookHistory;
import tallygate.gateway.task.routing.Sandboxes;
import tallygate.gateway.task.store.BackoffStore;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.MySqlAdminStore;
import tallygate.gateway.task.store.MySqlArrivalStore;
import tallygate.gateway.task.store.MySqlLaneStore;
import tallygate.gateway.task.store.MySqlProbeStore;
import tallygate.gateway.task.store.TaskHealthStore;
import tallygate.gateway.task.work.ArrivalStore;
import tallygate.gateway.task.work.HandlerNames;
import tallygate.gateway.task.work.LaneStore;
import tallygate.gateway.task.work.ProbeStore;
import tallygate.gateway.task.work.WorkStore;

/** Creates the stores of all modules on one node's {@link Connections}, and gives each what it needs of later modules. */
public class Database implements AutoCloseable {
    private static final DiscrepancyWriter DISCREPANCIES = MySqlDiscrepancyStore.WRITER;

    /** Queries that find a row while sagas or bulk jobs have work, which keeps the nodes from going idle. */
    private static final List<String> OTHER_WORK =
            List.of(SagaSql.ANY_ACTIVE, SagaSql.ANY_RUNNING_DUE, BulkStore.ANY_RUNNING);

    private final Connections connections;
    private final Transactor pool;
    private final Transactor urgent;
    private final LaneIds lanes;
    private final PayloadCipher cipher;
    private final MissedWebhookStore missedWebhooks;
    private final AtomicBoolean isHistoryComplete = new AtomicBoolean();

    public Database(Connections connections) {
        this.connections = connections;
        this.pool = connections.pool();
        this.urgent = connections.urgent();
        this.lanes = connections.laneIds();
        this.cipher = connections.cipher();
        this.missedWebhooks = new MissedWebhookStore(pool);
    }

    /** Without payload keys. */
    public static Database open(DatabaseSettings settings, LongSupplier nanos) {
        return open(settings, WrappingKeys.NONE, nanos);
    }

    public static Database open(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        return new Database(new Connections(settings, wrapping, nanos));
    }

    public Connections connections() {
        return connections;
    }

    /** Stores that were handed out fail from then on. */
    @Override
    public void close() {
        connections.close();
    }

    // The core

    /** A work store with two dedicated connections. */
    public WorkStore work() {
        return connections.work(new PaymentOrder(connections.refusals()), LedgerHooks::reportLateResult);
    }

    public RejectedPayments rejectedPayments() {
        return new RejectedPayments(pool, rejected(), LedgerHooks.IS_REJECTED_BUT_IN_SHOP);
    }

    public ShopReasons reasons() {
        return new ShopReasons(pool, cipher);
    }

    public byte[] resultKey() {
        return ResultKey.of(pool);
    }

    public HandlerNames handlerNames() {
        return new MySqlLaneStore(urgent, lanes, SagaPauses::recordPause);
    }

    public LaneStore lanes() {
        return new MySqlLaneStore(urgent, lanes, SagaPauses::recordPause);
    }

    public AdminStore admin() {
        return new MySqlAdminStore(pool, cipher, LedgerHooks::releaseNeedsApproval);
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
        return new MySqlNodeStore(urgent, OTHER_WORK);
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

    // The ledger

    public Sandboxes sandboxes() {
        return connections.liveAccounts().sandboxes(pool, new LedgerStore(pool)::hasLiveEntry);
    }

    /** An intake store on the pool, which books recovered events before it returns. */
    public IntakeStore recoveryIntake(Supplier<TaskId> newIds, BookingContext context) {
        return new BookingIntakeStore(connections.shopIntake(newIds), payments(context, newIds));
    }

    public PaymentStore payments(BookingContext context, Supplier<TaskId> newIds) {
        return new PaymentStore(pool, isHistoryComplete, DISCREPANCIES, lanes, cipher, context, newIds);
    }

    /** A payment store with a dedicated connection, for {@link PaymentStore#bookNew} and {@link PaymentStore#book}. */
    public PaymentStore booker(BookingContext context, Supplier<TaskId> newIds) {
        return new PaymentStore(
                connections.openDedicated("booker").inTransactions(),
                isHistoryComplete,
                DISCREPANCIES,
                lanes,
                cipher,
                context,
                newIds);
    }

    /** A payment store for the one job that books what {@link #booker} has not, such as another node's events. */
    public PaymentStore dueBooker(BookingContext context, Supplier<TaskId> newIds) {
        return new PaymentStore(urgent, isHistoryComplete, DISCREPANCIES, lanes, cipher, context, newIds);
    }

    public GapReports gapReports() {
        return new GapReports(pool, DISCREPANCIES);
    }

    public LedgerCheckStore ledgerCheck() {
        return new LedgerCheckStore(pool, DISCREPANCIES);
    }

    public StuckEntryStore stuckEntries() {
        return new StuckEntryStore(pool, admin(), discrepancies());
    }

    public SelectionStore selections() {
        return new SelectionStore(pool, lanes);
    }

    public LedgerStore ledger() {
        return new LedgerStore(pool);
    }

    public PaymentList paymentList() {
        return new PaymentList(pool, connections.keys().customers());
    }

    public OrderProbeStore orderProbes() {
        return new OrderProbeStore(pool);
    }

    public BalanceStore balances(BookingContext context) {
        return new BalanceStore(pool, new BegunRefunds(cipher, context));
    }

    public Function<LeasedTask, Optional<LateState>> lateStates() {
        return task -> pool.read("find newer events", session -> LateStates.find(session, task, cipher));
    }

    public DiscrepancyStore discrepancies() {
        return new MySqlDiscrepancyStore(pool);
    }

    // Reconciliation

    public TaskHealthStore taskHealth() {
        return new TaskHealthStore(
                pool, connections.refusals(), UnwantedEvents::new, new MySqlDiscrepancyStore(pool)::isResolved);
    }

    public GapStore gaps() {
        return new MySqlGapStore(pool);
    }

    public FundStore funds() {
        return new FundStore(pool);
    }

    public OrderStore orders() {
        return new OrderStore(pool, orders -> SagaClaims.totals(pool, orders));
    }

    public OrderCheckStore orderChecks() {
        return new OrderCheckStore(pool);
    }

    public FetchStore fetches() {
        return new FetchStore(pool);
    }

    public InquiryStore inquiries() {
        return new MySqlInquiryStore(pool, cipher);
    }

    public MerchantProofStore merchantProofs() {
        return new MerchantProofStore(pool, cipher);
    }

    public OrderQuestionStore orderQuestions() {
        return new OrderQuestionStore(pool);
    }

    public Reconciliation.Stores reconciliation() {
        return new Reconciliation.Stores(
                statements(), new ReportStore(pool), funds(), orders(), discrepancies(), gaps());
    }

    public ImportedTasks importedTasks() {
        return new ImportedTasks(pool);
    }

    public StatementStore statements() {
        return new MySqlStatementStore(pool);
    }

    // Sagas

    public SagaStore sagas() {
        return new MySqlSagaStore(urgent, cipher, DISCREPANCIES);
    }

    public SagaPaymentStore sagaPayments(
            BookingContext context, Function<String, AskableAccounts> askable, Predicate<String> isCatchingUp) {
        return new SagaPaymentStore(
                urgent, cipher, DISCREPANCIES, new PendingRefunds(cipher, context), askable, isCatchingUp);
    }

    public WaitingSagas waitingSagas() {
        return new MySqlWaitingSagas(pool);
    }

    public SagaDefinitionStore definitions() {
        return new SagaDefinitionStore(pool);
    }

    public MeasuredTimeouts.ChangeLog timeoutChanges() {
        return new MySqlTimeoutChanges(pool);
    }

    public SagaMonitorStore sagaMonitor() {
        return new SagaMonitorStore(pool);
    }

    public SagaAdminStore sagaAdmin() {
        return new MySqlSagaAdminStore(pool, cipher);
    }

    /** Whether an operator has resumed a route although the lane of a restore is still paused. */
    public boolean hasResumedSinceRestore() {
        return pool.read("find resumed routes", SagaPauses::hasResumedSinceRestore);
    }

    /** Keeps the time since the last node ran out of the sagas' time limits. For a start after a restore. */
    public void recordDowntime() {
        pool.transaction("record downtime", SagaPauses::recordDowntime);
    }

    // Operators

    public boolean isEncrypted() {
        return cipher.isEnabled();
    }

    public PayloadVault vault() {
        return ContentColumns.vault(pool, cipher);
    }

    public ShopStore shop() {
        return new ShopStore(pool, new AttemptResponses(cipher));
    }

    public MySqlFormStore responseForms() {
        return new MySqlFormStore(pool, cipher);
    }

    public TaskImport taskImport() {
        return new TaskImport(pool, cipher);
    }

    public RetentionStore retention() {
        return new RetentionStore(pool);
    }

    public IdentityStore identity() {
        return new MySqlIdentityStore(pool);
    }

    public LoginAttemptStore attempts() {
        return new LoginAttemptStore(pool);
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
        return new BulkStore(pool);
    }

    public RevocationStore revocations() {
        return new RevocationStore(pool);
    }

    public OperationsStore operations() {
        return new OperationsStore(pool, cipher);
    }

    public IdempotencyStore idempotency() {
        return new MySqlIdempotencyStore(pool);
    }

    // The whole database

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

    /** Compose's backup service renews this duty whenever it has saved all data. Other installations lack it. */
    public boolean isBackupOverdue() {
        return pool.read(
                "backup",
                session -> session.prepare(
                                "SELECT 1 FROM duty WHERE name = 'backup' AND lease_until < UTC_TIMESTAMP(3)")
                        .exists());
    }

    /** The checks plus usage data, for the go-live checklist. */
    public Evidence evidence(InstantSource clock) {
        return pool.read("evidence", session -> new EvidenceQueries(session).run(clock));
    }

    /** Summarises a database restored from a backup. */
    public Restored restored() {
        return pool.read("restored", session -> new RestoredQueries(session).run());
    }

    public RestoreEvidence restoreEvidence() {
        return new RestoreEvidence(pool);
    }

    public InventedDeliveries inventedDeliveries() {
        return new InventedDeliveries(pool, lanes);
    }

    public ClockRepair clockRepair() {
        return new ClockRepair(pool);
    }
}
