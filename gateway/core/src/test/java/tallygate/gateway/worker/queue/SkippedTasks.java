package tallygate.gateway.worker.queue;

/** Sets, for a test of another package, what only the queues may set. */
public final class SkippedTasks {
    private SkippedTasks() {}

    public static void mark(InFlightTask task, InFlightTask.SkipReason reason) {
        task.skipReason = reason;
    }
}
