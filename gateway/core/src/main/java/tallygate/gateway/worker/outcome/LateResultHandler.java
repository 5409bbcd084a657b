package tallygate.gateway.worker.outcome;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.InFlightTasks;
import tallygate.gateway.worker.queue.WorkerMetrics;

/**
 * Applies a result that a receiver reports asynchronously. It takes over the lease, which fences any running attempt,
 * and writes the outcome as an attempt would.
 */
public final class LateResultHandler implements LateResults {
    private static final Logger log = LoggerFactory.getLogger(LateResultHandler.class);

    private static final int BATCH_MAX = 256;
    private static final int ROUNDS_MAX = 3;

    private final WorkStore store;
    private final InFlightTasks inFlightTasks;
    private final long owner;
    private final Duration lease;
    private final RuntimeContext runtime;
    private final OrderedTaskWaker orderedWaker;
    private final OutcomeReporter reporter;
    private volatile Map<String, WorkRoute> routes = Map.of();

    public LateResultHandler(
            WorkStore store,
            InFlightTasks inFlightTasks,
            long owner,
            Duration lease,
            Runnable onDue,
            RuntimeContext runtime,
            WorkerMetrics metrics) {
        this.inFlightTasks = inFlightTasks;
        this.store = store;
        this.owner = owner;
        this.lease = lease;
        this.runtime = runtime;
        this.reporter = new OutcomeReporter(runtime, metrics);
        this.orderedWaker = new OrderedTaskWaker(store, onDue, runtime, metrics);
    }

    public void routes(Map<String, WorkRoute> byName) {
        routes = Map.copyOf(byName);
    }

    @Override
    public Settlement settle(long taskId, OptionalInt epoch, Outcome outcome) {
        return settleAll(List.of(new LateResults.Result(taskId, epoch, outcome)))
                .getFirst();
    }

    @Override
    public List<Settlement> settleAll(List<LateResults.Result> reported) {
        List<LateResults.Result> results = reported.stream()
                .map(one -> new LateResults.Result(
                        one.taskId(),
                        one.deliveryNumber(),
                        one.outcome().mapError(error -> store.encryptReason(new TaskId(one.taskId()), error))))
                .toList();
        List<Settlement> taken = new ArrayList<>(Collections.nCopies(results.size(), Settlement.AGAIN_LATER));
        List<Integer> left = IntStream.range(0, results.size()).boxed().toList();
        try {
            while (!left.isEmpty()) {
                // A batch has one result of each task.
                Map<Long, Integer> positions = new LinkedHashMap<>();
                List<Integer> later = new ArrayList<>();
                for (int position : left) {
                    if (positions.size() == BATCH_MAX
                            || positions.putIfAbsent(results.get(position).taskId(), position) != null) {
                        later.add(position);
                    }
                }
                Map<Long, Settlement> byTask = settleBatch(
                        positions.values().stream().map(results::get).toList());
                positions.forEach(
                        (task, position) -> taken.set(position, byTask.getOrDefault(task, Settlement.AGAIN_LATER)));
                left = later;
            }
        } catch (StoreException e) {
            log.warn("results={} kind={} could not be stored; requesting redelivery", left.size(), e.kind());
        }
        return taken;
    }

    /** Tries again after a deadlock, or if another node took a task over meanwhile. Leaves out what did not succeed. */
    private Map<Long, Settlement> settleBatch(List<LateResults.Result> batch) {
        Map<Long, Settlement> taken = new HashMap<>();
        for (int round = 0; round < ROUNDS_MAX && taken.size() < batch.size(); round++) {
            List<LateResults.Result> open = without(taken, batch);
            try {
                completeRunning(open, taken);
                apply(without(taken, open), taken);
            } catch (StoreException e) {
                switch (e.kind()) {
                    case TRANSIENT -> {}
                    case UNAVAILABLE, UNKNOWN -> throw e;
                    case REFUSED -> {
                        if (batch.size() == 1) {
                            throw e;
                        }
                        // One unreadable task must not hold up the others.
                        without(taken, open)
                                .forEach(one -> taken.put(
                                        one.taskId(), settleAll(List.of(one)).getFirst()));
                    }
                }
            }
        }
        return taken;
    }

    private static List<LateResults.Result> without(Map<Long, Settlement> taken, List<LateResults.Result> results) {
        return results.stream()
                .filter(result -> !taken.containsKey(result.taskId()))
                .toList();
    }

