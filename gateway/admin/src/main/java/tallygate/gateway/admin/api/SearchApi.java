package tallygate.gateway.admin.api;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.InputCheck;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.FoundTasks;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.TaskSearch;
import tallygate.gateway.operations.TaskStatusCounts;
import tallygate.gateway.operations.TimedScans;
import tallygate.gateway.operations.TimelineEntry;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;

/** The API that searches tasks by an id or by filters, shows an order's timeline, and counts tasks by status. */
public final class SearchApi {
    private static final Parameter<String> TEXT = Parameter.text(
            "q",
            "an order, event, task or transaction id, exactly; of the other filters, only orderId, from and to apply"
                    + " then");
    private static final Parameter<String> ORDER_PREFIX =
            Parameter.text("orderPrefix", "start of an order number; results are sorted by order number");
    static final Parameter<String> EVENT_TYPE = Parameter.text("eventType", "an event type; * matches anything");
    private static final Parameter<String> PROVIDER = Parameter.text("provider", "name of a provider");
    private static final Parameter<String> ERROR = Parameter.text("error", "what the last error contains");
    private static final Parameter<Boolean> DELIVERIES_ONLY =
            Parameter.flag("deliveriesOnly", "true leaves out the events that are not sent themselves");

    private static final Parameter<String> ORDER = Parameter.text("orderId", "one order number, exactly");
    public static final Parameter<String> AFTER =
            Parameter.after(ValueType.cursor(text -> text).filter(text -> text.matches("-?\\d{1,19}(-\\d{1,19})?")));

    /**
     * One page of a search.
     *
     * @param next what {@code after} must be for the next page; absent on the last
     * @param isBounded the scan limit was reached; the next page continues from there
     * @param searchedBackTo where such a scan has stopped, unless it is by order number
     * @param mentions statement rows, discrepancies and rejected webhooks that name {@code q}
     */
    public record Found(
            List<TaskView> items,
            Optional<String> next,
            boolean isBounded,
            Optional<Instant> searchedBackTo,
            List<Mentions.Mention> mentions) {}

    /**
     * One entry of an order's timeline.
     *
     * @param actor provider, gate, worker, saga or person
     * @param subject the task, saga or row it is about
     */
    public record HappeningView(Instant at, String actor, String kind, String subject, Sentence text) {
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
    private final OrderTimeline timeline;

    /** @param sources the accounts whose event ids are searched */
    public SearchApi(
            OperationsStore operations,
            AdminStore store,
            Supplier<Set<String>> sources,
            InstantSource clock,
            Mentions mentions,
            OrderTimeline timeline) {
        this.operations = operations;
        this.store = store;
        this.sources = sources;
        this.clock = clock;
        this.mentions = mentions;
        this.timeline = timeline;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/search", Permission.READ, "tasks.search", this::search)
                        .query(
                                TEXT,
                                TasksApi.STATUS,
                                ORDER_PREFIX,
                                EVENT_TYPE,
                                TasksApi.ROUTE,
                                TasksApi.ENDPOINT,
                                PROVIDER,
                                ERROR,
                                DELIVERIES_ONLY,
                                ReceivedRange.RANGE,
                                ReceivedRange.FROM,
                                ReceivedRange.TO,
                                Parameter.LIMIT,
                                AFTER,
                                ORDER)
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

    /**
     * Searches in one of two ways. With the parameter q, the store looks up an exact id and ignores all
     * filters. Without it, the store scans an index with the filters, and may stop early with a cursor.
     */
    private AdminResponse search(AdminRequest call) {
        Optional<String> text = call.get(TEXT).map(String::strip);
        Optional<String> order = call.get(ORDER);
        // The scan has no filter for an exact order, so orderId is passed as the prefix, unless one is given.
        FoundTasks found = new TimedScans(clock)
                .tasks(
                        operations,
                        new TaskSearch(
                                text,
                                text.isEmpty() ? Set.of() : sources.get(),
                                filterOf(parameter -> call.get(parameter)
                                        .or(() -> order.filter(_ -> parameter.equals(ORDER_PREFIX)))),
                                ReceivedRange.of(call, clock.instant()),
                                call.get(AFTER),
                                call.limit(),
                                call.is(DELIVERIES_ONLY)));
        TaskSearch.Span period = ReceivedRange.of(call.get(ReceivedRange.FROM), call.get(ReceivedRange.TO));
        // The prefix A1 also finds order A10, and a lookup by q ignores orderId, from and to. So they apply here.
        List<TaskView> tasks = found.tasks().stream()
                .filter(task -> order.map(task.bizId()::equals).orElse(true))
                .filter(task -> text.isEmpty() || period.contains(task.createdAt()))
                .map(TaskView::of)
                .toList();
        List<String> overridden = Stream.of(
                        TasksApi.STATUS,
                        TasksApi.ROUTE,
                        TasksApi.ENDPOINT,
                        PROVIDER,
                        ERROR,
                        EVENT_TYPE,
                        ORDER_PREFIX,
                        ReceivedRange.RANGE)
                .filter(filter -> text.isPresent() && call.get(filter).isPresent())
                .map(Parameter::name)
                .toList();
        // The header Tallygate-Ignored tells the caller which filters had no effect because of q.
        return InputCheck.naming(
                overridden,
                AdminResponse.ok(new Found(
                        tasks,
                        found.next(),
                        found.isBounded(),
                        found.searchedBackTo()
                                .filter(_ -> order.isEmpty()
                                        && call.get(ORDER_PREFIX).isEmpty()),
                        text.map(id -> mentions.find(id, Language.ENGLISH)).orElse(List.of()))));
    }

    private AdminResponse timeline(AdminRequest call) {
        TaskRow task = store.find(new TaskId(call.id("id")))
                .orElseThrow(() -> ProblemException.notFound("error.no-task", call.path("id")));
        List<TaskRow> tasks = task.bizId().isEmpty() ? List.of(task) : operations.ofOrder(task.bizId());
        List<HappeningView> all =
                timeline.of(tasks, task.bizId()).stream().map(HappeningView::of).toList();
        return AdminResponse.list(all);
    }

    /** Reads a filter from query parameters or form fields. */
    public static TaskSearch.Filter filter(Function<String, Optional<String>> fields) {
        return filterOf(parameter ->
                fields.apply(parameter.name()).map(text -> parameter.type().read(parameter.name(), text)));
    }

    private static TaskSearch.Filter filterOf(Function<Parameter<String>, Optional<String>> values) {
        Optional<StatusWord> status = values.apply(TasksApi.STATUS).map(StatusWord::of);
        return new TaskSearch.Filter(
                status.map(StatusWord::status),
                values.apply(TasksApi.ROUTE),
                values.apply(TasksApi.ENDPOINT),
                values.apply(PROVIDER),
                values.apply(ERROR),
                values.apply(EVENT_TYPE),
                values.apply(ORDER_PREFIX),
                status.flatMap(StatusWord::narrowedTo));
    }
}
