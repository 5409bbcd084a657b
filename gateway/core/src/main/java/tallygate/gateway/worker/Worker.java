package tallygate.gateway.worker;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.gateway.history.RouteCounts;
import tallygate.gateway.runtime.BackgroundJob;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.TimeLeft;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.intake.HandOver;
import tallygate.gateway.task.work.LaneStore;
import tallygate.gateway.task.work.WorkStore;
import tallygate.gateway.worker.dispatch.HandlerLauncher;
import tallygate.gateway.worker.monitor.BacklogMonitor;
import tallygate.gateway.worker.outcome.LateResultHandler;
import tallygate.gateway.worker.outcome.WakeUps;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.WorkerMetrics;

/** Leases tasks, runs their handlers and commits the outcomes. */
public final class Worker {
    private static final Duration FINAL_WRITE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration JOIN_GRACE = Duration.ofSeconds(1);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final String JOB_PREFIX = "work-";

    private final WorkerEngine engine;
    private final RuntimeContext runtime;

    private final JobScheduler jobs;
    private final BackgroundJob duePoller;
    private final BackgroundJob expiredPoller;
    private final BackgroundJob outcomeJob;
    private final BackgroundJob leaseRenewer;
    private final BackgroundJob readings;
    private final List<BackgroundJob> loops;
    private final Optional<BackgroundJob> backlog;
    private final Optional<BackgroundJob> lanes;
    private final Optional<BackgroundJob> probe;

    private Worker(WorkStore store, Optional<WorkerEngine.Cluster> cluster, WorkConfig config, RuntimeContext runtime) {
        var metrics = WorkerMetrics.in(runtime.meters());
        this.engine =
                WorkerEngine.of(store, cluster, config, new HandlerLauncher(runtime), wakeUps(), runtime, metrics);
        this.runtime = runtime;

        this.jobs = runtime.newScheduler();
        this.duePoller = loop("claimer", engine.duePoller()::runOnce);
        this.expiredPoller = loop("patrol", engine.expiredPoller()::runOnce);
        this.outcomeJob = loop("completer", engine.outcomeWriter()::runOnce);
        this.leaseRenewer = loop("lease-keeper", engine::maintain);
        this.backlog = cluster.map(
                        stores -> new BacklogMonitor(stores.tasks()::counts, engine.inFlightTasks(), metrics))
                .map(monitor -> loop("backlog", monitor::runOnce));
        this.readings = loop("readings", engine.readings()::runOnce);
        this.lanes = engine.lanes().map(watch -> loop("lanes", watch::runOnce));
        this.probe = engine.probe().map(probeJob -> loop("probe", () -> engine.runProbe(probeJob)));
        this.loops = Stream.of(
                        Stream.of(duePoller, expiredPoller, outcomeJob, leaseRenewer, readings),
                        this.backlog.stream(),
                        this.lanes.stream(),
                        this.probe.stream())
                .flatMap(all -> all)
                .toList();
    }

    /** The fields are read at each call, because the loops are created after the engine. */
    private WakeUps wakeUps() {
        return new WakeUps(() -> outcomeJob.wake(), this::claimNow, () -> lanes.ifPresent(BackgroundJob::wake));
    }

    private void claimNow() {
        engine.duePoller().announce();
        duePoller.wake();
    }

    /** A worker without lane pauses, outcome probes or backlog metrics. */
    public static Worker of(WorkStore store, WorkConfig config, RuntimeContext runtime) {
        return new Worker(store, Optional.empty(), config, runtime);
    }

    public static Worker of(
            WorkStore store,
            LaneStore lanes,
            AdminStore tasks,
            ProbeJob probe,
            WorkConfig config,
            RuntimeContext runtime) {
        return new Worker(store, Optional.of(new WorkerEngine.Cluster(lanes, tasks, probe)), config, runtime);
    }

    private BackgroundJob loop(String name, JobScheduler.PacedTask runOnce) {
        return jobs.definePaced(JOB_PREFIX + name, RETRY_DELAY, runOnce);
    }

