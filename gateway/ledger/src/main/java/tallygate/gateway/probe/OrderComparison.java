package tallygate.gateway.probe;

import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.Money;

/**
 * What comparing one order with the shop has shown.
 *
 * @param amounts present if the shop has given a balance that was compared
 * @param error empty unless the probe has failed
 */
public record OrderComparison(String order, BalanceResult result, Optional<Amounts> amounts, Sentence error) {
    public record Amounts(Money ledger, long shopMinor) {
        public Money shop() {
            return ledger.withMinor(shopMinor);
        }
    }

    public static OrderComparison skipped(String order, BalanceResult why) {
        return new OrderComparison(order, why, Optional.empty(), Sentence.EMPTY);
    }

    public static OrderComparison of(String order, BalanceResult result, Money ledger, long shopMinor) {
        return new OrderComparison(order, result, Optional.of(new Amounts(ledger, shopMinor)), Sentence.EMPTY);
    }

    /** Agreeing on 0 proves nothing, since a probe that finds no order does that too. */
    boolean provesProbe() {
        return result == BalanceResult.AGREES && amounts.orElseThrow().shopMinor() != 0;
    }
}
