package tallygate.gateway.task.admin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditRow;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/** Task queries and changes for operators. Every change writes an audit entry in the same transaction. */
public interface AdminStore {
    Optional<TaskRow> find(TaskId id);

    /** Duplicate deliveries of the task's event, if any. */
    default Optional<DuplicateCount> copies(TaskId id) {
        return Optional.empty();
    }

    /** The request and content; empty when there is no such task or retention has emptied it. */
    default Optional<TaskContent> content(TaskId id) {
        return Optional.ofNullable(contents(List.of(id)).get(id));
    }

    /** As {@link #content}, for a page of tasks. */
    Map<TaskId, TaskContent> contents(List<TaskId> ids);

    /** One page, newest first; the next page is asked with {@link TaskQuery#after}. */
    List<TaskRow> list(TaskQuery query);

    /**
     * The result of a bounded scan.
     *
     * @param end cursor for {@link TaskQuery#after}; empty at the end of the table
     */
    record ScanResult(List<TaskRow> tasks, Optional<TaskId> end) {}

    /** Like {@link #list}, but examines only a few thousand rows, however few match. */
    ScanResult scan(TaskQuery query);

    /**
     * Applies the transition if the task still has the status that the actor saw. A change to PENDING makes it due now
     * and resets retry_count and crashes, but not attempts or the epoch.
     */
    ChangeResult change(StateChange change);

    /** Makes a held task due at once. Stale when it is not pending and held. */
    ChangeResult release(TaskId id, Actor actor, Sentence reason);

    /** Releases it with a reason in a person's words. */
    default ChangeResult release(TaskId id, Actor actor, String reason) {
        return release(id, actor, Sentence.verbatim(reason));
    }

    /** Has a copy that is held for lack of its webhook booked, and not sent. Stale for any other task. */
    ChangeResult releaseUnsent(TaskId id, Actor actor, Sentence reason);

    /** Writes an audit entry for an object other than a task. */
    void audit(Actor actor, String action, String objectType, String objectId, String reason);

    /** The audit log, newest first, only rows with smaller ids than {@code before}. */
    List<AuditRow> auditLog(long before, int limit);

    TaskCounts counts();
}
