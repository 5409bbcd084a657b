package tallygate.gateway.node;

import java.time.Duration;
import java.util.List;
import tallygate.gateway.runtime.StoreException;

/** Records the gateway's processes, to tell those that crashed. Every method may throw {@link StoreException}. */
public interface RunStore {
    /**
     * @param startedAgo by the database's clock, like {@code seenAgo}
     * @param isStopped it has stopped cleanly
     */
    record Run(String host, Duration startedAgo, Duration seenAgo, boolean isStopped) {}

    /** Notes that the process runs. */
    void recordAlive(long run, String host);

    void recordCleanStop(long run);

    /** Removes the processes that were last seen longer ago. */
    void forget(Duration age);

    /** All that are not forgotten. */
    List<Run> runs();
}
