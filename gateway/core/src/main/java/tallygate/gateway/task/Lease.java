package tallygate.gateway.task;

/** The right to complete a task. The epoch is the fencing token and increases with every claim. */
public record Lease(TaskId id, int epoch) {}
