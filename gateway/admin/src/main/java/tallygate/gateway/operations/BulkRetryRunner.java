package tallygate.gateway.operations;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;

/**
 * Advances bulk retries: records the results of retried tasks, then retries as many more as each job's stage and rate
 * allow.
 */
public final class BulkRetryRunner {
    /** A job's rate is per second, and each run uses one second's allowance. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Actor SELF = new Actor("tallygate", "job");

    private final BulkStore store;
    private final long owner;

    /** @param owner identifies this run of this node */
    public BulkRetryRunner(BulkStore store, long owner) {
        this.store = store;
        this.owner = owner;
    }

    /**
     * Advances every running job, so that one that waits or fails blocks no other.
     *
     * @return the ids of the jobs leased to this node
     */
    public List<Long> advance() {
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
        } else {
            store.send(job.id(), job.mayBeSent());
        }
    }
}
