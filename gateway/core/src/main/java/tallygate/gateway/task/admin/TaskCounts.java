package tallygate.gateway.task.admin;

import java.time.Duration;
import java.util.List;
import tallygate.gateway.task.TaskStatus;

/**
 * The backlog, for metrics. Finished rows are not in it: counting them would read the whole table.
 *
 * @param oldestDue how long the longest waiting due task of each route has been due, routes without one left out
 */
public record TaskCounts(List<Count> counts, List<Age> oldestDue) {
    /** Counts are capped at this. */
    public static final int COUNT_MAX = 10_000;

    /** Placeholder route for directly inserted tasks that have no lane yet. */
    public static final String UNASSIGNED = "(new)";

    /** Placeholder for unknown routes beyond the number that is tracked. */
    public static final String TOO_MANY_ROUTES = "(other)";

    /** Events that wait to be entered into the ledger, whatever their route. */
    public static final String BOOKING = "(booking)";

    public TaskCounts {
        counts = List.copyOf(counts);
        oldestDue = List.copyOf(oldestDue);
    }

    /**
     * Rows of one route in one state: pending, processing or failed.
     *
     * @param isCapped there are more than {@link #COUNT_MAX}; rows is that number then
     */
    public record Count(String route, TaskStatus status, int rows, boolean isCapped) {}

    public record Age(String route, Duration due) {}
}
