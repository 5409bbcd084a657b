package tallygate.gateway.bootstrap;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tallygate.callback.handler.ReportedResults;
import tallygate.callback.outbound.HttpTarget;
import tallygate.callback.outbound.Outbound;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.config.AmqpHandlerConfig;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.KafkaHandlerConfig;
import tallygate.config.Loading;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.LogHandlerConfig;
import tallygate.config.OidcConfig;
import tallygate.config.RedisHandlerConfig;
import tallygate.config.RouteConfig;
import tallygate.config.SagaConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.gateway.admin.Management;
import tallygate.gateway.admin.account.AccountAuthenticator;
import tallygate.gateway.admin.account.AccountService;
import tallygate.gateway.admin.account.OidcLoginService;
import tallygate.gateway.admin.account.PasswordLoginService;
import tallygate.gateway.admin.account.SessionTimes;
import tallygate.gateway.admin.api.AccountsApi;
import tallygate.gateway.admin.api.AdjustmentsApi;
import tallygate.gateway.admin.api.AlertsApi;
import tallygate.gateway.admin.api.ApprovalsApi;
import tallygate.gateway.admin.api.AuditApi;
import tallygate.gateway.admin.api.BooksApi;
import tallygate.gateway.admin.api.ConflictsApi;
import tallygate.gateway.admin.api.DiscrepanciesApi;
import tallygate.gateway.admin.api.DiscrepancyMoves;
import tallygate.gateway.admin.api.EndpointsApi;
import tallygate.gateway.admin.api.HistoryApi;
import tallygate.gateway.admin.api.IncidentsApi;
import tallygate.gateway.admin.api.JobsApi;
import tallygate.gateway.admin.api.KeysApi;
import tallygate.gateway.admin.api.LanesApi;
import tallygate.gateway.admin.api.LedgerApi;
import tallygate.gateway.admin.api.LedgerCheckApi;
import tallygate.gateway.admin.api.Mentions;
import tallygate.gateway.admin.api.OrderQueriesApi;
import tallygate.gateway.admin.api.OrderTimeline;
import tallygate.gateway.admin.api.OrdersApi;
import tallygate.gateway.admin.api.PaymentListApi;
import tallygate.gateway.admin.api.PaymentsApi;
import tallygate.gateway.admin.api.PrivacyApi;
import tallygate.gateway.admin.api.RejectedApi;
import tallygate.gateway.admin.api.ReleasesApi;
import tallygate.gateway.admin.api.ReplayApi;
import tallygate.gateway.admin.api.ResponseFormsApi;
import tallygate.gateway.admin.api.SagasApi;
import tallygate.gateway.admin.api.SearchApi;
import tallygate.gateway.admin.api.ShopApi;
import tallygate.gateway.admin.api.ShopComparisonApi;
import tallygate.gateway.admin.api.ShopRole;
import tallygate.gateway.admin.api.StatementsApi;
import tallygate.gateway.admin.api.SystemApi;
import tallygate.gateway.admin.api.TasksApi;
import tallygate.gateway.admin.console.ActivityReader;
import tallygate.gateway.admin.console.AdjustmentPages;
import tallygate.gateway.admin.console.AlertsPage;
import tallygate.gateway.admin.console.ApiPage;
import tallygate.gateway.admin.console.ApprovalPages;
import tallygate.gateway.admin.console.BookPages;
import tallygate.gateway.admin.console.ConflictPages;
import tallygate.gateway.admin.console.DeliveryActions;
import tallygate.gateway.admin.console.DeliveryPages;
import tallygate.gateway.admin.console.DiscrepancyPages;
import tallygate.gateway.admin.console.EndpointPages;
import tallygate.gateway.admin.console.JobPages;
import tallygate.gateway.admin.console.LanePages;
import tallygate.gateway.admin.console.LoginPages;
import tallygate.gateway.admin.console.OidcPages;
import tallygate.gateway.admin.console.OrderQueryPages;
import tallygate.gateway.admin.console.OverviewPage;
import tallygate.gateway.admin.console.OverviewReader;
import tallygate.gateway.admin.console.PaymentListPages;
import tallygate.gateway.admin.console.PaymentPages;
import tallygate.gateway.admin.console.PrivacyPages;
import tallygate.gateway.admin.console.ReconciliationPage;
import tallygate.gateway.admin.console.RejectedPages;
import tallygate.gateway.admin.console.RejectedPayloadPages;
import tallygate.gateway.admin.console.ReleasePages;
import tallygate.gateway.admin.console.RequestPages;
import tallygate.gateway.admin.console.RouteStatusReader;
import tallygate.gateway.admin.console.SagaPages;
import tallygate.gateway.admin.console.ShopComparisonPage;
import tallygate.gateway.admin.console.StatementPages;
import tallygate.gateway.admin.console.SystemPages;
import tallygate.gateway.admin.console.TaskPages;
import tallygate.gateway.admin.console.UploadPages;
import tallygate.gateway.admin.console.UserPages;
import tallygate.gateway.admin.console.view.Assets;
import tallygate.gateway.admin.console.view.ConfigSummary;
import tallygate.gateway.admin.console.view.IncidentMarks;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.history.HistoryReader;
import tallygate.gateway.admin.manual.ManualPages;
import tallygate.gateway.admin.web.AdminDispatcher;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.AdminRouter;
import tallygate.gateway.admin.web.PendingForms;
import tallygate.gateway.alert.Incident;
import tallygate.gateway.alert.RecentDeliveries;
import tallygate.gateway.bootstrap.factory.ConfiguredAccounts;
import tallygate.gateway.bootstrap.factory.ConfiguredBookingContext;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.EndpointFactory;
import tallygate.gateway.bootstrap.factory.LostWebhooksFactory;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.bootstrap.factory.RouteChecks;
import tallygate.gateway.bootstrap.factory.SagaDefinitionFactory;
import tallygate.gateway.bootstrap.factory.SelectionFactory;
import tallygate.gateway.database.MySqlStores;
import tallygate.gateway.identity.Passwords;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.identity.TokenExpiryMonitor;
import tallygate.gateway.identity.oidc.OidcSignIn;
import tallygate.gateway.ingest.EndpointService;
import tallygate.gateway.ingest.keys.KeyService;
import tallygate.gateway.node.ProcessInfo;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.BulkPlans;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.ReplayPlanner;
import tallygate.gateway.operations.TimedScans;
import tallygate.gateway.order.OrderLedger;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.reconcile.books.Coverage;
import tallygate.gateway.reconcile.books.PeriodReports;
import tallygate.gateway.reconcile.imports.StatementService;
import tallygate.gateway.reconcile.recovery.OrderQueryService;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.saga.store.SagaAdminStore;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.TaskSubmissionService;
import tallygate.gateway.task.work.ProbeParameter;
import tallygate.gateway.worker.dispatch.DeliveryFactory;

