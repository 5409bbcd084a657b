package tallygate.gateway.worker.outcome;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Outcome;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.WorkerMetrics;

/**
 * Applies a result that a receiver reports asynchronously. It takes over the lease, which fences any running attempt,
 * and writes the outcome as an attempt would.
 */
public final class LateResultHandler implements LateResults {
    private static final Logger log = LoggerFactory.getLogger(LateResultHandler.class);

    private final WorkStore store;
    private final long owner;
    private final Duration lease;
    private final RuntimeContext runtime;
    private final OrderedTaskWaker orderedWaker;
    private final OutcomeReporter reporter;
    private volatile Map<String, WorkRoute> routes = Map.of();

    public LateResultHandler(
            WorkStore store, long owner, Duration lease, RuntimeContext runtime, WorkerMetrics metrics) {
        this.store = store;
        this.owner = owner;
        this.lease = lease;
        this.runtime = runtime;
        this.reporter = new OutcomeReporter(runtime, metrics);
        this.orderedWaker = new OrderedTaskWaker(store, () -> {}, runtime, metrics);
    }

    public void routes(Map<String, WorkRoute> byName) {
        routes = Map.copyOf(byName);
    }

    @Override
    public Taken settle(long taskId, OptionalInt epoch, Outcome outcome) {
        try {
            Map<String, WorkRoute> known = routes;
            Optional<WorkStore.DeliveryRef> delivery = epoch.isPresent()
                    ? Optional.of(new WorkStore.DeliveryRef(epoch.getAsInt(), outcome instanceof Outcome.Done))
                    : Optional.empty();
            return switch (store.takeOver(new TaskId(taskId), known.keySet(), delivery, owner, lease)) {
                case WorkStore.TakeOverResult.Leased(var task, var isAnswered) ->
                    settle(
                            task,
                            Objects.requireNonNull(known.get(task.route())),
                            isAnswered ? asRepeat(outcome) : outcome);
                case WorkStore.TakeOverResult.OtherRoute(var route) -> {
                    log.warn(
                            "task={} route={} late result for a route unknown to this node; requesting redelivery",
                            taskId,
                            route);
                    yield Taken.AGAIN_LATER;
                }
                case WorkStore.TakeOverResult.Ended() -> Taken.NOT_OURS;
                case WorkStore.TakeOverResult.Superseded() -> Taken.SUPERSEDED;
            };
        } catch (StoreException e) {
            log.warn("task={} kind={} could not store a late result; requesting redelivery", taskId, e.kind());
            return Taken.AGAIN_LATER;
        }
    }

    /**
     * The ledger counts one attempt as not applied for each record that starts as "early" does. A result that answers
     * no attempt must not be counted, or it would make up for a later attempt that times out.
     */
    private static Outcome asRepeat(Outcome outcome) {
        return outcome instanceof Outcome.Park park
                ? new Outcome.Park("reported again: " + park.reason(), park.delay(), park.statusUrl())
                : outcome;
    }

    private Taken settle(LeasedTask task, WorkRoute route, Outcome outcome) {
        TaskTransition transition = TransitionPolicy.after(outcome, task, route, runtime.random());
        if (!store.apply(List.of(transition)).isEmpty()) {
            return Taken.NOT_OURS;
        }
        reporter.committed(task, transition, task.age());
        orderedWaker.onCommitted(List.of(new OrderedTaskWaker.Ended(route, task, transition)));
        return Taken.APPLIED;
    }
}
