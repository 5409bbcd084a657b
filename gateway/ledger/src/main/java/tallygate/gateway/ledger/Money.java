package tallygate.gateway.ledger;

import static tallygate.callback.provider.read.Amounts.isoDecimals;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import tallygate.gateway.text.AmountText;

/**
 * An amount in minor units. Negative amounts leave the merchant.
 *
 * @param currency ISO 4217; empty if the provider named none
 */
public record Money(long minor, String currency) {
    public Money withMinor(long other) {
        return new Money(other, currency);
    }

    /** The format for people, such as {@code EUR -1,025.00}. */
    public String text() {
        return AmountText.of(major(), currency);
    }

    /** Such as {@code -1025.00 EUR}. Stored fingerprints and released fields have this form, so it never changes. */
    public String plain() {
        return (major().toPlainString() + " " + currency).strip();
    }

    private BigDecimal major() {
        return BigDecimal.valueOf(minor, isoDecimals(currency).orElse(0));
    }

    /** One sum per currency, as text. */
    public static String sums(List<Money> amounts) {
        return sums(amounts, Money::text);
    }

    public static String sums(List<Money> amounts, Function<Money, String> format) {
        Map<String, Long> sums = new TreeMap<>();
        amounts.forEach(amount -> sums.merge(amount.currency, amount.minor, Long::sum));
        return sums.entrySet().stream()
                .map(sum -> new Money(sum.getValue(), sum.getKey()))
                .map(format)
                .reduce((one, other) -> one + ", " + other)
                .orElse("0");
    }

    /** Whether there are parts, all in this currency, and they add up to this amount. */
    public boolean isSumOf(List<Money> parts) {
        return !parts.isEmpty()
                && parts.stream().allMatch(part -> part.currency.equals(currency))
                && parts.stream().mapToLong(Money::minor).sum() == minor;
    }

    public Money absolute() {
        return withMinor(Math.abs(minor));
    }

    public Money negated() {
        return withMinor(Math.negateExact(minor));
    }
}
