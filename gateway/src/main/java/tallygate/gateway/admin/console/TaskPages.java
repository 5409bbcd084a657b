package tallygate.gateway.admin.console;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tallygate.gateway.admin.api.PaymentListApi;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.api.TasksApi;
import tallygate.gateway.admin.console.view.ConfigSummary;
import tallygate.gateway.admin.console.view.JsonIndenter;
import tallygate.gateway.admin.console.view.OrderView;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.operations.TaskSearch;
import tallygate.gateway.payment.OrderLedger;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.task.AdminStore;
import tallygate.gateway.task.ProbeStore;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.signature.RawRequest;

/** A task's page, its payloads and manual actions. */
public final class TaskPages {
    private static final int SHOWN_MAX = 200_000;
    private final Views views;
    private final OperationsStore operations;
    private final AdminStore store;
    private final TasksApi tasksApi;
    private final ProbeStore probes;
    private final PaymentListApi orders;
    private final Supplier<ConfigSummary> config;
    private final RouteStatusReader routeStatus;

    public TaskPages(
            Views views,
            OperationsStore operations,
            AdminStore store,
            TasksApi tasksApi,
            ProbeStore probes,
            PaymentListApi orders,
            Supplier<ConfigSummary> config,
            RouteStatusReader routeStatus) {
        this.routeStatus = routeStatus;
        this.views = views;
        this.operations = operations;
        this.store = store;
        this.tasksApi = tasksApi;
        this.probes = probes;
        this.orders = orders;
        this.config = config;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/tasks/{id}", Permission.READ, call -> order(call, find(call))),
                AdminRoute.get("/tasks/{id}/payload", Permission.PAYLOAD, this::payload),
                AdminRoute.get("/api/v1/tasks/{id}/payload", Permission.PAYLOAD, "payloads.get", this::content)
                        .query("view", "content, raw or headers; default content")
                        .responseType(ContentView.class),
                AdminRoute.post("/tasks/{id}/change", Permission.OPERATE, this::change));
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

    private AdminResponse order(AdminRequest call, TaskRow task) {
        List<TaskRow> tasks = task.bizId().isEmpty() ? List.of(task) : operations.ofOrder(task.bizId());
        Optional<PaymentListApi.Order> money =
                Optional.of(task.bizId()).filter(id -> !id.isEmpty()).map(orders::order);
        OrderView order = new OrderView(
                TaskView.of(task),
                tasks.stream().map(TaskView::of).toList(),
                operations.timeline(tasks, task.bizId()),
                task.status() == TaskStatus.FAILED && probes.isProbing(task.id()),
                money.map(PaymentListApi.Order::ledger).orElse(OrderLedger.Account.NONE),
                call.caller().may(Permission.PAYLOAD) ? tasksApi.attempts(task.id(), call.actor()) : List.of(),
                task.status() == TaskStatus.PENDING ? routeStatus.find(task.route()) : Optional.empty(),
                tasksApi.requiresApproval());
        return views.page(call, "order", Map.of("order", order, "money", money));
    }

    /** A payload for display: masked, and truncated if very long. */
    public record ContentView(String task, String view, String text) {}

    private ContentView read(AdminRequest call) {
        String view = call.query("view").orElse("content");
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

    private AdminResponse change(AdminRequest call) {
        TaskRow task = find(call);
        String version = call.requiredField("version");
        if (!TaskView.of(task).version().equals(version)) {
            throw ProblemException.conflict("error.stale-page", task.id());
        }
        String reason = switch (call.requiredField("to")) {
            case "retry", "force" ->
                call.form("reason")
                        .filter(text -> !text.isBlank())
                        .map(OperatorAction::checkedReason)
                        .orElse("no reason given");
            default -> call.formReason();
        };
        switch (call.requiredField("to")) {
            case "retry" -> tasksApi.transition(task, TaskStatus.PENDING, call.actor(), reason);
            case "settle" -> tasksApi.transition(task, TaskStatus.COMPENSATED, call.actor(), reason);
            case "release" -> {
                if (tasksApi.release(task, call.actor(), reason) instanceof TasksApi.Released.Asked asked) {
                    return AdminResponse.seeOther("/approvals/" + asked.approval());
                }
            }
            case "force" -> {
                long approval = tasksApi.requestResend(task, call.actor(), reason);
                if (tasksApi.requiresApproval()) {
                    return AdminResponse.seeOther("/approvals/" + approval);
                }
            }
            default -> throw ProblemException.badRequest("to", "error.invalid-action");
        }
        return AdminResponse.seeOther("/tasks/" + task.id());
    }
}
