package tallygate.gateway.reconcile.run;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.RelatedMovements;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.store.OrderStore;
import tallygate.gateway.task.TaskId;

/**
 * Asks whether a statement's payment fits its order, after {@link RowMatcher} has compared it with our booking. Each
 * method returns the problem, or nothing if all is well.
 *
 * <p>Say that the shop has reported order A with a total of 50.00. Payments of 30.00 and 20.00 fit it. A second payment
 * of 50.00 is {@code paid-twice}, or {@code paid-elsewhere} if the first came through another account. One after the
 * order was closed is {@code paid-after-close}. A surplus that has been refunded is no problem any more.
 *
 * <p>In all methods, {@code known} is what the run has read about the row's order, and {@code local} is the task that
 * has booked the row's payment, if any has.
 */
final class OrderMatcher {
    /** The results and discrepancies that an order's other payments, or the shop's report of it, can cause. */
    static final Set<String> RESULTS = Set.of(
            DiscrepancyKind.PAID_TWICE.code(),
            DiscrepancyKind.PAID_ELSEWHERE.code(),
            DiscrepancyKind.PAID_AFTER_CLOSE.code(),
            DiscrepancyKind.ORDER_FAILED.code(),
            DiscrepancyKind.ORDER_UNPAID.code(),
            DiscrepancyKind.EFFECT_MISSING.code(),
            DiscrepancyKind.AMOUNT_SHORT.code(),
            DiscrepancyKind.AMOUNT_OVER.code(),
            MatchResult.SPLIT_INCOMPLETE);

    private OrderMatcher() {}

    /**
     * Detects a second payment of an order, unless the order total covers both. Partial captures count as one payment.
     */
    static Optional<MatchResult> duplicatePayment(StatementRow row, RowMatcher.Context known) {
        String first = known.related().firstPayment();
        if (first.isEmpty()
                || first.equals(row.ids().payment())
                || known.related().parts().isUndone()) {
            return Optional.empty();
        }
        boolean isWanted = totalMinor(row, known)
                .filter(total -> known.related().parts().orderMinor() <= total)
                .isPresent();
        if (isWanted) {
            return Optional.empty();
        }
        List<RelatedMovements.Paid> earlier = known.related().parts().earlierPayments();
        // The earlier payment that the shop has kept; none if all were refunded.
        Optional<String> kept = earlier.isEmpty()
                ? Optional.of(first)
                : earlier.stream()
                        .map(RelatedMovements.Paid::payment)
                        .filter(payment -> !known.refunds().isRefunded(payment, earlier))
                        .findFirst();
        return unlessRefunded(
                new MatchResult.PaidTwice(kept.orElse(first)),
                kept.isEmpty() || isRefunded(row, known) || isExcessRefunded(row, known),
                known);
    }

    /** An accepted row keeps its result, so that a later refund does not change a closed month. */
    private static Optional<MatchResult> unlessRefunded(
            MatchResult problem, boolean isRefunded, RowMatcher.Context known) {
        return isRefunded && !known.isAccepted().test(problem) ? Optional.empty() : Optional.of(problem);
    }

    private static boolean isRefunded(StatementRow row, RowMatcher.Context known) {
        return known.refunds()
                .isRefunded(row.ids().payment(), known.related().parts().orderPayments());
    }

    /** Whether refunds have left no more than the order's total or, if that is unknown, its smallest payment. */
    private static boolean isExcessRefunded(StatementRow row, RowMatcher.Context known) {
        RelatedMovements.Parts parts = known.related().parts();
        List<RelatedMovements.Paid> payments = parts.orderPayments();
        long wanted = totalMinor(row, known)
                .orElseGet(() -> payments.stream()
                        .mapToLong(RelatedMovements.Paid::minor)
                        .min()
                        .orElse(0));
        return orderRefundsMinor(known) > 0
                && known.refunds().remainingMinor(payments) <= wanted
                && parts.earlierPayments().stream()
                        .allMatch(paid -> paid.currency().equals(row.currency()));
    }

    /** The refunds of all the order's payments in the row's currency. */
    static long orderRefundsMinor(RowMatcher.Context known) {
        return known.refunds().refundedMinor(known.related().parts().orderPayments());
    }

    /** Checks for an earlier payment through another account, the order's state, and whether it is paid in full. */
    static Optional<MatchResult> checkOrder(
            StatementRow row, RowMatcher.Context known, Optional<TaskId> local, Instant now) {
        if (row.details().isRecurring()) {
            return Optional.empty();
        }
        Optional<MatchResult> earlier = paidElsewhere(row, known, local);
        if (earlier.isPresent()) {
            return earlier;
        }
        ShopOrder order = known.orders().get(row.ids().order());
        if (order == null || !order.covers(row.occurredAt())) {
            return Optional.empty();
        }
        if (order.state() != ShopOrder.State.PAID && local.isPresent() && isPaidBack(row, known)) {
            return Optional.empty();
        }
        return switch (order.state()) {
            case CLOSED -> order.refusal(row.occurredAt()).map(_ -> new MatchResult.PaidAfterClose(local));
            case FAILED -> Optional.of(new MatchResult.OrderFailed(local));
            case OPEN ->
                isCompletedLater(row, known, order)
                        ? Optional.empty()
                        : checkTotal(row, known, order, local, now).or(() -> local.map(MatchResult.EffectMissing::new));
            case PAID ->
                isCompletedLater(row, known, order) ? Optional.empty() : checkTotal(row, known, order, local, now);
        };
    }

