package tallygate.gateway.reconcile.statement;

import static tallygate.callback.provider.read.Amounts.isoDecimals;

import java.math.BigDecimal;
import java.math.RoundingMode;
import tallygate.gateway.text.AmountText;

/** Converts between minor and major units. */
public final class Amounts {
    private Amounts() {}

    /** An unknown currency has no decimals. */
    public static int decimals(String currency) {
        return isoDecimals(currency).orElse(0);
    }

    public static boolean isCurrency(String code) {
        return isoDecimals(code).isPresent();
    }

    public static BigDecimal major(long minor, String currency) {
        return BigDecimal.valueOf(minor, decimals(currency));
    }

    public static long minor(BigDecimal major, String currency) {
        return major.setScale(decimals(currency), RoundingMode.HALF_UP)
                .unscaledValue()
                .longValue();
    }

    /** With the currency's decimals, and more only where a provider states fractions of a minor unit. */
    public static BigDecimal scaled(BigDecimal major, String currency) {
        BigDecimal stripped = major.stripTrailingZeros();
        return stripped.setScale(Math.max(stripped.scale(), decimals(currency)));
    }

    /** Such as {@code EUR 25.00}. */
    public static String text(long minor, String currency) {
        return text(major(minor, currency), currency);
    }

    public static String text(BigDecimal major, String currency) {
        return AmountText.of(scaled(major, currency), currency);
    }
}
