package tallygate.gateway.saga;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.slf4j.helpers.MessageFormatter;
import tallygate.gateway.saga.run.SimSagaNode;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.StartResult;

/** One simulation run of nodes, store, participants and network, first with faults and then without. */
public final class SagaWorld {
    public static final Duration LEASE = Duration.ofSeconds(2);
    private static final long QUIET_MAX = Duration.ofMinutes(3).toNanos();

    /** An invariant does not hold. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1L;

        Violation(String what) {
            super(what);
        }
    }

    private record Event(long at, int tie, long sequence, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(at, other.at);
            int byTie = byTime != 0 ? byTime : Integer.compare(tie, other.tie);
            return byTie != 0 ? byTie : Long.compare(sequence, other.sequence);
        }
    }

    private final SagaSimPlan plan;
    private final SplittableRandom random;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final List<SimSagaNode> nodes = new ArrayList<>();
    private final Map<String, Integer> coverage;
    private final MemorySagas store;
    private final SimParticipants participants;
    private final Map<String, Integer> lastUndoneStage = new HashMap<>();
    private final Map<String, StepStatus> settled = new HashMap<>();
    private final Set<SagaId> known = new HashSet<>();
    private long now;
    private long seenChanges;
    private boolean isSettled;
    private long sequence;
    private long incarnations;
    private long hash = 0xcbf29ce484222325L;

    SagaWorld(long seed, Map<String, Integer> coverage) {
        this.plan = SagaSimPlan.draw(seed);
        this.coverage = coverage;
        this.random = new SplittableRandom(seed ^ 0x5A6A);
        this.store = new MemorySagas(() -> now, _ -> true);
        this.participants = new SimParticipants(this, random.split());
    }

    static SagaWorld of(long seed) {
        return new SagaWorld(seed, new TreeMap<>());
    }

    SagaWorld without(MemorySagas.Guard guard) {
        store.without(guard);
        return this;
    }

    SagaWorld without(SimParticipants.Guard guard) {
        participants.without(guard);
        return this;
    }

    /** @return a hash of the run, for checking determinism */
    long run() {
        for (int number = 0; number < plan.nodes(); number++) {
            nodes.add(new SimSagaNode(this, number, ++incarnations));
        }
        nodes.forEach(SimSagaNode::begin);
        for (int i = 0; i < plan.sagas(); i++) {
            int number = i;
            after(random.nextLong(plan.chaosNanos()), () -> start(number));
        }
        after(Duration.ofMillis(100).toNanos(), this::faults);
        while (isChaos() || !isAllEnded()) {
            require(now < plan.chaosNanos() + QUIET_MAX, "I5: not ended in time: {}", store);
            step();
        }
        isSettled = true;
        // Deliver the remaining messages: a late forward request must be rejected.
        long end = now + Duration.ofSeconds(60).toNanos();
        while (!events.isEmpty() && events.peek().at() < end) {
            step();
        }
        store.all().forEach(saga -> new SagaInvariants(this, saga).balance());
        return hash;
    }

    /** The caller does not know whether it worked and starts again. */
    private void start(int number) {
        String identity = "effect:" + number;
        String bizId = plan.locks() ? "order" : "";
        NewSaga saga = Sagas.saga(identity, plan.definition(), bizId);
        NewSaga unheld = new NewSaga(saga.id(), saga.kind(), bizId, saga.lock(), saga.payload(), Optional.empty());
        boolean isNew = store.start(unheld, Optional.empty()) instanceof StartResult.Fresh;
        require(!isNew || known.add(saga.id()), "a retried start made a second saga {}", saga.id());
        if (plan.strikes(SagaSimPlan.Fault.LOST, random) && isChaos()) {
            after(random.nextLong(Duration.ofSeconds(1).toNanos()), () -> start(number));
        }
    }

    /** Looked at again only when something was written. */
    private boolean isAllEnded() {
        if (seenChanges == store.changes()) {
            return false;
        }
        seenChanges = store.changes();
        twoOfOneOrderNeverRunTogether();
        checkSettledRequestsAreFinal();
        return store.all().size() >= plan.sagas()
                && store.all().stream().allMatch(saga -> saga.status().isEnded() || isBlocked(saga));
    }

