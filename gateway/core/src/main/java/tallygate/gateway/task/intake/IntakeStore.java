package tallygate.gateway.task.intake;

import java.time.Duration;
import java.util.List;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskId;

/** Makes verified events durable. Methods return only after COMMIT. Each commit thread has its own instance. */
public interface IntakeStore {
    /**
     * The largest batch size that fits one statement. Other sizes work, but need more round trips.
     *
     * @param rows from 1
     * @return 1 to rows
     */
    default int preferredBatchSize(int rows) {
        return rows;
    }

    /**
     * Inserts new events and classifies the rest. Idempotent by task id: repeated after an unknown commit, it returns
     * {@link Insertion.Fresh} for a row that the first call stored and that is unchanged, and {@link Insertion.Earlier}
     * for one that has changed since.
     *
     * @param batch at most 256 tasks with distinct keys, sorted by {@link NewTask#key()} to prevent deadlocks
     * @param owner this node's incarnation, written to leased rows
     * @param lease lease duration, on the database's clock
     * @return one result per task, in batch order
     * @throws StoreException if the kind is REFUSED, bisect the batch to find the row
     */
    List<Insertion> insert(List<NewTask> batch, long owner, Duration lease);

    /**
     * Stores a reduced form of a row that {@link #insert} rejects, so that it can be acknowledged.
     *
     * @throws StoreException as above
     */
    Insertion quarantine(NewTask task, String why);

    /**
     * Returns leased rows to pending after an insert with an unknown outcome, since no worker has them. The commit may
     * still be in progress, so repeat the call for rows that were not found.
     *
     * @param ids only tasks that were sent with {@link NewTask.Start.Leased}, at most 256
     * @param owner the incarnation they were inserted with
     * @return the committed rows in the order of the ids, as {@link Insertion.Earlier} or {@link Insertion.EffectTaken}
     * @throws StoreException as above
     */
    List<Insertion> release(List<TaskId> ids, long owner);

    /**
     * Which of these are committed, for rows that were inserted without a lease. Changes nothing.
     *
     * @param ids at most 256
     * @return as {@link #release}
     * @throws StoreException as above
     */
    List<Insertion> find(List<TaskId> ids);
}
