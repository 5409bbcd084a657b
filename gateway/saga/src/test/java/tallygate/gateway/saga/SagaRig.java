package tallygate.gateway.saga;

import java.time.Duration;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.task.Lease;

/** A saga store and its fixtures for one test. */
public interface SagaRig {
    SagaStore sagas();

    /** Advances time for all stored rows. */
    void advance(Duration time);

    /** A task that is held under the returned lease. */
    Lease leasedTask();

    /** True when the task of this lease is in state 2. */
    boolean isTaskEnded(Lease task);
}
