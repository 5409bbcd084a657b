package tallygate.gateway.ledger;

/**
 * An amount in minor units. Negative amounts leave the merchant.
 *
 * @param currency ISO 4217; empty if the provider named none
 */
public record Money(long minor, String currency) {
    public Money withMinor(long other) {
        return new Money(other, currency);
    }

    public Money negated() {
        return withMinor(Math.negateExact(minor));
    }
}
