package tallygate.gateway.payment.query;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import tallygate.callback.EffectKind;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.TaskId;

/**
 * A ledger entry with the state of its delivery to the main route.
 *
 * @param corrects for a correction, the effect key of the effect's first entry; otherwise empty
 */
public record LedgerRow(
        Instant time,
        String effectKey,
        String account,
        String provider,
        EffectKind kind,
        Money amount,
        String order,
        String paymentId,
        String corrects,
        Optional<TaskId> task,
        Delivery delivery,
        boolean isTest,
        boolean isUnverified,
        Instant enteredAt) {
    /** Worst first. */
    public enum Delivery {
        FAILED,
        HELD,
        PENDING,
        /** The route cannot take the entry, so a discrepancy has asked an operator to correct its receiver. */
        MANUAL,
        /** An operator has resolved or cancelled the task. */
        RESOLVED,
        DELIVERED,
        /** The route does not select the event. */
        IGNORED,
        /** The task had ended and was deleted by retention. */
        EXPIRED,
        /** No task delivers the entry: it was withdrawn before the receiver applied it, or it is history. */
        NONE;

        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Whether the receiver has yet to accept the entry. */
        public boolean isOpen() {
            return this == FAILED || this == HELD || this == PENDING;
        }
    }
}
