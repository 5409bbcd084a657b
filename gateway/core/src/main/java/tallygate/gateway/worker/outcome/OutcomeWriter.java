package tallygate.gateway.worker.outcome;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Outcome;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.runtime.FailureBackoff;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;
import tallygate.gateway.worker.queue.InFlightTask;
import tallygate.gateway.worker.queue.InFlightTasks;
import tallygate.gateway.worker.queue.WorkerMetrics;

/**
 * Group-commits the outcomes of attempts. An outcome is retried until the store gives a definite result. Writing it
 * twice is harmless, because the lease epoch matches only once.
 */
public final class OutcomeWriter {
    private static final Logger log = LoggerFactory.getLogger(OutcomeWriter.class);
    private static final int BATCH_MAX = 256;
    private static final Duration IDLE = Duration.ofSeconds(1);

    /** Under load, a pause yields fewer and larger commits, which leaves the disk to the inserts that ACKs wait for. */
    private static final Duration LINGER = Duration.ofMillis(16);

    /** Smaller batches indicate light load, where outcomes are written at once. */
    private static final int LINGER_BATCH_MIN = 16;

    private final Deque<Completion> queue = new ArrayDeque<>();
    private final InFlightTasks inFlightTasks;
    private final WorkStore store;
    private final LateResults lateResults;
    private final WakeUps wakeUps;
    private final RuntimeContext runtime;
    private final WorkerMetrics metrics;
    private final OutcomeReporter reporter;
    private final FailureBackoff failureBackoff;
    private final OrderedTaskWaker orderedWaker;
    private List<Completion> batch = List.of();
    private boolean isInDoubt;

    /** A finished attempt and the transition to write. */
    record Completion(InFlightTask inFlight, TaskTransition transition) {}

    public OutcomeWriter(
            InFlightTasks inFlightTasks,
            WorkStore store,
            LateResults lateResults,
            WakeUps wakeUps,
            RuntimeContext runtime,
            WorkerMetrics metrics) {
        this.inFlightTasks = inFlightTasks;
        this.store = store;
        this.lateResults = lateResults;
        this.wakeUps = wakeUps;
        this.runtime = runtime;
        this.metrics = metrics;
        this.reporter = new OutcomeReporter(runtime, metrics);
        this.failureBackoff = new FailureBackoff(runtime.random());
        this.orderedWaker = new OrderedTaskWaker(store, wakeUps.duePoller(), runtime, metrics);
    }

    /** Comes before anything logs or stores the outcome. */
    public Outcome encryptReason(InFlightTask inFlight, Outcome outcome) {
        return outcome.mapError(error -> store.encryptReason(inFlight.lease().id(), error));
    }

    public void add(InFlightTask inFlight, TaskTransition transition) {
        synchronized (queue) {
            queue.add(new Completion(inFlight, transition));
        }
        wakeUps.outcomeWriter().run();
    }

    /** Commits one batch. */
    public NextRun runOnce() {
        if (batch.isEmpty()) {
            batch = nextBatch();
            isInDoubt = false;
        }
        if (batch.isEmpty()) {
            return NextRun.after(IDLE);
        }
        try {
            long sent = runtime.nanos().getAsLong();
            Set<Lease> lost =
                    store.apply(batch.stream().map(Completion::transition).toList());
            metrics.completionTime().record(Duration.ofNanos(runtime.nanos().getAsLong() - sent));
            metrics.completionBatch().record(batch.size());
            failureBackoff.reset();
            boolean shouldLinger = batch.size() >= LINGER_BATCH_MIN && batch.size() < BATCH_MAX * 3 / 4;
            finishBatch(lost);
            return shouldLinger ? NextRun.notBefore(LINGER) : NextRun.NOW;
        } catch (StoreException e) {
            return handleStoreFailure(e);
        } catch (RuntimeException e) {
            return isolate(e);
        }
    }

    private List<Completion> nextBatch() {
        synchronized (queue) {
            var taken = new ArrayList<Completion>(Math.min(BATCH_MAX, queue.size()));
            var tasks = new HashSet<TaskId>();
            // A task that was lost and claimed again may be queued twice. Keep the two out of one statement.
            while (taken.size() < BATCH_MAX
                    && !queue.isEmpty()
                    && tasks.add(queue.element().transition().lease().id())) {
                taken.add(queue.remove());
            }
            return taken;
        }
    }

    private NextRun handleStoreFailure(StoreException e) {
        metrics.storeFailed(WorkerMetrics.Loop.COMPLETER, e.kind());
        return switch (e.kind()) {
            case TRANSIENT, UNAVAILABLE -> {
                log.warn("outcomes={} kind={} not written: {}; will retry", batch.size(), e.kind(), e.getMessage());
                yield failureBackoff.failed(e);
            }
            case UNKNOWN -> {
                isInDoubt = true;
                log.warn(
                        "outcomes={} kind=UNKNOWN commit in doubt: {}; repeating the idempotent write",
                        batch.size(),
                        e.getMessage());
                yield failureBackoff.failed(e);
            }
            case REFUSED -> isolate(e);
        };
    }

    /** Bisects the batch to isolate an outcome that cannot be written, so that the others commit. */
    private NextRun isolate(RuntimeException e) {
        if (batch.size() > 1) {
            int half = batch.size() / 2;
            synchronized (queue) {
                for (Completion completion : batch.subList(half, batch.size()).reversed()) {
                    queue.addFirst(completion);
                }
            }
            batch = List.copyOf(batch.subList(0, half));
            return NextRun.NOW;
        }
        Completion completion = batch.getFirst();
        batch = List.of();
        reporter.reportUnwritable(completion, e);
        release(completion.inFlight());
        return failureBackoff.failed(e);
    }

    private void finishBatch(Set<Lease> lost) {
        List<Completion> finished = batch;
        batch = List.of();
        List<LateResults.Result> overtaken = new ArrayList<>();
        for (Completion completion : finished) {
            Lease lease = completion.transition().lease();
            if (!lost.contains(lease) || !completion.inFlight().awaitsResult()) {
                reporter.report(completion, lost.contains(lease), isInDoubt);
            } else if (completion.transition() instanceof TaskTransition.Done done) {
                // Another result came first, and may have been a failure.
                overtaken.add(new LateResults.Result(
                        lease.id().value(), OptionalInt.of(lease.epoch()), new Outcome.Done(done.response())));
            }
        }
        try {
            var _ = lateResults.settleAll(overtaken);
            orderedWaker.onCommitted(finished.stream()
                    .filter(completion -> !lost.contains(completion.transition().lease()))
                    .map(completion -> new OrderedTaskWaker.Ended(
                            completion.inFlight().route(), completion.inFlight().task(), completion.transition()))
                    .toList());
        } finally {
            finished.forEach(completion -> release(completion.inFlight()));
        }
    }

    /** Frees the slot of a task that has nothing left to write. */
    public void release(InFlightTask inFlight) {
        if (inFlightTasks.remove(inFlight)) {
            wakeUps.duePoller().run();
        }
    }
}
