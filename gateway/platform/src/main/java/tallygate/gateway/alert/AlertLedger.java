package tallygate.gateway.alert;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Alert state shared between nodes, so that only one notifies. Calls may block, but never throw on a store failure. */
public interface AlertLedger {
    /** An alert with the time since it was raised or sent. */
    record Aged(Alert alert, Duration age) {
        /** Whether it is old enough to open an incident. Config drift needs only 5 minutes if webhooks are rejected. */
        boolean isRipe() {
            boolean isHarmful =
                    alert.is(AlertKind.CONFIG_DRIFT) && alert.facts().containsKey(AlertWording.REASON);
            return isHarmful ? age.toMinutes() >= 5 : !alert.is(kind -> age.compareTo(kind.minAge()) < 0);
        }

        Instant since(Instant now) {
            return alert.since(now.minus(age)).truncatedTo(ChronoUnit.SECONDS);
        }
    }

    /**
     * The cluster's alert state.
     *
     * @param isLeader this node sends the notifications for at least the next few seconds
     * @param now by the database's clock
     * @param active the distinct active alerts of all live nodes, oldest first
     * @param orphans likewise, those of nodes that stopped without resolving them
     * @param incidents the open ones and those that ended within {@link Incidents#REMEMBERED}, oldest first
     */
    record ClusterState(
            boolean isLeader, Instant now, List<Aged> active, List<Aged> orphans, List<TrackedIncident> incidents) {}

    /**
     * Publishes this node's active alerts and reads the cluster's.
     *
     * @param endedOrphans to be deleted first
     * @param isSent such an orphan passes its start on to the same alert of a live node
     * @param isQuiet nothing is to be sent, so this node leaves the sender's role to a node that has it and is quiet too
     * @return empty if the store is down
     */
    Optional<ClusterState> exchange(List<Aged> own, List<Alert> endedOrphans, Predicate<Alert> isSent, boolean isQuiet);

    /** Whether this node has the sender's role, found without a write; empty if the store cannot even be read. */
    Optional<Boolean> isSender();

    /** Stores incidents and deletes others. Returns false if the write failed. */
    boolean save(List<TrackedIncident> changed, List<TrackedIncident> dropped);

    /** Returns false if a node has claimed the heartbeat within this time, or the write failed. */
    boolean claimHeartbeat(Duration spacing);

    /** Lets the next node claim the heartbeat at once. */
    void releaseHeartbeat();
}
