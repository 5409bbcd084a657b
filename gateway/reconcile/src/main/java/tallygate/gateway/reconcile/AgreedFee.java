package tallygate.gateway.reconcile;

import java.math.BigDecimal;
import java.util.Optional;
import tallygate.gateway.reconcile.statement.Amounts;

/** The contractual fee of a payment: a percentage of the gross amount plus a fixed part. */
public record AgreedFee(BigDecimal percent, long fixedMinor) {
    private static final BigDecimal TOLERANCE = new BigDecimal("0.005");

    /** In major units, unrounded; empty for an unknown currency. */
    public Optional<BigDecimal> of(long grossMinor, String currency) {
        BigDecimal share = BigDecimal.valueOf(grossMinor).multiply(percent).movePointLeft(2);
        BigDecimal fee = share.add(BigDecimal.valueOf(fixedMinor)).movePointLeft(Amounts.decimals(currency));
        return Amounts.isCurrency(currency) ? Optional.of(fee) : Optional.empty();
    }

    /** Providers round totals rather than rows, so one minor unit or half a percent of the fee is tolerated. */
    public boolean isMet(BigDecimal charged, long grossMinor, String currency) {
        Optional<BigDecimal> expected = of(grossMinor, currency);
        if (expected.isEmpty()) {
            return true;
        }
        BigDecimal tolerance = expected.get().abs().multiply(TOLERANCE).max(Amounts.major(1, currency));
        return charged.subtract(expected.get()).abs().compareTo(tolerance) <= 0;
    }
}
