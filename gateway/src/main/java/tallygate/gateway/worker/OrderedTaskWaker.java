package tallygate.gateway.worker;

import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.Ordering;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.TaskTransition;
import tallygate.gateway.task.WorkStore;
import tallygate.gateway.worker.policy.WorkRoute;

/** In ordered lanes, wakes the next task with the same business key when a task finishes. */
final class OrderedTaskWaker {
    private static final Logger log = LoggerFactory.getLogger(OrderedTaskWaker.class);

    private final WorkStore store;
    private final Runnable onWoken;
    private final RuntimeContext runtime;
    private final WorkerMetrics metrics;

    OrderedTaskWaker(WorkStore store, Runnable onWoken, RuntimeContext runtime, WorkerMetrics metrics) {
        this.store = store;
        this.onWoken = onWoken;
        this.runtime = runtime;
        this.metrics = metrics;
    }

    /** Call after the transition is committed. If the wake-up fails, the next task becomes due later anyway. */
    void onCommitted(WorkRoute route, LeasedTask task, TaskTransition transition) {
        String bizId = task.bizId();
        TaskStatus end = transition.target();
        if (route.rules().order().isEmpty()) {
            return;
        }
        Ordering ordering = route.rules().order().get();
        // Ordered by payment, a task that is to be retried may have stopped blocking.
        if (!ordering.isByPayment() && (bizId.isEmpty() || end == TaskStatus.PENDING)) {
            return;
        }
        if (end == TaskStatus.FAILED && ordering.isFailureBlocking()) {
            alertBlocked(task);
            return;
        }
        try {
            if (ordering.isByPayment()) {
                if (store.wakeRelated(task.lease().id())) {
                    onWoken.run();
                }
            } else {
                store.wakeNext(route.name(), bizId);
            }
        } catch (StoreException e) {
            metrics.storeFailed(WorkerMetrics.Loop.TURNS, e.kind());
            log.debug(
                    "route={} kind={} could not wake the next ordered task; it will be rechecked later",
                    route.name(),
                    e.kind());
        }
    }

    private void alertBlocked(LeasedTask task) {
        String id = task.lease().id().toString();
        runtime.alerts()
                .raise(new Alert(
                        AlertKind.ORDER_BLOCKED,
                        id,
                        Alert.Severity.WARNING,
                        "Task " + id
                                + " has failed and blocks all later tasks with its business key until an operator"
                                + " retries or resolves it.",
                        Map.of(
                                "task", id,
                                "route", task.route(),
                                "biz_id", ErrorText.of(task.bizId(), 128))));
    }
}
