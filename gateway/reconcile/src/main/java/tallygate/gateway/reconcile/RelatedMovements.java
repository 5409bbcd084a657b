package tallygate.gateway.reconcile;

import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * What the account's other statement rows, of any day, say about one row. Matching uses this to find contradictions,
 * double payments and excess refunds. Amounts are minor units.
 *
 * @param otherAmount the amount of another row for the same movement, which contradicts this row; usually empty
 * @param firstPayment the id of the order's first payment that was not reversed, of the same billing period for a
 *     subscription; may be empty
 * @param paidMinor the amount of a refund's payment
 * @param refundedMinor all refunds of the row's payment, including this row
 */
public record RelatedMovements(
        OptionalLong otherAmount, String firstPayment, OptionalLong paidMinor, long refundedMinor, Parts parts) {
    /**
     * Other movements of the same payment or order.
     *
     * @param notCapturedMinor the part of this row's authorised amount that was released instead of captured
     * @param capturedMinor the sum of its partial captures, or 0
     * @param orderPayments the order's payments in this currency that were not reversed
     * @param earlierPayments those before this one, oldest first, in any currency; for a subscription, of its period
     * @param isUndone another row reverses this one
     */
    public record Parts(
            long notCapturedMinor,
            long capturedMinor,
            List<Paid> orderPayments,
            List<Paid> earlierPayments,
            boolean isUndone) {
        public long orderMinor() {
            return orderMinor(_ -> true);
        }

        public long orderMinor(Predicate<Instant> when) {
            return orderPayments.stream()
                    .filter(paid -> when.test(paid.time()))
                    .mapToLong(Paid::minor)
                    .sum();
        }
    }

    /**
     * @param payment its id, which partial captures share
     * @param refundedMinor the listed refunds of that whole payment
     */
    public record Paid(String payment, Instant time, long minor, String currency, long refundedMinor) {}
}
