package tallygate.gateway.worker;

import java.util.Collection;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.worker.policy.WorkRoute;

/**
 * Asks receivers whether finished tasks took effect. The worker schedules it; what follows from a reply is the
 * ledger's.
 */
public interface ProbeJob {
    /** Applies a new configuration, and closes the probes that it no longer has. */
    void routes(Collection<WorkRoute> routes);

    NextRun runOnce();
}
