package tallygate.gateway.reconcile.statement;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.config.text.Decoding;
import tallygate.signature.LetterCase;

/** The typed values of one row. Every error names the column and the value. */
public record Cells(Columns columns, TableReader.Row row, ReadContext context) {
    /** A spreadsheet writes a sign or a decimal separator. 4E123456789012345 is a valid PayPal id. */
    private static final Pattern DAMAGED_ID = Pattern.compile(
            "\\d+([.,]\\d+[eE][+-]?|[eE]\\+)\\d+|\\d{1,3}(,\\d{3}){3,8}|\\d{10,}[.,]0+|#(N/A|[A-Z/0]+[!?]|#+)");
    /** An id without these is read rightly in any Latin code page: a letter that they share, beside an ASCII letter. */
    private static final Pattern DEPENDS_ON_CODE_PAGE =
            Pattern.compile("[^\\p{ASCII}áâäçéëíîóôöúüßÄÉÖÜ]|(?<![A-Za-z])\\P{ASCII}(?![A-Za-z])");

    private static final int MAX_ID_BYTES = 600;

    public long line() {
        return context.position(row.line());
    }

    /** Empty if there is no such column. */
    public String text(String column) throws BadRowException {
        return row.field(columns.index(column));
    }

    public boolean has(String column) throws BadRowException {
        return !text(column).isEmpty();
    }

    /** A type or status in lower case without spaces. */
    public String keyword(String column) throws BadRowException {
        return Columns.keyword(text(column));
    }

    public String id(String column) throws BadRowException {
        String id = text(column);
        boolean mayBeNumber = !id.isEmpty() && !Character.isLetter(id.charAt(0));
        if (mayBeNumber && DAMAGED_ID.matcher(id).matches()) {
            throw invalid(column, Sentence.of("file.id-rewritten"));
        }
        if (id.indexOf(Decoding.UNDECODED) >= 0
                || (context.isCharsetInDoubt()
                        && DEPENDS_ON_CODE_PAGE.matcher(id).find())) {
            throw invalid(column, Sentence.of("file.charset"));
        }
        return Normalizer.normalize(id, Normalizer.Form.NFC);
    }

    public static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 0x80);
    }

    /** An id that becomes part of an effect key. */
    public String key(String column) throws BadRowException {
        String id = id(column);
        if (id.indexOf('\n') >= 0 || id.getBytes(StandardCharsets.UTF_8).length > MAX_ID_BYTES) {
            throw invalid(column, Sentence.of("file.id-too-long", MAX_ID_BYTES));
        }
        return id;
    }

    public String requiredKey(String column) throws BadRowException {
        if (!has(column)) {
            throw new BadRowException(Sentence.of("file.empty", column));
        }
        return key(column);
    }

    /** The first of these ids that is not empty. */
    public String firstId(List<String> candidates) throws BadRowException {
        for (String column : candidates) {
            if (has(column)) {
                return id(column);
            }
        }
        return "";
    }

    public String currency(String column) throws BadRowException {
        return parse(column, text -> {
            String code = LetterCase.upper(Columns.keyword(text));
            NumberParser.decimals(code);
            return code;
        });
    }

    public String currencyOr(String column, String fallback) throws BadRowException {
        return has(column) ? currency(column) : fallback;
    }

    public BigDecimal decimal(String column, String currency) throws BadRowException {
        return parse(column, text -> context.numbers().parse(text, currency));
    }

    public BigDecimal decimalOrZero(String column, String currency) throws BadRowException {
        return has(column) ? decimal(column, currency) : BigDecimal.ZERO;
    }

    /** Reads major units and returns signed minor units. */
    public long minor(String column, String currency) throws BadRowException {
        return toMinor(column, decimal(column, currency), currency);
    }

    public long minorOrZero(String column, String currency) throws BadRowException {
        return has(column) ? minor(column, currency) : 0;
    }

    /** Never rounds. */
    public long toMinor(String column, BigDecimal major, String currency) throws BadRowException {
        try {
            return major.movePointRight(NumberParser.decimals(currency)).longValueExact();
        } catch (ArithmeticException _) {
            throw invalid(column, Sentence.of("file.fraction", currency));
        }
    }

    /** @param zone applies unless the value names its own */
    public Instant time(String column, ZoneId zone) throws BadRowException {
        return parse(column, text -> context.observe(context.times().parse(column, text, zone)));
    }

    /** A date and a time of day in separate columns. */
    public Instant time(String dateColumn, String clockColumn, ZoneId zone) throws BadRowException {
        LocalTime clock = parse(clockColumn, TimeParser::clock);
        return parse(
                dateColumn,
                text -> context.observe(
                        context.times().parse(dateColumn, text, zone).with(clock)));
    }

    /** A Beijing time that must lie in the expected period. */
    public Instant timeOnDay(String column) throws BadRowException {
        Instant time = time(column, TimeZones.BEIJING);
        LocalDate day = LocalDate.ofInstant(time, TimeZones.BEIJING);
        Optional<Period> period = context.expected().period();
        if (period.isPresent() && !period.get().contains(day)) {
            throw invalid(column, Sentence.of("file.other-day", period.get().sentence()));
        }
        return time;
    }

    public ZoneId zone(String column) throws BadRowException {
        return parse(column, text -> TimeZones.parse(text, context.zone()));
    }

    /** Checks a control total, if the row has it. */
    public void requireTotal(String column, BigDecimal actual) throws BadRowException {
        if (columns.has(column) && decimal(column, "").compareTo(actual) != 0) {
            throw invalid(column, Sentence.of("file.control-total", actual.toPlainString()));
        }
    }

    public void requireWidth() throws BadRowException {
        List<String> fields = row.fields();
        if (fields.size() < columns.count()
                || !fields.subList(columns.count(), fields.size()).stream().allMatch(String::isEmpty)) {
            throw new BadRowException(Sentence.of("file.width", fields.size(), columns.count()));
        }
    }

    public interface ValueParser<T> {
        T parse(String text) throws BadRowException;
    }

    public <T> T parse(String column, ValueParser<T> parser) throws BadRowException {
        String text = text(column);
        try {
            return parser.parse(text);
        } catch (BadRowException e) {
            throw new BadRowException(describe(column, e.reason()), e.isAmbiguous());
        }
    }

    public BadRowException invalid(String column, Sentence reason) throws BadRowException {
        return new BadRowException(describe(column, reason));
    }

    private Sentence describe(String column, Sentence reason) throws BadRowException {
        String text = text(column).replaceAll("\\p{Cntrl}", " ");
        return Sentence.of("file.value", column, text.length() <= 40 ? text : text.substring(0, 40) + "…", reason);
    }

    /** This row as a movement. The amount may be signed: kind and settlement carry the direction. */
    public StatementRow toRow(
            RowKind kind,
            RowIds ids,
            long minor,
            String currency,
            Fee fee,
            String status,
            Instant time,
            Settlement net) {
        return new StatementRow(line(), kind, ids, Math.abs(minor), currency, fee, status, time, net);
    }

    /** Records the day and bank reference of the row's payout, as far as these columns have them. */
    public void notePayout(String payout, String currency, String dayColumn, String referenceColumn)
            throws BadRowException {
        if (payout.isEmpty()) {
            return;
        }
        ZoneId zone = context.zoneOf(dayColumn);
        Optional<LocalDate> day = has(dayColumn)
                ? Optional.of(parse(
                        dayColumn,
                        text -> LocalDate.ofInstant(
                                context.times().parse(text, zone).toInstant(), context.zone())))
                : Optional.empty();
        context.emit(new PayoutRecord(payout, currency, day, text(referenceColumn), false));
    }
}
