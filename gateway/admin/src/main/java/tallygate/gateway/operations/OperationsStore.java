package tallygate.gateway.operations;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.FailedCall;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditRow;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/** Queries for the console and API. Each reads a bounded number of rows through an index. */
public interface OperationsStore {
    /** Optional filters on the audit log. */
    record AuditQuery(
            Optional<String> actor, Optional<String> action, Optional<String> object, long before, int limit) {}

    /** Counts of items that need an operator, capped at 1,000. */
    record Waiting(int failed, int conflicts, int discrepancies, int deadLetters, int approvals, boolean hasSagas) {}

    FoundTasks search(TaskSearch search);

    /** The latest events of a customer, by id or e-mail address, newest first. They need no order, and need not be sent. */
    List<TaskRow> ofCustomer(String customer);

    /**
     * The fields of a failed task that grouping needs.
     *
     * @param error may be empty
     * @param deltaMinor of the ledger entry that it carries; 0 if it carries none
     */
    record Failure(
            TaskId task,
            String route,
            String order,
            Sentence error,
            long deltaMinor,
            String currency,
            boolean isTest,
            Instant changedAt) {}

    /** @param isCut older failed tasks were not looked at */
    record Failures(List<Failure> tasks, boolean isCut) {
        public Failures {
            tasks = List.copyOf(tasks);
        }
    }

    /**
     * Those of the latest failed tasks that match. Routes share the limit, so that a flooded one cannot hide the
     * others.
     */
    Failures failures(TaskSearch.Filter filter, TaskSearch.Span span, int limit);

    /** All tasks of an order, oldest first, at most 200. */
    List<TaskRow> ofOrder(String bizId);

    /** Everything known of these tasks and their order, oldest first, at most some hundreds. */
    List<TimelineEntry> timeline(List<TaskRow> tasks, String bizId);

    /** The request and payload. The read is audited before this returns. */
    Optional<TaskContent> readPayload(TaskId task, Actor actor, String what);

    /** The masked responses to the last 100 failed attempts, newest first. The read is audited if there are any. */
    Map<Lease, FailedCall> readResponses(TaskId task, Actor actor);

    /** Makes a task that waits for its next attempt due now. Returns false for any other task, such as a held one. */
    boolean skipBackoff(TaskId task, Actor actor, String reason);

    /** Those of the tasks whose payload has expired or was erased. */
    Set<TaskId> withoutPayload(List<TaskId> tasks);

    List<AuditRow> audit(AuditQuery query);

    /**
     * Newest first.
     *
     * @param before only smaller ids
     */
    List<ConflictRow> conflicts(boolean isOpen, long before, int limit);

    Optional<ConflictRow> conflict(long id);

    /** The conflicting request. The read is audited before this returns. */
    Optional<TaskContent> readConflict(long id, Actor actor);

    /** @return false when it was resolved before or is not there */
    boolean resolveConflict(long id, Actor actor, String resolution);

    Waiting waiting();

    /** The newest tasks by state. */
    TaskStatusCounts statusCounts();
}
