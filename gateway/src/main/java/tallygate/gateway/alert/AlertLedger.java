package tallygate.gateway.alert;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Alert state shared between nodes, so that only one sends notifications. Calls may block, but do not throw on store failures. */
public interface AlertLedger {
    /** An alert with the time since it was raised or sent. */
    record Aged(Alert alert, Duration age) {}

    /** An alert that was sent to a channel and is not resolved. */
    record Sent(String channel, Aged alert) {}

    /**
     * The cluster's alert state.
     *
     * @param isLeader this node sends the notifications for at least the next few seconds
     * @param active the distinct active alerts of all live nodes, oldest first
     */
    record ClusterState(boolean isLeader, List<Aged> active, List<Sent> sent) {}

    /**
     * Publishes this node's active alerts and reads the cluster's.
     *
     * @return empty if the store is down; each node then sends its own, since duplicates are better than silence
     */
    Optional<ClusterState> exchange(List<Aged> own);

    /**
     * Records what was sent to a channel.
     *
     * @return false if the write failed and must be retried
     */
    boolean recordSent(String channel, List<Alert> raised, List<Alert> ended);
}
