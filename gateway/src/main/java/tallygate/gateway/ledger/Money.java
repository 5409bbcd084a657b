package tallygate.gateway.ledger;

import static tallygate.callback.provider.read.Amounts.isoDecimals;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An amount in minor units. Negative amounts leave the merchant.
 *
 * @param currency ISO 4217; empty if the provider named none
 */
public record Money(long minor, String currency) {
    public Money withMinor(long other) {
        return new Money(other, currency);
    }

    /** Such as {@code -25.00 EUR}. */
    public String text() {
        return (BigDecimal.valueOf(minor, isoDecimals(currency).orElse(0)).toPlainString() + " " + currency).strip();
    }

    /** One sum per currency, as text. */
    public static String sums(List<Money> amounts) {
        Map<String, Long> sums = new TreeMap<>();
        amounts.forEach(amount -> sums.merge(amount.currency, amount.minor, Long::sum));
        return sums.entrySet().stream()
                .map(sum -> new Money(sum.getValue(), sum.getKey()).text())
                .reduce((one, other) -> one + ", " + other)
                .orElse("0");
    }

    public Money absolute() {
        return withMinor(Math.abs(minor));
    }

    public Money negated() {
        return withMinor(Math.negateExact(minor));
    }
}
