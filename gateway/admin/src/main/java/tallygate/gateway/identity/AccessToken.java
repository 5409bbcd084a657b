package tallygate.gateway.identity;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Metadata of an API token. Its value is shown once at creation and stored only as a digest.
 *
 * @param owner who made it
 * @param lastUsedAt to the minute
 */
public record AccessToken(
        long id,
        String name,
        Set<Permission> permissions,
        String owner,
        Instant createdAt,
        Optional<Instant> expiresAt,
        Optional<Instant> lastUsedAt,
        Optional<Instant> revokedAt) {
    /** What the audit log puts before a token's name. */
    public static final String CALLER = "token:";

    public AccessToken {
        permissions = Set.copyOf(permissions);
    }

    public boolean isValid(Instant now) {
        return revokedAt.isEmpty() && expiresAt.map(now::isBefore).orElse(true);
    }
}
