package tallygate.gateway.text;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Pattern;

/** Writes amounts for people, such as {@code EUR -1,025.00}. */
public final class AmountText {
    private static final Pattern PLAIN = Pattern.compile("(-?\\d+(?:\\.\\d+)?) ([A-Z]{3})\\b");

    private AmountText() {}

    public static String of(BigDecimal major, String currency) {
        return String.format(Locale.ROOT, "%s %,." + Math.max(0, major.scale()) + "f", currency, major)
                .strip();
    }

    /** Rewrites each amount that is in the stored form, such as {@code -1025.00 EUR}. */
    public static String ofPlain(String amounts) {
        return PLAIN.matcher(amounts).replaceAll(found -> of(new BigDecimal(found.group(1)), found.group(2)));
    }
}