/** Builds the admin API and the console. {@link #routes} lists every route of the management listener. */
public final class AdminModule {
    private final MySqlStores stores;
    private final RuntimeContext runtime;
    private final Management management;
    private final Supplier<Loading.Loaded> configuration;
    private final Supplier<EndpointBindings> bindings;
    private final Supplier<TaskId> ids;
    private final ReportedResults results;
    private final SagasApi.Starter sagas;
    private final EndpointService endpoints;
    private final KeyService keyService;
    private final Function<String, Binding> candidateKeys;
    private final RouteStatusReader routeStatus;
    private final AlertsApi alerts;
    private final IncidentsApi incidents;
    private final OverviewReader overview;
    private final TokenExpiryMonitor tokenExpiry;
    private final Views views;
    private final Passwords passwords;
    private final Secrets secrets;
    private final PendingForms pendingForms = new PendingForms();

    public AdminModule(
            MySqlStores stores,
            RuntimeContext runtime,
            Management management,
            Supplier<Loading.Loaded> configuration,
            Supplier<EndpointBindings> bindings,
            Supplier<TaskId> ids,
            ReportedResults results,
            SagasApi.Starter sagas,
            EndpointService endpoints,
            KeyService keyService,
            Function<String, Binding> candidateKeys,
            Supplier<RecentDeliveries> recentDeliveries,
            Supplier<List<Incident>> activeIncidents) {
        this.stores = stores;
        this.runtime = runtime;
        this.management = management;
        this.configuration = configuration;
        this.bindings = bindings;
        this.ids = ids;
        this.results = results;
        this.sagas = sagas;
        this.endpoints = endpoints;
        this.keyService = keyService;
        this.candidateKeys = candidateKeys;
        this.routeStatus = new RouteStatusReader(
                stores.admin(),
                stores.lanes(),
                stores.nodes(),
                stores.reconcile().taskHealth(),
                stores.backoff(),
                this::configSummary,
                route -> Optional.ofNullable(config().routes().get(route))
                        .flatMap(known -> RouteChecks.of(known, stores.balances(BookingContext.NONE))));
        this.alerts = new AlertsApi(stores::openAlerts, runtime.clock());
        this.incidents = new IncidentsApi(stores::incidents, activeIncidents, runtime.clock());
        this.overview = new OverviewReader(
                stores.admin(),
                stores.operations(),
                stores.tokens(),
                stores.rejectedPayments(),
                runtime,
                endpoints,
                routeStatus,
                alerts,
                incidents,
                recentDeliveries,
                () -> stores.publicUrls().read(EndpointFactory.publicUrls(config(), bindings.get())));
        this.views = new Views(
                stores.operations(),
                runtime.clock(),
                overview::attentionCount,
                () -> config().routes().keySet());
        this.tokenExpiry = new TokenExpiryMonitor(stores.tokens(), runtime.alerts());
        var random = new SecureRandom();
        this.passwords = new Passwords(random);
        this.secrets = new Secrets(random);
    }

