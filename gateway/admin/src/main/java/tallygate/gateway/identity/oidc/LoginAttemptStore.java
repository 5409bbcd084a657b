package tallygate.gateway.identity.oidc;

import java.time.Instant;
import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.User;

/** Stores pending OIDC logins and the users they authenticate. */
public interface LoginAttemptStore {
    /**
     * @param stateDigest hex SHA-256 of the state parameter
     * @param sessionKey the session to be confirmed, empty for a new one
     */
    record Attempt(String stateDigest, String returnTo, String sessionKey, Instant begunAt, Instant endsAt) {}

    void begin(Attempt attempt);

    /** Removes and returns the attempt, so that it can be used only once. */
    Optional<Attempt> take(String stateDigest, Instant now);

    /**
     * Returns the identity's user, created at the first login, with the role of their current groups.
     *
     * @return empty if another user has the name; accounts are never linked by name
     */
    Optional<User> admit(VerifiedIdentity person, Actor actor);
}
