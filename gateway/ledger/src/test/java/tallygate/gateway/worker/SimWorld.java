package tallygate.gateway.worker;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.slf4j.helpers.MessageFormatter;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.ingest.commit.SimIntake;
import tallygate.gateway.task.InMemoryStore;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.SimReceiver;
import tallygate.gateway.worker.queue.WorkerMetrics;

/** One history: nodes, store, provider and receiver on one time line, first with faults, then without. */
public final class SimWorld {
    private static final Actor ANNA = new Actor("anna", "cli");
    private static final Instant EPOCH = Instant.parse("2026-11-30T00:00:00Z");
    private static final Duration QUIET_MAX = Duration.ofMinutes(4);
    private static final Duration FAULT_TICK = Duration.ofMillis(200);

    private static final Duration RETENTION = Duration.ofSeconds(1);
    /** An invariant does not hold. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1L;

        Violation(String what) {
            super(what);
        }
    }

    private final SimPlan plan;
    private final SplittableRandom random;
    private final Timeline timeline;
    private final InMemoryStore store;
    private final SimChecker checker;
    private final SimReceiver receiver;
    private final SimProvider provider;
    private final SimShared shared;
    private final MemoryDiscrepancies discrepancies = new MemoryDiscrepancies();
    private final List<SimNode> nodes = new ArrayList<>();
    private final long chaosEndNanos;
    private long incarnations;
    private long storeDownUntil;
    private boolean isDigestCompared = true;
    private final Set<SimGuard> removed = EnumSet.noneOf(SimGuard.class);

    /** State shared by all runs because it is expensive to build: meters and coverage counts. */
    record SimShared(WorkerMetrics metrics, SimIntake.Shared intake, Map<String, Integer> coverage) {
        static SimShared fresh() {
            var registry = new SimpleMeterRegistry();
            return new SimShared(WorkerMetrics.in(registry), new SimIntake.Shared(registry), new TreeMap<>());
        }
    }

    SimWorld(long seed, SimShared shared) {
        this.plan = SimPlan.draw(seed);
        this.shared = shared;
        var root = new SplittableRandom(seed ^ 0x5EED);
        this.timeline = new Timeline(root.split());
        this.random = root.split();
        this.store = new InMemoryStore(this::databaseTime);
        this.checker = new SimChecker(this, store);
        this.receiver = new SimReceiver(this, root.split());
        this.provider = new SimProvider(this, root.split());
        this.chaosEndNanos = plan.chaos().toNanos();
    }

    /** Removes a safeguard. The checks must then detect a violation. */
    SimWorld without(InMemoryStore.Guard guard) {
        store.without(guard);
        return this;
    }

    SimWorld without(SimGuard guard) {
        removed.add(guard);
        return this;
    }

    SimWorld withoutDigest() {
        isDigestCompared = false;
        return this;
    }

    /** @return a hash of the run, for checking determinism */
    long run() {
        double doneBefore = doneCounted();
        for (int number = 0; number < plan.nodes(); number++) {
            startNode(number);
        }
        provider.begin(plan.events());
        timeline.after(FAULT_TICK.toNanos(), this::faults);
        timeline.after(chaosEndNanos + Duration.ofSeconds(8).toNanos(), this::watchLateness);
        while (isChaos() || !provider.isSatisfied() || !checker.isAllFinished() || store.hasOpenProbes()) {
            require(timeline.now() < chaosEndNanos + QUIET_MAX.toNanos(), "I7: not finished in time: {}", store.rows());
            require(timeline.step(), "I7: nothing happens any more: {}", store.rows());
        }
        finalChecks(doneBefore);
        return timeline.hash();
    }

    private void finalChecks(double doneBefore) {
        checker.everyAcknowledgedNoticeIsKept(provider.acknowledged());
        for (TaskRow row : store.rows()) {
            if (row.status() == TaskStatus.SUCCESS && row.effectOf().isEmpty()) {
                require(
                        receiver.hasApplied(row.effectKey()) || isDiscrepancy(row),
                        "I3: success without its effect: {}",
                        row);
            }
        }
        long succeeded = store.rows().stream()
                .filter(row ->
                        row.status() == TaskStatus.SUCCESS && row.effectOf().isEmpty())
                .count();
        double counted = doneCounted() - doneBefore;
        succeeded += store.auditLog(Long.MAX_VALUE, 1_000).stream()
                .filter(row -> row.action().equals("task-reopen"))
                .count();
        require(counted <= succeeded, "I9: {} successes counted, {} stored", counted, succeeded);
        boolean isCertain = !plan.faults().containsKey(SimPlan.Fault.STORE_UNKNOWN)
                && !plan.faults().containsKey(SimPlan.Fault.CRASH)
                && !plan.faults().containsKey(SimPlan.Fault.DRAIN)
                && !plan.behaviours().containsKey(SimPlan.Behaviour.KILLS);
        require(!isCertain || counted == succeeded, "I9: {} successes counted, {} stored", counted, succeeded);
        require(shared.metrics().illegalTransitions().count() == 0, "I4: an illegal move was asked for");
    }

