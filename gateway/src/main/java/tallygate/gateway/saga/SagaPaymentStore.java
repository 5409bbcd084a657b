package tallygate.gateway.saga;

import java.time.Duration;
import java.util.function.Function;
import tallygate.callback.LedgerEffect;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.LeasedTask;

/** Connects sagas with the money of their orders. Each method is one transaction, which locks the order's sagas. */
public interface SagaPaymentStore {
    enum Receipt {
        /** Stored now or before. */
        STORED,
        /** Test money on a live route. */
        IGNORED,
        /** The order has no saga of that type yet, and nothing was stored. */
        NO_SAGA
    }

    /** Stores a delivered entry and wakes the sagas that wait for it. Idempotent. */
    Receipt receive(String sagaType, PaymentFeed feed, LeasedTask task, LedgerEffect effect);

    sealed interface Wait {
        record Paid(Duration waited) implements Wait {}

        /** @param left negative if the deadline has passed while a payment may still be on its way through the gateway */
        record Open(Duration left) implements Wait {}

        record Expired(Money received) implements Wait {}
    }

    /** Claims the price for the saga if its order has that much. Idempotent. */
    Wait check(SagaSnapshot saga, Step step, Money price, PaymentFeed feed);

    /**
     * Opens, updates and resolves {@code paid-but-undone} for the rolled-back sagas that are due for a check.
     *
     * @return whether more are due
     */
    boolean checkUndone(Function<String, PaymentFeed> feeds);
}
