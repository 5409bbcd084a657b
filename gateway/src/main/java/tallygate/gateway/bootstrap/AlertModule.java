package tallygate.gateway.bootstrap;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.HttpTarget;
import tallygate.callback.outbound.Outbound;
import tallygate.config.AlertsConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.gateway.alert.AlertIntervals;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertLedger;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.AlertRules;
import tallygate.gateway.alert.Heartbeat;
import tallygate.gateway.alert.OutageRules;
import tallygate.gateway.alert.RecentDeliveries;
import tallygate.gateway.bootstrap.factory.AlertChannelFactory;
import tallygate.gateway.bootstrap.factory.OwnClasses;
import tallygate.gateway.bootstrap.jobs.IntakeAlertsJob;
import tallygate.gateway.bootstrap.jobs.SandboxAlertsJob;
import tallygate.gateway.database.Database;
import tallygate.gateway.local.ClassPathJars;
import tallygate.gateway.local.JarConflict;
import tallygate.gateway.node.CrashMonitor;
import tallygate.gateway.node.DatabaseHealth;
import tallygate.gateway.node.ProcessInfo;
import tallygate.gateway.operations.WaitingMoney;
import tallygate.gateway.runtime.JobErrors;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.store.TaskHealthStore;
import tallygate.gateway.worker.monitor.FailureStreaks;
import tallygate.gateway.worker.monitor.RefusedTypeAlerts;
import tallygate.gateway.worker.monitor.TaskAlerts;

/** Builds the alert manager, the metric rules and the notification channels. */
final class AlertModule implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final RuntimeContext runtime;
    private final JobErrors jobErrors;
    private final AlertManager alertManager;
    private final AlertRules rules;
    private final RefusedTypeAlerts refusedTypes;
    private final Outbound outbound;
    private final JobScheduler jobs;
    private final DatabaseHealth database;
    private final ClassPathJars jars = ClassPathJars.ofThisProcess();
    private volatile Optional<CrashMonitor> crashes = Optional.empty();
    private volatile Optional<URI> heartbeatUrl = Optional.empty();

    AlertModule(GatewayConfig config, RuntimeContext runtime) {
        this.jobErrors = new JobErrors(runtime.jobRunner());
        this.runtime = runtime.withJobRunner(jobErrors);
        this.alertManager = new AlertManager(runtime.alerts(), runtime.clock(), runtime.nanos(), runtime.meters());
        this.rules = new AlertRules(alertManager, runtime.meters(), runtime.nanos(), ProcessInfo.nodeName());
        this.refusedTypes = new RefusedTypeAlerts(alertManager);
        this.outbound = runtime.outbound();
        configure(config);
        this.database = new DatabaseHealth(alertManager, runtime.nanos(), runtime.clock());
        this.jobs = this.runtime.newScheduler();
    }

    void start(Supplier<Optional<Sentence>> storeError) {
        jobs.schedule("database-health", INTERVAL, database::updateAlert);
        jobs.schedule("alert-rules", INTERVAL, rules::round);
        jobs.schedule(
                "outage-rules",
                OutageRules.INTERVAL,
                new OutageRules(
                        alertManager,
                        runtime.meters(),
                        runtime.nanos(),
                        ProcessInfo.nodeName(),
                        storeError,
                        jobErrors::storeError)::evaluate);
        jobs.schedule("alert-delivery", INTERVAL, alertManager::round);
    }

    RecentDeliveries recentDeliveries() {
        return rules.recentDeliveries();
    }

    AlertManager manager() {
        return alertManager;
    }

    DatabaseHealth database() {
        return database;
    }

    /** The runtime context with alerts routed to the alert manager. */
    RuntimeContext runtimeWithAlerts() {
        return runtime.with(alertManager);
    }

    /** Adds what needs the database: coordination with other nodes, and the alerts about tasks. */
    void open(
            Database stores,
            long incarnation,
            IntakeAlertsJob intake,
            Supplier<GatewayConfig> config,
            BooleanSupplier isReady) {
        AlertLedger ledger = stores.alertLedger(incarnation);
        alertManager.share(ledger);
        var heartbeat = new Heartbeat(ledger, outbound, () -> isReady.getAsBoolean() && alertManager.hasSentAll());
        jobs.schedulePaced("alert-heartbeat", Heartbeat.INTERVAL, () -> {
            Optional<URI> url = heartbeatUrl;
            return NextRun.after(url.isPresent() ? heartbeat.run(url.get()) : Heartbeat.INTERVAL);
        });
        var monitor = new CrashMonitor(stores.runs(), incarnation, alertManager, runtime.nanos());
        crashes = Optional.of(monitor);
        jobs.schedule("crash-alerts", CrashMonitor.INTERVAL, monitor::update);
        var health = stores.taskHealth();
        var streaks = new FailureStreaks(runtime.meters(), runtime.clock());
        var taskAlerts = new TaskAlerts(health, stores.admin(), alertManager, ProcessInfo.nodeName(), streaks::since);
        var money = new WaitingMoney(stores.backoff(), stores.operations());
        jobs.schedule("intake-alerts", IntakeAlertsJob.INTERVAL, intake::run);
        jobs.schedule(
                "sandbox-alerts",
                SandboxAlertsJob.INTERVAL,
                new SandboxAlertsJob(alertManager, stores.sandboxes(), config)::run);
        jobs.schedule("task-alerts", TaskAlerts.INTERVAL, () -> {
            streaks.update();
            TaskHealthStore.Survey survey = taskAlerts.update();
            refusedTypes.update(survey.refusedTypes(), taskAlerts.failing());
            rules.routesWithFailedTasks(taskAlerts.routesWithFailedTasks());
            rules.failureCaps(survey.recentFailures());
            money.addTo(alertManager);
        });
    }

    void configure(GatewayConfig gateway) {
        Map<String, String> receivers = new HashMap<>();
        Map<String, List<String>> events = new HashMap<>();
        gateway.routes().forEach((name, route) -> {
            events.put(name, route.events());
            if (route.handler() instanceof HttpHandlerConfig http) {
                receivers.put(name, HttpTarget.of(http.url()).authority());
            }
        });
        Map<String, String> participants = new HashMap<>();
        gateway.sagas()
                .participants()
                .forEach((name, participant) -> participant
                        .url()
                        .ifPresent(
                                url -> participants.put(name, HttpTarget.of(url).authority())));
        alertManager.hosts(receivers, participants);
        refusedTypes.events(events);
        alertManager.replace(
                AlertKind.JAR_CONFLICT,
                jars.conflicts(OwnClasses.of(gateway)).stream()
                        .map(JarConflict::alert)
                        .toList());
        AlertsConfig config = gateway.alerts();
        rules.limits(new AlertRules.Limits(config.failedPercent(), config.backlogAge(), config.delay()));
        heartbeatUrl = config.heartbeatUrl().map(url -> URI.create(url.reveal()));
        AlertIntervals standard = AlertIntervals.STANDARD;
        alertManager.channels(
                AlertChannelFactory.channels(config, outbound, runtime.clock()),
                new AlertIntervals(
                        standard.gather(), config.remind(), standard.messagesPerHour(), standard.alertsPerMessage()));
    }

    @Override
    public void close() {
        jobs.close();
        // A stop must not wait for a database that is down.
        crashes.filter(_ -> !database.isFailing()).ifPresent(CrashMonitor::close);
    }
}
