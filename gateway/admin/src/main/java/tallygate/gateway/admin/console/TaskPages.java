package tallygate.gateway.admin.console;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.admin.api.OrderQueriesApi;
import tallygate.gateway.admin.api.OrderTimeline;
import tallygate.gateway.admin.api.PaymentListApi;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.api.TasksApi;
import tallygate.gateway.admin.console.view.ConfigSummary;
import tallygate.gateway.admin.console.view.DeliveryView;
import tallygate.gateway.admin.console.view.JsonIndenter;
import tallygate.gateway.admin.console.view.LaneView;
import tallygate.gateway.admin.console.view.OrderView;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.TaskSearch;
import tallygate.gateway.operations.TimelineEntry;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.payment.hand.AdjustmentPlanner;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.query.LoggedCorrection;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.work.ProbeStore;
import tallygate.signature.RawRequest;

/** The console's page of an order, with all its deliveries, and the pages of one delivery and of its payload. */
public final class TaskPages {
    private static final Parameter<String> VIEW = Parameter.of(
            "view", ValueType.oneOf("content", "raw", "headers"), "content, raw or headers; default content");

    private static final int SHOWN_MAX = 200_000;
    private static final int EXTRA_ROWS_MAX = 50;

    private final Views views;
    private final OperationsStore operations;
    private final AdminStore store;
    private final TasksApi tasksApi;
    private final ProbeStore probes;
    private final PaymentListApi orders;
    private final Supplier<ConfigSummary> config;
    private final RouteStatusReader routeStatus;
    private final OrderTimeline timeline;
    private final LedgerStore ledger;
    private final OrderQueriesApi queries;

