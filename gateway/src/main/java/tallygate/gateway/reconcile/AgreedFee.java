package tallygate.gateway.reconcile;

import java.math.BigDecimal;
import java.util.Optional;
import tallygate.callback.provider.read.Amounts;

/** The contractual fee of a payment: a percentage of the gross amount plus a fixed part. */
public record AgreedFee(BigDecimal percent, long fixedMinor) {
    private static final BigDecimal TOLERANCE = new BigDecimal("0.005");

    /** In major units, unrounded; empty for an unknown currency. */
    public Optional<BigDecimal> of(long grossMinor, String currency) {
        return digits(currency)
                .map(digits -> BigDecimal.valueOf(grossMinor)
                        .multiply(percent)
                        .movePointLeft(2)
                        .add(BigDecimal.valueOf(fixedMinor))
                        .movePointLeft(digits));
    }

    /** Providers round totals rather than rows, so one minor unit or half a percent of the fee is tolerated. */
    public boolean isMet(BigDecimal charged, long grossMinor, String currency) {
        Optional<BigDecimal> expected = of(grossMinor, currency);
        if (expected.isEmpty()) {
            return true;
        }
        BigDecimal unit = BigDecimal.ONE.movePointLeft(digits(currency).orElse(0));
        BigDecimal tolerance = expected.get().abs().multiply(TOLERANCE).max(unit);
        return charged.subtract(expected.get()).abs().compareTo(tolerance) <= 0;
    }

    private static Optional<Integer> digits(String currency) {
        return Amounts.isoDecimals(currency).stream().boxed().findAny();
    }
}