    private Mentions mentions() {
        return new Mentions(
                stores.reconcile().statements(),
                stores.discrepancies(),
                stores.rejected(),
                () -> configSummary().accounts());
    }

    private GatewayConfig config() {
        return configuration.get().config();
    }

    private ApprovalStore approvals() {
        return stores.approvals(requiresApproval(), EndpointFactory.adjustments(this::config, ids));
    }

    private SagaAdminStore sagaAdmin() {
        return stores.sagaAdmin()
                .withConfiguredVersions(name -> Optional.ofNullable(
                                config().sagas().definitions().get(name))
                        .map(SagaConfig::version));
    }

    private boolean requiresApproval() {
        return config().server().management().requiresApproval();
    }

    public AccountService accounts() {
        return new AccountService(stores.identity(), stores.tokens(), passwords, secrets);
    }

    private BulkPlans plans() {
        return new BulkPlans(stores.operations(), stores.bulk());
    }

    private JobsApi jobs() {
        return new JobsApi(plans(), stores.bulk(), approvals());
    }

    /** The first user and its one-time password, to be shown once; empty when there are users. */
    public Optional<String> firstAdmin() {
        return signIn().firstAdmin();
    }

    /** For the demo, whose owner may come back after weeks and knows no command yet. */
    public Optional<String> renewFirstPassword() {
        return signIn().renewFirstPassword();
    }

    private OidcLoginService oidcLogin(OidcConfig settings) {

        Outbound outbound = runtime.outbound();
        OidcSignIn oidc = new OidcSignIn(settings, outbound, stores.attempts(), secrets, runtime.clock());
        return new OidcLoginService(oidc, stores.attempts(), stores.identity(), signIn(), runtime.clock());
    }

    private PasswordLoginService signIn() {
        return new PasswordLoginService(
                stores.identity(), passwords, secrets, runtime.clock(), SessionTimes.standard());
    }

    public void checkKeyExpiry() {
        keyService.checkExpiry();
    }

    /** The database must have this version's schema. */
    public void checkTokenExpiry() {
        tokenExpiry.check();
    }

    /** The whole management listener except its socket. */
    public AdminDispatcher dispatcher(String managementToken) {
        var authenticator = new AccountAuthenticator(
                stores.identity(), stores.tokens(), runtime.clock(), SessionTimes.standard(), managementToken);
        return new AdminDispatcher(
                new AdminRouter(routes()),
                authenticator,
                stores.idempotency(),
                views::problem,
                pendingForms,
                stores.reasons()::decrypt,
                config().database().poolSize(),
                runtime.nanos());
    }

