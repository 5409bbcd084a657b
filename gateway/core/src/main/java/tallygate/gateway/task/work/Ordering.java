package tallygate.gateway.task.work;

import java.time.Duration;

/**
 * Tasks of one route and business key run one after the other, the oldest row first.
 *
 * @param settle minimum age before a task runs; must exceed the response deadline, so that every older acknowledged row
 *     is committed by then
 * @param isFailureBlocking whether a failed task blocks later ones with its key until an operator resolves it
 * @param isByPayment tasks that share an id of a payment are related too, with or without a business key
 * @param bindsOtherNodes the lane is marked as ordered, so that nodes without ordering skip it
 */
public record Ordering(Duration settle, boolean isFailureBlocking, boolean isByPayment, boolean bindsOtherNodes) {

    public Ordering {
        if (settle.isNegative()) {
            throw new IllegalArgumentException("settle must not be below 0, was " + settle);
        }
    }

    /**
     * The order that {@code format: original} implies gives way to {@code RefusalOrder}. One that the user wrote does
     * not.
     */
    public boolean passesRefused() {
        return isByPayment && !bindsOtherNodes;
    }
}
