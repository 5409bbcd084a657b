package tallygate.gateway.operations;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskRow;

/**
 * One page of a search.
 *
 * @param next cursor of the next page; empty when nothing is left
 * @param isBounded the scan limit was reached before the page was full; more may match
 */
public record FoundTasks(List<TaskRow> tasks, Optional<String> next, boolean isBounded) {
    public FoundTasks {
        tasks = List.copyOf(tasks);
    }

    /** How far back a scan by time has looked, if it ended early. Its cursor is a task's id, or starts with a time. */
    public Optional<Instant> searchedBackTo() {
        return next.filter(_ -> isBounded)
                .map(cursor -> cursor.contains("-")
                        ? Instant.ofEpochMilli(Long.parseLong(cursor.substring(0, cursor.lastIndexOf('-'))))
                        : TaskIds.instantOf(TaskId.of(cursor)));
    }
}