    public TaskPages(
            Views views,
            OperationsStore operations,
            AdminStore store,
            TasksApi tasksApi,
            ProbeStore probes,
            PaymentListApi orders,
            Supplier<ConfigSummary> config,
            RouteStatusReader routeStatus,
            OrderTimeline timeline,
            LedgerStore ledger,
            OrderQueriesApi queries) {
        this.views = views;
        this.operations = operations;
        this.store = store;
        this.tasksApi = tasksApi;
        this.probes = probes;
        this.orders = orders;
        this.config = config;
        this.routeStatus = routeStatus;
        this.timeline = timeline;
        this.ledger = ledger;
        this.queries = queries;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/order", Permission.READ, call -> order(call, orders.order(call), Stream.empty())),
                AdminRoute.get("/tasks/{id}/order", Permission.READ, this::orderOfDelivery),
                AdminRoute.get("/tasks/{id}", Permission.READ, this::delivery),
                AdminRoute.get("/tasks/{id}/payload", Permission.PAYLOAD, this::payload),
                AdminRoute.get("/api/v1/tasks/{id}/payload", Permission.PAYLOAD, "payloads.get", this::content)
                        .query(VIEW)
                        .responseType(ContentView.class));
    }

    /** Whether the text is exactly the order, event, transaction or id of some task. */
    public boolean namesATask(String text) {
        var search = new TaskSearch(
                Optional.of(text),
                config.get().accounts(),
                TaskSearch.Filter.ANY,
                TaskSearch.Span.EVER,
                Optional.empty(),
                1);
        return !operations.search(search).tasks().isEmpty();
    }

    private TaskRow find(AdminRequest call) {
        return store.find(new TaskId(call.id("id")))
                .orElseThrow(() -> ProblemException.notFound("error.no-task", call.path("id")));
    }

    /**
     * Shows the page of the task's order, or one with only this task if it has no order. A task keeps its order when
     * its payment is moved to another. So links before and after a correction have the parameter {@code current} or
     * {@code corrected}, and get the order that the payment is on now.
     */
    private AdminResponse orderOfDelivery(AdminRequest call) {
        TaskRow task = find(call);
        Optional<String> movedTo = call.query("current")
                .or(() -> call.query("corrected"))
                .map(_ -> ledger.correctionTargets(List.of(task.id())).get(task.id()))
                .map(Correction.Target::order)
                .filter(order -> !order.isEmpty() && !order.equals(task.bizId()));
        if (movedTo.isPresent()) {
            return order(call, orders.order(movedTo.get()), Stream.empty());
        }
        return order(
                call,
                task.bizId().isEmpty() ? PaymentListApi.Order.NONE : orders.order(task.bizId()),
                Stream.of(task.id()));
    }

    private AdminResponse order(AdminRequest call, PaymentListApi.Order order, Stream<TaskId> requested) {
        List<TaskRow> tasks = new ArrayList<>();
        if (!order.id().isEmpty()) {
            tasks.addAll(operations.ofOrder(order.id()));
        }
        // That list is capped, and lacks a held event that does not have its order yet. So add the requested task,
        // those that an open discrepancy names, and those whose entry is not delivered yet.
        Set<TaskId> listed = tasks.stream().map(TaskRow::id).collect(Collectors.toCollection(HashSet::new));
        Stream<TaskId> doubted = order.discrepancies().stream()
                .filter(row -> namesTaskOf(order.id(), row.finding()))
                .flatMap(row -> row.finding().task().stream().mapToObj(TaskId::new));
        Stream<TaskId> owed = order.ledger().entries().stream()
                .filter(entry -> entry.delivery().isOpen())
                .flatMap(entry -> entry.task().stream());
        Stream.concat(requested, Stream.concat(doubted, owed))
                .filter(listed::add)
                .limit(EXTRA_ROWS_MAX)
                .forEach(id -> store.find(id).ifPresent(tasks::add));
        boolean isCorrected = call.query("corrected").isPresent();

        List<String> askable =
                order.summary().isEmpty() || !order.discrepancies().isEmpty()
                        ? queries.accountsToOffer(order.id())
                        : List.of();
        List<LoggedCorrection> corrections =
                order.ledger().entries().isEmpty() ? List.of() : ledger.correctionsOf(order.id());
        return views.page(
                call,
                "order",
                Map.of(
                        "view",
                        new OrderView(
                                order,
                                describe(call, tasks),
                                corrections,
                                orders.rejectedOf(order.id()),
                                answeredOutsideLedger(order),
                                isCorrected,
                                askable)));
    }

    /**
     * Whether the discrepancy's task belongs on this order's page. A discrepancy about several orders names a task of
     * only one of them. One about a hand booking always belongs, since its task may be the same money.
     */
    private static boolean namesTaskOf(String order, DiscrepancyFinding finding) {
        return finding.bizId().isEmpty()
                || finding.bizId().equals(order)
                || finding.kind().equals(LedgerFindings.BOOKED_BY_HAND);
    }

    /**
     * The discrepancies that an operator has resolved and of which the ledger shows nothing: all of them for an order
     * without a payment, and otherwise those about a movement that the ledger lacks or has reversed. Example: an
     * operator said that the shop has a refund of 7.00 whose webhook never came. That added no entry.
     */
    private List<DiscrepancyRow> answeredOutsideLedger(PaymentListApi.Order order) {
        Map<String, Long> entered = order.ledger().entries().stream()
                .collect(Collectors.toMap(
                        entry -> EntryRules.correctedEffect(EffectKey.parse(EffectKeys.effect(entry.effectKey())))
                                .toString(),
                        entry -> entry.amount().minor(),
                        Long::sum));
        return orders.answeredOf(order.id()).stream()
                .filter(row -> order.summary().isEmpty()
                        || (AdjustmentPlanner.acceptance(row).isPresent()
                                && entered.getOrDefault(row.finding().reference(), 0L) == 0))
                .toList();
    }

    private AdminResponse delivery(AdminRequest call) {
        TaskRow task = find(call);
        DeliveryView view = describe(call, List.of(task)).getFirst();
        List<TimelineEntry> history = timeline.of(List.of(task), task.bizId());
        List<TasksApi.AttemptView> attempts =
                call.caller().may(Permission.PAYLOAD) ? tasksApi.attempts(task.id(), call.actor()) : List.of();
        List<DiscrepancyRow> discrepancies = orders.discrepanciesOf(task.id());
        return views.page(
                call,
                "delivery",
                Map.of("discrepancies", discrepancies, "view", view, "history", history, "attempts", attempts));
    }

    private List<DeliveryView> describe(AdminRequest call, List<TaskRow> tasks) {
        boolean mayOperate = call.caller().may(Permission.OPERATE);
        Map<TaskId, Correction.Target> targets = mayOperate
                ? ledger.correctionTargets(tasks.stream().map(TaskRow::id).toList())
                : Map.of();
        Map<String, Optional<LaneView>> routes = new HashMap<>();
        List<String> toBrokers = config.get().routes().stream()
                .filter(route -> route.handler().matches("Amqp|Redis|Kafka"))
                .map(ConfigSummary.RouteFact::name)
                .toList();
        return tasks.stream()
                .map(task -> new DeliveryView(
                        task,
                        TaskView.of(task),
                        task.status() == TaskStatus.FAILED && probes.isProbing(task.id()),
                        task.status() == TaskStatus.PENDING
                                ? routes.computeIfAbsent(task.route(), routeStatus::find)
                                : Optional.empty(),
                        tasksApi.requiresApproval(),
                        toBrokers.contains(task.route()),
                        mayOperate && tasksApi.canResend(task),
                        Optional.ofNullable(targets.get(task.id()))))
                .toList();
    }

    /** A payload for display: masked, and truncated if very long. */
    public record ContentView(String task, String view, String text) {}

    private ContentView read(AdminRequest call) {
        String view = call.get(VIEW).orElse("content");
        TaskContent content = operations
                .readPayload(new TaskId(call.id("id")), call.actor(), view)
                .orElseThrow(() -> ProblemException.notFound("error.no-payload"));
        String text = switch (view) {
            case "raw" -> new String(content.request().body(), StandardCharsets.UTF_8);
            case "headers" -> headers(content.request(), config.get().secretHeaders());
            default -> new String(content.content(), StandardCharsets.UTF_8);
        };
        String shown = text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "…" : text;
        return new ContentView(call.path("id"), view, Masking.text(JsonIndenter.of(shown, view)));
    }

    private AdminResponse content(AdminRequest call) {
        return AdminResponse.ok(read(call));
    }

    private AdminResponse payload(AdminRequest call) {
        ContentView content = read(call);
        return views.page(
                call, "payload", Map.of("id", content.task(), "view", content.view(), "text", content.text()));
    }

    static String headers(RawRequest request, Set<String> secretHeaders) {
        StringBuilder lines = new StringBuilder(request.method())
                .append(' ')
                .append(request.target())
                .append('\n');
        request.headers()
                .forEach(header -> lines.append(header.name())
                        .append(": ")
                        .append(Masking.header(header.name(), header.value(), secretHeaders))
                        .append('\n'));
        return lines.toString();
    }
}
