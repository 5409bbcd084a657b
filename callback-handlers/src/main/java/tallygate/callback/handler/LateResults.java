package tallygate.callback.handler;

import java.util.OptionalInt;
import tallygate.callback.Outcome;

/** Accepts a consumer's result that arrives after the attempt ended, or at a different node. */
@FunctionalInterface
public interface LateResults {
    /** The outcome of storing a late result. */
    enum Taken {
        /** The task's state was updated. */
        APPLIED,
        /** No such task, or it had ended before. */
        NOT_OURS,
        /** The result belongs to an earlier lease and does not apply to the current one. */
        SUPERSEDED,
        /** The store is unavailable; the result must be redelivered. */
        AGAIN_LATER
    }

    /**
     * @param deliveryNumber the lease epoch from the verified token; empty if the caller may complete any task
     * @return {@link Taken#AGAIN_LATER} if the store is unavailable
     */
    Taken settle(long taskId, OptionalInt deliveryNumber, Outcome outcome);
}
