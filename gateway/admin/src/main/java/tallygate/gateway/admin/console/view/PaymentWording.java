package tallygate.gateway.admin.console.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tallygate.gateway.admin.api.PaymentListApi;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.order.PaymentLine;
import tallygate.gateway.order.PaymentState;
import tallygate.gateway.order.PaymentSummary;
import tallygate.gateway.payment.query.LedgerRow.Delivery;
import tallygate.gateway.saga.store.OrderSagaState;
import tallygate.gateway.task.InquiryTasks;

/** How the console words a payment or an order: "Charged back · net EUR 0.00 · delivered to games". */
public final class PaymentWording {
    private PaymentWording() {}

    public static String address(String order) {
        return "/order?orderId=" + LocalUrls.encode(order);
    }

    /** Empty for a payment with neither an order nor a task. */
    public static String address(PaymentLine line) {
        return line.order().isEmpty()
                ? line.task().map(task -> "/tasks/" + task + "/order").orElse("")
                : address(line.order());
    }

    /** The page with this delivery's actions. */
    public static String address(TaskView task) {
        return task.bizId().isEmpty() ? "/tasks/" + task.id() + "/order" : address(task.bizId());
    }

    /** What the receiver books, so that the amounts of a list add up to its books. */
    public static String amount(PageContext context, TaskView task) {
        if (task.status().equals("compensated")) {
            return context.text("payments.closed");
        }
        if (task.deltaMinor().orElse(0) == 0) {
            // Whether an event moves money is unknown until the provider has answered its inquiry.
            boolean isUnanswered = task.route().startsWith(InquiryTasks.ROUTE)
                    && !task.status().equals("success");
            return context.text(
                    task.deltaMinor().isEmpty() || isUnanswered
                            ? "payments.not-booked-yet"
                            : "payments.nothing-to-book");
        }
        return context.money(task.deltaMinor(), context.truncate(task.currency().orElse(""), 16));
    }

    public static String headline(PageContext context, PaymentListApi.Order order) {
        OrderSagaState sagas = order.sagaState();
        String sagaState = sagas == OrderSagaState.NONE ? "" : " · " + context.label("saga-state", sagas.code());
        if (order.summary().isEmpty()) {
            String unpaid = sagas == OrderSagaState.NONE ? "payments.none-for-order" : "payments.not-paid";
            return context.text(order.isComplete() ? unpaid : "payments.not-known-yet") + sagaState;
        }
        PaymentSummary summary = order.summary().get();
        List<String> parts = new ArrayList<>();
        if (order.isTest()) {
            parts.add(context.text("ledger.test"));
        }
        parts.add(context.label("payment-state", summary.state().code()));
        parts.add(context.text("payments.net", amounts(context, summary.net())));
        // Beside a rollback, "delivered" would read as if the customer had got the goods.
        Map<String, Delivery> shown = new TreeMap<>(summary.deliveries());
        shown.values().removeIf(delivery -> delivery == Delivery.DELIVERED && sagas == OrderSagaState.ROLLED_BACK);
        shown.forEach((route, delivery) -> parts.add(
                route.equals(context.onlyRoute())
                        ? context.label("route-delivery", "only-" + delivery.code())
                        : context.text("route-delivery." + delivery.code(), context.truncate(route, 64))));
        if (summary.deliveries().isEmpty() || summary.isDamaged()) {
            parts.add(withoutDeliveries(context, summary));
        }
        return String.join(" · ", parts) + sagaState;
    }

    public static String withoutDeliveries(PageContext context, PaymentSummary summary) {
        return context.text(summary.isDamaged() ? "payments.damaged" : "payments.no-route");
    }

    public static String amounts(PageContext context, List<Money> amounts) {
        return amounts.stream()
                .map(money -> context.money(money.minor(), context.truncate(money.currency(), 16)))
                .collect(Collectors.joining(", "));
    }

    /** Good only if the money has come, has stayed, is not in doubt, every route has it, and its sagas completed. */
    public static String tone(PaymentListApi.Order order) {
        if (order.summary().isEmpty()) {
            return order.isComplete() ? "" : "wait";
        }
        PaymentSummary summary = order.summary().get();
        boolean hasDiscrepancies = !order.discrepancies().isEmpty();
        boolean isUnfulfilled = switch (order.sagaState()) {
            case ROLLED_BACK -> summary.net().stream().anyMatch(net -> net.minor() > 0);
            case HELD, RUNNING, AWAITING_PAYMENT -> true;
            case COMPLETED, NONE -> false;
        };
        if (summary.deliveries().containsValue(Delivery.FAILED)
                || (isUnfulfilled && hasDiscrepancies && order.sagaState() == OrderSagaState.ROLLED_BACK)
                || sign(summary.state()).equals("failed")) {
            return "fault";
        }
        if (!order.isComplete()
                || hasDiscrepancies
                || isUnfulfilled
                || summary.deliveries().values().stream().anyMatch(Delivery::isOpen)) {
            return "wait";
        }
        return summary.state() == PaymentState.PAID
                        && summary.deliveries().values().stream().anyMatch(delivery -> delivery != Delivery.IGNORED)
                        && !order.isTest()
                ? "good"
                : "";
    }

    public static String sign(PaymentState state) {
        return switch (state) {
            case PAID -> "success";
            case AUTHORISED -> "pending";
            case CHARGED_BACK, PARTLY_CHARGED_BACK -> "failed";
            case REFUNDED, PARTLY_REFUNDED, REVERSED -> "compensated";
        };
    }

    public static String sign(Delivery delivery) {
        return switch (delivery) {
            case DELIVERED -> "success";
            case FAILED -> "failed";
            case PENDING -> "pending";
            case HELD -> "waits";
            case MANUAL, RESOLVED, IGNORED, EXPIRED, NONE -> "compensated";
        };
    }

    public static String orderName(PageContext context, String order) {
        return order.isEmpty()
                ? context.text("payments.no-order")
                : context.text("order.order-named", context.shortened(order));
    }
}
