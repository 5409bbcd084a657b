package tallygate.gateway.task.admin;

import tallygate.gateway.task.TaskRow;

/** The result of a manual change, which commits together with its audit entry. */
public sealed interface ChangeResult {
    /** Committed, with its audit row. */
    record Made(TaskRow after) implements ChangeResult {}

    /** The status is no longer what the actor saw. Nothing was written. */
    record Stale(TaskRow now) implements ChangeResult {}

    /** An outcome probe must finish first. Nothing was written. */
    record ProbePending(TaskRow now) implements ChangeResult {}

    /** Retention has removed the payload, so the task cannot run again. Nothing was written. */
    record Emptied(TaskRow now) implements ChangeResult {}

    /** A revoked key may have signed the task, so its release needs approval. Nothing was written. */
    record NeedsApproval(TaskRow now) implements ChangeResult {}

    /** There is no such task. */
    record Missing() implements ChangeResult {}
}
