package tallygate.gateway.reconcile.statement;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.Amounts;
import tallygate.gateway.reconcile.statement.Notation.Decimal;

/**
 * Reads amounts with either decimal separator, and learns the file's separator from values that have only one reading.
 *
 * <p>Example: {@code 1,234} has two readings, but {@code 12,50} shows that the comma is the decimal separator. A value
 * with two readings is refused as ambiguous unless the configured or learned separator, the table's format or the
 * currency decides. If a later value shows the separator, the import reads the file again with it.
 */
public final class NumberParser {
    private static final Pattern POINT = Pattern.compile("(\\d{1,15}|[1-9]\\d{0,2}([,"
            + " '’]\\d{3}){1,4}|[1-9]\\d?(,\\d\\d){1,5},\\d{3}|(?=\\.))(\\.\\d{1,20})?([eE][+-]?\\d\\d?)?");
    private static final Pattern COMMA =
            Pattern.compile("(\\d{1,15}|[1-9]\\d{0,2}([. '’]\\d{3}){1,4})(,\\d{1,20})?([eE][+-]?\\d\\d?)?");
    private static final Pattern TWO_READINGS = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");
    private static final Pattern PLAIN = Pattern.compile("-?\\d{1,14}\\.\\d\\d");
    private static final Pattern GROUPING = Pattern.compile("[, '’]");
    private static final Map<String, String> SYMBOLS =
            Map.of("EUR", "€", "GBP", "£", "CNY", "¥", "JPY", "¥", "INR", "₹", "USD", "$", "CAD", "$", "AUD", "$");
    /** The database keeps 14 digits before the point. */
    private static final BigDecimal LIMIT = BigDecimal.TEN.pow(14);

    private final boolean configured;
    private Decimal separator;
    private boolean mixed;
    private boolean impliesPoint;

    public NumberParser(Decimal separator) {
        this.separator = separator;
        this.configured = separator != Decimal.AUTO;
    }

    public Decimal separator() {
        return mixed ? Decimal.AUTO : separator;
    }

    public void startTable(TableReader table) {
        impliesPoint = table.impliesDecimalPoint();
    }

    public static int decimals(String currency) throws BadRowException {
        return Amounts.isoDecimals(currency).orElseThrow(() -> new BadRowException(Sentence.of("file.currency")));
    }

    /** @param currency its code or symbol may accompany the number; empty if unknown */
    public BigDecimal parse(String value, String currency) throws BadRowException {
        // Nearly every amount: it has one reading, and says nothing new about the separator.
        if (separator == Decimal.POINT && PLAIN.matcher(value).matches()) {
            return new BigDecimal(value);
        }
        String text = Normalizer.normalize(value, Normalizer.Form.NFKC).replace('\u2212', '-');
        for (String unit : List.of(currency, SYMBOLS.getOrDefault(currency, currency))) {
            if (text.endsWith(unit)) {
                text = text.substring(0, text.length() - unit.length()).strip();
            } else if (text.startsWith(unit) || text.startsWith("-" + unit) || text.startsWith("(" + unit)) {
                text = text.replace(unit, "").strip();
            }
        }
        if (text.startsWith("(") && text.endsWith(")")) {
            return unsigned(text.substring(1, text.length() - 1), currency).negate();
        }
        if (text.endsWith("-")) {
            return unsigned(text.substring(0, text.length() - 1), currency).negate();
        }
        if (text.startsWith("-")) {
            return unsigned(text.substring(1).strip(), currency).negate();
        }
        return unsigned(text.startsWith("+") ? text.substring(1) : text, currency);
    }

    private BigDecimal unsigned(String text, String currency) throws BadRowException {
        Decimal reading = TWO_READINGS.matcher(text).matches() ? resolve(text, currency) : learn(text);
        String withPoint = reading == Decimal.COMMA ? text.replace(".", "").replace(',', '.') : text;
        BigDecimal number = new BigDecimal(GROUPING.matcher(withPoint).replaceAll(""));
        if (number.compareTo(LIMIT) >= 0) {
            throw new BadRowException(Sentence.of("file.amount-too-large"));
        }
        return number;
    }

    private Decimal learn(String text) throws BadRowException {
        Decimal reading = POINT.matcher(text).matches() ? Decimal.POINT : Decimal.COMMA;
        if (reading == Decimal.COMMA && !COMMA.matcher(text).matches()) {
            throw new BadRowException(Sentence.of("file.not-an-amount"));
        }
        if (!configured && (text.contains(".") || text.contains(","))) {
            mixed |= separator != Decimal.AUTO && separator != reading;
            separator = reading;
        }
        return reading;
    }

    /**
     * Chooses the decimal separator for a value with two readings. If the file's is unknown, only a point is ever
     * assumed: 1.234 has decimals in a currency with three of them. In a comma-separated file it has them in any
     * currency with decimals, and 1,234 is a whole number in a currency without.
     */
    private Decimal resolve(String text, String currency) throws BadRowException {
        if (separator() != Decimal.AUTO) {
            return separator;
        }
        int decimals = currency.isEmpty() ? 2 : decimals(currency);
        boolean isPoint =
                text.contains(".") ? decimals == 3 || (impliesPoint && decimals > 0) : impliesPoint && decimals == 0;
        if (isPoint && !mixed) {
            return Decimal.POINT;
        }
        throw new BadRowException(Sentence.of("file.ambiguous-number"), true);
    }
}
