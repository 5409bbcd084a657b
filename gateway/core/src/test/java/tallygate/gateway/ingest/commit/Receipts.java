package tallygate.gateway.ingest.commit;

import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.Insertion;

/** Makes, for a test of another package, what only a commit may make. */
public final class Receipts {
    private Receipts() {}

    public static Receipt fresh(long task) {
        return Receipt.of(new Insertion.Fresh(new TaskId(task)));
    }
}
