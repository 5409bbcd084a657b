package tallygate.gateway.task.store;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.RefusedType;

/**
 * Bounded queries for tasks that need an operator's attention. A refusal is <em>harmless</em> if the receiver has no
 * use for the event: it is of a {@link RefusedType}, or reports the end of an order. Harmless refusals never make a
 * route fail, and are left out of the failed tasks unless they concern money.
 */
public interface TaskHealthStore {
    /**
     * The state of all routes. Each list of tasks has at most one for each route.
     *
     * @param latestFailed the task that ran out of retries last
     * @param failingRoutes a task since whose failure no attempt on its route has succeeded
     * @param failingDeliveries a task that fails alone. Example: A-1 is refused, A-2 is accepted, and A-1 is refused
     *     again
     * @param retried a task that has failed an attempt and waits for another, however new it is
     * @param began for each failing route or delivery, by route, when its failures began
     * @param refusedInquiries for each endpoint whose provider refuses {@link InquiryTasks}, one that is still retried,
     *     if possible about money
     * @param recentFailures for each route with a refused type, how many tasks have failed in the last ten minutes,
     *     apart from the harmless ones
     */
    record Survey(
            List<TaskRow> latestFailed,
            List<TaskRow> failingRoutes,
            List<TaskRow> failingDeliveries,
            List<TaskRow> retried,
            Map<String, Instant> began,
            List<TaskRow> refusedInquiries,
            List<RefusedType> refusedTypes,
            Map<String, Long> recentFailures) {}

    /** A route or a delivery is failing once it has been so for the period. */
    Survey survey(Duration period);

    /** Only {@link Survey#failingRoutes}, which is cheaper. */
    List<TaskRow> failingFor(Duration period);

    /** Whether the task's latest attempt is a harmless refusal. */
    boolean isHarmless(TaskRow task);

    /** @param since by the database's clock */
    boolean hasSucceededSince(String route, Instant since);

    /** By endpoint, the task of its latest unresolved conflict. */
    Map<String, TaskRow> latestConflicts();

    /** Whether the task has a discrepancy of this kind that has been resolved. */
    boolean hasResolvedDiscrepancy(TaskRow task, String kind);
}
