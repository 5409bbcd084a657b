package tallygate.callback.handler;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import tallygate.callback.Outcome;

/** Accepts a consumer's result that arrives after the attempt ended, or at a different node. */
@FunctionalInterface
public interface LateResults {
    /** The outcome of storing a late result. */
    enum Settlement {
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
     * @return {@link Settlement#AGAIN_LATER} if the store is unavailable
     */
    Settlement settle(long taskId, OptionalInt deliveryNumber, Outcome outcome);

    /** While this holds, results are left unread in their queues, because they may be meant for another installation. */
    default boolean isPaused() {
        return false;
    }

    /** The arguments of {@link #settle}. */
    record Result(long taskId, OptionalInt deliveryNumber, Outcome outcome) {}

    /** Like {@link #settle} for each result in turn, but they may share their commits. */
    default List<Settlement> settleAll(List<Result> results) {
        return results.stream()
                .map(result -> settle(result.taskId(), result.deliveryNumber(), result.outcome()))
                .toList();
    }

    /**
     * Finds the waiting attempts whose result is stored already, because it came to another node or through the API.
     *
     * @param waiting delivery numbers by task id
     * @return by task id, the outcome that the attempt must return; empty while the store is unavailable
     */
    default Map<Long, Outcome> findSettled(Map<Long, Integer> waiting) {
        return Map.of();
    }
}
