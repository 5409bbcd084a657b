package tallygate.gateway.operations;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.runtime.NextRun;

/**
 * Advances bulk retries: records the results of retried tasks, then retries as many more as each job's stage and rate
 * allow.
 */
public final class BulkRetryRunner {
    /** A job's rate is per second, and each run uses one second's allowance. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Between the runs that keep a job without a pace going. */
    private static final Duration REFILL = Duration.ofMillis(100);

    private static final Actor SELF = new Actor("tallygate", "job");

    private final BulkStore store;
    private final long owner;
    private final ToIntFunction<String> concurrency;
    private int refills;
    private boolean isRefilling;

    /**
     * @param owner identifies this run of this node
     * @param concurrency by route
     */
    public BulkRetryRunner(BulkStore store, long owner, ToIntFunction<String> concurrency) {
        this.store = store;
        this.owner = owner;
        this.concurrency = concurrency;
    }

    /** Like {@link #advance}, but comes back sooner while a job without a pace has tasks left. */
    public NextRun step() {
        refills = isRefilling ? (refills + 1) % (int) INTERVAL.dividedBy(REFILL) : 0;
        advance();
        return NextRun.after(isRefilling ? REFILL : INTERVAL);
    }

    /**
     * Advances every running job, so that one that waits or fails blocks no other.
     *
     * @return the ids of the jobs leased to this node
     */
    public List<Long> advance() {
        isRefilling = false;
        List<Long> leased = store.lease(owner);
        List<RuntimeException> failures = new ArrayList<>();
        for (long id : leased) {
            try {
                advance(store.settle(id));
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return leased;
    }

    private void advance(BulkJob job) {
        if (job.plan().hasCanary() && job.progress().failed() > 0) {
            store.move(job.id(), BulkJob.State.RUNS, BulkJob.State.STOPPED, SELF, Sentence.of("outcome.job-stopped"));
        } else if (job.progress().toGo() == 0 && job.progress().sent() == 0) {
            store.move(job.id(), BulkJob.State.RUNS, BulkJob.State.DONE, SELF, Sentence.EMPTY);
        } else if (job.plan().pace() == 0) {
            BulkStore.Load load = store.load(job.id());
            int slots = load.nextRoutes().stream().mapToInt(concurrency).min().orElse(1);
            store.send(job.id(), job.mayBeSent(slots - load.underWay()));
            isRefilling |= job.progress().toGo() > 0;
        } else if (refills == 0) {
            store.send(job.id(), job.mayBeSent(job.plan().pace()));
        }
    }
}
