package tallygate.gateway.admin.console;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.Delivery;
import tallygate.callback.handler.BodyExpression;
import tallygate.callback.handler.DeliveryPreview;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpTarget;
import tallygate.config.GatewayConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.RouteConfig;
import tallygate.gateway.admin.console.view.ConfigSummary;
import tallygate.gateway.admin.console.view.SentRequest;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.selection.SelectionPreview;
import tallygate.gateway.selection.StoredPayments;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;

/**
 * Previews what a task sends to its receiver, and whether the route's condition {@code select} chooses its payment.
 * Both are rebuilt from the stored event and the route's current settings, so they may differ from what was sent. A
 * caller can try another JMESPath expression without changing the route. Nothing is sent, and each view is audited.
 */
public final class RequestPages {
    private static final Parameter<String> BODY =
            Parameter.text("body", "a JMESPath expression to try instead of the route's");
    private static final Parameter<String> SELECT =
            Parameter.text("select", "a JMESPath expression to try instead of the route's");

    private static final int EXPRESSION_MAX = 4_000;

    /** A card number that was a JSON number. */
    private static final Pattern MASKED_NUMBER = Pattern.compile("(?<=\":)\\s*(\\d{6}•+\\d{4})");

    private final Views views;
    private final AdminStore tasks;
    private final OperationsStore operations;
    private final BiFunction<TaskRow, TaskContent, Delivery> deliveries;
    private final StoredPayments payments;
    private final Supplier<GatewayConfig> config;
    private final Supplier<ConfigSummary> summary;

    public RequestPages(
            Views views,
            AdminStore tasks,
            OperationsStore operations,
            BiFunction<TaskRow, TaskContent, Delivery> deliveries,
            StoredPayments payments,
            Supplier<GatewayConfig> config,
            Supplier<ConfigSummary> summary) {
        this.views = views;
        this.tasks = tasks;
        this.operations = operations;
        this.deliveries = deliveries;
        this.payments = payments;
        this.config = config;
        this.summary = summary;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                        "/tasks/{id}/request",
                        Permission.PAYLOAD,
                        call -> views.page(call, "request", Map.of("request", read(call)))),
                AdminRoute.get(
                                "/api/v1/tasks/{id}/request",
                                Permission.PAYLOAD,
                                "payloads.request",
                                call -> AdminResponse.ok(read(call)))
                        .query(BODY)
                        .responseType(SentRequest.class),
                AdminRoute.get(
                                "/api/v1/tasks/{id}/selection",
                                Permission.PAYLOAD,
                                "payloads.selection",
                                call -> AdminResponse.ok(selection(call)))
                        .query(SELECT)
                        .responseType(SelectionPreview.class));
    }

    private SelectionPreview selection(AdminRequest call) {
        TaskRow task = task(call);
        String select = trial(call, SELECT)
                .or(() -> Optional.ofNullable(config.get().routes().get(task.route()))
                        .flatMap(RouteConfig::select))
                .orElseThrow(() -> ProblemException.badRequest("select", "error.no-select", task.route()));
        readAudited(call, task, "selection");
        try {
            return SelectionPreview.of(payments, task, select, RequestPages::masked);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("select", "error.untestable", String.valueOf(e.getMessage()));
        }
    }

    private TaskRow task(AdminRequest call) {
        return tasks.find(new TaskId(call.id("id")))
                .orElseThrow(() -> ProblemException.notFound("error.no-task", call.path("id")));
    }

    private TaskContent readAudited(AdminRequest call, TaskRow task, String purpose) {
        return operations
                .readPayload(task.id(), call.actor(), purpose)
                .orElseThrow(() -> ProblemException.notFound("error.no-payload"));
    }

    private static Optional<String> trial(AdminRequest call, Parameter<String> parameter) {
        Optional<String> trial = call.get(parameter).filter(text -> !text.isBlank());
        if (trial.filter(text -> text.length() > EXPRESSION_MAX).isPresent()) {
            throw ProblemException.badRequest(
                    parameter.name(),
                    "error.length",
                    EXPRESSION_MAX,
                    trial.get().length());
        }
        return trial;
    }

    /**
     * Masks the payload before an expression sees it. The expression could otherwise move a personal detail into a
     * field that is not masked, or test for its value.
     */
    private static TaskContent masked(TaskContent content) {
        return new TaskContent(content.request(), masked(content.content()).getBytes(StandardCharsets.UTF_8));
    }

    private SentRequest read(AdminRequest call) {
        TaskRow task = task(call);
        Delivery delivery = deliveries.apply(task, masked(readAudited(call, task, "request")));
        Optional<HttpHandlerConfig> http = Optional.ofNullable(
                        config.get().routes().get(task.route()))
                .map(RouteConfig::handler)
                .filter(HttpHandlerConfig.class::isInstance)
                .map(HttpHandlerConfig.class::cast);
        Optional<String> trial = trial(call, BODY);
        try {
            return trial.isEmpty()
                            && http.filter(handler -> handler.format() == HttpHandlerConfig.Format.ORIGINAL)
                                    .isPresent()
                    ? original(delivery, http.get())
                    : envelope(delivery, http, trial.or(() -> http.flatMap(HttpHandlerConfig::body)));
        } catch (IllegalArgumentException e) {
            throw ProblemException.conflict("error.no-request", String.valueOf(e.getMessage()));
        }
    }

    private static SentRequest envelope(
            Delivery delivery, Optional<HttpHandlerConfig> http, Optional<String> expression) {
        String task = Long.toString(delivery.taskId());
        String body = new String(
                DeliveryPreview.body(delivery, expression.map(BodyExpression::compile)), StandardCharsets.UTF_8);
        if (http.isEmpty()) {
            return new SentRequest(task, "", "", List.of(), body, "");
        }
        Stream<String> headers =
                Stream.of("Content-Type: application/json", "Idempotency-Key: " + delivery.idempotencyKey());
        return SentRequest.of(
                task,
                "POST",
                HttpTarget.of(http.get().url()).shown(),
                withConfigured(headers, http.get()),
                body,
                !http.get().secrets().isEmpty());
    }

    private SentRequest original(Delivery delivery, HttpHandlerConfig http) {
        HttpCall call = DeliveryPreview.original(delivery, http.url());
        Set<String> secretHeaders = summary.get().secretHeaders();
        Stream<String> headers = call.headers().stream()
                .map(header -> Masking.text(
                        header.name() + ": " + Masking.header(header.name(), header.value(), secretHeaders)));
        String query = delivery.request().query().isEmpty()
                ? ""
                : "?" + Masking.text(delivery.request().query());
        return SentRequest.of(
                Long.toString(delivery.taskId()),
                call.method(),
                call.target().shown() + query,
                withConfigured(headers, http),
                masked(call.body()),
                false);
    }

    private static List<String> withConfigured(Stream<String> headers, HttpHandlerConfig http) {
        return Stream.concat(headers, http.client().headers().keySet().stream().map(name -> name + ": •••"))
                .toList();
    }

    private static String masked(byte[] content) {
        return MASKED_NUMBER
                .matcher(Masking.text(new String(content, StandardCharsets.UTF_8)))
                .replaceAll("\"$1\"");
    }
}
