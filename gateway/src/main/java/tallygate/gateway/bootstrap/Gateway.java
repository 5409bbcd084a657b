package tallygate.gateway.bootstrap;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.ReportedResults;
import tallygate.callback.handler.ResultTokens;
import tallygate.callback.provider.Binding;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.ReloadPlan;
import tallygate.config.Reloading;
import tallygate.config.RouteConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.gateway.admin.Health;
import tallygate.gateway.admin.Management;
import tallygate.gateway.admin.Management.Reload;
import tallygate.gateway.bootstrap.factory.ClientOptionsLoader;
import tallygate.gateway.bootstrap.factory.ConfiguredAccounts;
import tallygate.gateway.bootstrap.factory.ConfiguredBookingContext;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.EndpointFactory;
import tallygate.gateway.bootstrap.factory.ForwardingFactory;
import tallygate.gateway.bootstrap.factory.ListenerFactory;
import tallygate.gateway.bootstrap.factory.ProviderLoader;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.bootstrap.factory.SagaDefinitionFactory;
import tallygate.gateway.bootstrap.factory.WorkRouteFactory;
import tallygate.gateway.bootstrap.jobs.ActivityWatch;
import tallygate.gateway.bootstrap.jobs.BookingJobs;
import tallygate.gateway.bootstrap.jobs.IntakeAlertsJob;
import tallygate.gateway.bootstrap.jobs.LostWebhookAlerts;
import tallygate.gateway.bootstrap.jobs.MaintenanceJobs;
import tallygate.gateway.database.Database;
import tallygate.gateway.history.HistoryWriter;
import tallygate.gateway.history.Traffic;
import tallygate.gateway.http.HttpListener;
import tallygate.gateway.http.tls.TlsFilesException;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.ingest.commit.CommittedTasks;
import tallygate.gateway.ingest.endpoint.EndpointMeters;
import tallygate.gateway.ingest.keys.KeyExpiryMonitor;
import tallygate.gateway.ingest.keys.KeyService;
import tallygate.gateway.local.HandlerChecks;
import tallygate.gateway.local.LocalHandlers;
import tallygate.gateway.node.ClockGuard;
import tallygate.gateway.node.NodeLease;
import tallygate.gateway.node.NodeMembership;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.node.ProcessInfo;
import tallygate.gateway.payment.Booker;
import tallygate.gateway.probe.BalanceProbes;
import tallygate.gateway.probe.OrderProbes;
import tallygate.gateway.probe.OutcomeProbeJob;
import tallygate.gateway.publicurl.CertificateLife;
import tallygate.gateway.publicurl.CheckProtocol;
import tallygate.gateway.response.ResponseForms;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.runtime.TimeLeft;
import tallygate.gateway.worker.Worker;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

/**
 * Wires and runs the gateway in two phases. {@link #listen} needs no database and gives callbacks a retry response.
 * {@link #open()} then joins the cluster and starts the workers and maintenance jobs.
 */
public final class Gateway {
    private static final Logger log = LoggerFactory.getLogger(Gateway.class);
    private static final Duration EVENT_LOOP_LAG_MAX = Duration.ofSeconds(10);

    private final ActivityWatch activity;
    private final AlertModule alerts;
    private final RuntimeContext runtime;
    private final Database stores;
    private final ClockGuard clock;
    private final RestorePause restore;
    private final NodeMembership node;
    private final DeferredHandOver handOver = new DeferredHandOver();

    private final CallbackIntake intake;
    private final CommittedTasks committed = new CommittedTasks();
    private final ConfirmationModule confirmations;
    private final CertificateModule certificates;
    private final HandlerTools tools;
    private final ResponseForms responseForms;
    private final SagaModule sagas;
    private final LocalHandlers localHandlers;

    private final ConfiguredBookingContext bookingContext =
            ConfiguredBookingContext.of(this::currentConfig, this::bindings);
    private volatile Loading.Loaded loaded;
    private volatile EndpointBindings bindings;
    private volatile @Nullable HttpListener listener;
    private volatile @Nullable Worker worker;
    private volatile @Nullable BookingJobs bookingJobs;
    private volatile @Nullable MaintenanceJobs maintenance;
    private volatile @Nullable HistoryWriter history;
    private volatile @Nullable PublicUrlModule publicUrls;
    private volatile boolean isWarmingUp;
    private volatile boolean isLoadingHistory;
    private volatile boolean isDraining;

