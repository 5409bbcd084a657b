package tallygate.gateway.payment.store;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.intake.IntakeStore;

/**
 * An intake store that books the inserted tasks before it returns, where normal intake books them after the ACK. The
 * recovery of lost webhooks uses it, because it must know whether a movement was new to the ledger. The results show
 * the state after booking, so a task whose money another task already carries is reported as a sibling.
 */
public final class BookingIntakeStore implements IntakeStore {
    private final IntakeStore intake;
    private final PaymentStore payments;

    public BookingIntakeStore(IntakeStore intake, PaymentStore payments) {
        this.intake = intake;
        this.payments = payments;
    }

    @Override
    public List<Insertion> insert(List<NewTask> batch, long owner, Duration lease) {
        List<Insertion> inserted = intake.insert(batch, owner, lease);
        Map<TaskId, NewTask> unbooked = new HashMap<>();
        for (int i = 0; i < batch.size(); i++) {
            boolean isNew = inserted.get(i) instanceof Insertion.Unbooked || inserted.get(i) instanceof Insertion.Fresh;
            if (isNew && batch.get(i).needsBooking()) {
                unbooked.put(inserted.get(i).task(), batch.get(i));
            }
        }
        if (unbooked.isEmpty()) {
            return inserted;
        }
        payments.book(List.copyOf(unbooked.keySet()));
        // The stored rows tell which are siblings, whichever node has booked them.
        Map<TaskId, Insertion> booked = new HashMap<>();
        for (Insertion row : intake.find(List.copyOf(unbooked.keySet()))) {
            NewTask task = unbooked.get(row.task());
            boolean isAsRequested = task != null && !(task.start() instanceof NewTask.Start.Leased);
            booked.put(
                    row.task(),
                    row instanceof Insertion.Earlier && isAsRequested ? new Insertion.Fresh(row.task()) : row);
        }
        return inserted.stream()
                .map(row -> booked.getOrDefault(row.task(), row))
                .toList();
    }

    @Override
    public int preferredBatchSize(int rows) {
        return intake.preferredBatchSize(rows);
    }

    @Override
    public Insertion quarantine(NewTask task, String why) {
        return intake.quarantine(task, why);
    }

    @Override
    public List<Insertion> release(List<TaskId> ids, long owner) {
        return intake.release(ids, owner);
    }

    @Override
    public List<Insertion> find(List<TaskId> ids) {
        return intake.find(ids);
    }
}
