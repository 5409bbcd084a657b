package tallygate.gateway.worker.queue;

/** Whether the worker accepts tasks. */
public enum WorkerState {
    ACCEPTING,
    /** Temporarily not accepting tasks. Running calls may finish. */
    SUSPENDED,
    /** Shutting down; final. */
    DRAINING
}
