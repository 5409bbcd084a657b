package tallygate.gateway.admin.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Page;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ingest.RejectedPayments;
import tallygate.gateway.operations.TimedScans;
import tallygate.gateway.order.OrderLedger;
import tallygate.gateway.order.PaymentLine;
import tallygate.gateway.order.PaymentList;
import tallygate.gateway.order.PaymentSummary;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.reconcile.recovery.OrderQueryService;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore;
import tallygate.gateway.saga.store.OrderSagaState;
import tallygate.gateway.saga.store.SagaAdminStore;
import tallygate.gateway.task.TaskId;

/**
 * Lists and searches payments, and gathers all that is known of one order: its ledger entries, deliveries, sagas,
 * discrepancies and the queries to providers about it. Serves the API and the console's pages.
 */
public final class PaymentListApi {
    private static final Parameter<String> TEXT = Parameter.text(
            "q",
            "part of an order number in any case, an amount such as 24.90, the provider's payment"
                    + " or customer id, or a whole e-mail address. A customer is found only while the"
                    + " payload is kept, and not for payments from before version 0.4.0. Send an address to"
                    + " POST /api/v1/payments/search, so that no proxy logs it");
    private static final Parameter<Boolean> TEST =
            Parameter.flag("test", "true for test payments instead of live ones");
    static final Parameter<String> ORDER =
            Parameter.text("orderId", "the merchant's order number").as(Parameter.Use.REQUIRED);

    private static final Parameter<String> OF_ORDER = Parameter.text("orderId", "one order number, exactly");

    private static final int TEXT_MAX = 300;
    private static final int RELATED_MAX = 50;

    public record Search(Optional<String> q) {}

    public record NetAmount(String currency, long netMinor) {}

    public record RouteDelivery(String route, String delivery) {}

    public record ListedPayment(
            Instant occurredAt,
            String account,
            String provider,
            String paymentId,
            String orderId,
            String state,
            List<NetAmount> net,
            List<RouteDelivery> deliveries,
            int openDiscrepancies) {
        static ListedPayment of(PaymentLine line, int openDiscrepancies) {
            PaymentSummary summary = line.summary();
            return new ListedPayment(
                    line.time(),
                    line.account(),
                    line.provider(),
                    line.paymentId(),
                    line.order(),
                    summary.state().code(),
                    netOf(summary),
                    deliveriesOf(summary),
                    openDiscrepancies);
        }
    }

    public record OrderSummary(
            String orderId,
            String state,
            List<NetAmount> net,
            List<RouteDelivery> deliveries,
            boolean test,
            boolean complete,
            List<LedgerApi.LedgerEntry> entries,
            String sagaState,
            List<SagasApi.View> sagas,
            List<DiscrepanciesApi.DiscrepancyView> discrepancies,
            List<OrderQueryHistory> queries) {}

    /**
     * @param summary empty if the order has no entry
     * @param sagas newest first
     * @param discrepancies the unresolved ones
     * @param queries what each provider account has answered when it was asked about the order
     */
    public record Order(
            String id,
            OrderLedger.Account ledger,
            Optional<PaymentSummary> summary,
            List<SagaAdminStore.Row> sagas,
            List<DiscrepancyRow> discrepancies,
            List<OrderQuestionStore.View> queries) {
        public static final Order NONE =
                new Order("", OrderLedger.Account.NONE, Optional.empty(), List.of(), List.of(), List.of());

        public OrderSagaState sagaState() {
            return OrderSagaState.of(sagas);
        }

        /** False while an amount is not known, a payment is damaged, or the tasks of an earlier version may be missing. */
        public boolean isComplete() {
            return ledger.isComplete()
                    && summary.filter(PaymentSummary::isDamaged).isEmpty()
                    && ledger.totals().stream().allMatch(total -> total.unknownAmounts() == 0);
        }

        public boolean isTest() {
            return !ledger.entries().isEmpty() && ledger.entries().getFirst().isTest();
        }
    }

    private final PaymentList payments;
    private final TimedScans scans;
    private final OrderLedger orders;
    private final SagaAdminStore sagas;
    private final DiscrepancyStore discrepancies;
    private final OrderQueryService queries;
    private final RejectedPayments rejected;

