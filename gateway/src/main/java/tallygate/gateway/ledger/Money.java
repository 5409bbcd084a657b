package tallygate.gateway.ledger;

import static tallygate.callback.provider.read.Amounts.isoDecimals;

import java.math.BigDecimal;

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

    public Money negated() {
        return withMinor(Math.negateExact(minor));
    }
}