    /** A payment through another account came first, and the order's total does not need both. */
    private static Optional<MatchResult> paidElsewhere(
            StatementRow row, RowMatcher.Context known, Optional<TaskId> local) {
        ShopOrder order = known.orders().get(row.ids().order());
        long elsewhereMinor = elsewhereMinor(row, known);
        if (order != null
                && elsewhereMinor > 0
                && order.wants(known.related().parts().orderMinor() + elsewhereMinor, row.currency())) {
            return Optional.empty();
        }
        return elsewhere(row, known)
                .filter(other -> other.isBefore(local))
                .flatMap(other -> unlessRefunded(
                        new MatchResult.PaidElsewhere(local, other.source(), other.transaction()),
                        local.isPresent()
                                && (isRefunded(row, known)
                                        || known.refunds()
                                                .refundedElsewhere()
                                                .contains(row.ids().order())),
                        known));
    }

    /** Another account may have recovered this very payment. */
    private static Optional<OrderStore.Elsewhere> elsewhere(StatementRow row, RowMatcher.Context known) {
        return Optional.ofNullable(known.elsewhere().get(row.ids().order()))
                .filter(other -> !other.transaction().equals(row.ids().transaction()));
    }

    /** What other accounts have collected for the order, in the row's currency. */
    private static long elsewhereMinor(StatementRow row, RowMatcher.Context known) {
        return elsewhere(row, known)
                .map(other -> other.collected().getOrDefault(row.currency(), 0L))
                .orElse(0L);
    }

    private static boolean isPaidBack(StatementRow row, RowMatcher.Context known) {
        return known.related().parts().isUndone() || remainingMinor(row, known) <= 0;
    }

    /** By the ledger or by the statements. A refund that only one of them has is a discrepancy of its own. */
    static long refundedMinor(StatementRow row, RowMatcher.Context known) {
        return Math.max(known.related().refundedMinor(), known.link().bookedRefundsIn(row.currency()));
    }

    /** What is left of the row's payment after its refunds. */
    static long remainingMinor(StatementRow row, RowMatcher.Context known) {
        RelatedMovements.Parts parts = known.related().parts();
        return Math.max(parts.capturedMinor(), row.grossMinor() - parts.notCapturedMinor()) - refundedMinor(row, known);
    }

    /** Whether the rest of the total was paid after the last day of the order's list. */
    private static boolean isCompletedLater(StatementRow row, RowMatcher.Context known, ShopOrder order) {
        RelatedMovements.Parts parts = known.related().parts();
        return due(row, known)
                .map(ShopOrder.Due::amountMinor)
                .filter(total -> parts.orderMinor(order::covers) < total && total <= parts.orderMinor())
                .isPresent();
    }

    /** Compares the sum of the order's payments with its total. */
    private static Optional<MatchResult> checkTotal(
            StatementRow row, RowMatcher.Context known, ShopOrder order, Optional<TaskId> local, Instant now) {
        Optional<ShopOrder.Due> due = due(row, known);
        if (due.isEmpty()) {
            return Optional.empty();
        }
        long wanted = due.get().amountMinor();
        long own = known.related().parts().orderMinor(order::covers);
        // An excess at another account is reported there.
        long paid = Math.max(own, Math.min(wanted, own + elsewhereMinor(row, known)));
        if (paid == wanted) {
            return Optional.empty();
        }
        if (paid < wanted && !due.get().isOver(now)) {
            // Nothing more will come for an order that the shop calls paid, and OrderCheck reports what it lacks.
            boolean awaitsRest =
                    order.state() == ShopOrder.State.OPEN || due.get().until().isPresent();
            return local.filter(_ -> awaitsRest).map(_ -> new MatchResult.SplitIncomplete(local, wanted, paid));
        }
        if (paid < wanted) {
            return local.map(task -> new MatchResult.AmountShort(task, wanted));
        }
        return local.flatMap(task -> unlessRefunded(
                new MatchResult.AmountOver(task, wanted, OptionalLong.of(paid)),
                paid - orderRefundsMinor(known) <= wanted,
                known));
    }

    /** The total that the shop has reported, or else the amount that the order's sagas have awaited. */
    private static Optional<Long> totalMinor(StatementRow row, RowMatcher.Context known) {
        return due(row, known)
                .map(ShopOrder.Due::amountMinor)
                .or(() -> Optional.ofNullable(known.sagaTotals().get(row.currency())));
    }

    /** The order total, if it is in the row's currency. */
    private static Optional<ShopOrder.Due> due(StatementRow row, RowMatcher.Context known) {
        return Optional.ofNullable(known.orders().get(row.ids().order())).flatMap(order -> order.dueIn(row.currency()));
    }
}
