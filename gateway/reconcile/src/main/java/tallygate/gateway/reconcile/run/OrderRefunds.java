package tallygate.gateway.reconcile.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.RelatedMovements;

/**
 * Sums the refunds of orders that have had too much money, so that {@link OrderMatcher} does not report a double
 * payment or surplus that has been paid back. A refund counts once the ledger or a statement has it, on whichever day
 * it was made. For each payment, the larger of those two sums applies.
 *
 * @param booked by payment id, what the ledger has on that payment
 * @param refundedElsewhere the orders that were paid through other accounts, which have refunded everything
 */
record OrderRefunds(Map<String, List<LocalPayment>> booked, Set<String> refundedElsewhere) {

    long refundedMinor(List<RelatedMovements.Paid> payments) {
        Map<String, Long> byPayment = new HashMap<>();
        payments.forEach(paid -> byPayment.put(paid.payment(), Math.max(paid.refundedMinor(), bookedMinor(paid))));
        return byPayment.values().stream().mapToLong(Long::longValue).sum();
    }

    long remainingMinor(List<RelatedMovements.Paid> payments) {
        return payments.stream().mapToLong(RelatedMovements.Paid::minor).sum() - refundedMinor(payments);
    }

    /** Whether one of the payments, with all its captures, was refunded in full. */
    boolean isRefunded(String payment, List<RelatedMovements.Paid> payments) {
        List<RelatedMovements.Paid> captures =
                payments.stream().filter(paid -> paid.payment().equals(payment)).toList();
        return refundedMinor(captures) > 0 && remainingMinor(captures) <= 0;
    }

    /** If payments share a record in the ledger, only the statement says which of them was refunded. */
    private long bookedMinor(RelatedMovements.Paid paid) {
        List<LocalPayment> tasks = booked.getOrDefault(paid.payment(), List.of());
        return tasks.stream()
                                .filter(task -> task.collects() && task.mustBeListed())
                                .count()
                        > 1
                ? 0
                : new PaymentLinks.Link(Optional.empty(), tasks).bookedRefundsIn(paid.currency());
    }
}
