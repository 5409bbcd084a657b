package tallygate.gateway.payment.query;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the providers have reported for one order in one currency, in minor units. Each sum is net of its reversals.
 *
 * @param netMinor collected less refunded and disputed
 * @param unknownAmounts effects that the sums leave out because their amount is not known yet
 * @param undelivered effects in the sums that the receiver has not accepted yet
 * @param unverified effects in the sums that version 0.1.0 stored, which misread some amounts
 */
public record OrderTotals(
        String currency,
        long collectedMinor,
        long refundedMinor,
        long disputedMinor,
        long netMinor,
        long unknownAmounts,
        long undelivered,
        long unverified) {
    /** @param unknownAmounts by currency */
    public static List<OrderTotals> of(List<LedgerRow> entries, Map<String, Long> unknownAmounts) {
        Set<String> currencies = new TreeSet<>(unknownAmounts.keySet());
        entries.forEach(entry -> currencies.add(entry.amount().currency()));
        return currencies.stream()
                .map(currency -> of(
                        currency,
                        entries.stream()
                                .filter(entry -> entry.amount().currency().equals(currency))
                                .toList(),
                        unknownAmounts.getOrDefault(currency, 0L)))
                .toList();
    }

    private static OrderTotals of(String currency, List<LedgerRow> entries, long unknownAmounts) {
        Sums sums = Sums.ZERO;
        for (LedgerRow entry : entries) {
            sums = sums.plus(entry.kind(), entry.amount().minor());
        }
        return new OrderTotals(
                currency,
                sums.collected(),
                sums.refunded(),
                sums.disputed(),
                sums.net(),
                unknownAmounts,
                entries.stream()
                        .filter(entry ->
                                entry.amount().minor() != 0 && entry.delivery().isOpen())
                        .count(),
                entries.stream().filter(LedgerRow::isUnverified).count());
    }
}
