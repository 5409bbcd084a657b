package tallygate.gateway.saga;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tallygate.callback.LedgerEffect;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.LeasedTask;

/** Connects sagas with the money of their orders. Whatever gives or claims money locks the order's sagas. */
public interface SagaPaymentStore {
    enum Receipt {
        /** Stored now or before. */
        STORED,
        /** Test money on a live route. */
        IGNORED,
        /** The order has no saga for it yet, and nothing was stored. */
        NO_SAGA
    }

    /**
     * A definition whose sagas may get an account's money.
     *
     * @param startedBy if present, only sagas that were started by then
     */
    record Recipient(String sagaType, PaymentFeed feed, Optional<Instant> startedBy) {}

    /** An account whose payments continue the sagas of a definition. */
    record Link(String sagaType, String account) {}

    /**
     * Stores the links of the configuration, and ends the others.
     *
     * @return those that have ended, and when
     */
    Map<Link, Instant> link(Set<Link> configured);

    /**
     * Stores a delivered entry and wakes the sagas that wait for it. Idempotent.
     *
     * @param named the definition that the route names
     * @param others the account's other definitions
     */
    Receipt receive(Recipient named, List<Recipient> others, LeasedTask task, LedgerEffect effect);

    /**
     * The same for a route that has come to start sagas: only a saga that is still open gets the payment.
     *
     * @return whether one got it, now or before
     */
    boolean divert(List<Recipient> former, LeasedTask task, LedgerEffect effect);

    /** What has become of a saga's money. */
    enum Standing {
        KEPT,
        /** Refunded in full, or disputed. */
        GONE_BACK,
        /** A refund or dispute is acknowledged, and not yet booked. */
        BEING_BOOKED
    }

    /** Of the money that the saga has claimed. Takes one statement if the order has lost no money. */
    Standing standing(SagaSnapshot saga, PaymentFeed feed);

    /** The same for the payment that has started the saga. */
    Standing standing(SagaSnapshot saga, StartingPayment payment);

    sealed interface Wait {
        record Paid(Duration waited) implements Wait {}

        /**
         * @param left until the next check; negative if the deadline has passed while a payment may still be on its way
         *     through the gateway
         */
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
