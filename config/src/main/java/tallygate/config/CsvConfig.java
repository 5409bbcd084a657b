package tallygate.config;

import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.UnfitException;

/**
 * The column mapping of a custom statement format.
 *
 * @param columns column headers by field name
 * @param payWords values of the kind column that mean a payment; likewise for refunds and payouts
 * @param currency for files without a currency column; otherwise empty
 * @param timePattern empty for ISO 8601 with an offset
 */
public record CsvConfig(
        Map<String, String> columns,
        List<String> payWords,
        List<String> refundWords,
        List<String> payoutWords,
        Unit unit,
        String currency,
        Charset charset,
        String separator,
        String timePattern,
        List<String> chargebackWords,
        List<String> chargebackReversalWords,
        List<String> feeWords) {

    /** The unit of the amount column. */
    public enum Unit {
        /** Major units, with decimals. */
        MAJOR,
        /** ISO 4217 minor units. */
        MINOR,
        /** Hundredths in every currency. */
        HUNDREDTHS
    }

    private static final List<Key<String>> COLUMNS = Stream.of(
                    "transaction",
                    "time",
                    "amount",
                    "order",
                    "original",
                    "refund",
                    "kind",
                    "currency-column",
                    "status",
                    "fee",
                    "net",
                    "payout",
                    "test",
                    "merchant",
                    "net-currency",
                    "subscription",
                    "balance")
            .map(CsvConfig::column)
            .toList();

    private static final Key<List<String>> CHARGEBACK = words("chargeback-words");
    private static final Key<List<String>> CHARGEBACK_REVERSAL = words("chargeback-reversal-words");
    private static final Key<List<String>> FEE = words("fee-words");
    private static final Key<List<String>> PAY = words("pay-words");
    private static final Key<List<String>> REFUND = words("refund-words");
    private static final Key<List<String>> PAYOUT = words("payout-words");
    private static final Key<Unit> UNIT =
            Key.of("csv.unit", Kinds.choice(Unit.class)).or("major");
    private static final Key<String> CURRENCY = Key.optional("csv.currency", Kinds.line(3));
    static final Key<Charset> CHARSET = Key.of(
                    "csv.charset",
                    Kinds.text(CsvConfig::charset, Charset::name, BilingualText.of("csv.charset.format"), "^.+$"))
            .or("UTF-8");
    private static final Key<String> SEPARATOR = Key.of(
                    "csv.separator", Kinds.choice(List.of("comma", "semicolon", "tab", "pipe")))
            .or("comma");
    private static final Key<String> TIME = Key.optional("csv.time-format", Kinds.line(60));

    static final Group GROUP = Group.of("statements.ACCOUNT.csv", "csv.section")
            .plus(COLUMNS)
            .plus(List.of(
                    PAY,
                    REFUND,
                    CHARGEBACK,
                    CHARGEBACK_REVERSAL,
                    FEE,
                    PAYOUT,
                    UNIT,
                    CURRENCY,
                    CHARSET,
                    SEPARATOR,
                    TIME));

    private static Key<String> column(String name) {
        return Key.of("csv.column." + name, Kinds.line(200)).orAbsent(BilingualText.of("csv.column.default"));
    }

    private static Key<List<String>> words(String name) {
        return Key.of("csv." + name, Kinds.list(Kinds.line(100), 0, 50)).or("[]");
    }

    public CsvConfig {
        columns = Map.copyOf(columns);
        payWords = List.copyOf(payWords);
        refundWords = List.copyOf(refundWords);
        payoutWords = List.copyOf(payoutWords);
    }

    static CsvConfig from(Section section) {
        Map<String, String> columns = new LinkedHashMap<>();
        for (Key<String> column : COLUMNS) {
            section.optional(column).ifPresent(name -> columns.put(fieldName(column.name()), name));
        }
        for (String needed : new String[] {"transaction", "time", "amount"}) {
            if (!columns.containsKey(needed)) {
                section.problem(needed, "is missing; this column is required");
            }
        }
        Optional<String> currency = section.optional(CURRENCY);
        if (currency.isEmpty() && !columns.containsKey("currency")) {
            section.problem("currency", "is missing; set currency or currency-column");
        }
        return new CsvConfig(
                columns,
                section.value(PAY),
                section.value(REFUND),
                section.value(PAYOUT),
                section.value(UNIT),
                currency.orElse(""),
                section.value(CHARSET),
                section.value(SEPARATOR),
                section.optional(TIME).orElse(""),
                section.value(CHARGEBACK),
                section.value(CHARGEBACK_REVERSAL),
                section.value(FEE));
    }

    private static String fieldName(String key) {
        return key.equals("currency-column") ? "currency" : key;
    }

    private static Charset charset(String text) {
        try {
            return Charset.forName(text);
        } catch (IllegalCharsetNameException | UnsupportedCharsetException _) {
            throw new UnfitException("is not a supported charset");
        }
    }
}