    public List<AdminRoute> routes() {
        OperationsStore operations = stores.operations();
        TasksApi tasks = new TasksApi(stores.admin(), approvals(), operations);
        var replayPlanner = new ReplayPlanner(operations, stores.bulk());
        var replays = new ReplayApi(replayPlanner, jobs());
        var reconciliation = new ReconciliationFactory(this::config, bindings, stores, ids, runtime);
        OrderQueryService orderQueries = reconciliation.orderQueryService();
        var timeline = new OrderTimeline(operations, orderQueries);
        var asking = new OrderQueriesApi(orderQueries, () -> lostWebhooks().ofAccounts(), stores.admin());
        var history = new HistoryApi(
                new HistoryReader(stores.history(), new IncidentMarks(incidents, runtime.clock())),
                stores.lanes(),
                new EndpointsApi(endpoints),
                runtime.clock());
        List<AdminRoute> routes = new ArrayList<>();

        // Administration API
        routes.addAll(new SystemApi(management, ProcessInfo.version()).routes(() -> routes));
        routes.addAll(tasks.routes());
        routes.addAll(new AuditApi(stores.admin(), stores.auditChain()).routes());
        routes.addAll(new AccountsApi(accounts()).routes());
        routes.addAll(new ReleasesApi(stores.admin(), approvals()).routes());
        routes.addAll(new ApprovalsApi(approvals()).routes());
        routes.addAll(new SearchApi(
                        operations,
                        stores.admin(),
                        () -> configSummary().accounts(),
                        runtime.clock(),
                        mentions(),
                        timeline)
                .routes());
        routes.addAll(jobs().routes());
        routes.addAll(new PrivacyApi(approvals(), stores.revocations(), stores.vault()).routes());
        routes.addAll(new ConflictsApi(stores.operations()).routes());
        StatementService statements = reconciliation.statementService();
        var discrepancies =
                new DiscrepancyMoves(stores.discrepancies(), stores.reconcile().statements(), statements, sagaAdmin());
        routes.addAll(new DiscrepanciesApi(discrepancies).routes());
        var responseForms = new ResponseFormsApi(stores.responseForms(), stores.discrepancies(), approvals());
        routes.addAll(responseForms.routes());
        routes.addAll(history.routes());

        // Console
        routes.addAll(new Assets().routes());
        Optional<OidcConfig> oidc = config().server().management().oidc();
        routes.addAll(new LoginPages(views, signIn(), stores.identity(), pendingForms, oidc.isPresent()).routes());
        oidc.ifPresent(settings -> routes.addAll(new OidcPages(oidcLogin(settings)).routes()));
        routes.addAll(new OverviewPage(
                        views,
                        overview,
                        this::coverage,
                        new ActivityReader(stores.ledger()),
                        history,
                        stores.isEncrypted())
                .routes());
        routes.addAll(alerts.routes());
        routes.addAll(incidents.routes());
        routes.addAll(new AlertsPage(views, overview, incidents).routes());
        routes.addAll(new ManualPages(views).routes());
        var payments = new PaymentListApi(
                stores.paymentList(),
                orderLedger(),
                sagaAdmin(),
                stores.discrepancies(),
                orderQueries,
                stores.rejectedPayments(),
                new TimedScans(runtime.clock()));
        var taskPages = new TaskPages(
                views,
                operations,
                stores.admin(),
                tasks,
                stores.probes(),
                payments,
                this::configSummary,
                routeStatus,
                timeline,
                stores.ledger(),
                asking);
        routes.addAll(taskPages.routes());
        routes.addAll(new DeliveryActions(stores.admin(), operations, tasks, stores.discrepancies()).routes());
        routes.addAll(payments.routes());
        routes.addAll(new PaymentListPages(views, payments, asking, operations, taskPages::namesATask).routes());
        routes.addAll(asking.routes());
        routes.addAll(new OrderQueryPages(views, asking).routes());
        routes.addAll(new RequestPages(
                        views,
                        stores.admin(),
                        operations,
                        DeliveryFactory::of,
                        SelectionFactory.payments(stores),
                        this::config,
                        this::configSummary)
                .routes());
        routes.addAll(new ReleasePages(new ReleasesApi(stores.admin(), approvals())).routes());
        routes.addAll(new JobPages(views, plans(), jobs(), replays, stores.bulk(), routeStatus).routes());
        routes.addAll(replays.routes());
        routes.addAll(new DeliveryPages(
                        views,
                        operations,
                        stores.admin(),
                        plans(),
                        replayPlanner,
                        this::configSummary,
                        mentions(),
                        new TimedScans(runtime.clock()))
                .routes());
        routes.addAll(new RejectedPayloadPages(views, stores.rejected(), stores.admin(), this::configSummary).routes());
        routes.addAll(new ConflictPages(views, operations).routes());
        routes.addAll(new ReconciliationPage(
                        views,
                        stores.discrepancies(),
                        stores.reconcile().statements(),
                        new PeriodReports(stores.reconcile().reconciliation(), stores.ledger()),
                        reconciliation.statementService()::account,
                        this::coverage)
                .routes());
        routes.addAll(new DiscrepancyPages(
                        views, discrepancies, stores.ledger(), stores.admin(), sagaAdmin(), responseForms, approvals())
                .routes());
        routes.addAll(new StatementPages(
                        views,
                        stores.reconcile().statements(),
                        () -> configSummary().accounts())
                .routes());
        routes.addAll(new SagaPages(views, sagaAdmin(), approvals(), saga -> SagaDefinitionFactory.feed(config(), saga))
                .routes());
        routes.addAll(
                new LanePages(views, stores.lanes(), stores.backoff(), routeStatus, stores.responseForms(), history)
                        .routes());
        routes.addAll(new SystemPages(
                        views, operations, stores.auditChain(), this::configSummary, stores.nodes(), runtime.meters())
                .routes());
        routes.addAll(new UserPages(views, accounts()).routes());
        routes.addAll(new ApprovalPages(views, approvals()).routes());
        routes.addAll(new PrivacyPages(views, operations, approvals(), stores.revocations(), stores.vault()).routes());

        // Merchant API and reconciliation
        var submissions = new TaskSubmissionService(
                stores.shopIntake(ids), ids, () -> config().routes().keySet());
        routes.addAll(new ShopApi(submissions, results, stores.arrivals(), stores.shop(), shopRole()).routes());
        ShopComparisonApi comparisons = reconciliation.shopComparisons();
        routes.addAll(comparisons.routes());
        routes.addAll(new ShopComparisonPage(views, comparisons, runtime.nanos()).routes());
        routes.addAll(new LanesApi(
                        stores.lanes(),
                        stores.nodes(),
                        stores.probes(),
                        stores.backoff(),
                        stores.reconcile().taskHealth(),
                        stores.admin(),
                        route -> Optional.ofNullable(config().routes().get(route))
                                .map(RouteConfig::concurrency)
                                .orElse(0))
                .routes());
        routes.addAll(new PaymentsApi(orderLedger(), reconciliation.backfill()).routes());
        var ledger = new LedgerApi(
                stores.ledger(),
                approvals(),
                stores.admin(),
                () -> PaymentModule.accountNames(config()),
                runtime.clock());
        routes.addAll(ledger.routes());
        var adjustments = new AdjustmentsApi(stores.ledger(), approvals(), runtime.clock());
        routes.addAll(adjustments.routes());
        routes.addAll(new LedgerCheckApi(stores.ledgerCheck(), stores.ledger(), approvals(), runtime.clock()).routes());
        routes.addAll(new PaymentPages(views, ledger, adjustments, requiresApproval()).routes());
        routes.addAll(new AdjustmentPages(views, adjustments, this::configSummary, requiresApproval()).routes());
        routes.addAll(new OrdersApi(
                        stores.reconcile().orders(),
                        () -> config().endpoints().stream()
                                .map(EndpointConfig::account)
                                .collect(Collectors.toSet()),
                        new ConfiguredAccounts(this::config, bindings)::askable)
                .routes());
        routes.addAll(new StatementsApi(
                        statements,
                        stores.reconcile().statements(),
                        stores.reconcile().fetches(),
                        stores.reconcile().inquiries())
                .routes());
        PeriodReports reports = new PeriodReports(stores.reconcile().reconciliation(), stores.ledger());
        BooksApi books =
                new BooksApi(statements, reports, stores.discrepancies(), approvals(), stores.admin(), runtime.clock());
        routes.addAll(books.routes());
        routes.add(BooksApi.coverageRoute(this::coverage));
        routes.addAll(new BookPages(views, books, reports).routes());
        routes.addAll(new UploadPages(views, statements, stores.reconcile().statements()).routes());

        // Endpoints and their keys
        routes.addAll(new RejectedApi(keyService, stores.admin(), stores.rejectedPayments()).routes());
        routes.addAll(
                new KeysApi(keyService, candidateKeys, stores.revocations(), new TimedScans(runtime.clock())).routes());
        routes.addAll(new RejectedPages(views, keyService, stores.rejectedPayments()).routes());
        routes.addAll(new EndpointsApi(endpoints).routes());
        routes.addAll(new EndpointPages(
                        views, endpoints, operations, name -> lostWebhooks().ofEndpoint(name), history)
                .routes());

        routes.addAll(new ApiPage(views, () -> routes).routes());
        routes.addAll(new SagasApi(sagaAdmin(), approvals(), sagas).routes());

        return routes;
    }

