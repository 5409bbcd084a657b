package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.RouteConfig;
import tallygate.config.SagaConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.OutageRules;
import tallygate.gateway.audit.AuditAnchorWriter;
import tallygate.gateway.audit.AuditChainStore;
import tallygate.gateway.audit.UnexplainedStatesJob;
import tallygate.gateway.bootstrap.factory.ConfiguredAccounts;
import tallygate.gateway.bootstrap.factory.PrivacyFactory;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.bootstrap.factory.SelectionFactory;
import tallygate.gateway.database.ClockRepair;
import tallygate.gateway.database.Database;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyReview;
import tallygate.gateway.discrepancy.DiscrepancyRule;
import tallygate.gateway.history.HistoryWriter;
import tallygate.gateway.ingest.RejectedPayments;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.BulkRetryRunner;
import tallygate.gateway.operations.OpenDiscrepanciesJob;
import tallygate.gateway.operations.RevocationJob;
import tallygate.gateway.operations.SuspectAlerts;
import tallygate.gateway.order.PaymentList;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.verify.LedgerMonitor;
import tallygate.gateway.privacy.PayloadKeyJob;
import tallygate.gateway.probe.OutcomeProbeJob;
import tallygate.gateway.reconcile.recovery.GapCheckJob;
import tallygate.gateway.reconcile.recovery.GapCheckPace;
import tallygate.gateway.reconcile.recovery.InquiryJob;
import tallygate.gateway.reconcile.recovery.OrderQueryAlerts;
import tallygate.gateway.reconcile.recovery.WebhookSettingsCheck;
import tallygate.gateway.reconcile.run.ApprovedDeliveriesJob;
import tallygate.gateway.reconcile.run.MovementRules;
import tallygate.gateway.reconcile.run.WaitingDaysJob;
import tallygate.gateway.reconcile.store.OrderCheckStore;
import tallygate.gateway.response.ResponseForms;
import tallygate.gateway.runtime.BackgroundJob;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.selection.StuckEntriesJob;
import tallygate.gateway.worker.monitor.OutageFollowUp;

/** The schedule of the housekeeping that every node runs. Nodes share the work through row locks and leases. */
public final class MaintenanceJobs implements AutoCloseable {
    private static final Duration AUDIT_INTERVAL = Duration.ofMillis(500);