    private boolean isDiscrepancy(TaskRow row) {
        return discrepancies.opened().stream()
                .anyMatch(finding -> finding.reference().equals(row.id().toString()));
    }

    private double doneCounted() {
        return List.of("a", "b").stream()
                .map(route -> shared.metrics().of(route).results().get(WorkerMetrics.Result.DONE))
                .mapToDouble(counter -> counter == null ? 0 : counter.count())
                .sum();
    }

    private void faults() {
        if (plan.hasRules()) {
            checker.emptied(RETENTION);
        }
        if (!isChaos()) {
            store.resume("a", ANNA, "counted");
            store.resume("b", ANNA, "counted");
            return;
        }
        for (SimNode node : List.copyOf(nodes)) {
            if (node.isUp() && !isSteady(node)) {
                faultsOf(node);
            }
        }
        if (plan.strikes(SimPlan.Fault.STORE_OUTAGE, random)) {
            storeDownUntil =
                    timeline.now() + Duration.ofMillis(random.nextInt(3000)).toNanos();
        }
        if (plan.hasRules() && random.nextInt(40) == 0) {
            store.pause(random.nextBoolean() ? "a" : "b", ANNA, "stock-taking");
            sometimes("lane-paused");
        }
        timeline.after(FAULT_TICK.toNanos(), this::faults);
    }

    private void faultsOf(SimNode node) {
        if (plan.strikes(SimPlan.Fault.CRASH, random)) {
            crash(node);
        } else if (plan.strikes(SimPlan.Fault.DRAIN, random)) {
            node.drain(Duration.ofMillis(random.nextInt(500)).toNanos());
            startNode(node.number);
        } else if (plan.strikes(SimPlan.Fault.PAUSE, random)) {
            node.pause(pauseLength(), false);
        } else if (plan.strikes(SimPlan.Fault.STALL, random)) {
            node.pause(pauseLength(), true);
        }
    }

    /** Up to three leases, but never beyond the chaos. */
    private long pauseLength() {
        long length = random.nextLong(3 * plan.lease().toNanos());
        return Math.min(length, Math.max(1, chaosEndNanos - timeline.now()));
    }

    public void crash(SimNode node) {
        if (node.isUp()) {
            node.die();
            timeline.after(Duration.ofMillis(50 + random.nextInt(950)).toNanos(), () -> startNode(node.number));
        }
    }

    private void startNode(int number) {
        nodes.removeIf(node -> node.number == number);
        var node = new SimNode(number, ++incarnations, this);
        nodes.add(node);
        timeline.trace("start", number, node.incarnation);
        node.start();
    }

    private void watchLateness() {
        checker.nothingWaitsTooLong(Duration.ofSeconds(8), Duration.ofSeconds(8));
        timeline.after(Duration.ofMillis(500).toNanos(), this::watchLateness);
    }

    SimIntake intake(SimNode node) {
        boolean isClash = plan.faults().containsKey(SimPlan.Fault.ID_CLASH);
        // With a clock that shows whole seconds, nodes of one number make the same ids all the time.
        InstantSource clock = isClash ? () -> databaseTime().truncatedTo(ChronoUnit.SECONDS) : this::databaseTime;
        return new SimIntake(
                new SimIntake.Outside(
                        node.store,
                        node.handOver(),
                        new TaskIds(isClash ? 0 : node.number, 0, clock),
                        node.incarnation,
                        plan.lease(),
                        this::databaseTime,
                        node::nanos,
                        random),
                shared.intake(),
                isDigestCompared);
    }

    MemoryDiscrepancies discrepancies() {
        return discrepancies;
    }

    List<WorkRoute> routesOf(int number) {
        return SimRules.routes(plan, number, !removed.contains(SimGuard.BREAKER), receiver);
    }

    public void require(boolean holds, String what, Object... values) {
        if (!holds) {
            throw new Violation(MessageFormatter.arrayFormat(what, values).getMessage());
        }
    }

    public void sometimes(String what) {
        shared.coverage().merge(what, 1, Integer::sum);
    }

    Instant databaseTime() {
        return EPOCH.plusNanos(timeline.now());
    }

    boolean looksAtLanes() {
        return !removed.contains(SimGuard.LANES);
    }

    public boolean isChaos() {
        return timeline.now() < chaosEndNanos;
    }

    boolean isStoreDown() {
        return timeline.now() < storeDownUntil;
    }

    public boolean isSteady(SimNode node) {
        return plan.isNodeZeroSteady() && node.number == 0;
    }

    SimNode anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    public SimPlan plan() {
        return plan;
    }

    public Timeline timeline() {
        return timeline;
    }

    SplittableRandom random() {
        return random;
    }

    public InMemoryStore store() {
        return store;
    }

    public SimChecker checker() {
        return checker;
    }

    SimReceiver receiver() {
        return receiver;
    }

    WorkerMetrics metrics() {
        return shared.metrics();
    }
}