    private ShopRole shopRole() {
        return new ShopRole(
                stores.shop(),
                () -> PaymentModule.accountNames(config()).values().stream()
                        .flatMap(List::stream)
                        .toList(),
                account -> stores.accounts().provider(account).isPresent(),
                this::destination);
    }

    private ShopRole.Destination destination(String name) {
        RouteConfig route = config().routes().get(name);
        if (route == null) {
            return name.startsWith(InquiryTasks.ROUTE) ? ShopRole.Destination.GATEWAY : ShopRole.Destination.UNKNOWN;
        }
        return switch (route.handler()) {
            case HttpHandlerConfig _, AmqpHandlerConfig _, KafkaHandlerConfig _, RedisHandlerConfig _ ->
                ShopRole.Destination.RECEIVER;
            case SagaHandlerConfig _, LocalHandlerConfig _, LogHandlerConfig _ -> ShopRole.Destination.GATEWAY;
        };
    }

    private ConfigSummary configSummary() {
        GatewayConfig config = config();
        EndpointBindings current = bindings.get();
        return new ConfigSummary(
                config.endpoints().stream()
                        .map(endpoint -> summarize(
                                endpoint, Optional.ofNullable(current.bound().get(endpoint.name()))))
                        .toList(),
                config.routes().values().stream().map(AdminModule::summarize).toList(),
                configuration.get().effective().settings().stream()
                        .map(setting -> new ConfigSummary.Setting(
                                setting.path(),
                                setting.shown(),
                                setting.origin().toString()))
                        .toList());
    }

