package tallygate.gateway.task.work;

import java.time.Duration;

/**
 * The settings of a route that delivers related tasks one after the other, the oldest first. Tasks are related if they
 * have the same order number. A user can ask for this, and {@code format: original} implies it.
 *
 * @param settle minimum age before a task runs; must exceed the response deadline, so that every older acknowledged row
 *     is committed by then
 * @param isFailureBlocking whether a failed task blocks the later ones until an operator resolves it
 * @param isByPayment tasks that share an id of a payment are related too, with or without an order number
 * @param bindsOtherNodes the user has asked for the sequence, so the route's queue is marked in the database, and a
 *     node whose configuration lacks the setting leaves it alone
 */
public record Ordering(Duration settle, boolean isFailureBlocking, boolean isByPayment, boolean bindsOtherNodes) {

    public Ordering {
        if (settle.isNegative()) {
            throw new IllegalArgumentException("settle must not be below 0, was " + settle);
        }
    }

    /**
     * Whether a task may overtake an older one that the receiver keeps refusing. That is so only where
     * {@code format: original} implies the sequence, since a plugin may refuse an event type that it does not want.
     */
    public boolean passesRefused() {
        return isByPayment && !bindsOtherNodes;
    }
}
