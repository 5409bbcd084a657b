package tallygate.gateway.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.LongStream;
import tallygate.callback.handler.Handler;
import tallygate.config.Backoff;
import tallygate.config.BreakerConfig;
import tallygate.config.value.Jitter;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.alert.LoggedAlerts;
import tallygate.gateway.ingest.TestClock;
import tallygate.gateway.runtime.ManualScheduler;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.InMemoryStore;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.work.LaneStore;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.worker.policy.ProbeRule;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

/** Workers on a store in memory. Handlers run on their own threads; time passes and jobs run only when the test asks. */
public final class WorkerRig {
    private static final Duration STEP = Duration.ofMillis(20);
    private static final Duration SOON = Duration.ofSeconds(20);

    /** Real time. Only a job that never rests or a call that never ends can reach it. */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    /** Short intervals, so that reopened and directly written tasks are found quickly. */
    private static final WorkConfig.Tuning BRISK = new WorkConfig.Tuning(
            Duration.ofMillis(500), Duration.ofMillis(500), Duration.ofSeconds(2), Duration.ofMillis(200), 3, 1024);

    /** Lets handlers fail without opening a breaker. */
    public static final RouteRules WITHOUT_BREAKER =
            new RouteRules(5, 2, Duration.ofMillis(200), 0, Optional.empty(), Optional.empty(), Optional.empty());

    final TestClock clock = new TestClock();
    public final HeldCalls held = new HeldCalls();
    public final InMemoryStore store = new InMemoryStore(clock);

    /** Makes the probe job of each worker that looks at the lanes. */
    Function<Duration, ProbeJob> probeJobs = _ -> new ProbeJob() {
        @Override
        public void routes(Collection<WorkRoute> routes) {}

        @Override
        public NextRun runOnce() {
            return NextRun.after(Duration.ofSeconds(1));
        }
    };

    public final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    public final RuntimeContext runtime;
    private final ManualScheduler scheduler = new ManualScheduler(clock);
    private final List<Worker> workers = new ArrayList<>();

    public WorkerRig() {
        this(new LoggedAlerts());
    }

    public WorkerRig(Alerts alerts) {
        runtime = new RuntimeContext(clock, clock, new Random(1), meters)
                .with(alerts)
                .withJobRunner(scheduler);
    }

    public static WorkRoute route(String name, Handler handler, WorkRoute.Limits limits) {
        var quick = RetryPolicy.of(new Backoff.Fixed(Duration.ofMillis(20), 7), new Jitter.Share(20));
        return new WorkRoute(name, "", handler, quick, limits, WITHOUT_BREAKER);
    }

    public static WorkRoute route(String name, Handler handler) {
        return route(name, handler, new WorkRoute.Limits(8, 16, Duration.ofMinutes(1)));
    }

    Worker start(Duration lease, WorkRoute... routes) {
        Worker worker = Worker.of(store, new WorkConfig(workers.size() + 1L, lease, List.of(routes)), runtime);
        workers.add(worker);
        worker.start();
        return worker;
    }

    /** A node that looks at the lanes, too. */
    public Worker startWithLanes(WorkRoute... routes) {
        return startWithLanes(store, routes);
    }

    Worker startWithLanes(LaneStore lanes, WorkRoute... routes) {
        Worker worker = Worker.of(
                store,
                lanes,
                store,
                probeJobs.apply(BRISK.probe()),
                new WorkConfig(workers.size() + 1L, WorkConfig.LEASE_DEFAULT, BRISK, List.of(routes)),
                runtime);
        workers.add(worker);
        worker.start();
        return worker;
    }

    public Worker start(WorkRoute... routes) {
        return start(WorkConfig.LEASE_DEFAULT, routes);
    }

    public void insertDue(String route, long from, long to) {
        List<NewTask> batch = LongStream.rangeClosed(from, to)
                .mapToObj(id -> SampleTasks.due(id, route))
                .sorted(Comparator.comparing(NewTask::key))
                .toList();
        for (int at = 0; at < batch.size(); at += 256) {
            store.insert(batch.subList(at, Math.min(batch.size(), at + 256)), 9, WorkConfig.LEASE_DEFAULT);
        }
    }

    public long rows(TaskStatus status) {
        return store.rows().stream().filter(row -> row.status() == status).count();
    }

    public TaskRow row(long id) {
        return store.rows().stream()
                .filter(row -> row.id().value() == id)
                .findFirst()
                .orElseThrow();
    }

    /** Zero before a route's first call ends. */
    double counted(String route, String outcome) {
        return meters.find("tallygate.work").tags("route", route, "outcome", outcome).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    public void runUntil(TaskStatus status, long count) {
        stepUntil(() -> rows(status) == count);
        assertThat(rows(status)).as("%s rows", status).isEqualTo(count);
    }

    public void runUntil(BooleanSupplier condition) {
        assertThat(stepUntil(condition)).as("the condition, within %s", SOON).isTrue();
    }

    public void advance(Duration time) {
        long end = clock.getAsLong() + time.toNanos();
        runUntil(() -> clock.getAsLong() >= end);
    }

    private boolean stepUntil(BooleanSupplier condition) {
        long end = clock.getAsLong() + SOON.toNanos();
        runDueJobs();
        while (!condition.getAsBoolean()) {
            if (clock.getAsLong() >= end) {
                return false;
            }
            clock.tick(STEP);
            runDueJobs();
        }
        return true;
    }

    /** Runs what is due and waits for the calls that it starts. No time passes. */
    private void runDueJobs() {
        spinUntil(() -> {
            // Read first: a call that ends after this has woken its job before the next round reads it again.
            boolean isQuiet = !held.isLeaving()
                    && workers.stream().mapToInt(Worker::activeTasks).sum() <= held.count();
            return scheduler.runDue().isEmpty() && (isQuiet || scheduler.isOutcomeWriterBackingOff());
        });
    }

    /** Returns once the drain has ended or waits. Then {@link #finish} it. */
    public FutureTask<Integer> beginDrain(Worker worker, Duration wait) {
        var drain = new FutureTask<>(() -> worker.drain(wait));
        Thread thread = Thread.ofPlatform().daemon().start(drain);
        spinUntil(() -> drain.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        return drain;
    }

    /** @return the leases that the drain could not release */
    public int finish(FutureTask<Integer> drain) {
        spinUntil(() -> scheduler.runDue().isEmpty() && drain.isDone());
        return drain.resultNow();
    }

    private static void spinUntil(BooleanSupplier condition) {
        long deadline = System.nanoTime() + STUCK_AFTER.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("the workers do not become idle").isLessThan(deadline);
            LockSupport.parkNanos(20_000);
        }
    }

    public static RouteRules inOrder(RouteRules base, Ordering ordering) {
        return new RouteRules(
                base.priority(),
                base.minConcurrency(),
                base.scan(),
                base.poison(),
                base.breaker(),
                Optional.of(ordering),
                base.probe());
    }

    public static RouteRules probedBy(RouteRules base, ProbeRule rule) {
        return new RouteRules(
                base.priority(),
                base.minConcurrency(),
                base.scan(),
                base.poison(),
                base.breaker(),
                base.order(),
                Optional.of(rule));
    }

    static RouteRules withBreaker(RouteRules base, BreakerConfig breaker) {
        return new RouteRules(
                base.priority(),
                base.minConcurrency(),
                base.scan(),
                base.poison(),
                Optional.of(breaker),
                base.order(),
                base.probe());
    }
}
