package tallygate.gateway.task;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Bounded queries for tasks that need an operator's attention. A {@link RefusedType} never makes its route fail, and
 * its failed tasks count only if they concern money.
 */
public interface TaskHealthStore {
    /** For each route with failed tasks, the one that failed last. */
    List<TaskRow> latestFailed();

    /**
     * At most one task of each route in each list.
     *
     * @param routes tasks that show their route to be failing: no attempt on it has succeeded since they failed
     * @param deliveries tasks that fail alone. Example: A-1 is refused, A-2 is accepted, and A-1 is refused again
     */
    record Failing(List<TaskRow> routes, List<TaskRow> deliveries) {}

    /** Considers the tasks that are older than the period. A route must have had no success for that long. */
    Failing failing(Duration period);

    /** For each route whose attempts have only failed for at least the period, a task that is still being retried. */
    default List<TaskRow> failingFor(Duration period) {
        return failing(period).routes();
    }

    /**
     * As found by the last calls of {@link #latestFailed} and {@link #failingFor}, so that a healthy route costs no
     * query.
     */
    List<RefusedType> refusedTypes();

    /** Likewise, for each route with a refused type, the failures of the last ten minutes that count. */
    Map<String, Long> recentFailures();

    /** Whether the task's latest attempt is a refusal that does not count. */
    boolean isHarmless(TaskRow task);

    /** @param since by the database's clock */
    boolean hasSucceededSince(String route, Instant since);

    /**
     * For each endpoint with refused {@link InquiryTasks} that are still retried, one of them, if possible about money.
     * It looks only where {@link #failingFor} has seen a failed attempt, so that a healthy route costs no query.
     */
    List<TaskRow> refusedInquiries();

    /** By endpoint, the task of its latest unresolved conflict. */
    Map<String, TaskRow> latestConflicts();

    /** Whether the task has a discrepancy of this kind that has been resolved. */
    boolean hasResolvedDiscrepancy(TaskRow task, String kind);
}
