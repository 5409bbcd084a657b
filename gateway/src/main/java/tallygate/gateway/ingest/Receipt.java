package tallygate.gateway.ingest;

import tallygate.gateway.task.Insertion;
import tallygate.gateway.task.TaskId;

/** Proof that an event's row is committed. It can only be made from the result of a committed store call. */
final class Receipt {
    private final TaskId task;
    private final boolean isNew;

    private Receipt(TaskId task, boolean isNew) {
        this.task = task;
        this.isNew = isNew;
    }

    static Receipt of(Insertion committed) {
        return new Receipt(
                committed.task(),
                committed instanceof Insertion.Fresh
                        || committed instanceof Insertion.Earlier
                        || committed instanceof Insertion.Unbooked);
    }

    /** The cache holds committed rows only. */
    static Receipt of(DedupCache.CachedRow remembered) {
        return new Receipt(new TaskId(remembered.task()), false);
    }

    /** False if an earlier delivery stored the event. */
    boolean isNew() {
        return isNew;
    }

    TaskId task() {
        return task;
    }
}
