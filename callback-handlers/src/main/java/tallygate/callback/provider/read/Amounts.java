package tallygate.callback.provider.read;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import tallygate.signature.LetterCase;

/**
 * Converts provider amounts to ISO 4217 minor units without floating point.
 *
 * @param decimals the provider's exponents that differ from ISO 4217, by currency
 */
public record Amounts(AmountUnit unit, Map<String, Integer> decimals) {
    private static final int DEFAULT_DECIMALS = 2;

    /** {@code 1.000} may mean a thousand, whereas {@code 1.000000} is only padded. */
    private static final int THOUSANDS_GROUP = 3;
    /** Any number with this many digits fits in a long. */
    private static final int LONG_DIGITS = 18;

    private static final Pattern PLAIN = Pattern.compile("-?[0-9]{1,18}(?:\\.[0-9]{1,9})?");

    public Amounts {
        decimals = Map.copyOf(decimals);
    }

    public static Amounts in(AmountUnit unit) {
        return new Amounts(unit, Map.of());
    }

    /** Normalises a three-letter currency code to upper case; empty for anything else. */
    public static String currency(String written) {
        String code = LetterCase.upper(written.strip());
        return code.length() == 3 && isLetter(code.charAt(0)) && isLetter(code.charAt(1)) && isLetter(code.charAt(2))
                ? code
                : "";
    }

    private static boolean isLetter(char c) {
        return c >= 'A' && c <= 'Z';
    }

    /** The ISO 4217 exponent; empty for an unknown code. */
    public static OptionalInt isoDecimals(String code) {
        try {
            int digits = Currency.getInstance(code).getDefaultFractionDigits();
            return digits < 0 ? OptionalInt.empty() : OptionalInt.of(digits);
        } catch (IllegalArgumentException e) {
            return OptionalInt.empty();
        }
    }

    /**
     * The amount in ISO 4217 minor units; empty when the text is no plain decimal, has more decimals than the currency
     * can hold, or when the unit needs a currency and none is known. Never rounded.
     *
     * @param currency ISO 4217 code in upper case, empty when unknown
     */
    public OptionalLong minor(String text, String currency) {
        if (unit == AmountUnit.MINOR && isShortNumber(text) && !decimals.containsKey(currency)) {
            return OptionalLong.of(Long.parseLong(text));
        }
        if (!PLAIN.matcher(text).matches()) {
            return OptionalLong.empty();
        }
        BigDecimal written = Decimals.parse(text);
        OptionalInt iso = isoDecimals(currency);
        if (iso.isEmpty()) {
            return unit == AmountUnit.MINOR && written.scale() == 0 ? exactly(written) : OptionalLong.empty();
        }
        int own = decimals.getOrDefault(currency, iso.getAsInt());
        return switch (unit) {
            case MINOR -> written.scale() == 0 ? shifted(written, iso.getAsInt() - own) : OptionalLong.empty();
            case HUNDREDTHS ->
                written.scale() == 0 ? shifted(written, iso.getAsInt() - DEFAULT_DECIMALS) : OptionalLong.empty();
            case MAJOR ->
                written.scale() != THOUSANDS_GROUP || iso.getAsInt() >= THOUSANDS_GROUP
                        ? shifted(written, iso.getAsInt())
                        : OptionalLong.empty();
        };
    }

    /** Fast path that avoids BigDecimal. */
    private static boolean isShortNumber(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= LONG_DIGITS;
    }

    /** Formats an amount in minor units as the provider writes it. */
    public String text(long minor, String currency) {
        int iso = isoDecimals(currency).orElse(DEFAULT_DECIMALS);
        int own = decimals.getOrDefault(currency, iso);
        BigDecimal major = BigDecimal.valueOf(minor, iso);
        return switch (unit) {
            case MINOR -> major.movePointRight(own).toBigInteger().toString();
            case HUNDREDTHS ->
                major.movePointRight(DEFAULT_DECIMALS).toBigInteger().toString();
            case MAJOR -> major.toPlainString();
        };
    }

    private static OptionalLong shifted(BigDecimal written, int places) {
        return exactly(written.movePointRight(places));
    }

    private static OptionalLong exactly(BigDecimal number) {
        try {
            return OptionalLong.of(number.longValueExact());
        } catch (ArithmeticException e) {
            return OptionalLong.empty();
        }
    }
}
