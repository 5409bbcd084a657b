package tallygate.gateway.reconcile.statement.china;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Optional;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.statement.TextLines;
import tallygate.gateway.reconcile.statement.TimeZones;
import tallygate.signature.LetterCase;

/**
 * UnionPay's ZM file: fixed-width records of 607 GBK bytes without header or totals. Amounts are fen, and times have no
 * year.
 */
public final class UnionPayParser {
    private static final int RECORD_BYTES = 607;
    private static final Pattern RECORD_START = Pattern.compile("(?m)^.{34} \\d{10} .{19} \\d{12} ");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("MMddHHmmss");
    private static final String TEST_MERCHANT_PREFIX = "777";

    private enum Field {
        TIME(35, 10),
        AMOUNT(66, 12),
        QUERY_ID(87, 21),
        ORDER(112, 32),
        FEE(166, 13),
        TYPE(215, 2),
        ORIGINAL_QUERY_ID(271, 21),
        MERCHANT(293, 15),
        ORIGINAL_ORDER(476, 32);

        private final int offset;
        private final int length;

        Field(int offset, int length) {
            this.offset = offset;
            this.length = length;
        }

        String of(byte[] line) {
            return offset >= line.length
                    ? ""
                    : new String(
                                    line,
                                    offset,
                                    Math.min(length, line.length - offset),
                                    ProviderFormat.UNIONPAY.charset())
                            .strip();
        }
    }

    private UnionPayParser() {}

    public static boolean recognizes(String name, BufferedInputStream content) throws IOException {
        content.mark(4096);
        byte[] start = content.readNBytes(4096);
        content.reset();
        String upper = LetterCase.upper(name);
        // A day without transactions is an empty file with the usual name. ZME files hold adjustments in another
        // layout.
        String ascii = new String(start, StandardCharsets.ISO_8859_1).replaceAll("[^\\r\\n -~]", "");
        return upper.contains("ZM_")
                || (!upper.contains("ZME_") && RECORD_START.matcher(ascii).find());
    }

    public static void read(TextLines lines, ReadContext context) throws IOException {
        context.declare(Contents.ACTIVITY);
        // The clearing cut-off is not exact to the second, so single rows may be of a neighbouring day.
        context.requireDayCovered(0);
        for (String line = lines.next(); line != null; line = lines.next()) {
            if (!line.isBlank()) {
                byte[] bytes = line.getBytes(StandardCharsets.ISO_8859_1);
                context.attempt(
                        lines.number(), () -> context.emit(parse(bytes, context.position(lines.number()), context)));
            }
        }
    }

    private static StatementRow parse(byte[] line, long position, ReadContext context) throws BadRowException {
        // Without totals or an end mark, the record length is the only sign that a file was cut off.
        if (line.length < RECORD_BYTES
                || !new String(line, RECORD_BYTES, line.length - RECORD_BYTES, StandardCharsets.ISO_8859_1).isBlank()) {
            throw new BadRowException(Sentence.of("file.record-length", line.length, RECORD_BYTES));
        }
        String merchant = Field.MERCHANT.of(line);
        context.expected().requireMerchant(merchant);
        String id = Field.QUERY_ID.of(line);
        if (id.isEmpty()) {
            throw new BadRowException(Sentence.of("file.no-query-id"));
        }
        String type = Field.TYPE.of(line);
        RowKind kind = merchant.startsWith(TEST_MERCHANT_PREFIX)
                        && context.expected().merchants().isEmpty()
                ? RowKind.TEST
                : kind(type);
        String order = Field.ORDER.of(line);
        String original = Field.ORIGINAL_QUERY_ID.of(line);
        RowIds ids = switch (kind) {
            case PAY -> RowIds.of(id, "", order, "paid:" + id);
            case REFUND, REVERSED -> new RowIds(id, original, Field.ORIGINAL_ORDER.of(line), order, kind.effects(id));
            default -> RowIds.of(id, original, order);
        };
        return new StatementRow(
                position,
                kind,
                ids,
                fen("交易金额", Field.AMOUNT.of(line)),
                "CNY",
                fee(Field.FEE.of(line)),
                type,
                time(Field.TIME.of(line), context),
                Settlement.NOT_STATED);
    }

    private static RowKind kind(String type) {
        return switch (type) {
            case "01", "03", "11" -> RowKind.PAY;
            case "04", "31" -> RowKind.REFUND;
            case "33" -> RowKind.REVERSED;
            case "02", "32" -> RowKind.OTHER;
            default -> RowKind.UNKNOWN;
        };
    }

    /** The year is the latest one that puts the time on or before the period's last day. */
    private static Instant time(String text, ReadContext context) throws BadRowException {
        LocalDate last = context.expected().lastDay();
        try {
            TemporalAccessor parsed = TIME.parse(text);
            MonthDay monthDay = MonthDay.from(parsed);
            int year = monthDay.isAfter(MonthDay.from(last)) ? last.getYear() - 1 : last.getYear();
            LocalDate day = monthDay.atYear(year);
            Optional<Period> period = context.expected().period();
            if (!monthDay.isValidYear(year)
                    || period.filter(days -> !days.widened(1, 0).contains(day)).isPresent()) {
                throw new BadRowException(Sentence.of(
                        "file.unionpay-day",
                        text,
                        period.orElse(Period.of(last)).sentence()));
            }
            ZonedDateTime time = day.atTime(LocalTime.from(parsed)).atZone(TimeZones.BEIJING);
            context.observe(time.plusHours(1)); // the clearing day starts at 23:00
            return context.observe(time);
        } catch (DateTimeException _) {
            throw new BadRowException(Sentence.of("file.unionpay-time", text));
        }
    }

    /** D is charged, C is refunded. */
    private static Fee fee(String text) throws BadRowException {
        if (text.isEmpty()) {
            return Fee.NOT_STATED;
        }
        BigDecimal amount = BigDecimal.valueOf(fen("商户手续费", text.substring(1)), 2);
        return switch (text.charAt(0)) {
            case 'D' -> Fee.charged(amount, "CNY");
            case 'C' -> Fee.charged(amount.negate(), "CNY");
            default -> throw new BadRowException(Sentence.of("file.unionpay-fee", text));
        };
    }

    private static long fen(String field, String text) throws BadRowException {
        if (!text.matches("[0-9]{12}")) {
            throw new BadRowException(Sentence.of("file.twelve-digits", field, text));
        }
        return Long.parseLong(text);
    }
}
