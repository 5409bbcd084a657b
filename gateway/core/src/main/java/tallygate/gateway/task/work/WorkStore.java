package tallygate.gateway.task.work;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;

/** Leases and completes tasks. Each method is one transaction; due times and leases use the database's clock. */
public interface WorkStore {
    /** Returns the error without the {@linkplain ShopReason shop's words}, if those are stored encrypted. Never fails. */
    default Sentence encryptReason(TaskId task, Sentence error) {
        return error;
    }

    /** Which tasks a claim looks for. */
    enum Scan {
        /** Pending and due. */
        DUE,
        /** Processing with an expired lease, because the owner crashed or stalled. */
        EXPIRED
    }

    /**
     * Leases tasks, incrementing their epoch and attempts; an expired lease also counts as a crash. The limit is shared
     * among routes with due tasks, oldest first within each.
     *
     * @param routes the routes this node knows
     * @param limit at most this many, 1..500
     * @param fullScan whether to ignore the low-water mark, so that nothing is missed
     */
    List<LeasedTask> claim(Scan scan, Set<String> routes, int limit, long owner, Duration lease, boolean fullScan);

    /**
     * Like {@link #claim}, for an ordered route: only the oldest unfinished task of each business key is leased. Later
     * ones are parked until {@link #wakeNext} or a timeout. Tasks without a business key are unordered.
     */
    List<LeasedTask> claimInOrder(
            String route, Ordering ordering, int limit, long owner, Duration lease, boolean fullScan);

    /** Makes the next parked task of the business key due now. */
    void wakeNext(String route, String bizId);

    default void wakeNext(String route, Set<String> bizIds) {
        bizIds.forEach(bizId -> wakeNext(route, bizId));
    }

    /**
     * In a lane that is ordered by payment, makes the parked tasks that are related to these due now. A store that does
     * not order by payment has none.
     *
     * @return whether any is due now
     */
    default boolean wakeRelated(List<TaskId> ended) {
        return false;
    }

    /** False if no pending task of the route is due in future, or has become due within this time. */
    default boolean hasWaiting(String route, Duration within) {
        return true;
    }

    /** Whether the route's shop is known to refuse every event of the type. Does no I/O. */
    default boolean isUnwanted(String route, String type) {
        return false;
    }

    /**
     * Applies transitions in one transaction. Idempotent: one that the same lease already committed counts as applied.
     *
     * @param transitions at most 256, each lease once
     * @return the lost leases, for which nothing was written
     */
    Set<Lease> apply(List<TaskTransition> transitions);

    /**
     * Pushes the end of the given leases to now + lease.
     *
     * @param leases at most 256
     * @return the leases that were lost
     */
    Set<Lease> renew(List<Lease> leases, Duration lease);

    /** The result of {@link #takeOver}. */
    sealed interface TakeOverResult {
        /** @param isAnswered every attempt is known not to have been applied, so none awaits a result */
        record Leased(LeasedTask task, boolean isAnswered) implements TakeOverResult {}

        /** The task belongs to another route and was not changed. */
        record OtherRoute(String route) implements TakeOverResult {}

        /** The result is on record, and the task stays held. */
        record Held() implements TakeOverResult {}

        /** There is no such task, or it has ended. */
        record Ended() implements TakeOverResult {}

        /** The result belongs to an earlier delivery and does not apply to the current one. */
        record Superseded() implements TakeOverResult {}
    }

    /**
     * Leases tasks, due or not, to apply late results as {@link LateResultRule} decides. Fences any running attempt and
     * does not count as one.
     *
     * @param results at most 256, each of another task
     * @param routes the routes this node knows
     * @return in the order of the results
     */
    List<TakeOverResult> takeOver(List<LateResults.Result> results, Set<String> routes, long owner, Duration lease);

    /**
     * Takes over and completes, in one commit, those of the attempts that are still running. This is the usual result
     * with several nodes. A store may leave any of them to {@link #takeOver}.
     *
     * @param attempts at most 256, each of another task
     * @param routes the routes that need nothing else to be written with a success
     * @return the completed tasks, with their new leases
     */
    default List<LeasedTask> completeRunning(List<Lease> attempts, Set<String> routes) {
        return List.of();
    }

    /** For each lease that a result has taken over, what that result said about the receiver. */
    default Map<Lease, Outcome> resultsAfter(List<Lease> leases) {
        return Map.of();
    }

    /** How long ago any node last completed a delivery of the route; empty if none has. */
    default Optional<Duration> sinceLastSuccess(String route) {
        return Optional.empty();
    }
}
