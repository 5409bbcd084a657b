package tallygate.gateway.bootstrap.factory;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.config.AskingConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.Mode;
import tallygate.config.RouteConfig;
import tallygate.gateway.admin.api.ShopComparisonApi;
import tallygate.gateway.database.Database;
import tallygate.gateway.probe.BalanceContext;
import tallygate.gateway.probe.ShopBooks;
import tallygate.gateway.probe.ShopComparer;
import tallygate.gateway.provider.ProviderClient;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.reconcile.imports.StatementFetcher;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.imports.StatementService;
import tallygate.gateway.reconcile.recovery.Backfill;
import tallygate.gateway.reconcile.recovery.GapCheck;
import tallygate.gateway.reconcile.recovery.InquiryProcessor;
import tallygate.gateway.reconcile.recovery.InquiryStore;
import tallygate.gateway.reconcile.recovery.MerchantProofs;
import tallygate.gateway.reconcile.recovery.OpenOrderQueries;
import tallygate.gateway.reconcile.recovery.OrderLookup;
import tallygate.gateway.reconcile.recovery.OrderQueryService;
import tallygate.gateway.reconcile.recovery.ProviderClients;
import tallygate.gateway.reconcile.recovery.Recovery;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.run.ReconciliationNotifier;
import tallygate.gateway.reconcile.statement.StatementLimits;
import tallygate.gateway.reconcile.statement.reader.StatementReader;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.selection.StuckEntries;
import tallygate.gateway.selection.StuckEntriesJob;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;

/** Builds the reconciliation services. They follow the current configuration, which a reload can change. */
public final class ReconciliationFactory {
    private final Supplier<GatewayConfig> config;
    private final Supplier<EndpointBindings> bindings;
    private final ConfiguredAccounts accounts;
    private final Database stores;
    private final Supplier<TaskId> newIds;
    private final RuntimeContext runtime;

    /** @param newIds must use a node number that stays leased while the services run */
    public ReconciliationFactory(
            Supplier<GatewayConfig> config,
            Supplier<EndpointBindings> bindings,
            Database stores,
            Supplier<TaskId> newIds,
            RuntimeContext runtime) {
        this.config = config;
        this.bindings = bindings;
        this.accounts = new ConfiguredAccounts(config, bindings);
        this.stores = stores;
        this.newIds = newIds;
        this.runtime = runtime;
    }

    public StatementImport importer() {
        return new StatementImport(
                stores.reconciliation(),
                new StatementReader(StatementLimits.standard(), uploadFolder(config.get())),
                runtime.clock());
    }

    public Reconciliation reconciliation() {
        var notifier = new ReconciliationNotifier(
                stores.inquiries(),
                stores.reconciliation().reports(),
                runtime.alerts(),
                this::schedule,
                () -> config.get().mode() == Mode.PRODUCTION);
        return new Reconciliation(
                stores.reconciliation(),
                stores.payments(ConfiguredBookingContext.of(config, bindings), newIds),
                recovery(),
                providerClients(),
                notifier);
    }

    public StatementFetcher fetcher() {
        return new StatementFetcher(
                stores.fetches(),
                stores.statements(),
                importer(),
                reconciliation(),
                runtime.queryTools(),
                runtime.alerts(),
                config.get().dataDir().resolve("statements"));
    }

    public StatementService statementService() {
        return new LocalStatementService(
                accounts, importer(), reconciliation(), fetcher(), stores, uploadFolder(config.get()), runtime);
    }

    public GapCheck gapCheck() {
        return new GapCheck(stores.gaps(), recovery(), stores.discrepancies(), providerClients(), runtime.clock());
    }

    public StuckEntriesJob stuckEntries() {
        var entries = new StuckEntries(
                SelectionFactory.payments(stores),
                stores.stuckEntries(),
                stores.connections().shopIntake(newIds),
                newIds,
                accounts::settings);
        return new StuckEntriesJob(stores.stuckEntries(), entries, stores.discrepancies());
    }

    public Backfill backfill() {
        return new Backfill(gapCheck(), accounts::eventLists, stores.admin(), runtime.clock());
    }

    public InquiryProcessor inquiryProcessor() {
        return new InquiryProcessor(
                inquiryStores(), recovery(), providerClients(), this::schedule, this::enqueueDownload);
    }

