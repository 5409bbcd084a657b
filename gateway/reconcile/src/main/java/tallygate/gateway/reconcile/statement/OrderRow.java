package tallygate.gateway.reconcile.statement;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.Optional;
import tallygate.callback.Sentence;

/**
 * A row of the shop's order list.
 *
 * @param status open, paid, closed or failed
 * @param totalMinor 0 if not stated with a currency
 */
public record OrderRow(
        String order,
        String status,
        long totalMinor,
        String currency,
        Optional<Total> totalWithoutCurrency,
        Optional<Instant> time) {
    /** A positive total in the currency of whichever payment it is compared with. */
    public record Total(BigDecimal amount, boolean isMinor) {
        public Sentence sentence() {
            int decimals = Math.max(2, amount.stripTrailingZeros().scale());
            return isMinor
                    ? Sentence.of("text.minor-units", amount.longValue())
                    : Sentence.verbatim(
                            amount.setScale(decimals, RoundingMode.UNNECESSARY).toPlainString());
        }

        public long minorIn(String currency) {
            return Math.max(1, isMinor ? amount.longValue() : Amounts.minor(amount, currency));
        }
    }
}
