package tallygate.gateway.task.admin;

import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * A transition reserved for operators and the outcome probe: FAILED to PENDING or COMPENSATED, PENDING to COMPENSATED,
 * and SUCCESS to PENDING.
 *
 * @param reason why, in the actor's words; 1..1000 characters
 */
public record StateChange(TaskId task, TaskStatus from, TaskStatus to, Actor actor, String reason) {
    public StateChange {
        from.to(to);
        if (from == TaskStatus.PROCESSING || to == TaskStatus.PROCESSING) {
            throw new IllegalStateException(from + " -> " + to + " requires a lease and cannot be made manually");
        }
        if (reason.isBlank() || reason.length() > 1000) {
            throw new IllegalArgumentException("a reason has 1..1000 characters, got " + reason.length());
        }
    }

    /** What the audit log calls it. */
    public String action() {
        return to == TaskStatus.COMPENSATED
                ? (from == TaskStatus.PENDING ? "task-cancel" : "task-settle")
                : "task-reopen";
    }
}
