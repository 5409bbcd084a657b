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
import tallygate.gateway.database.Database;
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
    private final Database database;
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
            Database database,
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
        this.database = database;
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
                database.admin(),
                database.lanes(),
                database.nodes(),
                database.taskHealth(),
                database.backoff(),
                this::configSummary,
                route -> Optional.ofNullable(config().routes().get(route))
                        .flatMap(known -> RouteChecks.of(known, database.balances(BookingContext.NONE))));
        this.alerts = new AlertsApi(database::openAlerts, runtime.clock());
        this.incidents = new IncidentsApi(database::incidents, activeIncidents, runtime.clock());
        this.overview = new OverviewReader(
                database.admin(),
                database.operations(),
                database.tokens(),
                database.rejectedPayments(),
                runtime,
                endpoints,
                routeStatus,
                alerts,
                incidents,
                recentDeliveries,
                () -> database.publicUrls().read(EndpointFactory.publicUrls(config(), bindings.get())));
        this.views = new Views(
                database.operations(),
                runtime.clock(),
                overview::attentionCount,
                () -> config().routes().keySet());
        this.tokenExpiry = new TokenExpiryMonitor(database.tokens(), runtime.alerts());
        var random = new SecureRandom();
        this.passwords = new Passwords(random);
        this.secrets = new Secrets(random);
    }

    private Mentions mentions() {
        return new Mentions(
                database.statements(),
                database.discrepancies(),
                database.rejected(),
                () -> configSummary().accounts());
    }

    private GatewayConfig config() {
        return configuration.get().config();
    }

    private ApprovalStore approvals() {
        return database.approvals(requiresApproval(), EndpointFactory.adjustments(this::config, ids));
    }

    private SagaAdminStore sagaAdmin() {
        return database.sagaAdmin()
                .withConfiguredVersions(name -> Optional.ofNullable(
                                config().sagas().definitions().get(name))
                        .map(SagaConfig::version));
    }

    private boolean requiresApproval() {
        return config().server().management().requiresApproval();
    }

    public AccountService accounts() {
        return new AccountService(database.identity(), database.tokens(), passwords, secrets);
    }

    private BulkPlans plans() {
        return new BulkPlans(database.operations(), database.bulk());
    }

    private JobsApi jobs() {
        return new JobsApi(plans(), database.bulk(), approvals());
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
        OidcSignIn oidc = new OidcSignIn(settings, outbound, database.attempts(), secrets, runtime.clock());
        return new OidcLoginService(oidc, database.attempts(), database.identity(), signIn(), runtime.clock());
    }

    private PasswordLoginService signIn() {
        return new PasswordLoginService(
                database.identity(), passwords, secrets, runtime.clock(), SessionTimes.standard());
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
                database.identity(), database.tokens(), runtime.clock(), SessionTimes.standard(), managementToken);
        return new AdminDispatcher(
                new AdminRouter(routes()),
                authenticator,
                database.idempotency(),
                views::problem,
                pendingForms,
                database.reasons()::decrypt,
                config().database().poolSize(),
                runtime.nanos());
    }

    public List<AdminRoute> routes() {
        OperationsStore operations = database.operations();
        TasksApi tasks = new TasksApi(database.admin(), approvals(), operations);
        var replayPlanner = new ReplayPlanner(operations, database.bulk());
        var replays = new ReplayApi(replayPlanner, jobs());
        var reconciliation = new ReconciliationFactory(this::config, bindings, database, ids, runtime);
        OrderQueryService orderQueries = reconciliation.orderQueryService();
        var timeline = new OrderTimeline(operations, orderQueries);
        var asking = new OrderQueriesApi(orderQueries, () -> lostWebhooks().ofAccounts(), database.admin());
        var history = new HistoryApi(
                new HistoryReader(database.history(), new IncidentMarks(incidents, runtime.clock())),
                database.lanes(),
                new EndpointsApi(endpoints),
                runtime.clock());
        List<AdminRoute> routes = new ArrayList<>();

        // Administration API
        routes.addAll(new SystemApi(management, ProcessInfo.version()).routes(() -> routes));
        routes.addAll(tasks.routes());
        routes.addAll(new AuditApi(database.admin(), database.auditChain()).routes());
        routes.addAll(new AccountsApi(accounts()).routes());
        routes.addAll(new ReleasesApi(database.admin(), approvals()).routes());
        routes.addAll(new ApprovalsApi(approvals()).routes());
        routes.addAll(new SearchApi(
                        operations,
                        database.admin(),
                        () -> configSummary().accounts(),
                        runtime.clock(),
                        mentions(),
                        timeline)
                .routes());
        routes.addAll(jobs().routes());
        routes.addAll(new PrivacyApi(approvals(), database.revocations(), database.vault(), endpoints).routes());
        routes.addAll(new ConflictsApi(database.operations()).routes());
        StatementService statements = reconciliation.statementService();
        var discrepancies =
                new DiscrepancyMoves(database.discrepancies(), database.statements(), statements, sagaAdmin());
        routes.addAll(new DiscrepanciesApi(discrepancies).routes());
        var responseForms = new ResponseFormsApi(database.responseForms(), database.discrepancies(), approvals());
        routes.addAll(responseForms.routes());
        routes.addAll(history.routes());

        // Console
        routes.addAll(new Assets().routes());
        Optional<OidcConfig> oidc = config().server().management().oidc();
        routes.addAll(new LoginPages(views, signIn(), database.identity(), pendingForms, oidc.isPresent()).routes());
        oidc.ifPresent(settings -> routes.addAll(new OidcPages(oidcLogin(settings)).routes()));
        routes.addAll(new OverviewPage(
                        views,
                        overview,
                        this::coverage,
                        new ActivityReader(database.ledger()),
                        history,
                        database.isEncrypted())
                .routes());
        routes.addAll(alerts.routes());
        routes.addAll(incidents.routes());
        routes.addAll(new AlertsPage(views, overview, incidents).routes());
        routes.addAll(new ManualPages(views).routes());
        var payments = new PaymentListApi(
                database.paymentList(),
                orderLedger(),
                sagaAdmin(),
                database.discrepancies(),
                orderQueries,
                database.rejectedPayments(),
                new TimedScans(runtime.clock()));
        var taskPages = new TaskPages(
                views,
                operations,
                database.admin(),
                tasks,
                database.probes(),
                payments,
                this::configSummary,
                routeStatus,
                timeline,
                database.ledger(),
                asking);
        routes.addAll(taskPages.routes());
        routes.addAll(new DeliveryActions(database.admin(), operations, tasks, database.discrepancies()).routes());
        routes.addAll(payments.routes());
        routes.addAll(new PaymentListPages(views, payments, asking, operations, taskPages::namesATask).routes());
        routes.addAll(asking.routes());
        routes.addAll(new OrderQueryPages(views, asking).routes());
        routes.addAll(new RequestPages(
                        views,
                        database.admin(),
                        operations,
                        DeliveryFactory::of,
                        SelectionFactory.payments(database),
                        this::config,
                        this::configSummary)
                .routes());
        routes.addAll(new ReleasePages(new ReleasesApi(database.admin(), approvals())).routes());
        routes.addAll(new JobPages(views, plans(), jobs(), replays, database.bulk(), routeStatus).routes());
        routes.addAll(replays.routes());
        routes.addAll(new DeliveryPages(
                        views,
                        operations,
                        database.admin(),
                        plans(),
                        replayPlanner,
                        this::configSummary,
                        mentions(),
                        new TimedScans(runtime.clock()))
                .routes());
        routes.addAll(
                new RejectedPayloadPages(views, database.rejected(), database.admin(), this::configSummary).routes());
        routes.addAll(new ConflictPages(views, operations).routes());
        routes.addAll(new ReconciliationPage(
                        views,
                        database.discrepancies(),
                        database.statements(),
                        new PeriodReports(database.reconciliation(), database.ledger()),
                        reconciliation.statementService()::account,
                        this::coverage)
                .routes());
        routes.addAll(new DiscrepancyPages(
                        views,
                        discrepancies,
                        database.ledger(),
                        database.admin(),
                        sagaAdmin(),
                        responseForms,
                        approvals())
                .routes());
        routes.addAll(new StatementPages(
                        views, database.statements(), () -> configSummary().accounts())
                .routes());
        routes.addAll(new SagaPages(views, sagaAdmin(), approvals(), saga -> SagaDefinitionFactory.feed(config(), saga))
                .routes());
        routes.addAll(new LanePages(
                        views, database.lanes(), database.backoff(), routeStatus, database.responseForms(), history)
                .routes());
        routes.addAll(new SystemPages(
                        views,
                        operations,
                        database.auditChain(),
                        this::configSummary,
                        database.nodes(),
                        runtime.meters())
                .routes());
        routes.addAll(new UserPages(views, accounts()).routes());
        routes.addAll(new ApprovalPages(views, approvals()).routes());
        routes.addAll(
                new PrivacyPages(views, operations, approvals(), database.revocations(), database.vault(), endpoints)
                        .routes());

        // Merchant API and reconciliation
        var submissions = new TaskSubmissionService(
                database.connections().shopIntake(ids),
                ids,
                () -> config().routes().keySet());
        routes.addAll(new ShopApi(submissions, results, database.arrivals(), database.shop(), shopRole()).routes());
        ShopComparisonApi comparisons = reconciliation.shopComparisons();
        routes.addAll(comparisons.routes());
        routes.addAll(new ShopComparisonPage(views, comparisons, runtime.nanos()).routes());
        routes.addAll(new LanesApi(
                        database.lanes(),
                        database.nodes(),
                        database.probes(),
                        database.backoff(),
                        database.taskHealth(),
                        database.admin(),
                        route -> Optional.ofNullable(config().routes().get(route))
                                .map(RouteConfig::concurrency)
                                .orElse(0))
                .routes());
        routes.addAll(new PaymentsApi(orderLedger(), reconciliation.backfill()).routes());
        var ledger = new LedgerApi(
                database.ledger(),
                approvals(),
                database.admin(),
                () -> PaymentModule.accountNames(config()),
                runtime.clock());
        routes.addAll(ledger.routes());
        var adjustments = new AdjustmentsApi(database.ledger(), approvals(), runtime.clock());
        routes.addAll(adjustments.routes());
        routes.addAll(
                new LedgerCheckApi(database.ledgerCheck(), database.ledger(), approvals(), runtime.clock()).routes());
        routes.addAll(new PaymentPages(views, ledger, adjustments, requiresApproval()).routes());
        routes.addAll(new AdjustmentPages(views, adjustments, this::configSummary, requiresApproval()).routes());
        routes.addAll(new OrdersApi(
                        database.orders(),
                        () -> config().endpoints().stream()
                                .map(EndpointConfig::account)
                                .collect(Collectors.toSet()),
                        new ConfiguredAccounts(this::config, bindings)::askable)
                .routes());
        routes.addAll(new StatementsApi(statements, database.statements(), database.fetches(), database.inquiries())
                .routes());
        PeriodReports reports = new PeriodReports(database.reconciliation(), database.ledger());
        BooksApi books = new BooksApi(
                statements, reports, database.discrepancies(), approvals(), database.admin(), runtime.clock());
        routes.addAll(books.routes());
        routes.add(BooksApi.coverageRoute(this::coverage));
        routes.addAll(new BookPages(views, books, reports).routes());
        routes.addAll(new UploadPages(views, statements, database.statements()).routes());

        // Endpoints and their keys
        routes.addAll(new RejectedApi(keyService, database.admin(), database.rejectedPayments()).routes());
        routes.addAll(new KeysApi(keyService, candidateKeys, database.revocations(), new TimedScans(runtime.clock()))
                .routes());
        routes.addAll(new RejectedPages(views, keyService, database.rejectedPayments()).routes());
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
                database.shop(),
                () -> PaymentModule.accountNames(config()).values().stream()
                        .flatMap(List::stream)
                        .toList(),
                account -> database.accounts().provider(account).isPresent(),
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
                database.ledger(), database.payments(ConfiguredBookingContext.of(this::config, bindings), ids));
    }

    private LostWebhooksFactory lostWebhooks() {
        return new LostWebhooksFactory(
                config(), bindings.get(), database.merchantProofs().failed());
    }

    private List<Coverage> coverage() {
        return new ConfiguredAccounts(this::config, bindings)
                .coverage(
                        database.reconciliation().reports(),
                        database.merchantProofs().failed());
    }
}