    public PaymentListApi(
            PaymentList payments,
            OrderLedger orders,
            SagaAdminStore sagas,
            DiscrepancyStore discrepancies,
            OrderQueryService queries,
            RejectedPayments rejected,
            TimedScans scans) {
        this.scans = scans;
        this.rejected = rejected;
        this.payments = payments;
        this.orders = orders;
        this.sagas = sagas;
        this.discrepancies = discrepancies;
        this.queries = queries;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                                "/api/v1/payments",
                                Permission.READ,
                                "payments.list",
                                call -> list(call, call.get(TEXT).orElse("")))
                        .query(TEXT, TEST)
                        .pages(ListedPayment.class, LedgerApi.AFTER)
                        .query(OF_ORDER),
                AdminRoute.post(
                                "/api/v1/payments/search",
                                Permission.READ,
                                "payments.search",
                                call -> list(call, call.body(Search.class).q().orElse("")))
                        .body(Search.class)
                        .query(TEST)
                        .pages(ListedPayment.class, LedgerApi.AFTER),
                AdminRoute.get("/api/v1/order", Permission.READ, "orders.summary", this::summary)
                        .forShop()
                        .query(ORDER, StatementsApi.LANG)
                        .responseType(OrderSummary.class));
    }

    public static String checkedText(String typed) {
        String text = typed.strip();
        if (text.length() > TEXT_MAX) {
            throw ProblemException.badRequest("q", "payments.text-too-long", TEXT_MAX);
        }
        return text;
    }

    public static boolean isTest(AdminRequest call) {
        return call.is(TEST);
    }

    public Order order(AdminRequest call) {
        return order(call.require(ORDER));
    }

    public Order order(String id) {
        OrderLedger.Account account = orders.of(id);
        return new Order(
                id,
                account,
                payments.summary(id, account.entries()),
                sagasOf(id),
                id.isEmpty()
                        ? List.of()
                        : discrepancies.list(
                                DiscrepancyQuery.unsettled(RELATED_MAX).ofOrder(id)),
                queries.history(id));
    }

    /** Whether a saga, a query, a discrepancy or a rejected webhook names the order, which then has a page even without a payment. */
    public boolean hasHistory(String order) {
        return !order.isEmpty()
                && !(sagasOf(order).isEmpty()
                        && queries.history(order).isEmpty()
                        && rejectedOf(order).isEmpty()
                        && answeredOf(order).isEmpty()
                        && discrepancies.openOfOrders(List.of(order)).applyAsInt(order) == 0);
    }

    /** The task's unresolved discrepancies. A held event can have one before it has its order. */
    public List<DiscrepancyRow> discrepanciesOf(TaskId task) {
        return discrepancies.list(DiscrepancyQuery.unsettled(RELATED_MAX).ofTask(task.value()));
    }

    /** Newest first. */
    public List<SagaAdminStore.Row> sagasOf(String order) {
        return order.isEmpty() ? List.of() : sagas.list(Optional.empty(), Optional.of(order), 0, RELATED_MAX);
    }

    private AdminResponse list(AdminRequest call, String typed) {
        String text = checkedText(typed);
        Optional<String> order = call.get(OF_ORDER);
        PaymentList.Found found = find(
                text.isEmpty() ? order.orElse("") : text,
                PaymentList.Filter.ANY,
                isTest(call),
                call.get(LedgerApi.AFTER),
                call.limit());
        ToIntFunction<String> open = openDiscrepancies(found);
        return AdminResponse.ok(new Page<>(
                found.lines().stream()
                        .filter(line -> order.map(line.order()::equals).orElse(true))
                        .map(line -> ListedPayment.of(line, open.applyAsInt(line.order())))
                        .toList(),
                found.next().map(LedgerStore.Cursor::text)));
    }

    /** @param text empty for all payments that the filter selects */
    public PaymentList.Found find(
            String text, PaymentList.Filter filter, boolean isTest, Optional<LedgerStore.Cursor> after, int limit) {
        return scans.payments(after, limit, (cursor, size) -> {
            if (text.isEmpty() && !filter.equals(PaymentList.Filter.ANY)) {
                return payments.list(filter, isTest, cursor, size);
            }
            PaymentList.Found found = payments.search(text, isTest, cursor, size);
            return new PaymentList.Found(
                    found.lines().stream().filter(filter::selects).toList(), found.next());
        });
    }

    /** The order's discrepancies that an operator has resolved, without those that closed by themselves. */
    public List<DiscrepancyRow> answeredOf(String order) {
        var resolved = new DiscrepancyQuery(
                Set.of(DiscrepancyStatus.RESOLVED), Optional.empty(), Optional.empty(), Long.MAX_VALUE, RELATED_MAX);
        return order.isEmpty()
                ? List.of()
                : discrepancies.list(resolved.ofOrder(order)).stream()
                        .filter(DiscrepancyRow::isAccepted)
                        .toList();
    }

    /** The order's payments and refunds whose webhook failed verification, and that were not stored since. */
    public List<RejectedPayments.Missing> rejectedOf(String order) {
        return rejected.missingOf(order);
    }

    /** The number of unresolved discrepancies of each order on the page. */
    public ToIntFunction<String> openDiscrepancies(PaymentList.Found found) {
        return discrepancies.openOfOrders(
                found.lines().stream().map(PaymentLine::order).toList());
    }

    private AdminResponse summary(AdminRequest call) {
        Order order = order(call);
        return AdminResponse.ok(new OrderSummary(
                order.id(),
                order.summary().map(summary -> summary.state().code()).orElse("none"),
                order.summary().map(PaymentListApi::netOf).orElse(List.of()),
                order.summary().map(PaymentListApi::deliveriesOf).orElse(List.of()),
                order.isTest(),
                order.isComplete(),
                order.ledger().entries().stream().map(LedgerApi.LedgerEntry::of).toList(),
                order.sagaState().code(),
                order.sagas().stream().map(SagasApi.View::of).toList(),
                order.discrepancies().stream()
                        .map(row -> DiscrepanciesApi.DiscrepancyView.of(row, StatementsApi.language(call)))
                        .toList(),
                order.queries().stream()
                        .map(view -> OrderQueryHistory.of(view, StatementsApi.language(call)))
                        .toList()));
    }

    private static List<NetAmount> netOf(PaymentSummary summary) {
        return summary.net().stream()
                .map(money -> new NetAmount(money.currency(), money.minor()))
                .toList();
    }

    private static List<RouteDelivery> deliveriesOf(PaymentSummary summary) {
        return summary.deliveries().entrySet().stream()
                .map(route -> new RouteDelivery(route.getKey(), route.getValue().code()))
                .toList();
    }
}
