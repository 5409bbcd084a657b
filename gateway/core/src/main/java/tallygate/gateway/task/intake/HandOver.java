package tallygate.gateway.task.intake;

import java.time.Duration;
import java.util.List;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;

/** Passes tasks from ingest directly to this node's worker. They are inserted already leased, which saves the claim. */
public interface HandOver {
    /** Reserves capacity for one task. If false (full, unknown or ordered route, or draining), insert it as pending. */
    boolean reserve(String route);

    /**
     * The same for a task that no other has to precede. A route with the order of {@code format: original} takes it
     * too.
     */
    default boolean reserveInOrder(String route) {
        return reserve(route);
    }

    /** How many reservations for the route would succeed now. */
    default int capacity(String route) {
        return Integer.MAX_VALUE;
    }

    /** Cancels a reservation. */
    void release(String route);

    /**
     * Passes on committed, leased tasks.
     *
     * @param heldFor upper bound on the age of the leases, measured from before the insert
     */
    void give(List<LeasedTask> tasks, Duration heldFor);

    /** Whether events of payments go to {@link #book} instead, so that no capacity is reserved for them. */
    default boolean booksPayments() {
        return false;
    }

    /** Passes on committed tasks that wait in the booking lane. Any node books them later if this one does not. */
    default void book(List<NewTask> tasks) {}

    /** Says that tasks have become due in the database. */
    default void wake() {}
}
