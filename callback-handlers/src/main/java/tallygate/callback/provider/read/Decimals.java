package tallygate.callback.provider.read;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads a number that someone else wrote. {@link BigDecimal} alone takes quadratic time for many digits, and accepts
 * {@code 1e999999999}, on which any arithmetic fills the heap.
 */
public final class Decimals {
    /** The most characters of a number, and the most places by which its exponent may move the point. */
    static final int LENGTH_MAX = 400;

    private static final Pattern SHORT_EXPONENT = Pattern.compile("[+-]?0*+\\p{Nd}{0,3}");

    private Decimals() {}

    /** Empty if the text is not a number, or is far beyond any amount. */
    public static Optional<BigDecimal> read(String text) {
        if (text.length() > LENGTH_MAX) {
            return Optional.empty();
        }
        int mark = Math.max(text.indexOf('e'), text.indexOf('E'));
        if (mark >= 0 && !SHORT_EXPONENT.matcher(text.substring(mark + 1)).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new BigDecimal(text)).filter(number -> Math.abs(number.scale()) <= LENGTH_MAX);
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** @throws NumberFormatException where {@link #read} is empty */
    public static BigDecimal parse(String text) {
        return read(text)
                .orElseThrow(() -> new NumberFormatException("expected a number of at most " + LENGTH_MAX + " digits"));
    }
}