    private static ConfigSummary.EndpointFact summarize(EndpointConfig endpoint, Optional<BoundProvider> bound) {

        return new ConfigSummary.EndpointFact(
                endpoint.name(),
                endpoint.provider(),
                endpoint.account(),
                endpoint.route(),
                bound.map(BoundProvider::secretHeaders).orElse(Set.of()));
    }

    private static ConfigSummary.RouteFact summarize(RouteConfig route) {
        Optional<ProbeParameter> probe = route.dispatch().databaseProbe().map(ProbeParameter::of);
        String handler = route.handler().getClass().getSimpleName().replace("HandlerConfig", "");
        if (route.handler() instanceof HttpHandlerConfig http) {
            HttpTarget target = HttpTarget.of(http.url());
            return new ConfigSummary.RouteFact(
                    route.name(), handler, target.shown(), target.authority(), route.concurrency(), probe);
        }
        String className = route.handler() instanceof LocalHandlerConfig local ? local.className() : "";
        return new ConfigSummary.RouteFact(route.name(), handler, className, className, route.concurrency(), probe);
    }

    private OrderLedger orderLedger() {
        return new OrderLedger(
                stores.ledger(), stores.payments(ConfiguredBookingContext.of(this::config, bindings), ids));
    }

    private LostWebhooksFactory lostWebhooks() {
        return new LostWebhooksFactory(
                config(), bindings.get(), stores.reconcile().merchantProofs().failed());
    }

    private List<Coverage> coverage() {
        return new ConfiguredAccounts(this::config, bindings)
                .coverage(
                        stores.reconcile().reconciliation().reports(),
                        stores.reconcile().merchantProofs().failed());
    }
}
