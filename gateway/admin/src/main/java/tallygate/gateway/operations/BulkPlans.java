package tallygate.gateway.operations;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;

/** Selects failed tasks for a bulk retry by cause, filter or id. */
public final class BulkPlans {
    /** Only this many recent failed tasks are considered, to keep planning fast. */
    public static final int TASKS_MAX = 10_000;

    /** Fewer are grouped for display, because each row is a random read. */
    public static final int GROUPED_MAX = 3_000;

    private static final int PAGE = 500;
    private static final Comparator<TaskId> BY_AGE = Comparator.comparingLong(TaskId::value);

    private final OperationsStore operations;
    private final BulkStore bulk;

    public BulkPlans(OperationsStore operations, BulkStore bulk) {
        this.operations = operations;
        this.bulk = bulk;
    }

    /** Those of the latest {@link #GROUPED_MAX} failed tasks that match. */
    public OperationsStore.Failures latestFailures(TaskSearch.Filter filter, TaskSearch.Span span) {
        return operations.failures(filter, span, GROUPED_MAX);
    }

    private List<TaskRow> failed(TaskSearch.Filter wanted, TaskSearch.Span span) {
        TaskSearch.Filter filter = wanted.withStatus(TaskStatus.FAILED);
        List<TaskRow> failed = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            FoundTasks page = operations.search(new TaskSearch(Optional.empty(), Set.of(), filter, span, after, PAGE));
            failed.addAll(page.tasks());
            after = page.next();
        } while (after.isPresent() && failed.size() < TASKS_MAX);
        return failed.size() <= TASKS_MAX ? failed : failed.subList(0, TASKS_MAX);
    }

    /** @return the job id; empty if no matching failed task has this cause */
    public OptionalLong ofCause(String key, TaskSearch.Filter filter, TaskSearch.Span span, Actor actor) {
        return FailureGroups.of(operations.failures(filter, span, TASKS_MAX).tasks()).stream()
                .filter(cause -> cause.key().equals(key))
                .mapToLong(cause -> bulk.plan(
                        Sentence.verbatim(cause.route() + ": " + cause.message().english()), cause.tasks(), actor))
                .findFirst();
    }

    /**
     * Plans a retry of the matching failed tasks, ignoring the filter's status.
     *
     * @return the job id; empty if none matches
     */
    public OptionalLong ofFilter(TaskSearch.Filter filter, TaskSearch.Span span, Actor actor) {
        List<TaskId> tasks =
                failed(filter, span).stream().map(TaskRow::id).sorted(BY_AGE).toList();
        return tasks.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(bulk.plan(
                        describe(filter, span)
                                .map(Sentence.of("selection.failed")::append)
                                .orElse(Sentence.of("selection.all-failed")),
                        tasks,
                        actor));
    }

    /** The conditions of a selection; empty if there are none. */
    static Optional<Sentence> describe(TaskSearch.Filter filter, TaskSearch.Span span) {
        return Stream.of(
                        filter.route().map(route -> Sentence.of("filter.route", route)),
                        filter.endpoint().map(endpoint -> Sentence.of("filter.endpoint", endpoint)),
                        filter.provider().map(provider -> Sentence.of("filter.provider", provider)),
                        filter.eventType().map(type -> Sentence.of("filter.eventType", type)),
                        filter.orderPrefix().map(prefix -> Sentence.of("filter.orderPrefix", prefix)),
                        filter.error().map(error -> Sentence.of("filter.error", error)),
                        span.from().map(from -> Sentence.of("filter.from", from)),
                        span.to().map(to -> Sentence.of("filter.to", to)))
                .flatMap(Optional::stream)
                .reduce((first, next) ->
                        first.append(Sentence.of("common.comma")).append(next));
    }

    /** @return the job id; empty if none of these tasks has failed and meets the other conditions */
    public OptionalLong ofTasks(
            Set<TaskId> tasks, Optional<String> cause, TaskSearch.Filter filter, TaskSearch.Span span, Actor actor) {
        Set<TaskId> matching = FailureGroups.of(
                        operations.failures(filter, span, TASKS_MAX).tasks())
                .stream()
                .filter(group -> cause.map(group.key()::equals).orElse(true))
                .flatMap(group -> group.tasks().stream())
                .filter(tasks::contains)
                .collect(Collectors.toSet());
        return matching.isEmpty() ? OptionalLong.empty() : OptionalLong.of(ofTasks(matching, actor));
    }

    /** Plans a retry of these tasks. Any that is no longer failed at its turn is skipped. */
    public long ofTasks(Set<TaskId> tasks, Actor actor) {
        return bulk.plan(
                Sentence.of("selection.manual"), tasks.stream().sorted(BY_AGE).toList(), actor);
    }
}
