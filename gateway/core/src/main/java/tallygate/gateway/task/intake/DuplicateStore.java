package tallygate.gateway.task.intake;

import java.time.Duration;
import java.util.List;
import tallygate.gateway.task.TaskId;

/** Stores the number of duplicate deliveries per task. */
@FunctionalInterface
public interface DuplicateStore {
    /** Keeps nothing. */
    DuplicateStore NONE = _ -> {};

    /**
     * Duplicates of one event since the last flush.
     *
     * @param copies at least 1
     * @param firstAgo how long ago the first of them came
     * @param lastAgo how long ago the last of them came
     * @param lastAddress where that one came from; empty when it is not known
     */
    record Increment(TaskId task, long copies, Duration firstAgo, Duration lastAgo, String lastAddress) {
        public Increment {
            if (copies < 1 || lastAgo.isNegative() || firstAgo.compareTo(lastAgo) < 0) {
                throw new IllegalArgumentException(
                        copies + " duplicates from " + firstAgo + " ago to " + lastAgo + " ago is not a valid count");
            }
        }
    }

    /**
     * Adds the counts atomically.
     *
     * @param copies 1..256, each task once, sorted by task
     * @throws StoreException when that is not known to be committed
     */
    void add(List<Increment> copies);
}
