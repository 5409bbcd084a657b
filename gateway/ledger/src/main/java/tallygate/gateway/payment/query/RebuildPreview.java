package tallygate.gateway.payment.query;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Money;

/**
 * What rebuilding a payment would do.
 *
 * @param payment its key
 * @param before its rows of {@code ledger_entry}
 * @param due entries that its events call for; booking enters them, and delivers those not left to an operator
 * @param refusal why nothing may be done
 */
public record RebuildPreview(
        String payment, List<StoredEntry> before, List<StoredEntry> after, List<Entry> due, Optional<String> refusal) {
    public String netBefore() {
        return Money.sums(before.stream().map(StoredEntry::amount).toList(), Money::plain);
    }

    public String netAfter() {
        return Money.sums(
                Stream.concat(
                                after.stream().map(StoredEntry::amount),
                                due.stream().map(Entry::amount))
                        .toList(),
                Money::plain);
    }
}
