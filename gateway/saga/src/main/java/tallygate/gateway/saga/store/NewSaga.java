package tallygate.gateway.saga.store;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;

/**
 * A saga to be started.
 *
 * @param bizId the order number; empty for none
 * @param payload the input of its steps: JSON with {@code event} and {@code payload}
 * @param holder the node that runs it immediately; empty to let any node claim it
 * @param isStale true once whoever asked for the saga may have given up; it is then not stored
 */
public record NewSaga(
        SagaId id,
        Kind kind,
        String bizId,
        SagaDefinition.Lock lock,
        byte[] payload,
        Optional<Holder> holder,
        BooleanSupplier isStale) {
    public NewSaga(
            SagaId id, Kind kind, String bizId, SagaDefinition.Lock lock, byte[] payload, Optional<Holder> holder) {
        this(id, kind, bizId, lock, payload, holder, () -> false);
    }

    public NewSaga heldBy(Optional<Holder> other) {
        return new NewSaga(id, kind, bizId, lock, payload, other, isStale);
    }

    /** Identifies the definition that a node needs to execute a saga. */
    public record Kind(String type, int version) {}

    /**
     * Who gets the lease.
     *
     * @param owner the node's incarnation
     */
    public record Holder(long owner, Duration lease) {}

    /** A saga without a business id has nothing to lock. */
    public boolean takesLock() {
        return lock != SagaDefinition.Lock.NONE && !bizId.isEmpty();
    }
}