    private Gateway(Loading.Loaded loaded, EndpointBindings bindings, Database stores, RuntimeContext base) {
        GatewayConfig config = loaded.config();
        this.activity = new ActivityWatch(base);
        this.alerts = new AlertModule(config, base.withJobRunner(activity.backoff()));
        RuntimeContext runtime = alerts.runtimeWithAlerts();
        this.loaded = loaded;
        this.runtime = runtime;
        this.stores = stores;
        this.restore = new RestorePause(stores, runtime, config.dataDir());
        var tokens = new ResultTokens(stores::resultKey);
        GatewayGauges.register(tokens, "task", runtime.meters());
        this.tools = runtime.tools(
                new WorkerResults(() -> Optional.ofNullable(worker), restore::isOn), tokens, config.tracing());
        this.responseForms = new ResponseForms(stores.responseForms());
        this.sagas = new SagaModule(
                stores,
                runtime,
                bookingContext,
                new ConfiguredAccounts(this::currentConfig, this::bindings)::askableForSaga,
                saga -> Optional.ofNullable(maintenance)
                        .map(jobs -> jobs.isCatchingUp(saga))
                        .orElse(true),
                responseForms,
                restore::isOn);
        this.localHandlers = new LocalHandlers(
                runtime,
                stores.handlerNames(),
                database -> DatabaseSource.withEmbeddedSchema(
                        database, config, stores.connections().settings()));
        this.clock =
                new ClockGuard(config.work().clockSkewMax(), this::setSuspended, runtime.alerts(), this::serverChanged);
        this.node = new NodeMembership(
                stores.nodes(),
                new NodeStore.Registration(
                        ProcessInfo.nodeName(),
                        ProcessInfo.version(),
                        loaded.effective().digest()),
                runtime,
                clock,
                alerts.database());
        this.certificates = new CertificateModule(config.dataDir(), runtime, this::certificatesChanged);
        this.bindings = certificates.addCertificates(config.endpoints(), bindings);
        this.intake = new CallbackIntake(
                () -> committed.watch(stores.connections().webhookIntake("writer", node::newId)),
                stores.rejected(),
                stores.duplicates(),
                handOver,
                node::identity,
                certificates.requests(),
                runtime,
                EndpointFactory.limits(config),
                EndpointFactory.rejectionLimits(config),
                EndpointFactory.table(config, this.bindings));

        this.confirmations = new ConfirmationModule(intake, stores.gaps(), stores.discrepancies(), runtime);
    }

    /** Starts listening. Callbacks get a retry response until {@link #open()} has leased a node number. */
    public static Gateway listen(
            Loading.Loaded loaded, EndpointBindings bindings, Database stores, RuntimeContext runtime) {
        DatabaseSource.followPassword(loaded, stores);
        Gateway gateway = new Gateway(loaded, bindings, stores, runtime);
        gateway.start();
        return gateway;
    }

    private void start() {
        stores.connections().addConnectionLossListener(intake::databaseChanged);
        stores.connections().addConnectionLossListener(committed::serverMayHaveChanged);
        listener = HttpListener.start(
                ListenerFactory.callbacks(loaded.config().server()),
                intake,
                runtime.meters(),
                runtime.clock(),
                runtime.nanos());
        alerts.start(intake::storeError);
        intake.start();
        certificates.start();
        GatewayGauges.register(node, alerts.database(), () -> health().ready(), runtime.meters());
        GatewayGauges.register(stores, runtime.meters());
    }

