package tallygate.gateway.saga.store;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.task.Lease;

/** Stores sagas. Each method is atomic; due times and leases use the database's clock. */
public interface SagaStore extends SagaTransitionStore {
    /** Returns the error without the {@linkplain ShopReason shop's words}, if those are stored encrypted. Never fails. */
    default Sentence encryptReason(SagaId saga, Sentence error) {
        return error;
    }

    /**
     * Stores a saga as CREATED, or returns the existing one.
     *
     * @param task completed in the same transaction, provided its lease is still valid
     */
    StartResult start(NewSaga saga, Optional<Lease> task);

    /** The listener is called when the end of a saga has made another one due, which was queued for the same order. */
    default void onDue(Runnable listener) {}

    /**
     * Leases due sagas, oldest first within a kind, and increments their epoch. An expired lease counts as a crash.
     *
     * @param known the kinds that this node can execute
     * @param limit 1..200
     */
    List<SagaSnapshot> claim(Set<NewSaga.Kind> known, int limit, long owner, Duration lease);

    /** Ends the delay of those sagas that no node has leased. One that has nothing to do yet is released again. */
    void makeDue(List<Long> rows);

    /**
     * Stores an asynchronous result of an open request and makes the saga due. Idempotent. A rejected compensation is
     * retried after its delay. A rejection of an earlier send says nothing about the latest and is dropped. The
     * first {@code done} also closes its dead letter, or is reported if an operator has decided meanwhile.
     *
     * @param sequence of the send that the result refers to; 0 if unknown
     * @param result done, failed or unknown
     */
    DeliveryResult deliver(String requestId, int sequence, Reply result);

    /** The result of {@link #deliver}. */
    sealed interface DeliveryResult {
        /**
         * The result is stored.
         *
         * @param seq the step's position
         * @param tries sends so far
         * @param waited time since the request was last written, which for a first send is its latency
         */
        record Stored(NewSaga.Kind kind, int seq, int tries, Duration waited) implements DeliveryResult {}

        /** The request is settled already: a repeated message, or one that came too late. */
        record AlreadySettled() implements DeliveryResult {}

        /** The request does not exist. */
        record Unknown() implements DeliveryResult {}
    }
}
