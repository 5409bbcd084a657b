package tallygate.callback.provider.code;

import java.util.Currency;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts between alphabetic and numeric ISO 4217 codes. */
final class NumericCurrency {
    /** Withdrawn ISO 4217 codes may share a number with a current code, which takes precedence. */
    private static final Set<String> PREFERRED = Set.of("EUR", "USD", "GBP", "CNY", "JPY", "HKD", "TWD", "KRW", "RUB");

    private static final Map<String, String> ALPHABETIC_BY_NUMERIC = Currency.getAvailableCurrencies().stream()
            .filter(currency -> currency.getNumericCode() > 0)
            .collect(Collectors.toUnmodifiableMap(
                    NumericCurrency::digitsOf,
                    Currency::getCurrencyCode,
                    (one, other) -> PREFERRED.contains(other) ? other : one));

    private static final Map<String, String> DIGITS = ALPHABETIC_BY_NUMERIC.entrySet().stream()
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getValue, Map.Entry::getKey, (one, other) -> one));

    private NumericCurrency() {}

    private static String digitsOf(Currency currency) {
        String digits = "00" + currency.getNumericCode();
        return digits.substring(digits.length() - 3);
    }

    /** {@code EUR} for {@code 978}; an alphabetic code is unchanged, and an unknown number gives no currency. */
    static String letters(String code) {
        boolean isNumeric = !code.isEmpty() && code.chars().allMatch(c -> c >= '0' && c <= '9');
        return isNumeric ? ALPHABETIC_BY_NUMERIC.getOrDefault(code, "") : code;
    }

    /** {@code 978} for {@code EUR}; an unknown code is unchanged. */
    static String digits(String letters) {
        return DIGITS.getOrDefault(letters, letters);
    }
}
