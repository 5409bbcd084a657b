package tallygate.gateway.mysql;

import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tallygate.config.text.Language;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.forwarding.LateState;
import tallygate.gateway.identity.IdempotencyStore;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.TokenStore;
import tallygate.gateway.identity.oidc.LoginAttemptStore;
import tallygate.gateway.mysql.approval.MySqlApprovalStore;
import tallygate.gateway.mysql.check.CommitProbe;
import tallygate.gateway.mysql.check.DatabaseChecks;
import tallygate.gateway.mysql.check.Evidence;
import tallygate.gateway.mysql.check.EvidenceQueries;
import tallygate.gateway.mysql.check.PlanChecks;
import tallygate.gateway.mysql.check.Restored;
import tallygate.gateway.mysql.check.RestoredQueries;
import tallygate.gateway.mysql.core.CoreStores;
import tallygate.gateway.mysql.discrepancy.MySqlDiscrepancyStore;
import tallygate.gateway.mysql.encryption.WrappingKeys;
import tallygate.gateway.mysql.forwarding.PaymentOrder;
import tallygate.gateway.mysql.identity.MySqlIdempotencyStore;
import tallygate.gateway.mysql.identity.MySqlIdentityStore;
import tallygate.gateway.mysql.identity.MySqlLoginAttemptStore;
import tallygate.gateway.mysql.identity.MySqlTokenStore;
import tallygate.gateway.mysql.jdbc.DatabaseSettings;
import tallygate.gateway.mysql.jdbc.DedicatedConnection;
import tallygate.gateway.mysql.jdbc.JdbcSession;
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
import tallygate.gateway.mysql.payment.LedgerHistory;
import tallygate.gateway.mysql.payment.LedgerHours;
import tallygate.gateway.mysql.payment.MySqlGapReports;
import tallygate.gateway.mysql.payment.MySqlLedgerCheckStore;
import tallygate.gateway.mysql.payment.MySqlLedgerStore;
import tallygate.gateway.mysql.payment.MySqlPaymentStore;
import tallygate.gateway.mysql.payment.MySqlSelectionStore;
import tallygate.gateway.mysql.payment.MySqlStuckEntries;
import tallygate.gateway.mysql.probe.MySqlOrderProbeStore;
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
import tallygate.gateway.mysql.schema.Finding;
import tallygate.gateway.mysql.task.ClaimOrder;
import tallygate.gateway.mysql.task.MySqlProbeStore;
import tallygate.gateway.mysql.task.MySqlTaskHealthStore;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.BulkStore;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.RevocationStore;
import tallygate.gateway.order.PaymentList;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.GapReports;
import tallygate.gateway.payment.PaymentStore;
import tallygate.gateway.payment.query.LedgerCheckStore;
import tallygate.gateway.payment.query.LedgerStore;
import tallygate.gateway.probe.OrderProbeStore;
import tallygate.gateway.reconcile.FundStore;
import tallygate.gateway.reconcile.OrderStore;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.reconcile.recovery.GapStore;
import tallygate.gateway.reconcile.recovery.ImportedTasks;
import tallygate.gateway.reconcile.recovery.InquiryStore;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.saga.monitor.MeasuredTimeouts;
import tallygate.gateway.saga.monitor.SagaMonitorStore;
import tallygate.gateway.saga.payment.SagaPaymentStore;
import tallygate.gateway.saga.store.SagaAdminStore;
import tallygate.gateway.saga.store.SagaDefinitionStore;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.selection.SelectionStore;
import tallygate.gateway.selection.StuckEntryStore;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.RetentionStore;
import tallygate.gateway.task.admin.TaskHealthStore;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.intake.TaskImport;
import tallygate.gateway.task.work.ProbeStore;

/** Adds the stores of all other modules to those of the core. */
public final class MySqlStores extends CoreStores {
    private static final DiscrepancyWriter DISCREPANCIES = MySqlDiscrepancyStore.WRITER;

    private MySqlStores(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        super(settings, wrapping, nanos);
    }

    /** @param nanos a monotonic clock, for pauses between connection attempts */
    public static MySqlStores open(DatabaseSettings settings, LongSupplier nanos) {
        return new MySqlStores(settings, WrappingKeys.NONE, nanos);
    }

    /** @param wrapping wraps the keys that encrypt tasks, rejected requests and conflicts */
    public static MySqlStores open(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        return new MySqlStores(settings, wrapping, nanos);
    }

    @Override
    protected ClaimOrder claimOrder() {
        return new PaymentOrder(refusals);
    }

    @Override
    protected void beforeJoin(JdbcSession session) throws SQLException {
        LedgerHistory.reopenAfterOlderNodes(session);
        LedgerHours.restartAfterOlderNodes(session);
    }

    /** Writes a row the way a writer does and reads it from a second connection. Leaves nothing behind. */
    public Finding probeCommit() {
        try (var writer = new DedicatedConnection(
                "commit-probe", connector, settings.timeouts().statement(), nanos, () -> {})) {
            return new CommitProbe(writer, pool).run();
        }
    }

    /** The same, but it also books those events before it returns, for routes with default settings. */
    public IntakeStore intake(String writer, Supplier<TaskId> newIds) {
        return new BookingIntakeStore(webhookIntake(writer, newIds), payments(BookingContext.NONE, newIds));
    }

    /** An intake store on the pool, which books recovered events before it returns. */
    public IntakeStore recoveryIntake(Supplier<TaskId> newIds, BookingContext context) {
        return new BookingIntakeStore(shopIntake(newIds), payments(context, newIds));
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

    public OrderProbeStore orderProbes() {
        return new MySqlOrderProbeStore(pool);
    }

    public ProbeStore probes() {
        return new MySqlProbeStore(pool);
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

    public AdminStore admin() {
        return new MySqlAdminStore(pool, cipher);
    }

    public TaskHealthStore taskHealth() {
        return new MySqlTaskHealthStore(pool, refusals, UnwantedEvents::new);
    }

    public Function<LeasedTask, Optional<LateState>> lateStates() {
        return task -> pool.read("find newer events", session -> LateStates.find(session, task, cipher));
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

    /** Summarises a database restored from a backup. */
    public Restored restored() {
        return pool.read("restored", session -> new RestoredQueries(session).run());
    }
}