    /** Held, or queued behind a saga of its order that needs an operator. */
    private boolean isBlocked(SagaSnapshot saga) {
        return store.isHeld(saga.id())
                || (plan.locks()
                        && saga.status() == SagaStatus.CREATED
                        && store.all().stream()
                                .anyMatch(other -> other.bizId().equals(saga.bizId())
                                        && !other.id().equals(saga.id())
                                        && (store.isHeld(other.id())
                                                || other.status() == SagaStatus.COMPENSATION_FAILED)));
    }

    private void twoOfOneOrderNeverRunTogether() {
        if (plan.locks()) {
            Set<String> busy = new HashSet<>();
            for (SagaSnapshot saga : store.all()) {
                boolean isBusy = saga.status() == SagaStatus.RUNNING || saga.status() == SagaStatus.COMPENSATING;
                require(!isBusy || busy.add(saga.bizId()), "two sagas of {} run together", saga.bizId());
            }
        }
    }

    private void checkSettledRequestsAreFinal() {
        require(store.illegalMoves() == 0, "I4: a saga made a move that there is not");
        for (SagaSnapshot saga : store.all()) {
            for (SagaLogEntry entry : saga.entries().values()) {
                StepStatus before = settled.get(entry.requestId());
                require(
                        before == null || before == entry.status(),
                        "{} went from {} to {}",
                        entry.requestId(),
                        before,
                        entry);
                if (entry.status().isSettled()) {
                    settled.put(entry.requestId(), entry.status());
                }
            }
        }
    }

    private void faults() {
        if (!isChaos()) {
            return;
        }
        for (SimSagaNode node : List.copyOf(nodes)) {
            if (plan.strikes(SagaSimPlan.Fault.CRASH, random)) {
                crash(node);
            } else if (plan.strikes(SagaSimPlan.Fault.PAUSE, random)) {
                sometimes("paused");
                node.pause(random.nextLong(5 * LEASE.toNanos()), random.nextInt(3) == 0);
            }
        }
        after(Duration.ofMillis(100).toNanos(), this::faults);
    }

    void crash(SimSagaNode node) {
        sometimes("crash");
        node.die();
        nodes.remove(node);
        after(random.nextLong(Duration.ofSeconds(1).toNanos()), () -> {
            var next = new SimSagaNode(this, node.number(), ++incarnations);
            nodes.add(next);
            next.begin();
        });
    }

    private void step() {
        Event next = events.poll();
        require(next != null, "nothing happens any more: {}", store);
        if (next != null) {
            now = Math.max(now, next.at());
            next.action().run();
        }
    }

    /** The first compensations of a saga go out from the last stage to the first. */
    public void undoes(SagaId saga, int stage) {
        Integer last =
                lastUndoneStage.put(saga.value(), Math.min(stage, lastUndoneStage.getOrDefault(saga.value(), stage)));
        require(last == null || stage <= last, "stage {} of {} undone after stage {}", stage, saga, last);
    }

    public void after(long nanos, Runnable action) {
        events.add(new Event(now + Math.max(0, nanos), random.nextInt(), sequence++, action));
    }

    void require(boolean holds, String what, Object... values) {
        if (!holds) {
            throw new Violation(MessageFormatter.arrayFormat(what, values).getMessage());
        }
    }

    public void trace(String what, long a, long b) {
        for (long value : new long[] {what.hashCode(), now, a, b}) {
            hash = (hash ^ value) * 0x100000001b3L;
            hash ^= hash >>> 29;
        }
    }

    public void sometimes(String what) {
        coverage.merge(what, 1, Integer::sum);
    }

    boolean isChaos() {
        return now < plan.chaosNanos();
    }

    /** All sagas have ended; only in-flight messages remain. */
    public boolean isSettled() {
        return isSettled;
    }

    public boolean strikes(SagaSimPlan.Fault fault) {
        return isChaos() && plan.strikes(fault, random);
    }

    public long now() {
        return now;
    }

    public SagaSimPlan plan() {
        return plan;
    }

    public SplittableRandom random() {
        return random;
    }

    public MemorySagas store() {
        return store;
    }

    public SimParticipants participants() {
        return participants;
    }
}
