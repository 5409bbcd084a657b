package tallygate.gateway.alert;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Alert state shared between nodes, so that only one sends notifications. Calls may block, but do not throw on store
 * failures.
 */
public interface AlertLedger {
    /** An alert with the time since it was raised or sent. */
    record Aged(Alert alert, Duration age) {}

    /**
     * An alert that was sent to a channel and is not resolved.
     *
     * @param incident see {@link Incidents#incidentOf}; empty if an earlier version sent it
     */
    record Sent(String channel, Aged alert, String incident) {}

    /**
     * The cluster's alert state.
     *
     * @param isLeader this node sends the notifications for at least the next few seconds
     * @param active the distinct active alerts of all live nodes, oldest first
     * @param orphans likewise, those of nodes that stopped without resolving them
     */
    record ClusterState(boolean isLeader, List<Aged> active, List<Aged> orphans, List<Sent> sent) {}

    /**
     * Publishes this node's active alerts and reads the cluster's.
     *
     * @param endedOrphans to be deleted first
     * @return empty if the store is down; each node then sends its own, since duplicates are better than silence
     */
    Optional<ClusterState> exchange(List<Aged> own, List<Alert> endedOrphans);

    /**
     * Records what was sent to a channel.
     *
     * @return false if the write failed and must be retried
     */
    boolean recordSent(String channel, List<Alert> raised, List<Alert> ended);

    /** Returns false if a node has claimed the heartbeat within this time, or the write failed. */
    boolean claimHeartbeat(Duration spacing);

    /** Lets the next node claim the heartbeat at once. */
    void releaseHeartbeat();
}
