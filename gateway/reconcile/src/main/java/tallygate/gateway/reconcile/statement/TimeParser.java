package tallygate.gateway.reconcile.statement;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.Notation.DateOrder;
import tallygate.signature.LetterCase;

/** Reads the date and time spellings of providers and spreadsheets. It never guesses the order of day and month. */
public final class TimeParser {
    private static final Pattern USUAL =
            Pattern.compile("(\\d{4})-(\\d\\d)-(\\d\\d) ([01]\\d|2[0-3]):([0-5]\\d):([0-5]\\d)");
    private static final Pattern DATE_TIME = Pattern.compile(
            "(?<date>.{6,20}?)(?:T|,? +)(?<clock>\\d\\d?:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?(?: ?[AaPp][Mm]\\b)?)"
                    + " *(?<zone>.*)");
    private static final Pattern CLOCK =
            Pattern.compile("(\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:[.,](\\d{1,9}))?)? ?([AaPp][Mm])?");
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})[-/.年](\\d\\d?)[-/.月](\\d\\d?)日?");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d\\d?)([-/.])(\\d\\d?)\\2(\\d{4}|\\d\\d)");
    private static final Pattern DAY_MONTH_NAME =
            Pattern.compile("(?<day>\\d\\d?)[ -](?<month>[A-Za-z]{3,9})[ ,-]+(?<year>\\d{4}|\\d\\d)");
    private static final Pattern MONTH_NAME_DAY =
            Pattern.compile("(?<month>[A-Za-z]{3,9}) (?<day>\\d\\d?),? (?<year>\\d{4})");
    private static final Pattern COMPACT = Pattern.compile("(20\\d\\d)(\\d\\d)(\\d\\d)(?:(\\d\\d)(\\d\\d)(\\d\\d))?");
    private static final Pattern SERIAL = Pattern.compile("[3-7]\\d{4}([.,]\\d{1,20})?");
    /** Seconds or milliseconds since 1970, up to the year 2039. */
    private static final Pattern EPOCH = Pattern.compile("(1\\d|2[01])\\d{8}(\\d{3})?");

    private static final Pattern DAY_FRACTION = Pattern.compile("0([.,]\\d{1,30})?");
    private static final LocalDateTime SERIAL_EPOCH = LocalDateTime.of(1899, 12, 30, 0, 0);
    private static final Sentence INVALID = Sentence.of("file.not-a-time");

    private DateOrder order;
    private int serialOffsetDays;

    /** Whether the last date had its year last, with slashes or hyphens. */
    private boolean isTextDate;

    private final Map<String, String> textDates = new LinkedHashMap<>();
    private final Map<String, Boolean> isConvertedUpTo12th = new HashMap<>();
    private final Map<String, DateSpread> spreads = new LinkedHashMap<>();

    TimeParser(DateOrder order) {
        this.order = order;
    }

    public DateOrder order() {
        return order;
    }

    public void startTable(TableReader table) {
        serialOffsetDays = table.uses1904Dates() ? 1462 : 0;
        textDates.clear();
        spreads.clear();
        isConvertedUpTo12th.clear();
    }

    /**
     * Parses a cell, and notes its form so that {@link #swappedColumn} can detect damage. A spreadsheet that expects
     * the other order of day and month converts the dates that it can, which have a day up to 12, and leaves the rest
     * as text. For example, 03/05/2026 becomes 5 March while 13/05/2026 stays. So one column must not have both kinds.
     */
    public ZonedDateTime parse(String column, String value, ZoneId zone) throws BadRowException {
        isTextDate = false;
        ZonedDateTime time = parse(value, zone);
        spreads.computeIfAbsent(column, _ -> new DateSpread()).add(time.toLocalDate());
        int day = time.getDayOfMonth();
        if (day > 12 && isTextDate) {
            textDates.putIfAbsent(column, value);
        } else if (!isTextDate && day != time.getMonthValue()) {
            isConvertedUpTo12th.merge(column, day <= 12, Boolean::logicalAnd);
        }
        return time;
    }

    /**
     * The problem of a column whose days and months are swapped, in the table that has just been read.
     *
     * @param hasPeriod the user has named the days, which tells better than their spread
     */
    Optional<Sentence> swappedColumn(boolean hasPeriod) {
        return textDates.entrySet().stream()
                .filter(text -> isConvertedUpTo12th.getOrDefault(text.getKey(), false))
                .map(text -> Sentence.of("file.swapped-dates", text.getKey(), text.getValue()))
                .findFirst()
                .or(() -> spreads.entrySet().stream()
                        .filter(spread -> !hasPeriod && spread.getValue().looksSwapped())
                        .map(spread -> Sentence.of("file.spread-dates", spread.getKey()))
                        .findFirst());
    }

    /** A date without a time means the start of that day. */
    public ZonedDateTime parse(String value, ZoneId zone) throws BadRowException {
        String text = Normalizer.normalize(value, Normalizer.Form.NFKC);
        try {
            Matcher parts = USUAL.matcher(text);
            if (parts.matches() || parts.usePattern(COMPACT).matches()) {
                return LocalDate.of(number(parts, 1), number(parts, 2), number(parts, 3))
                        .atTime(number(parts, 4), number(parts, 5), number(parts, 6))
                        .atZone(zone);
            }
            if (parts.usePattern(DATE_TIME).matches()) {
                return date(parts.group("date"))
                        .atTime(clock(parts.group("clock")))
                        .atZone(TimeZones.parse(parts.group("zone"), zone));
            }
            if (EPOCH.matcher(text).matches()) {
                long number = Long.parseLong(text);
                return (text.length() == 10 ? Instant.ofEpochSecond(number) : Instant.ofEpochMilli(number))
                        .atZone(zone);
            }
            if (SERIAL.matcher(text).matches()) {
                return serial(text).plusDays(serialOffsetDays).atZone(zone);
            }
            return date(text).atStartOfDay(zone);
        } catch (DateTimeException _) {
            throw new BadRowException(INVALID);
        }
    }

    static LocalTime clock(String text) throws BadRowException {
        if (DAY_FRACTION.matcher(text).matches()) {
            return serial(text).toLocalTime();
        }
        Matcher clock = CLOCK.matcher(text);
        if (!clock.matches() || number(clock, 1) > 23 || number(clock, 2) > 59 || number(clock, 3) > 59) {
            throw new BadRowException(Sentence.of("file.clock"));
        }
        int hour = clock.group(5) == null
                ? number(clock, 1)
                : number(clock, 1) % 12 + (clock.group(5).equalsIgnoreCase("pm") ? 12 : 0);
        int nanos = clock.group(4) == null ? 0 : Integer.parseInt((clock.group(4) + "00000000").substring(0, 9));
        return LocalTime.of(hour, number(clock, 2), number(clock, 3), nanos);
    }

    private static LocalDateTime serial(String days) {
        return SERIAL_EPOCH.plusSeconds(Math.round(Double.parseDouble(days.replace(',', '.')) * 86_400));
    }

    private LocalDate date(String text) throws BadRowException {
        Matcher date = YEAR_FIRST.matcher(text);
        if (date.matches()) {
            return LocalDate.of(number(date, 1), number(date, 2), number(date, 3));
        }
        if (date.usePattern(YEAR_LAST).matches()) {
            int first = number(date, 1);
            int second = number(date, 3);
            isTextDate = !date.group(2).equals(".");
            boolean dayFirst = first == second || date.group(2).equals(".") || isDayFirst(first, second);
            return LocalDate.of(year(date.group(4)), dayFirst ? second : first, dayFirst ? first : second);
        }
        if (date.usePattern(DAY_MONTH_NAME).matches()
                || date.usePattern(MONTH_NAME_DAY).matches()) {
            for (Month month : Month.values()) {
                if (month.name().startsWith(LetterCase.upper(date.group("month")))) {
                    return LocalDate.of(year(date.group("year")), month, Integer.parseInt(date.group("day")));
                }
            }
        }
        throw new BadRowException(INVALID);
    }

    private boolean isDayFirst(int first, int second) throws BadRowException {
        DateOrder shown = first > 12 ? DateOrder.DAY_FIRST : second > 12 ? DateOrder.MONTH_FIRST : order;
        if (shown == DateOrder.AUTO) {
            throw new BadRowException(Sentence.of("file.ambiguous-date"), true);
        }
        if (order != DateOrder.AUTO && order != shown) {
            throw new BadRowException(Sentence.of("file.date-order"));
        }
        order = shown;
        return order == DateOrder.DAY_FIRST;
    }

    private static int year(String digits) {
        return Integer.parseInt(digits) + (digits.length() == 2 ? 2000 : 0);
    }

    private static int number(Matcher matcher, int group) {
        return matcher.start(group) < 0 ? 0 : Integer.parseInt(matcher.group(group));
    }
}
