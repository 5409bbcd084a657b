package tallygate.gateway.worker;

/** Safeguards that mutation tests remove, to prove that the simulation detects their absence. */
enum SimGuard {
    /** Calls stop for a while after repeated failures. */
    BREAKER,
    /** Nodes poll for paused lanes. */
    LANES
}
