package tallygate.gateway.saga.sql;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tallygate.callback.LedgerEffect;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.RestoreDoubt;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.payment.StartingPayment;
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
        /** The same, for a saga from before a restore. */
        GONE_BACK_AFTER_RESTORE,
        /** A refund or dispute is acknowledged, and not yet booked. */
        BEING_BOOKED,
        /** It goes back if the pending refunds succeed. */
        REFUND_PENDING,
        /** An operator has paused a route that feeds the saga, so the ledger may lack a payment or a refund. */
        UNKNOWN_WHILE_PAUSED
    }

    /** Of the money that the saga has claimed. Takes one statement if the order has no refund or dispute. */
    Standing standing(SagaSnapshot saga, PaymentFeed feed);

    /** The same for the payment that has started the saga. */
    Standing standing(SagaSnapshot saga, PaymentFeed feed, StartingPayment payment);

    /** Records that the saga waits for a pending refund until its next check. */
    void recordRefundWait(SagaSnapshot saga);

    /**
     * For how long the saga was paused: by a route, a pending refund or the downtime before a paused start.
     *
     * @param waitRequest the request of its payment step; empty if it has none
     * @param waited how long that step has waited; this time is left out
     */
    Duration pausedTime(SagaSnapshot saga, PaymentFeed feed, String waitRequest, Duration waited);

    sealed interface Wait {
        record Paid(Duration waited) implements Wait {}

        /**
         * @param left until the next check; negative if the deadline has passed while a payment may still be on its way
         *     through the gateway, or missing while a route is paused
         */
        record Open(Duration left) implements Wait {}

        record Expired(Money received) implements Wait {}

        /** Only an operator can tell whether the saga should go on. */
        record InDoubt(RestoreDoubt doubt) implements Wait {}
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
