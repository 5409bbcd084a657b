package tallygate.gateway.operations;

import java.util.List;
import java.util.Optional;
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
}