    /**
     * Leases a node number and starts the workers. Requires a migrated database.
     *
     * @throws tallygate.gateway.runtime.StoreException if the database is unavailable; the call may be repeated
     */
    public void open() {
        stores.lanes().register(loaded.config().routes().keySet());
        responseForms.refresh();
        restore.open(loaded.config().routes().keySet(), () -> sagas.setSuspended(clock.isSkewed()));
        var checks = new CheckProtocol(stores.resultKey());
        intake.respondToChecks(checks);
        NodeLease lease = node.start();
        sagas.open(loaded.config(), lease.incarnation());

        var work = new WorkConfig(
                lease.incarnation(),
                loaded.config().work().lease(),
                WorkRouteFactory.tuning(loaded.config().work()),
                workRoutes(loaded.config(), bindings));
        var reconciliation =
                new ReconciliationFactory(this::currentConfig, this::bindings, stores, node::newId, runtime);
        var orders = new OrderProbes(
                stores.orderProbes(), stores.admin(), stores.discrepancies(), stores.stuckEntries(), runtime);
        var probe = new OutcomeProbeJob(
                stores.probes(),
                stores.admin(),
                stores.discrepancies(),
                Optional.of(orders),
                Optional.of(new BalanceProbes(
                        stores.balances(bookingContext), stores.admin(), reconciliation.balanceContext(), runtime)),
                work.tuning().probe(),
                runtime);
        Worker started = Worker.of(stores.work(), stores.lanes(), stores.admin(), probe, work, runtime);
        worker = started;
        setSuspended(clock.isSkewed());
        started.start();
        var booking = new BookingJobs(
                stores,
                bookingContext,
                node::newId,
                new Booker.Delivery(
                        started.handOver(),
                        lease.incarnation(),
                        loaded.config().work().lease()),
                runtime);
        bookingJobs = booking;
        booking.start();
        handOver.open(booking.handOver());

        var jobs = new MaintenanceJobs(
                stores,
                this::currentConfig,
                reconciliation,
                new ConfiguredAccounts(this::currentConfig, this::bindings),
                runtime);
        maintenance = jobs;
        jobs.start(responseForms);
        var writer = new HistoryWriter(
                stores.history(),
                lease.incarnation(),
                () -> new Traffic(EndpointMeters.totals(runtime.meters()), started.totals()),
                runtime.nanos());
        history = writer;
        jobs.start(writer);
        jobs.start(intake::table);
        var intakeAlerts = new IntakeAlertsJob(
                alerts.manager(),
                stores::openAlerts,
                stores.webhookHistory(),
                stores.missedWebhooks(),
                intake.rejectionMonitors(),
                new LostWebhookAlerts(committed, stores, new ConfiguredAccounts(this::currentConfig, this::bindings)),
                listener(),
                this::currentConfig,
                runtime.clock());
        alerts.open(
                stores, lease.incarnation(), intakeAlerts, this::currentConfig, () -> isServing() && !restore.isOn());
        jobs.start(lease.incarnation(), () -> isLoadingHistory);
        jobs.startRevocations(intake::table, started::releaseQueued);
        jobs.start(stores.approvals(true, EndpointFactory.adjustments(this::currentConfig, node::newId)));
        var urlChecks = new PublicUrlModule(
                stores.publicUrls(),
                checks,
                () -> EndpointFactory.publicUrls(currentConfig(), bindings),
                () -> listener().certificate().map(CertificateLife::of),
                this::isServing,
                alerts.manager(),
                runtime);
        publicUrls = urlChecks;
        urlChecks.start();
        activity.start(stores.nodes());
        stores.connections().connectAll();
    }

    /** Records that a startup attempt failed, so that an outage is reported before the gateway has ever opened. */
    public void databaseFailed(StoreException failure) {
        alerts.database().recordFailure(failure);
    }

    /** Reports that the start waits for nodes of an older version. */
    public void waitsForOlderNodes() {
        alerts.database().recordWaitForOlderNodes();
    }

    private synchronized void certificatesChanged() {
        GatewayConfig config = loaded.config();
        bindings = certificates.addCertificates(config.endpoints(), bindings);
        intake.replace(EndpointFactory.table(config, bindings));
    }

    /** Stops or resumes deliveries and sagas. The clock guard calls this when the node's clock is skewed. */
    private void setSuspended(boolean suspended) {
        sagas.setSuspended(suspended);
        Worker current = worker;
        if (current != null) {
            current.setSuspended(suspended);
        }
    }

    /** Another database server has taken over and may lack the last commits, so caches and checks start anew. */
    private void serverChanged() {
        intake.databaseChanged();
        committed.serverMayHaveChanged();
        MaintenanceJobs current = maintenance;
        if (current != null) {
            current.serverChanged();
        }
    }

    /** While it warms up, the gateway reports that it is not ready, but works as usual. */
    public void setWarmingUp(boolean warmingUp) {
        isWarmingUp = warmingUp;
    }

    /** While the demo loads past payments, their statements are still to come, so none counts as overdue. */
    public void setLoadingHistory(boolean loadingHistory) {
        isLoadingHistory = loadingHistory;
    }

    public Health health() {
        Map<String, String> parts = new TreeMap<>();
        Worker current = worker;
        boolean loopsRun = current == null || LoopHealth.check(current.loopAges(), parts);
        if (current == null) {
            parts.put("worker", "waits for the database");
        }
        Duration lag = listener().eventLoopLag();
        boolean listens = lag.compareTo(EVENT_LOOP_LAG_MAX) < 0;
        parts.put("event-loops", listens ? "run" : "late by " + lag.toMillis() + " ms");
        parts.put("node", node.identity().isPresent() ? "has its number" : "has no number: callbacks get 503");
        parts.put("database", alerts.database().state());
        parts.put("clock", clock.state());
        parts.put("drain", isDraining ? "draining" : "no");
        parts.put("warm-up", isWarmingUp ? "not finished" : "finished");
        return new Health(listens && loopsRun, isServing() && listens, parts);
    }

