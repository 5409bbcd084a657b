package tallygate.gateway.identity;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Metadata of an API token. Its value is shown once at creation and stored only as a digest.
 *
 * @param owner the name of the user or token that made it
 * @param makerToken the id of the token that made it; versions before 0.11.0 stored only its name
 * @param lastUsedAt when it was last presented, also after its expiry; to the minute
 */
public record AccessToken(
        long id,
        String name,
        Set<Permission> permissions,
        String owner,
        OptionalLong makerToken,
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
        return revokedAt.isEmpty() && !isExpired(now);
    }

    public boolean isExpired(Instant now) {
        return expiresAt.filter(end -> !now.isBefore(end)).isPresent();
    }

    public static String names(List<AccessToken> tokens) {
        return tokens.stream()
                .map(token -> token.name() + " (" + token.id() + ")")
                .collect(Collectors.joining(", "));
    }
}
