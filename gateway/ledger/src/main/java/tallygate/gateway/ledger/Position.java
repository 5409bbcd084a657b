package tallygate.gateway.ledger;

import java.util.Optional;

/**
 * What one effect contributes to its payment's balance.
 *
 * @param source the fact that supplies the amount
 * @param amount signed; empty while the amount is unknown, or a reversal has no target
 * @param pool effects whose amounts depend on each other share a pool, and only the pool's sum is certain
 * @param order empty while no event names one
 */
public record Position(
        EffectKey effect, Fact source, String paymentKey, Optional<Money> amount, String pool, String order) {
    public Report report() {
        return source.report().orElseThrow();
    }

    /** A reversal without its target lacks nothing: a refund can fail before it ever succeeded. */
    public boolean lacksAmount() {
        return amount.isEmpty() && report().reverses().isEmpty();
    }

    long minor() {
        return amount.orElseThrow().minor();
    }
}
