package tallygate.gateway.reconcile.recovery;

import java.time.Instant;
import tallygate.callback.PaymentEvent;

/**
 * The tasks that were imported from an earlier system. They have no effect keys, so only their order shows what they
 * booked.
 */
@FunctionalInterface
public interface ImportedTasks {

    /** Whether that system may have booked a movement of this time. */
    boolean mayHaveBooked(String source, PaymentEvent event, Instant occurredAt);
}
