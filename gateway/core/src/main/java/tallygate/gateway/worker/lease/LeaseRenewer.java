package tallygate.gateway.worker.lease;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.work.WorkStore;
import tallygate.gateway.worker.dispatch.TaskDispatcher;
import tallygate.gateway.worker.queue.InFlightTask;
import tallygate.gateway.worker.queue.InFlightTasks;
import tallygate.gateway.worker.queue.WorkerMetrics;

/** Renews leases after a third of their duration, and abandons calls that exceed their run limit. */
public final class LeaseRenewer {
    private static final Logger log = LoggerFactory.getLogger(LeaseRenewer.class);
    private static final int BATCH_MAX = 256;
    private static final Duration TICK_MAX = Duration.ofSeconds(1);

    private final WorkStore store;
    private final Duration lease;
    private final InFlightTasks inFlightTasks;
    private final TaskDispatcher dispatcher;
    private final RuntimeContext runtime;
    private final WorkerMetrics metrics;
    private boolean hasFailed;

    public LeaseRenewer(
            WorkStore store,
            Duration lease,
            InFlightTasks inFlightTasks,
            TaskDispatcher dispatcher,
            RuntimeContext runtime,
            WorkerMetrics metrics) {
        this.store = store;
        this.lease = lease;
        this.inFlightTasks = inFlightTasks;
        this.dispatcher = dispatcher;
        this.runtime = runtime;
        this.metrics = metrics;
    }

    public NextRun runOnce() {
        dispatcher.completeAbandoned(
                inFlightTasks.abandonOverdue(), Sentence.of("outcome.abandoned").causedBy(Cause.UNREACHABLE));
        List<InFlightTask> due = inFlightTasks.dueForRenewal(lease.dividedBy(3)).stream()
                .sorted(Comparator.comparing(inFlight -> inFlight.lease().id()))
                .toList();
        try {
            for (int from = 0; from < due.size(); from += BATCH_MAX) {
                renew(due.subList(from, Math.min(due.size(), from + BATCH_MAX)));
            }
            hasFailed &= due.isEmpty();
        } catch (StoreException e) {
            metrics.storeFailed(WorkerMetrics.Loop.KEEPER, e.kind());
            log.atLevel(hasFailed ? Level.DEBUG : Level.WARN)
                    .log(
                            "leases={} kind={} renewal failed: {}; retrying until they expire",
                            due.size(),
                            e.kind(),
                            e.getMessage());
            hasFailed = true;
        }
        return NextRun.notBefore(tick());
    }

    private Duration tick() {
        Duration tenth = lease.dividedBy(10);
        return tenth.compareTo(TICK_MAX) < 0 ? tenth : TICK_MAX;
    }

    private void renew(List<InFlightTask> due) {
        long sent = runtime.nanos().getAsLong();
        Set<Lease> lost = store.renew(due.stream().map(InFlightTask::lease).toList(), lease);
        for (InFlightTask inFlight : due) {
            if (!lost.contains(inFlight.lease())) {
                inFlightTasks.renewed(inFlight, sent);
            } else if (inFlightTasks.onLeaseLost(inFlight)) {
                log.warn(
                        "task={} epoch={} lease lost; interrupting any running call",
                        inFlight.lease().id(),
                        inFlight.lease().epoch());
            }
        }
        dispatcher.dispatch();
    }
}
