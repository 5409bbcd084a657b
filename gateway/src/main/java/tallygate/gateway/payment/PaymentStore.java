package tallygate.gateway.payment;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Books tasks into the ledger. Booking a task again changes nothing, so any call may be repeated on any node. Nothing is
 * booked while a node of a version without the ledger runs. Every method may throw {@link
 * tallygate.gateway.task.StoreException}.
 */
public interface PaymentStore {
    /** What a booking has committed. */
    record Booked(List<TaskChange> changes, boolean hasFollowUps) {
        public static final Booked NOTHING = new Booked(List.of(), false);

        public Booked plus(Booked other) {
            return new Booked(
                    Stream.concat(changes.stream(), other.changes.stream()).toList(),
                    hasFollowUps || other.hasFollowUps);
        }
    }

    /** The task that forwards a batch request on a route. */
    record BatchSender(TaskId task, TaskStatus status) {}

    /**
     * Books tasks that this node has just stored, without reading them. Fails as a whole if one of them has changed.
     *
     * @param lease asked for each task that is to be delivered; true leases it to {@code owner} in the same transaction
     */
    Booked bookNew(List<PaymentTask> tasks, Predicate<TaskChange> lease, long owner, Duration duration);

    /** Books stored tasks. One that cannot be booked is reported and deferred, and the others are booked without it. */
    Booked book(List<TaskId> tasks);

    /** A batch of the tasks that wait to be booked, of those in the booking lane only the ones that became due lately. */
    List<TaskId> due(Duration lookBack);

    /**
     * Books a leased task whose effect has no amount, just before it is delivered.
     *
     * @param queried the provider's version of the event, if it has supplied the amount
     * @return what to deliver; empty if the lease is lost or the task could not be booked
     */
    Optional<PaymentTask.Booking> bookAttempt(Lease lease, Optional<PaymentEvent> queried);

    /** Enters the next batch of the tasks of earlier versions, and returns the state afterwards. */
    LedgerState enterHistory();

    /** Enters those of one order ahead of their turn. */
    void enterHistoryOf(String order);

    LedgerState state();

    /** The complete request and content of a task; empty once they were removed. */
    Optional<TaskContent> content(TaskId task);

    /** Makes the task the sender of its batch on the route, unless another task already is. */
    BatchSender claimBatch(String batchId, String route, TaskId task);
}