    private boolean isServing() {
        return !isWarmingUp && !isDraining && worker != null;
    }

    /** Applies the settings that can change at runtime and reports those that need a restart. */
    public synchronized Reload reload(Loading next, ProviderLoader providers) {
        if (!providers.problems().isEmpty() || !(next instanceof Loading.Loaded valid)) {
            return rejectReload(next instanceof Loading.Broken broken ? broken.problems() : providers.problems());
        }
        EndpointBindings bindings = EndpointBindings.of(valid.config().endpoints(), providers.providers());
        if (!bindings.problems().isEmpty()) {
            return rejectReload(bindings.allProblems());
        }
        var fileProblems = ClientOptionsLoader.problems(valid.config());
        if (!fileProblems.isEmpty()) {
            return rejectReload(fileProblems);
        }
        var handlerProblems = HandlerChecks.ofChanged(
                        valid.config(), loaded.config().routes())
                .problems();
        if (!handlerProblems.isEmpty()) {
            return rejectReload(handlerProblems);
        }
        Reloading reloading = loaded.reload(valid);
        if (reloading instanceof Reloading.Ready ready) {
            // First, because the next check needs the database, which may already refuse the old password.
            DatabaseSource.followPassword(ready.running(), stores);
        }
        List<String> changed = SagaDefinitionFactory.changedAtReload(stores, valid.config());
        if (!changed.isEmpty()) {
            return rejectReload(changed);
        }
        return switch (reloading) {
            case Reloading.Refused(var problems) -> rejectReload(problems);
            case Reloading.Ready(var running, var plan) -> {
                try (var opened = localHandlers.openChanged(
                        running.config().routes(), loaded.config().routes())) {
                    yield opened.failures().isEmpty()
                            ? applyReload(running, plan, bindings)
                            : rejectReload(opened.failures());
                }
            }
        };
    }

    private Reload applyReload(Loading.Loaded running, ReloadPlan plan, EndpointBindings bindings) {
        try {
            listener().reload(ListenerFactory.callbacks(running.config().server()));
        } catch (RuntimeException e) {
            return rejectReload(List.of("server.callbacks: " + e.getMessage()));
        }
        Worker current = worker;
        if (current != null) {
            registerNewRoutes(running.config());
            sagas.reload(running.config());
            current.routes(workRoutes(running.config(), bindings));
        }
        EndpointBindings before = this.bindings;
        this.bindings = certificates.addCertificates(running.config().endpoints(), bindings);
        loaded = running;
        Optional.ofNullable(maintenance).ifPresent(MaintenanceJobs::configurationChanged);
        intake.replace(EndpointFactory.table(running.config(), this.bindings));
        Optional.ofNullable(publicUrls).ifPresent(PublicUrlModule::configurationChanged);
        alerts.configure(running.config());
        node.configDigest(running.effective().digest());
        List<String> changes = new ArrayList<>();
        plan.live().forEach(change -> changes.add("now: " + change));
        for (var endpoint : running.config().endpoints()) {
            before.keyIds(endpoint.name()).stream()
                    .filter(id -> !this.bindings.keyIds(endpoint.name()).contains(id))
                    .forEach(id -> changes.add("now: endpoints." + endpoint.name() + ": " + id
                            + " is no longer a key; what it signed is rejected, and cannot be signed"
                            + " again for a route with format: original"));
        }
        plan.restart().forEach(change -> changes.add("after a restart: " + change));
        HandlerChecks.routesWithReplacedJar(running.config())
                .forEach(route ->
                        changes.add("after a restart: routes." + route + ".handler.class: its jar has changed"));
        log.info("changes={} configuration reloaded", changes.size());
        return new Reload.Applied(changes);
    }

    /** Rereads the callback listener's TLS files, keeping the current certificate if they are invalid. */
    public synchronized void reloadCertificate() {
        try {
            listener().reload(ListenerFactory.callbacks(currentConfig().server()));
        } catch (TlsFilesException e) {
            log.error("listener=callbacks certificate not renewed, the old one stays: {}", e.getMessage());
        }
    }

    private void registerNewRoutes(GatewayConfig config) {
        try {
            stores.lanes().register(config.routes().keySet());
            restore.pause(config.routes().keySet());
        } catch (StoreException e) {
            log.warn("kind={} new routes are registered once the database is back", e.kind());
        }
    }

