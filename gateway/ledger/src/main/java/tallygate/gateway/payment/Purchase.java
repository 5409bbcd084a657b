package tallygate.gateway.payment;

import java.time.Instant;
import java.util.OptionalLong;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Money;

/**
 * A payment of an order that is no renewal of a subscription.
 *
 * @param effect that of its first entry
 * @param task delivers that entry to the main route; 0 if none does
 * @param paid after corrections, and before refunds
 * @param leftMinor what has not gone back
 */
public record Purchase(
        String account, String id, EffectKey effect, long task, Instant time, Money paid, long leftMinor) {
    /** Marks the discrepancies about payments that no checkout has taken. */
    public static final String FOUND_BY_SAGA = "saga";

    /** The discrepancy about a further payment of an order, under the key and the amount that a statement's has. */
    public DiscrepancyFinding finding(DiscrepancyKind kind, String foundBy, String order, Sentence text) {
        return DiscrepancyFinding.of(
                        kind.code(), account, effect.toString(), foundBy, Sentence.of("finding.of-order", order, text))
                .about(task == 0 ? OptionalLong.empty() : OptionalLong.of(task), order)
                .withTheirs(OptionalLong.of(paid.minor()), paid.currency());
    }

    /** The kind of discrepancy if this payment is one too many. */
    public DiscrepancyKind kindAfter(Purchase earlier) {
        return earlier.account.equals(account) ? DiscrepancyKind.PAID_TWICE : DiscrepancyKind.PAID_ELSEWHERE;
    }

    public Purchase withLeft(long minor) {
        return new Purchase(account, id, effect, task, time, paid, minor);
    }
}