    public OpenOrderQueries openOrderQueries(OpenOrderQueries.Listener listener) {
        return new OpenOrderQueries(
                stores.orderQuestions(),
                orderLookup(),
                merchantProofs(),
                stores.waitingSagas(),
                accounts::askable,
                listener);
    }

    public OrderQueryService orderQueryService() {
        return new OrderQueryService(stores.orderQuestions(), orderLookup(), merchantProofs(), accounts::askable);
    }

    public BalanceContext balanceContext() {
        return new BalanceContext(
                ConfiguredBookingContext.of(config, bindings), this::opening, orderQueryService()::unbookedRefund);
    }

    /** Test payments come before the switch, while the opening still moves with the clock. */
    private Instant opening(String account) {
        return config.get().endpoints().stream()
                .filter(endpoint -> endpoint.account().equals(account)
                        || endpoint.formerly().contains(account))
                .findFirst()
                .map(endpoint -> stores.reconciliation()
                        .openings()
                        .opening(endpoint.account(), EndpointFactory.routing(config.get(), endpoint)))
                .map(opening -> opening.awaitsSwitch() ? opening.firstStart() : opening.at())
                .orElse(Instant.EPOCH);
    }

    public ShopComparisonApi shopComparisons() {
        BalanceContext context = balanceContext();
        return new ShopComparisonApi(
                new ShopComparer(stores.balances(context.booking()), context, runtime.nanos()),
                () -> config.get().routes().keySet(),
                this::openShop,
                runtime.clock());
    }

    private Optional<ShopComparisonApi.Shop> openShop(String name) {
        GatewayConfig current = config.get();
        RouteConfig route = current.routes().get(name);
        if (route == null) {
            return Optional.empty();
        }

        Duration after =
                ConfiguredBookingContext.of(config, bindings).balanceDelay(name).orElse(Duration.ZERO);
        return ShopProbes.open(
                        route,
                        ShopProbes.tools(current),
                        database -> DatabaseSource.withEmbeddedSchema(
                                database, current, stores.connections().settings()))
                .map(probe -> new ShopComparisonApi.Shop(
                        new ShopBooks(name, ShopProbes.sharing(current, route), probe, after),
                        ShopProbes.batch(route)));
    }

    private MerchantProofs merchantProofs() {
        return new MerchantProofs(stores.merchantProofs(), orderLookup(), providerClients());
    }

    private OrderLookup orderLookup() {
        return new OrderLookup(
                inquiryStores(),
                stores.orderQuestions(),
                stores.gaps().skipped(),
                recovery(),
                providerClients(),
                this::schedule);
    }

    private InquiryProcessor.Stores inquiryStores() {
        return new InquiryProcessor.Stores(
                stores.inquiries(), stores.statements(), stores.discrepancies(), stores.gaps());
    }

    /** Schedules the download of a batch report, filed under the day of its notification. */
    private void enqueueDownload(InquiryStore.Candidate report) {
        accounts.feeds().stream()
                .filter(feed -> feed.account().source().equals(report.source()))
                .filter(feed ->
                        !feed.source().isByDay() && !report.transaction().isEmpty())
                .filter(feed -> feed.source().isOwnReport(report.eventId()))
                .forEach(feed -> stores.fetches()
                        .enqueue(new FetchStore.Item(
                                report.source(),
                                LocalDate.ofInstant(
                                        TaskIds.instantOf(report.id()),
                                        feed.account().zone()),
                                report.transaction())));
    }

    private Recovery recovery() {
        return new Recovery(
                stores.recoveryIntake(newIds, ConfiguredBookingContext.of(config, bindings)),
                newIds,
                config.get().dedup().memory(),
                runtime.clock(),
                stores.importedTasks()::mayHaveBooked);
    }

    private InquiryProcessor.Schedule schedule() {
        AskingConfig asking = config.get().asking();
        return new InquiryProcessor.Schedule(asking.first(), asking.then(), asking.until());
    }

    private ProviderClients providerClients() {
        return new ProviderClientAdapter(
                config, bindings, accounts::endpoint, new ProviderClient(runtime.queryTools(), runtime.alerts()));
    }

    private static Path uploadFolder(GatewayConfig config) {
        return config.dataDir().resolve("statements").resolve("uploads");
    }
}
