package tallygate.gateway.task.admin;

import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.TaskEvent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;

/**
 * A retry, resolution or resend by an operator or the outcome probe, for a task that still has the status that they saw.
 *
 * @param reason why, in the actor's words; 1..1000 characters
 */
public record StateChange(TaskId task, TaskStatus from, TaskStatus to, Actor actor, Sentence reason) {
    public StateChange {
        TaskEvent event = event(from, to);
        if (from == to
                || Stream.of(TaskState.values())
                        .filter(state -> state.status() == from)
                        .flatMap(state -> event.after(state).stream())
                        .noneMatch(next -> next.status() == to)) {
            throw new IllegalStateException(from + " -> " + to + " is not a legal transition");
        }
        String words = reason.english();
        if (words.isBlank() || words.length() > 1000) {
            throw new IllegalArgumentException("a reason has 1..1000 characters, got " + words.length());
        }
    }

    /** With a reason in a person's words. */
    public StateChange(TaskId task, TaskStatus from, TaskStatus to, Actor actor, String reason) {
        this(task, from, to, actor, Sentence.verbatim(reason));
    }

    private static TaskEvent event(TaskStatus from, TaskStatus to) {
        return to == TaskStatus.COMPENSATED
                ? TaskEvent.RESOLVE
                : from == TaskStatus.SUCCESS ? TaskEvent.RESEND : TaskEvent.RETRY;
    }

    /** What the audit log calls it. */
    public String action() {
        return to == TaskStatus.COMPENSATED
                ? (from == TaskStatus.PENDING ? "task-cancel" : "task-settle")
                : "task-reopen";
    }
}
