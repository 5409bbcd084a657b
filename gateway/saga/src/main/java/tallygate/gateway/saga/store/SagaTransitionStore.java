package tallygate.gateway.saga.store;

import java.util.Optional;
import tallygate.gateway.saga.SagaLease;
import tallygate.gateway.saga.SagaSnapshot;

/** The part of the {@link SagaStore} that the execution of a leased saga needs. */
public interface SagaTransitionStore {
    /** Applies a transition atomically. Its calls may be sent only if the result is APPLIED. */
    TransitionResult apply(Transition transition);

    /** Reloads the saga after an unknown commit or a stale transition. Empty if the lease is lost. */
    Optional<SagaSnapshot> reread(SagaLease lease);

    /**
     * Records that a node outlived its lease, so that the expiry does not count as a crash. Clears the saga's crash
     * count, also if another node has taken it over, and otherwise ends the lease. Idempotent.
     */
    void giveBack(SagaLease lease);
}
