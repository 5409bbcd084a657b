package tallygate.gateway.admin.history;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.history.HistoryStore;

/**
 * The whole UTC hours that a history covers.
 *
 * @param until exclusive
 */
public record Window(Range range, Instant until) {
    static final Duration HOUR = Duration.ofHours(1);

    /** The length of a window. Its code is the same as in the time filter of the list of deliveries. */
    public enum Range {
        DAY("24h", 1),
        WEEK("7d", 7),
        MONTH("30d", 30);

        private final String code;
        private final int days;

        Range(String code, int days) {
            this.code = code;
            this.days = days;
        }

        public String code() {
            return code;
        }

        public Duration length() {
            return Duration.ofDays(days);
        }
    }

    /** Ends with the current hour. */
    public static Window latest(Range range, Instant now) {
        return new Window(range, now.truncatedTo(ChronoUnit.HOURS).plus(HOUR));
    }

    /** Ends at the first whole hour from {@code end} on, but not in the future or before the time that is kept. */
    public static Window ending(Range range, Instant end, Instant now) {
        Instant oldest = now.minus(HistoryStore.KEPT_FOR);
        return latest(range, end.isAfter(now) ? now : end.isAfter(oldest) ? end.minusNanos(1) : oldest);
    }

    public Instant from() {
        return until.minus(range.length());
    }

    /** The start of each hour. */
    Stream<Instant> hours() {
        return Stream.iterate(from(), until::isAfter, hour -> hour.plus(HOUR));
    }

    /** The window before this one, unless its history has expired. */
    public Optional<Window> earlier(Instant now) {
        return Optional.of(new Window(range, from())).filter(_ -> from().isAfter(now.minus(HistoryStore.KEPT_FOR)));
    }

    public Optional<Window> later(Instant now) {
        return until.isAfter(now) ? Optional.empty() : Optional.of(ending(range, until.plus(range.length()), now));
    }
}
