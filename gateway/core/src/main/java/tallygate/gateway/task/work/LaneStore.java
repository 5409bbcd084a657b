package tallygate.gateway.task.work;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;

/** Cluster-wide state of each route's lane: whether it is paused and whether it is ordered. */
public interface LaneStore {
    /**
     * The lane that stands for a restore. It has no tasks, and is paused from the restore until an operator first
     * resumes a route. Resuming it has the same effect.
     */
    String RESTORE = "tallygate:restore";

    /**
     * One lane.
     *
     * @param pause empty while nodes take its tasks
     * @param isOrdered its tasks of one business key run one after the other
     * @param versions paused handler versions; nodes with another version continue
     * @param retryRequests how often an operator has asked to retry its tasks now
     */
    record LaneRow(
            int lane,
            String route,
            Optional<Pause> pause,
            boolean isOrdered,
            Map<String, Pause> versions,
            int retryRequests) {

        public LaneRow {
            versions = Map.copyOf(versions);
        }

        /** The pause that applies to this handler version, if any. */
        public Optional<Pause> pauseOf(String version) {
            return pause.or(() -> Optional.ofNullable(versions.get(version)));
        }
    }

    /** @param by the user, or {@code tallygate} when the gateway did it itself */
    record Pause(Instant since, String by, Sentence why) {}

    /**
     * Gives each route its lane now, so that operators can pause it before its first task. A store may do that lazily
     * instead.
     */
    default void register(Collection<String> routes) {}

    /** All lanes, ordered by id. */
    List<LaneRow> lanes();

    /**
     * Pauses the lane on all nodes within about a second. Running calls may finish. Audited.
     *
     * @param why 1..1000 characters
     * @return false when it was paused before; nothing was written then
     */
    boolean pause(String route, Actor actor, String why);

    /**
     * Pauses the lane on nodes with this handler version. Audited.
     *
     * @param version 0..64 characters
     * @param why 1..1000 characters
     * @return false when it was paused before; nothing was written then
     */
    boolean pauseVersion(String route, String version, Actor actor, Sentence why);

    /**
     * Ends the pause of the lane and those of all versions of its handler.
     *
     * @return false when nothing was paused
     */
    boolean resume(String route, Actor actor, String why);

    /**
     * Marks the lane as ordered or not. Nodes configured without ordering skip an ordered lane.
     *
     * @return false if nothing changed
     */
    boolean order(String route, boolean isOrdered, Actor actor, String why);
}