    private static final int AUDIT_BATCH = 1_000;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);
    private static final Duration SUMMARY_INTERVAL = Duration.ofMinutes(5);
    private static final Duration SUMMARY_PAUSE = Duration.ofMillis(100);

    private static final Duration CATCH_UP_MAX = Duration.ofMinutes(10);

    /** For jobs that page through a provider's API or import large files. */
    private static final Duration LONG_RUN = Duration.ofHours(1);

    private final Database database;
    private final Supplier<GatewayConfig> config;
    private final ReconciliationFactory factory;
    private final ConfiguredAccounts accounts;
    private final RuntimeContext runtime;
    private final JobScheduler jobs;
    private final ClockRepair clockRepair;
    private final GapAlert gapAlert;
    private final GapCheckJob gapCheck;
    private final long startedAt;
    private final BackgroundJob scheduledGapCheck;
    private boolean hasCheckedGaps;

    /** @param config returns the current configuration, so a reload applies from each job's next run */
    public MaintenanceJobs(
            Database database,
            Supplier<GatewayConfig> config,
            ReconciliationFactory factory,
            ConfiguredAccounts accounts,
            RuntimeContext runtime) {
        this.database = database;
        this.config = config;
        this.factory = factory;
        this.accounts = accounts;
        this.runtime = runtime;
        this.jobs = runtime.newScheduler();
        this.clockRepair = database.clockRepair();
        this.gapAlert = new GapAlert(
                database.missedWebhooks(),
                database.webhookHistory(),
                database.lanes(),
                database.orderQuestions(),
                config,
                runtime.alerts());
        this.startedAt = runtime.nanos().getAsLong();
        var gaps = factory.gapCheck();
        this.gapCheck = new GapCheckJob(
                gaps,
                database.gaps(),
                new WebhookSettingsCheck(
                        gaps, database.gaps(), database.webhookHistory(), config, runtime.alerts(), runtime.clock()),
                config,
                accounts::eventLists,
                gapAlert::check,
                new GapCheckPace(database.webhookHistory()::arrivals, config, runtime.clock(), runtime.nanos()),
                runtime.alerts(),
                runtime.meters());
        this.scheduledGapCheck = jobs.definePaced(OutageRules.GAP_CHECK, POLL_INTERVAL, LONG_RUN, this::checkGaps);
    }

    /**
     * Whether an account that pays this definition's sagas has yet to be compared with its provider's event list. While
     * true, at most for ten minutes after the start, those sagas wait beyond their payment deadline.
     */
    public boolean isCatchingUp(String saga) {
        return runtime.nanos().getAsLong() - startedAt < CATCH_UP_MAX.toNanos()
                && config.get().endpointsOfSaga(saga).stream()
                        .map(EndpointConfig::account)
                        .anyMatch(account -> !gapCheck.hasCaughtUp(account)
                                && accounts.eventLists().containsKey(account));
    }

    /**
     * Compares the providers' event lists with the stored events. A start may follow a restore, which like a failover
     * loses the last minutes' webhooks. So the first run reaches further back if a route is paused, which makes a
     * restore likely, or if sagas await payments, because none may expire for a lost webhook.
     */
    private NextRun checkGaps() throws InterruptedException {
        if (!hasCheckedGaps
                && (config.get().sagas().definitions().values().stream().anyMatch(SagaConfig::awaitsPayment)
                        || database.lanes().lanes().stream()
                                .anyMatch(lane -> lane.pause().isPresent()))) {
            gapCheck.recordFailover();
        }
        hasCheckedGaps = true;
        // A check that finds its lease taken is not repeated for up to ten minutes.
        clockRepair.run();
        return gapCheck.run();
    }

    /**
     * @param incarnation identifies this node in leases
     * @param isLoadingHistory suspends the check for unreconciled payments
     */
    public void start(long incarnation, BooleanSupplier isLoadingHistory) {
        startStorageJobs();
        startReconciliationJobs(isLoadingHistory);
        startAuditJobs();

        var bulkRetries = new BulkRetryRunner(
                database.bulk(),
                incarnation,
                route -> Optional.ofNullable(config.get().routes().get(route))
                        .map(RouteConfig::concurrency)
                        .orElse(1));
        jobs.schedulePaced("bulk-retry", BulkRetryRunner.INTERVAL, bulkRetries::step);
        jobs.schedule(
                "outage-follow-up",
                OutageFollowUp.INTERVAL,
                new OutageFollowUp(database.backoff(), this::synchronousRoutes)::run);
        Map<DiscrepancyKind, DiscrepancyRule> rules = new HashMap<>(MovementRules.of(database.statements()));
        rules.put(DiscrepancyKind.NOT_SELECTED, SelectionFactory.selection(config, database)::review);
        rules.put(DiscrepancyKind.LEDGER_DIFFERS, LedgerMonitor.rule(database.ledgerCheck()));
        rules.put(DiscrepancyKind.EFFECT_MISSING, OutcomeProbeJob.rule(database.probes(), database.admin()));
        jobs.schedulePaced(
                "discrepancy-review",
                DiscrepancyReview.INTERVAL,
                new DiscrepancyReview(database.discrepancies(), rules, runtime.nanos())::run);
        StuckEntriesJob stuck = factory.stuckEntries();
        jobs.schedulePaced(
                "stuck-entries",
                StuckEntriesJob.INTERVAL,
                () -> stuck.run() ? NextRun.NOW : NextRun.after(StuckEntriesJob.INTERVAL));
    }

    /** @param releaseQueued see {@link RevocationJob} */
    public void startRevocations(Supplier<EndpointTable> endpoints, Consumer<Set<String>> releaseQueued) {
        var suspects = new SuspectAlerts(database.revocations(), runtime.alerts(), endpoints, runtime.clock());
        jobs.schedule("suspect-alerts", SuspectAlerts.INTERVAL, suspects::check);
        var revocations = new RevocationJob(
                database.revocations(), releaseQueued.andThen(_ -> suspects.expectSuspects()), runtime.nanos());
        jobs.schedulePaced("key-revocation", RevocationJob.INTERVAL, revocations::run);
    }

    public void start(ApprovalStore approvals) {
        jobs.schedule("expired-requests", Duration.ofMinutes(10), approvals::reportExpired);
        jobs.schedule("outdated-requests", Duration.ofMinutes(2), approvals::closeOutdated);
    }

    /** A start or a reload may have brought the key that a rejected payment was signed with. */
    public void start(Supplier<EndpointTable> endpoints) {
        RejectedPayments rejected = database.rejectedPayments();
        var seen = new AtomicReference<EndpointTable>();
        jobs.schedulePaced("rejected-payments", RejectedPayments.INTERVAL, () -> {
            EndpointTable table = endpoints.get();
            if (!table.equals(seen.get())) {
                rejected.readDoubtfulAgain();
                seen.set(table);
            }
            return rejected.readNew(table.endpoints()) ? NextRun.NOW : NextRun.after(RejectedPayments.INTERVAL);
        });
    }

    public void start(HistoryWriter history) {
        jobs.schedule("history", HistoryWriter.INTERVAL, history::run);
    }

    public void start(ResponseForms forms) {
        forms.start(jobs);
    }

    private Set<String> synchronousRoutes() {
        return config.get().routes().values().stream()
                .filter(route ->
                        route.handler() instanceof HttpHandlerConfig || route.handler() instanceof LocalHandlerConfig)
                .map(RouteConfig::name)
                .collect(Collectors.toSet());
    }

    private void startStorageJobs() {
        jobs.schedule("clock-repair", ClockRepair.INTERVAL, clockRepair::run);
        var retention = new RetentionJob(
                database.retention(),
                database.rejected(),
                database.orderQuestions(),
                database.history(),
                config,
                runtime.meters());
        jobs.schedulePaced(
                "retention",
                RetentionJob.INTERVAL,
                // The ledger must read the tasks of earlier versions before they expire, and locks them.
                () -> database.ledger().state() == LedgerState.ENTERING_HISTORY
                        ? NextRun.after(RetentionJob.INTERVAL)
                        : retention.run());
        PaymentList payments = database.paymentList();
        jobs.schedulePaced(
                "ledger-summaries",
                SUMMARY_INTERVAL,
                () -> NextRun.after(payments.summarise() ? SUMMARY_PAUSE : SUMMARY_INTERVAL));
        var keys = new PayloadKeyJob(database.vault(), runtime.alerts());
        jobs.schedule("payload-keys", PayloadKeyJob.INTERVAL, keys::checkKeys);
        jobs.schedulePaced(
                "payload-reencryption",
                PayloadKeyJob.INTERVAL,
                () -> keys.reencrypt(config.get().retention()));
        jobs.schedule(
                "query-plans",
                POLL_INTERVAL,
                new QueryPlanJob(database::plans, runtime.alerts(), runtime.nanos())::run);
        jobs.schedule("backup-age", Duration.ofMinutes(5), this::checkBackupAge);
    }

    private void checkBackupAge() {
        if (database.isBackupOverdue()) {
            runtime.alerts()
                    .raise(new Alert(
                            AlertKind.BACKUP_STALE,
                            "backup",
                            Alert.Severity.WARNING,
                            "The automatic backup has not succeeded for over an hour",
                            Map.of()));
        } else {
            runtime.alerts().resolve(AlertKind.BACKUP_STALE, "backup");
        }
    }

    private void startReconciliationJobs(BooleanSupplier isLoadingHistory) {
        scheduledGapCheck.start();
        jobs.schedule("webhook-watch", WebhookSettingsCheck.WATCH_INTERVAL, gapCheck::watchTraffic);
        var coverage = new CoverageJob(accounts, database.reconciliation().reports(), runtime);
        startLong(
                "coverage",
                CoverageJob.INTERVAL,
                () -> isLoadingHistory.getAsBoolean() ? NextRun.after(CoverageJob.INTERVAL) : coverage.run());
        var folders = new StatementFolderJob(
                config, accounts::account, factory.importer(), factory.reconciliation(), database, runtime);
        startLong("statement-folders", POLL_INTERVAL, () -> {
            folders.round();
            return NextRun.after(POLL_INTERVAL);
        });
        startLong(
                "statement-download",
                StatementDownloadJob.INTERVAL,
                new StatementDownloadJob(accounts, factory.fetcher(), runtime.alerts())::run);
        var inquiries = new InquiryJob(
                factory.inquiryProcessor(),
                database.inquiries(),
                factory.openOrderQueries(gapAlert::countRecovered),
                new OrderQueryAlerts(database.orderQuestions(), database.merchantProofs(), accounts::askable, runtime),
                runtime);
        startLong("payment-inquiry", InquiryJob.INTERVAL, inquiries::run);
        var deliveries = new ApprovedDeliveriesJob(
                database.reconciliation().reports(), accounts::account, factory.reconciliation());
        startLong("approved-deliveries", ApprovedDeliveriesJob.INTERVAL, deliveries::run);
        var days = new WaitingDaysJob(
                database.reconciliation(), accounts::account, factory.reconciliation(), runtime.clock());
        startLong("waiting-days", WaitingDaysJob.INTERVAL, days::run);
        var orders = database.orderChecks();
        jobs.schedulePaced(
                "order-checks",
                OrderCheckStore.INTERVAL,
                () -> orders.step() ? NextRun.NOW : NextRun.after(OrderCheckStore.INTERVAL));
        var discrepancies = new OpenDiscrepanciesJob(
                database.discrepancies(), database.responseForms(), runtime.alerts(), runtime.meters());
        jobs.schedulePaced("open-discrepancies", OpenDiscrepanciesJob.INTERVAL, discrepancies::step);
    }

    private void startLong(String name, Duration retryDelay, JobScheduler.PacedTask task) {
        jobs.definePaced(name, retryDelay, LONG_RUN, task).start();
    }

    private void startAuditJobs() {
        AuditChainStore chain = database.auditChain();
        jobs.schedule("audit-chain", AUDIT_INTERVAL, () -> chain.seal(AUDIT_BATCH));
        var heads = new AuditAnchorWriter(
                chain, PrivacyFactory.auditHeads(config.get()), runtime.clock(), runtime.alerts());
        jobs.schedule("audit-anchor", Duration.ofSeconds(5), heads::tick);
        jobs.schedule(
                "unexplained-states",
                UnexplainedStatesJob.INTERVAL,
                new UnexplainedStatesJob(chain, runtime.alerts())::run);
    }

    /** A reload may have added an account, whose gap checks start from now. */
    public void configurationChanged() {
        gapCheck.recordReload();
        scheduledGapCheck.wake();
    }

    /** Another database server has taken over, and it may lack the last commits. */
    public void serverChanged() {
        gapCheck.recordFailover();
        scheduledGapCheck.wake();
    }

    @Override
    public void close() {
        jobs.close();
    }
}
