package tallygate.gateway.payment;

import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;

/**
 * Records why a task is held or has ended without being delivered, and so whether its receiver has the money. It is
 * stored with the payment, where it outlives the task. Corrections and the ledger's check read it to know what a
 * receiver has. A task is <em>withdrawn</em> when booking cancels it, as after a void, and <em>rejected</em> when an
 * operator ends it while it is held. The names are stored.
 */
public enum DeliveryDecision {
    /** The task is under way, failed, delivered, suppressed or ignored. */
    NONE,
    /** It waits for an operator to release or reject it. */
    HELD,
    /** An operator has resolved or cancelled it, which says that the receiver has its money. */
    BY_HAND,
    /** It was withdrawn or rejected, and the receiver has certainly not applied it. */
    UNSENT,
    /** Like {@link #UNSENT}, for a task that its route's {@code select} condition had declined before. */
    DECLINED,
    /** It was withdrawn or rejected after an attempt that the receiver may have applied. */
    STOPPED;

    public boolean hasEnded() {
        return this != NONE && this != HELD;
    }

    /** The decision after the task is withdrawn or rejected in its present state. An earlier end stands. */
    public DeliveryDecision withdrawing(PaymentTask task) {
        if (hasEnded()) {
            return this;
        }
        if (task.info().route().isDeclinedBySelect() && !task.progress().isUncertain()) {
            return DECLINED;
        }
        boolean mayHaveLeftInBatch = task.info().route().forwardsOriginal()
                && !task.info().batchId().isEmpty()
                && !task.progress().isBatchUnsent();
        return task.progress().isUncertain() || mayHaveLeftInBatch ? STOPPED : UNSENT;
    }

    /**
     * Reads the decision that is stored with the task.
     *
     * @param recorded what the payment has recorded of the task so far
     */
    public static DeliveryDecision of(PaymentTask task, DeliveryDecision recorded) {
        if (task.isHeld()) {
            return HELD;
        }
        if (task.progress().status() != TaskStatus.COMPENSATED
                || task.info().route().isIgnored()
                || task.info().booking().isFromEarlierVersion()) {
            return NONE;
        }
        TaskState.StoredEnd stored = task.progress().storedEnd().orElse(TaskState.StoredEnd.RESOLVED);
        if (task.isRejected() || stored == TaskState.StoredEnd.WITHDRAWN) {
            return recorded.withdrawing(task);
        }
        // The undo of a rejection clears the flag that tells it from a held task which was booked by hand.
        return stored == TaskState.StoredEnd.REJECTED && recorded.hasEnded() ? recorded : BY_HAND;
    }
}
