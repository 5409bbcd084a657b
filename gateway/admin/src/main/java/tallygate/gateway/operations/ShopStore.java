package tallygate.gateway.operations;

import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.DedupKey;

/** What the API needs to know about a task before it takes the shop's word for it. */
public interface ShopStore {
    /**
     * A task that has not succeeded.
     *
     * @param isSubmitted the shop made it, through the API or by an INSERT
     * @param wasSent an attempt is running, got a response or has an unknown outcome; it need not be the latest
     * @param isGivenUp it has failed, or was resolved or cancelled
     */
    record Unfinished(String route, boolean isSubmitted, boolean wasSent, boolean isHeld, boolean isGivenUp) {}

    Optional<Unfinished> unfinished(long task);

    /** Audits a result that is about to be applied, so that none takes effect without its author. */
    void recordResult(long task, boolean wasSent, Actor actor, String outcome);

    boolean hasReported(long task, Actor actor, String outcome);

    /** Whether the shop has submitted a task with this identity. */
    boolean isSubmitted(DedupKey key);
}
