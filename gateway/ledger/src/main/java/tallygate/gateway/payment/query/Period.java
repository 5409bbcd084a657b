package tallygate.gateway.payment.query;

import java.time.Instant;

/** A span of time; {@code until} is exclusive. */
public record Period(Instant from, Instant until) {
    public static final Period ALWAYS = new Period(Instant.EPOCH, Instant.parse("9999-01-01T00:00:00Z"));

    public boolean contains(Instant time) {
        return !time.isBefore(from) && time.isBefore(until);
    }
}
