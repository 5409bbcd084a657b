package tallygate.callback.provider.read;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses timestamps and durations. Invalid text gives an empty result, never an exception or a guess. */
public final class Moments {
    private static final int EPOCH_DIGITS_MAX = 15;
    /** 1e11 seconds is the year 5138, 1e11 milliseconds is 1973. */
    private static final long MILLIS_FROM = 100_000_000_000L;

    private static final DateTimeFormatter ISO = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .appendLiteral('T')
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .optionalStart()
            .appendOffset("+HH:MM", "Z")
            .optionalEnd()
            .optionalStart()
            .appendOffset("+HHMM", "Z")
            .optionalEnd()
            .optionalStart()
            .appendOffset("+HH", "Z")
            .optionalEnd()
            .toFormatter(Locale.ROOT);

    private Moments() {}

    public static Optional<Instant> epochSeconds(String text) {
        return epochNumber(text).map(Instant::ofEpochSecond);
    }

    public static Optional<Instant> epochMillis(String text) {
        return epochNumber(text).map(Instant::ofEpochMilli);
    }

    /** Seconds or milliseconds, detected by magnitude. */
    public static Optional<Instant> epochEither(String text) {
        return epochNumber(text).map(n -> n >= MILLIS_FROM ? Instant.ofEpochMilli(n) : Instant.ofEpochSecond(n));
    }

    /**
     * RFC 3339 and its relatives: either case, offsets with or without colon, a leap second counts as the one before
     * it.
     */
    public static Optional<Instant> iso(String text) {
        try {
            var parsed = ISO.parse(text.replace(":60", ":59").replace(' ', 'T'));
            return parsed.isSupported(ChronoField.OFFSET_SECONDS)
                    ? Optional.of(Instant.from(parsed))
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Parses a local time in the provider's zone. */
    public static Optional<Instant> local(String text, DateTimeFormatter format, ZoneOffset zone) {
        return Times.local(text, format, zone);
    }

    /**
     * Parses a count and a unit: {@code ms}, {@code s}, {@code m}, {@code h} or {@code d}.
     *
     * @param syntax limits both, which are its two groups
     */
    public static Optional<Duration> duration(String text, Pattern syntax) {
        Matcher parts = syntax.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        ChronoUnit unit = switch (parts.group(2)) {
            case "ms" -> ChronoUnit.MILLIS;
            case "s" -> ChronoUnit.SECONDS;
            case "m" -> ChronoUnit.MINUTES;
            case "h" -> ChronoUnit.HOURS;
            default -> ChronoUnit.DAYS;
        };
        return Optional.of(Duration.of(Long.parseLong(parts.group(1)), unit));
    }

    private static Optional<Long> epochNumber(String text) {
        boolean isInteger = !text.isEmpty() && text.length() <= EPOCH_DIGITS_MAX;
        for (int i = 0; isInteger && i < text.length(); i++) {
            isInteger = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return isInteger ? Optional.of(Long.parseLong(text)) : Optional.empty();
    }
}
