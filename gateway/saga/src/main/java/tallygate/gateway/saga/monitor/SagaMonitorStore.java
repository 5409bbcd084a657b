package tallygate.gateway.saga.monitor;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.saga.store.NewSaga;

/** Queries and leases for cluster-wide saga monitoring. */
public interface SagaMonitorStore {
    /**
     * Due sagas of one kind that no node has claimed.
     *
     * @param longest how long the oldest has been due
     */
    record Overdue(NewSaga.Kind kind, long count, Duration longest) {}

    /** Kinds with sagas overdue by more than the given time. Held sagas are not due. */
    List<Overdue> overdue(Duration since);

    /**
     * Acquires or renews the lease on a duty, which one node holds at a time.
     *
     * @param owner the node's incarnation
     */
    boolean tryLease(String duty, long owner, Duration lease);

    /** Claims one scheduled run of a duty. True for exactly one caller in the cluster. */
    boolean tryClaimRun(String duty, Instant moment);

    /**
     * Sagas whose request for one step keeps failing or has no result.
     *
     * @param bizId of one of them
     * @param error the last error of one of them
     */
    record Stalled(String type, String step, boolean isCompensating, long count, String bizId, Sentence error) {}

    /** Requests first sent longer ago than this that have failed at least once and are not settled. */
    List<Stalled> stalled(Duration minAge);

    /** The sagas whose pivot has waited at least this long for pending refunds, by step. */
    List<Stalled> awaitingRefunds(Duration minAge);

    /**
     * Requests that a participant has failed to carry out: those of a step that are still retried, or one that was
     * given up and awaits an operator. A step's refusal is no failure.
     *
     * @param alert the kind of alert that reports them under {@code subject}
     * @param age since the oldest was first sent while they are retried, otherwise since the last attempt
     * @param bizId of one of them
     * @param error the last error of one of them
     */
    record Failure(
            String participant,
            AlertKind alert,
            String subject,
            long count,
            Duration age,
            String bizId,
            Sentence error) {
        boolean isRetried() {
            return alert == AlertKind.SAGA_WAITING || alert == AlertKind.SAGA_COMPENSATION_STUCK;
        }
    }

    /** @param limit for the dead letters, and for the rollbacks that await a review; the oldest are returned */
    List<Failure> failures(int limit);
}
