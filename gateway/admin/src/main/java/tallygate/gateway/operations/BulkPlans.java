package tallygate.gateway.operations;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;

/** Selects failed tasks for a bulk retry by cause, filter or id. */
public final class BulkPlans {
    /** Of a list of ids, and of a replay. */
    public static final int TASKS_MAX = 10_000;

    /** The latest of more failures than this make the job, so that it is planned within one request. */
    private static final int FAILED_MAX = 250_000;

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

    /** The ids of the matching failed tasks, oldest first. */
    private List<TaskId> failed(TaskSearch.Filter wanted, TaskSearch.Span span, Predicate<TaskRow> condition) {
        TaskSearch.Filter filter = wanted.withStatus(TaskStatus.FAILED);
        SortedSet<TaskId> failed = new TreeSet<>(BY_AGE);
        Optional<String> after = Optional.empty();
        do {
            FoundTasks page = operations.search(new TaskSearch(Optional.empty(), Set.of(), filter, span, after, PAGE));
            page.tasks().stream()
                    .filter(condition)
                    .limit(FAILED_MAX - failed.size())
                    .forEach(task -> failed.add(task.id()));
            after = page.next();
        } while (after.isPresent() && failed.size() < FAILED_MAX);
        return List.copyOf(failed);
    }

    /** @return the job id; empty if no matching failed task has this cause */
    public OptionalLong ofCause(String key, TaskSearch.Filter filter, TaskSearch.Span span, Actor actor) {
        var name = new AtomicReference<Sentence>();
        List<TaskId> tasks = failed(filter, span, task -> {
            boolean hasCause =
                    FailureGroups.keyOf(task.route(), task.lastError()).equals(key);
            if (hasCause && name.get() == null) {
                name.set(Sentence.verbatim(task.route() + ": ")
                        .append(task.lastError().mapTexts(FailureGroups::normalize)));
            }
            return hasCause;
        });
        return tasks.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(bulk.plan(Objects.requireNonNull(name.get()), tasks, actor));
    }

    /**
     * Plans a retry of the matching failed tasks, ignoring the filter's status.
     *
     * @return the job id; empty if none matches
     */
    public OptionalLong ofFilter(TaskSearch.Filter filter, TaskSearch.Span span, Actor actor) {
        List<TaskId> tasks = failed(filter, span, _ -> true);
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
        Set<TaskId> matching = Set.copyOf(failed(
                filter,
                span,
                task -> tasks.contains(task.id())
                        && cause.map(FailureGroups.keyOf(task.route(), task.lastError())::equals)
                                .orElse(true)));
        return matching.isEmpty() ? OptionalLong.empty() : OptionalLong.of(ofTasks(matching, actor));
    }

    /** Plans a retry of these tasks. Any that is no longer failed at its turn is skipped. */
    public long ofTasks(Set<TaskId> tasks, Actor actor) {
        return bulk.plan(
                Sentence.of("selection.manual"), tasks.stream().sorted(BY_AGE).toList(), actor);
    }
}
