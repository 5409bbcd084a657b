package tallygate.gateway.operations;

import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/** Bulk jobs. All progress is committed, so any node can continue a job after a crash. */
public interface BulkStore {
    /** Larger jobs need approval. */
    int APPROVAL_THRESHOLD = 100;

    /**
     * Plans a job for these tasks, in this order.
     *
     * @return the job id
     */
    long plan(Sentence cause, List<TaskId> tasks, Actor actor);

    /** Plans a job that also resends delivered tasks. A task that is attempted again before its turn is skipped. */
    long planReplay(Sentence cause, List<TaskRow> tasks, Actor actor);

    Optional<BulkJob> find(long job);

    /** The first ten tasks that the job has sent and is waiting for. */
    List<TaskId> inFlight(long job);

    /** @param nextRoutes those of the tasks that the job sends next */
    record Load(int underWay, List<String> nextRoutes) {}

    Load load(long job);

    /** Newest first. */
    List<BulkJob> list(int limit);

    /**
     * From planned to running, or to waiting for approval.
     *
     * @return false when it is not planned any more
     */
    boolean start(long job, BulkJob.Plan plan, boolean needsApproval, Actor actor);

    /**
     * Between running, paused and stopped.
     *
     * @return false when the job is not in the state it is moved from
     */
    boolean move(long job, BulkJob.State from, BulkJob.State to, Actor actor, Sentence note);

    /** Leases to this node, for 30 seconds, all running jobs that no other live node works on. */
    List<Long> lease(long owner);

    /**
     * Records the results of the tasks sent so far.
     *
     * @return the updated job
     */
    BulkJob settle(long job);

    /**
     * Makes the next tasks pending, each in one transaction with its audit entry. Tasks that have changed are skipped.
     */
    void send(long job, int count);
}
