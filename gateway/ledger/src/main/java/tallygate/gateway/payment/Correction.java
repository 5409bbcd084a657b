package tallygate.gateway.payment;

import java.util.List;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;

/**
 * An operator's change to the payment of a task. It is recorded on the task, and the next booking enters what follows.
 */
public sealed interface Correction {
    /** Moves the whole payment to an order. */
    record Assign(String order) implements Correction {}

    /** Takes the task's movement out of the ledger, with every event that reports it. */
    record VoidMovement() implements Correction {}

    /** Counts a voided movement or a rejected event again. */
    record UndoVoid() implements Correction {}

    /**
     * What a correction would do.
     *
     * @param standing the entries that it concerns, as they stand
     * @param entries those that it would add, and those whose empty order it would fill
     */
    record Preview(List<Entry> standing, List<Entry> entries) {}

    default PaymentInfo recordedOn(PaymentInfo task, long nowMillis) {
        return switch (this) {
            case Assign(String order) -> task.withAssignment(order, nowMillis);
            case VoidMovement _ -> task.booking().withVoided(true);
            case UndoVoid _ -> task.booking().asRestored();
        };
    }

    /**
     * Which corrections a task can take now.
     *
     * @param task the one that a void or its undo must name
     * @param order the one that its payment is on
     * @param isVoidedButInShop its void cannot be undone, because a person has said that the shop has its money
     */
    record Target(TaskId task, String order, boolean canVoid, boolean canUndoVoid, boolean isVoidedButInShop) {}
}