    /**
     * The fast path: completes, in one commit, the successes whose attempt is still running. On a route with an outcome
     * probe a success must also schedule the probe, so it is left to {@link #apply}.
     */
    private void completeRunning(List<LateResults.Result> results, Map<Long, Settlement> taken) {
        Map<String, WorkRoute> withoutProbe = new HashMap<>(routes);
        withoutProbe.values().removeIf(route -> route.rules().probe().isPresent());
        List<Lease> done = results.stream()
                .filter(result -> result.outcome() instanceof Outcome.Done
                        && result.deliveryNumber().orElse(0) > 0)
                .map(result -> new Lease(
                        new TaskId(result.taskId()), result.deliveryNumber().orElseThrow()))
                .toList();
        List<OrderedTaskWaker.Ended> ends = new ArrayList<>();
        for (LeasedTask task : store.completeRunning(done, withoutProbe.keySet())) {
            WorkRoute route = Objects.requireNonNull(withoutProbe.get(task.route()));
            ends.add(new OrderedTaskWaker.Ended(route, task, new TaskTransition.Done(task.lease())));
        }
        onCommitted(ends, taken);
    }

    private void apply(List<LateResults.Result> results, Map<Long, Settlement> taken) {
        if (results.isEmpty()) {
            return;
        }
        Map<String, WorkRoute> known = routes;
        Iterator<WorkStore.TakeOverResult> takeOvers =
                store.takeOver(results, known.keySet(), owner, lease).iterator();
        List<OrderedTaskWaker.Ended> ends = new ArrayList<>();
        for (LateResults.Result result : results) {
            switch (takeOvers.next()) {
                case WorkStore.TakeOverResult.Leased(var task, var isAnswered) -> {
                    WorkRoute route = Objects.requireNonNull(known.get(task.route()));
                    Outcome outcome = isAnswered ? asRepeat(result.outcome()) : result.outcome();
                    ends.add(new OrderedTaskWaker.Ended(
                            route, task, TransitionPolicy.after(outcome, task, route, runtime.random())));
                }
                case WorkStore.TakeOverResult.OtherRoute(var route) -> {
                    log.warn(
                            "task={} route={} late result for a route unknown to this node; requesting redelivery",
                            result.taskId(),
                            route);
                    taken.put(result.taskId(), Settlement.AGAIN_LATER);
                }
                case WorkStore.TakeOverResult.Held() -> taken.put(result.taskId(), Settlement.APPLIED);
                case WorkStore.TakeOverResult.Ended() -> taken.put(result.taskId(), Settlement.NOT_OURS);
                case WorkStore.TakeOverResult.Superseded() -> taken.put(result.taskId(), Settlement.SUPERSEDED);
            }
        }
        Set<Lease> lost = store.apply(
                ends.stream().map(OrderedTaskWaker.Ended::transition).toList());
        ends.removeIf(end -> lost.contains(end.task().lease()));
        onCommitted(ends, taken);
    }

    private void onCommitted(List<OrderedTaskWaker.Ended> ends, Map<Long, Settlement> taken) {
        for (OrderedTaskWaker.Ended end : ends) {
            taken.put(end.task().lease().id().value(), Settlement.APPLIED);
            reporter.committed(end.task(), end.transition(), end.task().age());
        }
        orderedWaker.onCommitted(ends);
    }

    /**
     * Rewords a "too early" result that comes when every attempt has its answer already. The ledger counts one attempt
     * as not applied for each such record, so a repeat would wrongly make up for a later attempt that times out.
     */
    private static Outcome asRepeat(Outcome outcome) {
        return outcome instanceof Outcome.Park park
                ? new Outcome.Park(Sentence.of("outcome.reported-again", park.reason()), park.delay(), park.statusUrl())
                : outcome;
    }

    @Override
    public Map<Long, Outcome> findSettled(Map<Long, Integer> waiting) {
        List<Lease> leases = new ArrayList<>();
        waiting.forEach((task, epoch) -> leases.add(new Lease(new TaskId(task), epoch)));
        Map<Long, Outcome> settled = new HashMap<>();
        try {
            store.resultsAfter(leases).forEach((attempt, outcome) -> {
                inFlightTasks.markStored(attempt, outcome);
                settled.put(attempt.id().value(), outcome);
            });
        } catch (StoreException e) {
            log.debug("kind={} could not look for results that other nodes took", e.kind());
        }
        return settled;
    }
}
