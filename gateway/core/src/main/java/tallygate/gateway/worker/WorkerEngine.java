package tallygate.gateway.worker;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.work.LaneStore;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;
import tallygate.gateway.worker.dispatch.RetiredHandlers;
import tallygate.gateway.worker.dispatch.TaskDispatcher;
import tallygate.gateway.worker.lease.DueTaskPoller;
import tallygate.gateway.worker.lease.ExpiredLeasePoller;
import tallygate.gateway.worker.lease.LeaseAcquirer;
import tallygate.gateway.worker.lease.LeaseRenewer;
import tallygate.gateway.worker.limit.ConsumerProgress;
import tallygate.gateway.worker.monitor.HandlerMonitor;
import tallygate.gateway.worker.monitor.PausedLaneMonitor;
import tallygate.gateway.worker.outcome.LateResultHandler;
import tallygate.gateway.worker.outcome.OutcomeWriter;
import tallygate.gateway.worker.outcome.WakeUps;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.BadHandlerDetector;
import tallygate.gateway.worker.queue.InFlightTask;
import tallygate.gateway.worker.queue.InFlightTasks;
import tallygate.gateway.worker.queue.WorkerMetrics;
import tallygate.gateway.worker.queue.WorkerState;

/** The worker without its threads. Each loop iteration is a plain method call, so that a simulation can drive it. */
record WorkerEngine(
        RetiredHandlers handlers,
        InFlightTasks inFlightTasks,
        TaskDispatcher dispatcher,
        OutcomeWriter outcomeWriter,
        LeaseAcquirer leaseAcquirer,
        DueTaskPoller duePoller,
        ExpiredLeasePoller expiredPoller,
        LeaseRenewer leaseRenewer,
        LateResultHandler results,
        HandlerMonitor readings,
        Optional<PausedLaneMonitor> lanes,
        Optional<ProbeJob> probe,
        WorkerMetrics metrics) {
    private static final Duration SUSPENDED_INTERVAL = Duration.ofSeconds(1);

    /**
     * What a node of a cluster needs besides its {@link WorkStore}: lane pauses, backlog metrics and outcome probes.
     */
    record Cluster(LaneStore lanes, AdminStore tasks, ProbeJob probe) {}

    static WorkerEngine of(
            WorkStore store,
            Optional<Cluster> cluster,
            WorkConfig config,
            TaskDispatcher.Launcher launcher,
            WakeUps wakeUps,
            RuntimeContext runtime,
            WorkerMetrics metrics) {
        var inFlightTasks = new InFlightTasks(runtime.nanos(), config.lease(), config.tuning());
        var results = new LateResultHandler(
                store, inFlightTasks, config.owner(), config.lease(), wakeUps.duePoller(), runtime, metrics);
        var outcomeWriter = new OutcomeWriter(inFlightTasks, store, results, wakeUps, runtime, metrics);
        var badHandlerDetector = new BadHandlerDetector();
        var dispatcher = new TaskDispatcher(
                inFlightTasks,
                outcomeWriter,
                launcher,
                badHandlerDetector,
                wakeUps.laneMonitor(),
                store::isUnwanted,
                new ConsumerProgress(store::sinceLastSuccess, runtime.nanos()),
                runtime,
                metrics);

        var leaseAcquirer = new LeaseAcquirer(
                store, config.owner(), config.lease(), inFlightTasks, dispatcher, outcomeWriter, runtime, metrics);
        var engine = new WorkerEngine(
                new RetiredHandlers(inFlightTasks),
                inFlightTasks,
                dispatcher,
                outcomeWriter,
                leaseAcquirer,
                new DueTaskPoller(leaseAcquirer, dispatcher, inFlightTasks, config.tuning(), runtime, metrics),
                new ExpiredLeasePoller(leaseAcquirer, inFlightTasks, config.tuning(), runtime, metrics),
                new LeaseRenewer(store, config.lease(), inFlightTasks, dispatcher, runtime, metrics),
                results,
                new HandlerMonitor(metrics),
                cluster.map(shared ->
                        new PausedLaneMonitor(shared.lanes(), inFlightTasks, badHandlerDetector, runtime, metrics)),
                cluster.map(Cluster::probe),
                metrics);
        engine.routes(config.routes());
        metrics.registerGauges(inFlightTasks);
        return engine;
    }

    void routes(Collection<WorkRoute> routes) {
        inFlightTasks.routes(routes);
        handlers.replaceBy(routes);
        probe.ifPresent(probeJob -> probeJob.routes(routes));
        readings.handlers(routes.stream().collect(Collectors.toMap(WorkRoute::name, WorkRoute::handler)));
        results.routes(routes.stream().collect(Collectors.toMap(WorkRoute::name, Function.identity())));
        routes.forEach(route -> metrics.registerRoute(inFlightTasks, route.name()));
    }

    void pauseUntilLanesAreKnown() {
        lanes.ifPresent(PausedLaneMonitor::pauseAll);
    }

    /** Renews leases and closes retired handlers. */
    NextRun maintain() {
        handlers.closeUnused();
        return leaseRenewer.runOnce();
    }

    /** Stops accepting tasks and releases unstarted ones. */
    void stopAccepting() {
        releaseLeases(inFlightTasks.transitionTo(WorkerState.DRAINING));
    }

    /** Like draining, but reversible. */
    void setSuspended(boolean suspended) {
        releaseLeases(inFlightTasks.transitionTo(suspended ? WorkerState.SUSPENDED : WorkerState.ACCEPTING));
    }

    void releaseQueued(Set<String> endpoints) {
        releaseLeases(inFlightTasks.takeQueued(task -> endpoints.contains(task.endpoint())));
    }

    private void releaseLeases(List<InFlightTask> unstarted) {
        unstarted.forEach(inFlight -> outcomeWriter.add(inFlight, new TaskTransition.Release(inFlight.lease())));
    }

    /** Runs the outcome probe unless the worker is suspended. */
    NextRun runProbe(ProbeJob probeJob) {
        return inFlightTasks.isSuspended() ? NextRun.after(SUSPENDED_INTERVAL) : probeJob.runOnce();
    }

    /** Interrupts running calls and records their outcome as unknown. */
    void abandonRunning() {
        dispatcher.completeAbandoned(inFlightTasks.abandonRunning(), Sentence.of("outcome.node-stopped"));
    }
}
