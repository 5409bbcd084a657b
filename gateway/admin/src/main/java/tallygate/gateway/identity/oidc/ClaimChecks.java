package tallygate.gateway.identity.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import java.text.Normalizer;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.config.OidcConfig;
import tallygate.gateway.identity.Role;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.identity.User;
import tallygate.signature.LetterCase;

/** Validates the audience, issuer, times, nonce and identity in a signed ID token. No I/O. */
final class ClaimChecks {
    /** How far the provider's clock may be off. */
    static final Duration SKEW = Duration.ofSeconds(60);

    /** A code is exchanged at once: an older token was issued for something else. */
    private static final Duration AGE_MAX = Duration.ofMinutes(10);

    private static final int SUBJECT_MAX = 255;
    private static final int NAME_STEM_MAX = 50;
    private static final int GROUPS_MAX = 10_000;

    private final JWTClaimsSet claims;

    ClaimChecks(JWTClaimsSet claims) {
        this.claims = claims;
    }

    void source(OidcConfig settings) throws OidcRejection {
        String client = settings.clientId();
        require(settings.issuer().toString().equals(claims.getIssuer()), "issuer", "the token is from another issuer");
        List<String> audience = claims.getAudience();
        require(audience != null && audience.contains(client), "audience", "the token is for another client");
        String party = text("azp");
        require(party.isEmpty() || party.equals(client), "authorized-party", "the token was issued to another client");
        require(
                audience.size() == 1 || !party.isEmpty(),
                "authorized-party",
                "the token has several audiences but no azp claim");
    }

    void times(Instant now) throws OidcRejection {
        Instant expires = required(claims.getExpirationTime(), "expired", "exp");
        require(now.isBefore(expires.plus(SKEW)), "expired", "the token has expired");
        Instant issued = required(claims.getIssueTime(), "issued", "iat");
        require(!issued.isAfter(now.plus(SKEW)), "issued", "the token was issued in the future");
        require(!issued.isBefore(now.minus(AGE_MAX)), "issued", "the token was issued more than 10 minutes ago");
        Date since = claims.getNotBeforeTime();
        require(
                since == null || !since.toInstant().isAfter(now.plus(SKEW)),
                "not-before",
                "the token is not valid yet");
    }

    void nonce(String wanted) throws OidcRejection {
        require(Secrets.same(text("nonce"), wanted), "nonce", "the token's nonce does not match this sign-in");
    }

    /** The {@code auth_time} claim, if present. */
    Optional<Instant> authenticatedAt() throws OidcRejection {
        try {
            return Optional.ofNullable(claims.getDateClaim("auth_time")).map(Date::toInstant);
        } catch (ParseException e) {
            throw new OidcRejection("auth-time", "auth_time is not a timestamp");
        }
    }

    /** Requires that the user reauthenticated for this request. */
    void authenticatedSince(Instant begun, Instant now) throws OidcRejection {
        Instant at =
                authenticatedAt().orElseThrow(() -> new OidcRejection("auth-time", "the token has no auth_time claim"));
        require(!at.isBefore(begun.minus(SKEW)), "auth-time", "the user did not reauthenticate");
        require(!at.isAfter(now.plus(SKEW)), "auth-time", "auth_time is in the future");
    }

    VerifiedIdentity identity(OidcConfig settings) throws OidcRejection {
        String subject = claims.getSubject() == null ? "" : claims.getSubject();
        require(!subject.isEmpty() && subject.length() <= SUBJECT_MAX, "subject", "the token has no valid subject");
        require(
                !settings.groupsClaim().equals("email") || hasVerifiedEmail(),
                "groups",
                "roles are mapped by email address, but email_verified is not true");
        Role role = role(settings.groups(), groups(settings.groupsClaim()));
        return new VerifiedIdentity(
                settings.issuer().toString(), subject, userName(settings, subject), role, authenticatedAt());
    }

    /** The first role, in this order, to which one of the user's groups is mapped. */
    private static Role role(OidcConfig.Groups mapped, List<String> groups) throws OidcRejection {
        return Stream.of(
                        Map.entry(Role.ADMIN, mapped.admin()),
                        Map.entry(Role.OPERATOR, mapped.operator()),
                        Map.entry(Role.FINANCE, mapped.finance()),
                        Map.entry(Role.VIEWER, mapped.viewer()))
                .filter(entry -> entry.getValue().stream().anyMatch(groups::contains))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new OidcRejection("groups", "none of the user's groups is mapped to a role"));
    }

    /** Some providers send the claim as a string. */
    private boolean hasVerifiedEmail() {
        return String.valueOf(claims.getClaim("email_verified")).equals("true");
    }

    /**
     * OpenID Connect allows any characters in a name. One that is not valid here keeps its valid part and gets a unique
     * suffix.
     */
    private String userName(OidcConfig settings, String subject) {
        String claimed = text(settings.nameClaim());
        String name = LetterCase.lower(claimed.isEmpty() && hasVerifiedEmail() ? text("email") : claimed);
        try {
            return User.requireFree(name);
        } catch (IllegalArgumentException _) {
            String stem = Normalizer.normalize(name, Normalizer.Form.NFD)
                    .replaceAll("[^a-z0-9._@-]", "")
                    .replaceFirst("^[._@-]+", "");
            String suffix = Secrets.digest(settings.issuer() + " " + subject).substring(0, 10);
            return (stem.isEmpty() ? "user" : stem.substring(0, Math.min(stem.length(), NAME_STEM_MAX))) + "-" + suffix;
        }
    }

    /** Accepts an array of strings, or one string, which is never split. */
    private List<String> groups(String claim) throws OidcRejection {
        Object held = claims.getClaim(claim);
        if (held instanceof String one) {
            return List.of(one);
        }
        if (!(held instanceof List<?> list) || list.size() > GROUPS_MAX) {
            throw new OidcRejection("groups", "claim " + claim + " is not a list of groups");
        }
        return list.stream()
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .toList();
    }

    private String text(String claim) {
        return claims.getClaim(claim) instanceof String text ? text : "";
    }

    private static Instant required(@Nullable Date held, String check, String claim) throws OidcRejection {
        if (held == null) {
            throw new OidcRejection(check, "the token has no " + claim);
        }
        return held.toInstant();
    }

    private static void require(boolean holds, String check, String otherwise) throws OidcRejection {
        if (!holds) {
            throw new OidcRejection(check, otherwise);
        }
    }
}