    /**
     * Builds each route's handler, wraps it for forwarding and for completing tasks from their payment, and adds the
     * internal routes that confirm hints.
     */
    private List<WorkRoute> workRoutes(GatewayConfig config, EndpointBindings bound) {
        return confirmations.addRoutes(
                PaymentModule.prepared(
                        ForwardingFactory.wrap(
                                WorkRouteFactory.of(
                                        config.routes(),
                                        tools,
                                        route -> inProcessHandler(route, config),
                                        database -> DatabaseSource.withEmbeddedSchema(
                                                database,
                                                config,
                                                stores.connections().settings())),
                                config,
                                intake::endpoint,
                                ForwardingFactory.Stores.of(stores),
                                responseForms,
                                runtime),
                        config,
                        bookingContext,
                        stores,
                        node::newId,
                        runtime),
                config.endpoints(),
                bound.providers());
    }

    private Optional<Handler> inProcessHandler(RouteConfig route, GatewayConfig config) {
        return switch (route.handler()) {
            case SagaHandlerConfig saga -> Optional.of(sagas.handler(saga));
            case LocalHandlerConfig local -> Optional.of(localHandlers.handler(route, local, config));
            default -> Optional.empty();
        };
    }

    private static Reload rejectReload(List<?> found) {
        List<String> problems = found.stream().map(Object::toString).toList();
        log.error("problems={} configuration not reloaded, the running one stays: {}", problems.size(), problems);
        return new Reload.Kept(problems);
    }

    public Loading.Loaded configuration() {
        return loaded;
    }

    private GatewayConfig currentConfig() {
        return configuration().config();
    }

    /** The keys in force for webhooks and API calls alike, with the downloaded certificates. */
    public EndpointBindings bindings() {
        return bindings;
    }

    /** Builds the admin API and console for this gateway. */
    public AdminModule adminModule(Management management, Function<String, Binding> candidateKeys) {
        var keyExpiry = new KeyExpiryMonitor(runtime.clock(), runtime.alerts(), runtime.meters());
        return new AdminModule(
                stores,
                runtime,
                management,
                this::configuration,
                this::bindings,
                node::newId,
                new ReportedResults(tools.lateResults(), tools.tokens()),
                sagas::begin,
                intake.endpointService(stores.admin()),
                new KeyService(intake, stores.admin(), stores.rejected(), keyExpiry),
                candidateKeys,
                alerts::recentDeliveries,
                alerts.manager()::incidents);
    }

    /**
     * The commits, deliveries and sagas in progress. Work that waits for its time or for a background job does not
     * count.
     */
    public int activeWork() {
        Worker current = worker;
        return intake.activeCommits()
                + (current == null ? 0 : current.activeTasks())
                + sagas.slotsInUse()
                + localHandlers.opening();
    }

    public CallbackIntake intake() {
        return intake;
    }

    private HttpListener listener() {
        return Objects.requireNonNull(listener, "the gateway has not started");
    }

    public int callbackPort() {
        return listener().boundAddress().getPort();
    }

    /**
     * Shuts down in data-flow order: reports not ready, stops accepting callbacks, commits and acknowledges accepted
     * ones, drains the workers with a separate timeout, and releases the node number.
     */
    public void drain() throws InterruptedException {
        isDraining = true;
        activity.close();
        restore.close();
        Optional.ofNullable(publicUrls).ifPresent(PublicUrlModule::close);
        Duration wait = loaded.config().server().drain().shutdownWait();
        Duration all = loaded.config().server().drain().delay().plus(wait).plusSeconds(1);
        TimeLeft ingestBudget = new TimeLeft(runtime.nanos(), all);
        try {
            int cut = listener().drain().get(ingestBudget.remaining().toMillis(), TimeUnit.MILLISECONDS);
            log.info("requests={} aborted by the drain; the listener is closed", cut);
        } catch (ExecutionException | TimeoutException e) {
            log.warn("the listener did not drain in time, closing it: {}", e.toString());
            listener().close();
        }
        certificates.stop();
        intake.drain(ingestBudget.remaining());
        BookingJobs booking = bookingJobs;
        if (booking != null) {
            booking.drain();
        }
        Optional.ofNullable(maintenance).ifPresent(MaintenanceJobs::close);
        TimeLeft workerBudget = new TimeLeft(runtime.nanos(), wait);
        Worker current = worker;
        if (current != null) {
            log.info("leases={} left after the drain; they will expire", current.drain(workerBudget.remaining()));
        }
        sagas.drain(workerBudget.remaining());
        localHandlers.awaitClosed();
        Optional.ofNullable(history).ifPresent(HistoryWriter::flush);
        restore.recordLastRows();
        node.close();
        alerts.close();
        stores.close();
    }
}
