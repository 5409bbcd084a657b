package tallygate.gateway.admin.api;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import tallygate.config.text.Language;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.FoundTasks;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.TaskSearch;
import tallygate.gateway.operations.TaskStatusCounts;
import tallygate.gateway.operations.TimelineEntry;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;

/** Task search, order timelines and counts by status. */
public final class SearchApi {
    /**
     * One page of a search.
     *
     * @param next what {@code after} must be for the next page; absent on the last
     * @param isBounded the scan limit was reached; the next page continues from there
     * @param mentions statement rows, discrepancies and rejected webhooks that name {@code q}
     */
    public record Found(
            List<TaskView> items, Optional<String> next, boolean isBounded, List<Mentions.Mention> mentions) {}

    /**
     * One entry of an order's timeline.
     *
     * @param actor provider, gate, worker, saga or person
     * @param subject the task, saga or row it is about
     */
    public record HappeningView(Instant at, String actor, String kind, String subject, String text) {
        static HappeningView of(TimelineEntry entry) {
            return new HappeningView(
                    entry.at(),
                    entry.actor().name().toLowerCase(Locale.ROOT),
                    entry.kind(),
                    entry.subject(),
                    entry.text());
        }
    }

    /** The newest tasks, at most 10,000, by state; total is the sum of the rest. */
    public record TallyView(
            int total,
            int pending,
            int waiting,
            int processing,
            int done,
            int failed,
            int compensated,
            int ignored,
            Optional<Instant> since) {
        static TallyView of(TaskStatusCounts tally) {
            return new TallyView(
                    tally.total(),
                    tally.pending(),
                    tally.waiting(),
                    tally.processing(),
                    tally.done(),
                    tally.failed(),
                    tally.compensated(),
                    tally.ignored(),
                    tally.since());
        }
    }

    private final OperationsStore operations;
    private final AdminStore store;
    private final Supplier<Set<String>> sources;
    private final InstantSource clock;
    private final Mentions mentions;

    /** @param sources the accounts whose event ids are searched */
    public SearchApi(
            OperationsStore operations,
            AdminStore store,
            Supplier<Set<String>> sources,
            InstantSource clock,
            Mentions mentions) {
        this.operations = operations;
        this.store = store;
        this.sources = sources;
        this.clock = clock;
        this.mentions = mentions;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/search", Permission.READ, "tasks.search", this::search)
                        .query("q", "an order, event, task or transaction id, exactly; the others do not apply then")
                        .query("status", "pending, processing, success, failed, compensated or ignored")
                        .query("orderPrefix", "start of an order number; results are sorted by order number")
                        .query("eventType", "an event type; * matches anything")
                        .query("route", "name of a route")
                        .query("endpoint", "name of an endpoint")
                        .query("provider", "name of a provider")
                        .query("error", "what the last error contains")
                        .query("deliveriesOnly", "true leaves out the events that are not sent themselves")
                        .query("range", "received within 15m, 1h, 24h, 7d or 30d")
                        .query("from", ReceivedRange.FROM)
                        .query("to", ReceivedRange.TO)
                        .query("limit", "items on a page, 1..200, default 50")
                        .query("after", "the previous page's next cursor")
                        .responseType(Found.class),
                AdminRoute.get("/api/v1/tasks/{id}/timeline", Permission.READ, "tasks.timeline", this::timeline)
                        .lists(HappeningView.class),
                AdminRoute.get(
                                "/api/v1/tally",
                                Permission.READ,
                                "tasks.counts",
                                _ -> AdminResponse.ok(TallyView.of(operations.statusCounts())))
                        .responseType(TallyView.class));
    }

    private AdminResponse search(AdminRequest call) {
        TaskSearch.Filter filter = filter(call::query);
        FoundTasks found = operations.search(new TaskSearch(
                call.query("q").map(String::strip),
                call.query("q").isEmpty() ? Set.of() : sources.get(),
                filter,
                ReceivedRange.of(call.query("range"), call.query("from"), call.query("to"), clock.instant()),
                call.query("after").map(SearchApi::cursor),
                call.limit(),
                call.query("deliveriesOnly").filter("true"::equals).isPresent()));
        return AdminResponse.ok(new Found(
                found.tasks().stream().map(TaskView::of).toList(),
                found.next(),
                found.isBounded(),
                call.query("q")
                        .map(id -> mentions.find(id.strip(), Language.ENGLISH))
                        .orElse(List.of())));
    }

    /** @throws ProblemException 400 for an invalid cursor */
    public static String cursor(String text) {
        if (!text.matches("-?\\d{1,19}(-\\d{1,19})?")) {
            throw ProblemException.badRequest("after", "error.invalid-cursor");
        }
        return text;
    }

    private AdminResponse timeline(AdminRequest call) {
        TaskRow task = store.find(new TaskId(call.id("id")))
                .orElseThrow(() -> ProblemException.notFound("error.no-task", call.path("id")));
        List<TaskRow> tasks = task.bizId().isEmpty() ? List.of(task) : operations.ofOrder(task.bizId());
        List<HappeningView> all = operations.timeline(tasks, task.bizId()).stream()
                .map(HappeningView::of)
                .toList();
        return AdminResponse.list(all);
    }

    /** Reads a filter from query parameters or form fields. */
    public static TaskSearch.Filter filter(Function<String, Optional<String>> fields) {
        Optional<String> status = fields.apply("status");
        return new TaskSearch.Filter(
                TasksApi.statuses(status.stream().toList()).stream().findFirst(),
                fields.apply("route"),
                fields.apply("endpoint"),
                fields.apply("provider"),
                fields.apply("error"),
                fields.apply("eventType"),
                fields.apply("orderPrefix"),
                status.filter("ignored"::equalsIgnoreCase).isPresent());
    }
}
