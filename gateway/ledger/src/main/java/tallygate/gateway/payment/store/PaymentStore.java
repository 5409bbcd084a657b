package tallygate.gateway.payment.store;

import java.util.List;
import java.util.Optional;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.payment.BookingStore;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Adds what deliveries and upgrades need from the ledger. Every method may throw
 * {@link tallygate.gateway.runtime.StoreException}.
 */
public interface PaymentStore extends BookingStore {
    /** The task that forwards a batch request on a route. */
    record BatchSender(TaskId task, TaskStatus status) {}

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

    /** The tasks of the sender's batch and route that were ended undelivered, unless a discrepancy about that is open. */
    List<TaskId> unreportedEndsOfBatch(String batchId, TaskId sender);
}
