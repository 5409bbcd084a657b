package tallygate.gateway.identity.oidc;

import java.time.Instant;
import java.util.Optional;
import tallygate.gateway.identity.Role;

/**
 * A user authenticated by the identity provider.
 *
 * @param subject identifies the user, together with the issuer
 * @param name the local user name
 * @param authenticatedAt time of authentication, if the token states it
 */
public record VerifiedIdentity(
        String issuer, String subject, String name, Role role, Optional<Instant> authenticatedAt) {}
