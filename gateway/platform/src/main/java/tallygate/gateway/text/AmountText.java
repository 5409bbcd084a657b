package tallygate.gateway.text;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes amounts for people, such as {@code EUR -1,025.00}. */
public final class AmountText {
    private static final Pattern PLAIN = Pattern.compile("(-?\\d+(?:\\.\\d+)?) ([A-Z]{3})\\b");

    private AmountText() {}

    public static String of(BigDecimal major, String currency) {
        return String.format(Locale.ROOT, "%s %,." + Math.max(0, major.scale()) + "f", currency, major)
                .strip();
    }

    /** Adds up the amounts in these texts, in the stored form. Incoming and outgoing money stay apart. */
    public static String sumsOfPlain(List<String> texts) {
        Map<List<Object>, BigDecimal> sums = new LinkedHashMap<>();
        texts.stream().flatMap(text -> PLAIN.matcher(text).results()).forEach(found -> {
            var amount = new BigDecimal(found.group(1));
            sums.merge(List.of(found.group(2), amount.signum() < 0), amount, BigDecimal::add);
        });
        return sums.entrySet().stream()
                .map(sum -> sum.getValue().toPlainString() + " " + sum.getKey().getFirst())
                .collect(Collectors.joining(", "));
    }

    /** A number by which to rank texts in the stored form: the sum of their amounts, ignoring sign and currency. */
    public static BigDecimal size(String amounts) {
        return PLAIN.matcher(amounts)
                .results()
                .map(found -> new BigDecimal(found.group(1)).abs())
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Rewrites each amount that is in the stored form, such as {@code -1025.00 EUR}. */
    public static String ofPlain(String amounts) {
        return PLAIN.matcher(amounts).replaceAll(found -> of(new BigDecimal(found.group(1)), found.group(2)));
    }
}