    public void start() {
        engine.pauseUntilLanesAreKnown();
        loops.forEach(BackgroundJob::start);
    }

    /** Applies a new configuration. In-flight tasks finish with their old handler, which is then closed. */
    public void routes(Collection<WorkRoute> routes) {
        engine.routes(routes);
        duePoller.wake();
    }

    /** While suspended, the worker accepts no tasks and releases unstarted ones. Running calls may finish. */
    public void setSuspended(boolean suspended) {
        engine.setSuspended(suspended);
        duePoller.wake();
    }

    /** Gives back the leases of these endpoints' tasks that have not started, so that they are claimed again. */
    public void releaseQueued(Set<String> endpoints) {
        engine.releaseQueued(endpoints);
    }

    /** Accepts newly committed tasks from ingest. */
    public HandOver handOver() {
        return new IngestHandOver();
    }

    /**
     * Stops accepting tasks, releases unstarted ones and waits for running calls. Calls still running then are
     * interrupted and recorded as unknown, so that another node retries them.
     *
     * @param wait timeout for running calls
     * @return the number of leases that could not be released and will expire
     */
    public int drain(Duration wait) throws InterruptedException {
        engine.stopAccepting();
        duePoller.stop();
        expiredPoller.stop();
        lanes.ifPresent(BackgroundJob::stop);
        probe.ifPresent(BackgroundJob::stop);
        backlog.ifPresent(BackgroundJob::stop);
        readings.stop();
        engine.inFlightTasks().awaitIdle(wait);
        engine.abandonRunning();
        TimeLeft last = new TimeLeft(runtime.nanos(), FINAL_WRITE_TIMEOUT);
        duePoller.join(last.remaining());
        expiredPoller.join(last.remaining());
        engine.inFlightTasks().awaitCompleted(last.remaining());
        int left = engine.inFlightTasks().outstanding();
        leaseRenewer.stop();
        outcomeJob.stop();
        leaseRenewer.join(last.remaining().plus(JOIN_GRACE));
        outcomeJob.join(last.remaining().plus(JOIN_GRACE));
        engine.handlers().closeAll();
        engine.probe().ifPresent(job -> job.routes(List.of())); // closes the probes
        return left;
    }

    /** Tasks whose call is running or whose outcome is not committed yet. */
    public int activeTasks() {
        return engine.inFlightTasks().active();
    }

    /** What each route has done since the start. */
    public Map<String, RouteCounts> totals() {
        return engine.metrics().totals();
    }

    public LateResultHandler results() {
        return engine.results();
    }

    /** Time since each loop last started a run, for the liveness check. */
    public List<LoopAge> loopAges() {
        return loops.stream()
                .map(loop -> new LoopAge(loop.name().substring(JOB_PREFIX.length()), loop.sinceRunStarted()))
                .toList();
    }

    /** @param sinceRound a few seconds at most, unless the loop or the store is stalled */
    public record LoopAge(String loop, Duration sinceRound) {}

    private final class IngestHandOver implements HandOver {
        @Override
        public boolean reserve(String route) {
            return engine.inFlightTasks().reserve(route);
        }

        @Override
        public boolean reserveInOrder(String route) {
            return engine.inFlightTasks().reserveInOrder(route);
        }

        @Override
        public int capacity(String route) {
            return engine.inFlightTasks()
                    .inspect(
                            route,
                            queue -> queue.acceptsHandOvers(true) ? queue.capacityForHandOver() : Integer.MAX_VALUE,
                            Integer.MAX_VALUE);
        }

        @Override
        public void release(String route) {
            engine.inFlightTasks().release(route);
        }

        @Override
        public void give(List<LeasedTask> tasks, Duration heldFor) {
            engine.leaseAcquirer().admit(tasks, runtime.nanos().getAsLong() - heldFor.toNanos(), true);
        }

        @Override
        public void wake() {
            claimNow();
        }
    }
}
