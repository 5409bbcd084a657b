package tallygate.gateway.admin.console;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.gateway.admin.api.LedgerApi;
import tallygate.gateway.admin.api.OrderQueriesApi;
import tallygate.gateway.admin.api.PaymentListApi;
import tallygate.gateway.admin.api.ReceivedRange;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.PaymentWording;
import tallygate.gateway.admin.console.view.SagaWording;
import tallygate.gateway.admin.console.view.TaskList;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.TaskSearch;
import tallygate.gateway.order.PaymentLine;
import tallygate.gateway.order.PaymentList;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.store.OrderSagaState;
import tallygate.gateway.task.TaskRow;

/** The console's list of payments, which is also where its search box leads. */
public final class PaymentListPages {
    public static final List<String> STATES = List.of("paid", "refunded", "charged-back", "authorised", "reversed");
    public static final List<String> DELIVERIES =
            List.of("failed", "pending", "manual", "delivered", "resolved", "none");
    public static final List<String> RANGES = List.of("24h", "7d", "30d");
    private static final List<String> FILTERS = List.of("state", "delivery", "range", "since", "until");
    public static final int ROWS = 50;

    private final Views views;
    private final PaymentListApi orders;
    private final OrderQueriesApi queries;
    private final OperationsStore operations;
    private final Predicate<String> namesATask;

    /** @param namesATask whether a text is exactly the order, event, transaction or id of some task */
    public PaymentListPages(
            Views views,
            PaymentListApi orders,
            OrderQueriesApi queries,
            OperationsStore operations,
            Predicate<String> namesATask) {
        this.operations = operations;
        this.views = views;
        this.orders = orders;
        this.queries = queries;
        this.namesATask = namesATask;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/payments", Permission.READ, this::list),
                AdminRoute.post("/payments", Permission.READ, PaymentListPages::search));
    }

    private static AdminResponse search(AdminRequest call) {
        String text = PaymentListApi.checkedText(call.form("q").orElse(""));
        return AdminResponse.seeOther("/payments?q=" + LocalUrls.encode(SearchLinks.hide(call, text)));
    }

    private static String text(AdminRequest call) {
        return PaymentListApi.checkedText(
                SearchLinks.reveal(call, call.query("q").orElse("")));
    }

    /**
     * Lists the matching payments. A first page without filters redirects if the text means something more specific: an
     * exact order to that order's page, a task's id to the deliveries, and a saga's id to the saga. A text such as
     * {@code #1001} that finds nothing is searched again without the {@code #}.
     */
    private AdminResponse list(AdminRequest call) {
        String text = text(call);
        boolean isTest = PaymentListApi.isTest(call);
        Map<String, String> given = new LinkedHashMap<>();
        FILTERS.forEach(name -> call.query(name).ifPresent(value -> given.put(name, value)));
        PaymentList.Found found = find(call, isTest);
        // If the text names a customer, their events are listed too, since some belong to no payment.
        List<TaskRow> events =
                text.isEmpty() || call.query("after").isPresent() ? List.of() : operations.ofCustomer(text);
        if (given.isEmpty() && call.query("after").isEmpty()) {
            if (found.lines().isEmpty()
                    && found.next().isEmpty()
                    && call.query("test").isEmpty()) {
                // A shop that is still trying things out has only test payments.
                found = find(call, true);
                isTest = !found.lines().isEmpty();
            }
            if (!text.isEmpty()
                    && !found.lines().isEmpty()
                    && found.lines().stream().allMatch(line -> line.order().equals(text))) {
                return AdminResponse.seeOther(PaymentWording.address(text));
            }
            if (found.lines().isEmpty() && orders.hasHistory(text)) {
                return AdminResponse.seeOther(PaymentWording.address(text));
            }
            if (!text.isEmpty() && found.lines().isEmpty() && events.isEmpty() && namesATask.test(text)) {
                return AdminResponse.seeOther("/tasks?q=" + LocalUrls.encode(text));
            }
            if (found.lines().isEmpty() && text.matches("#[^#@]+")) {
                return AdminResponse.seeOther("/payments?q=" + LocalUrls.encode(text.substring(1)));
            }
            if (found.lines().isEmpty() && text.matches("sg[0-9a-f]{32}")) {
                return AdminResponse.seeOther(SagaWording.address(new SagaId(text)));
            }
        }
        var filters = new TaskList.Filters(given)
                .with("q", SearchLinks.hide(call, text))
                .with("test", Boolean.toString(isTest));
        PageContext context = views.context(call);
        Set<String> undone = context.waiting().hasSagas() ? undoneOrders(found) : Set.of();
        return views.page(
                200,
                context,
                "paymentList",
                Map.of(
                        "text",
                        text,
                        "found",
                        found,
                        "filters",
                        filters,
                        "isFiltered",
                        !given.isEmpty(),
                        "events",
                        events.stream()
                                .filter(task -> task.effectOf().isEmpty())
                                .map(TaskView::of)
                                .toList(),
                        "undone",
                        undone,
                        "reports",
                        orders.openDiscrepancies(found),
                        "askable",
                        queries.accountsToOffer(text)));
    }

    /** The listed orders whose saga has rolled back. */
    private Set<String> undoneOrders(PaymentList.Found found) {
        return found.lines().stream()
                .map(PaymentLine::order)
                .distinct()
                .filter(order -> OrderSagaState.of(orders.sagasOf(order)) == OrderSagaState.ROLLED_BACK)
                .collect(Collectors.toSet());
    }

    private PaymentList.Found find(AdminRequest call, boolean isTest) {
        PageContext context = views.context(call);
        Optional<Instant> since = day(call, "since").map(day -> ReceivedRange.from(day, context.zone()));
        Optional<Instant> until = day(call, "until").map(day -> ReceivedRange.to(day, context.zone()));
        TaskSearch.Span span = since.isEmpty() && until.isEmpty()
                ? ReceivedRange.within(choice(call, "range", RANGES).orElse(""), context.now())
                : ReceivedRange.between(since, until);
        var filter = new PaymentList.Filter(
                choice(call, "state", STATES), choice(call, "delivery", DELIVERIES), span.from(), span.to());
        return orders.find(text(call), filter, isTest, call.get(LedgerApi.AFTER), ROWS);
    }

    private static Optional<String> day(AdminRequest call, String name) {
        if (!call.query(name)
                .map(day -> day.matches("(19|2\\d)\\d{2}-\\d{2}-\\d{2}"))
                .orElse(true)) {
            throw ProblemException.badRequest(name, "ledger.invalid-day");
        }
        return call.query(name);
    }

    private static Optional<String> choice(AdminRequest call, String name, List<String> choices) {
        if (!call.query(name).map(choices::contains).orElse(true)) {
            throw ProblemException.badRequest(name, "ledger.invalid-choice", String.join(", ", choices));
        }
        return call.query(name);
    }
}
