package tallygate.gateway.admin.console.view;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.admin.api.PaymentListApi;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.ingest.RejectedPayments;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.query.LoggedCorrection;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/**
 * What an order's page shows.
 *
 * @param order its id is empty on the page of a delivery that has no order
 * @param rejected its payments and refunds whose webhook failed verification
 * @param answered the discrepancies that an operator has resolved, about money that the ledger lacks
 * @param isCorrected the reader has just made a correction, which booking enters a moment later
 * @param askable the provider accounts that can be queried about it; empty once it has a payment and no discrepancy
 */
public record OrderView(
        PaymentListApi.Order order,
        List<DeliveryView> events,
        List<LoggedCorrection> corrections,
        List<RejectedPayments.Missing> rejected,
        List<DiscrepancyRow> answered,
        boolean isCorrected,
        List<String> askable) {

    public List<DeliveryView> events(boolean areSent) {
        return events.stream()
                .filter(event -> event.row().isDelivery() == areSent)
                .toList();
    }

    public static String headline(PageContext context, LoggedCorrection correction) {
        return switch (correction.kind()) {
            case MOVED -> context.text("order.correction.moved", context.truncate(correction.order(), 120));
            case VOIDED -> context.text("order.correction.voided");
            case REJECTED -> context.text("order.correction.rejected");
            case RESTORED -> context.text("order.correction.restored");
            case BOOKED_BY_HAND -> context.text("order.correction.booked");
            case FOLLOWED -> context.text("order.correction.followed");
            case MISSING -> context.text("order.correction.missing");
        };
    }

    /** Who has made the correction, who has approved it, and why. */
    public static String author(PageContext context, LoggedCorrection.Author author) {
        String reason = context.truncate(context.text(author.reason()), 600);
        return author.approver().isEmpty()
                ? context.text("order.corrected-by", author.name(), reason)
                : context.text("order.corrected-with", author.name(), reason, author.approver());
    }

    public static String detail(PageContext context, DiscrepancyRow discrepancy) {
        return context.text(discrepancy.finding().sentence());
    }

    /**
     * The payments that the page offers to move to another order: by payment id, the task that the request must name.
     * Voided events, and payments that have been moved away already, are left out.
     */
    public Map<String, TaskId> movable() {
        Map<String, TaskId> tasks = new LinkedHashMap<>();
        for (DeliveryView event : events.reversed()) {
            TaskRow task = event.row();
            if (event.isOn(order.id())
                    && !event.isVoided()
                    && (!task.payment().ids().isEmpty() || !task.effectKey().isEmpty())) {
                tasks.putIfAbsent(task.payment().paymentId(), task.id());
            }
        }
        // A payment's events may name it by different ids, and only one of those is on its entries.
        Set<String> entered =
                order.ledger().entries().stream().map(LedgerRow::paymentId).collect(Collectors.toSet());
        if (tasks.keySet().stream().anyMatch(entered::contains)) {
            tasks.keySet().retainAll(entered);
        }
        if (order.ledger().entries().stream()
                                .mapToLong(entry -> entry.amount().minor())
                                .sum()
                        == 0
                && events.stream().anyMatch(DeliveryView::isVoided)
                && events.stream()
                        .noneMatch(event -> event.correction(order.id()).equals(Optional.of("void")))) {
            tasks.clear(); // only the void's own reversal is left, and a move would take effect with the undo
        }
        return tasks;
    }

    /** The open discrepancies about this delivery. */
    public List<DiscrepancyRow> discrepanciesOf(DeliveryView delivery) {
        return order.discrepancies().stream()
                .filter(open -> open.finding()
                        .task()
                        .equals(OptionalLong.of(delivery.row().id().value())))
                .toList();
    }
}
