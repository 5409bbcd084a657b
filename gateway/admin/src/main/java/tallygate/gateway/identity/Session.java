package tallygate.gateway.identity;

import java.time.Instant;

/**
 * A login session, identified by the digest of its cookie.
 *
 * @param key hex SHA-256 of the cookie's value: shown in lists, useless for signing in
 * @param confirmedAt the last password confirmation, which sensitive actions require to be recent
 * @param endsAt its absolute end
 */
public record Session(
        String key,
        long userId,
        Instant createdAt,
        Instant seenAt,
        Instant confirmedAt,
        Instant endsAt,
        Device device) {
    /** The client's address and user agent. */
    public record Device(String origin, String agent) {}
}
