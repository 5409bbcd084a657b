package tallygate.gateway.payment;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import tallygate.gateway.task.TaskId;

/**
 * Books tasks into the ledger. Booking a task again changes nothing, so any call may be repeated on any node. Every
 * method may throw {@link tallygate.gateway.runtime.StoreException}.
 */
public interface BookingStore {
    /** What a booking has committed. */
    record Booked(List<TaskChange> changes, boolean hasFollowUps) {
        public static final Booked NOTHING = new Booked(List.of(), false);

        public Booked plus(Booked other) {
            return new Booked(
                    Stream.concat(changes.stream(), other.changes.stream()).toList(),
                    hasFollowUps || other.hasFollowUps);
        }
    }

    /** Reserves a worker's capacity for a task. */
    @FunctionalInterface
    interface Reservation {
        /** @param isInOrder it goes to a plugin, no other task has to precede it, and it is no late state */
        boolean reserve(TaskChange change, boolean isInOrder);
    }

    /**
     * Books tasks that this node has just stored, without reading them. Fails as a whole if one of them has changed.
     *
     * @param lease asked for each task that is to be delivered; true leases it to {@code owner} in the same transaction
     */
    Booked bookNew(List<PaymentTask> tasks, Reservation lease, long owner, Duration duration);

    /** Books stored tasks. One that cannot be booked is reported and deferred, and the others are booked without it. */
    Booked book(List<TaskId> tasks);

    /**
     * A batch of the tasks that wait to be booked, of those in the booking lane only the ones that became due lately.
     */
    List<TaskId> due(Duration lookBack);
}
