package tallygate.gateway.operations;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;

/** Selects the delivered and failed tasks of a time range and plans a bulk job that sends them again. */
public final class ReplayPlanner {
    private static final int PAGE_SIZE = 500;

    /** Each page scans a few thousand rows at most, which bounds the cost of a filter that matches little. */
    private static final int PAGES_MAX = 200;

    private final OperationsStore operations;
    private final BulkStore bulk;

    public ReplayPlanner(OperationsStore operations, BulkStore bulk) {
        this.operations = operations;
        this.bulk = bulk;
    }

    /**
     * @param tasks oldest first
     * @param expired matching tasks whose payload is gone
     * @param excluded matching tasks that are unfinished, compensated, ignored, or were never delivered themselves
     */
    public record Selection(Sentence description, List<TaskRow> tasks, int expired, int excluded) {
        public long count(TaskStatus status) {
            return tasks.stream().filter(task -> task.status() == status).count();
        }
    }

    /** Returns empty if the range is too large: a replay is never cut short silently. */
    public Optional<Selection> select(TaskSearch.Filter filter, TaskSearch.Span span) {
        List<TaskRow> tasks = new ArrayList<>();
        int matching = 0;
        int pages = 0;
        Optional<String> after = Optional.empty();
        do {
            FoundTasks page =
                    operations.search(new TaskSearch(Optional.empty(), Set.of(), filter, span, after, PAGE_SIZE));
            matching += page.tasks().size();
            page.tasks().stream().filter(ReplayPlanner::isReplayable).forEach(tasks::add);
            after = page.next();
            if (tasks.size() > BulkPlans.TASKS_MAX || ++pages > PAGES_MAX) {
                return Optional.empty();
            }
        } while (after.isPresent());
        Set<TaskId> expired =
                operations.withoutPayload(tasks.stream().map(TaskRow::id).toList());
        return Optional.of(new Selection(
                Sentence.of("selection.replay")
                        .append(BulkPlans.describe(filter, span).orElseThrow()),
                tasks.stream()
                        .filter(task -> !expired.contains(task.id()))
                        .sorted(Comparator.comparing(TaskRow::id))
                        .toList(),
                expired.size(),
                matching - tasks.size()));
    }

    /** A suppressed duplicate or an imported task has status SUCCESS, but sending it could book a payment twice. */
    private static boolean isReplayable(TaskRow task) {
        return task.status() == TaskStatus.FAILED
                || (task.status() == TaskStatus.SUCCESS
                        && task.leaseEpoch() > 0
                        && task.carrierStatus().isEmpty());
    }

    /** Returns the id of the job, which sends nothing until it is started. */
    public long plan(Selection selection, Actor actor) {
        return bulk.planReplay(selection.description(), selection.tasks(), actor);
    }
}
