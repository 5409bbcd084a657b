package tallygate.gateway.admin.api;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.operations.TaskSearch;

/** Parses the time range parameters of searches, bulk retries and replays. */
public final class ReceivedRange {
    public static final String FROM = "received at or after: 2026-11-30T08:00:00Z, or a day, in UTC";
    public static final String TO = "received before: 2026-11-30T09:00:00Z, or up to the end of a day, in UTC";

    private static final Map<String, Duration> RANGES = Map.of(
            "15m", Duration.ofMinutes(15),
            "1h", Duration.ofHours(1),
            "24h", Duration.ofHours(24),
            "7d", Duration.ofDays(7),
            "30d", Duration.ofDays(30));

    private ReceivedRange() {}

    /**
     * All three are optional, but a range excludes from and to.
     *
     * @throws ProblemException 400 for an invalid time or range
     */
    static TaskSearch.Span of(Optional<String> range, Optional<String> from, Optional<String> to, Instant now) {
        if (range.isEmpty()) {
            return between(from.map(at -> from(at, ZoneId.of("UTC"))), to.map(at -> to(at, ZoneId.of("UTC"))));
        }
        if (from.isPresent() || to.isPresent()) {
            throw ProblemException.badRequest("range", "error.range-with-times");
        }
        if (!RANGES.containsKey(range.get())) {
            throw ProblemException.badRequest("range", "error.invalid-range", range.get());
        }
        return within(range.get(), now);
    }

    /** The range with this code, ending now; unbounded for an unknown code. */
    public static TaskSearch.Span within(String code, Instant now) {
        return new TaskSearch.Span(Optional.ofNullable(RANGES.get(code)).map(now::minus), Optional.empty());
    }

    /** @throws ProblemException 400 if the range is empty */
    public static TaskSearch.Span between(Optional<Instant> from, Optional<Instant> to) {
        if (from.isPresent() && to.isPresent() && !from.get().isBefore(to.get())) {
            throw ProblemException.badRequest("to", "error.empty-range");
        }
        return new TaskSearch.Span(from, to);
    }

    /**
     * Parses an instant, a local date and time, or a date, which means the start of that day.
     *
     * @param zone applies without an offset
     * @throws ProblemException 400 for any other text
     */
    public static Instant from(String text, ZoneId zone) {
        return read("from", text, zone, 0);
    }

    /** Like {@link #from}, but a date means the end of that day. */
    public static Instant to(String text, ZoneId zone) {
        return read("to", text, zone, 1);
    }

    private static Instant read(String name, String text, ZoneId zone, int days) {
        try {
            String given = text.strip().replace(' ', 'T');
            if (!given.contains("T")) {
                return LocalDate.parse(given).plusDays(days).atStartOfDay(zone).toInstant();
            }
            boolean isLocal = given.matches(".*T[0-9:.]+");
            return isLocal
                    ? LocalDateTime.parse(given).atZone(zone).toInstant()
                    : OffsetDateTime.parse(given).toInstant();
        } catch (DateTimeException e) {
            throw ProblemException.badRequest(name, "error.invalid-time");
        }
    }
}
