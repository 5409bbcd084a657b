package tallygate.gateway.payment.query;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;

/** A span of time; {@code until} is exclusive. */
public record Period(Instant from, Instant until) {
    public static final Period ALWAYS = new Period(Instant.EPOCH, Instant.parse("9999-01-01T00:00:00Z"));

    public boolean contains(Instant time) {
        return !time.isBefore(from) && time.isBefore(until);
    }

    /** The part that the other period has too. */
    public Optional<Period> within(Period other) {
        var part = new Period(
                from.isAfter(other.from) ? from : other.from, until.isBefore(other.until) ? until : other.until);
        return part.from.isBefore(part.until) ? Optional.of(part) : Optional.empty();
    }

    public static Period ofDay(LocalDate day, ZoneId zone) {
        return new Period(
                day.atStartOfDay(zone).toInstant(),
                day.plusDays(1).atStartOfDay(zone).toInstant());
    }
}
