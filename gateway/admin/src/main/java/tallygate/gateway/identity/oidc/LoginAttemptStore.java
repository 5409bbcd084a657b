package tallygate.gateway.identity.oidc;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.identity.AccessToken;
import tallygate.gateway.identity.AffectedTokens;
import tallygate.gateway.identity.IdentityRows;
import tallygate.gateway.identity.IdentitySql;
import tallygate.gateway.identity.Rights;
import tallygate.gateway.identity.Role;
import tallygate.gateway.identity.User;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;

/** Stores pending OIDC logins and the users they authenticate. */
public final class LoginAttemptStore {

    /**
     * @param stateDigest hex SHA-256 of the state parameter
     * @param sessionKey the session to be confirmed, empty for a new one
     */
    public record Attempt(String stateDigest, String returnTo, String sessionKey, Instant begunAt, Instant endsAt) {}

    private final Transactor transactor;

    public LoginAttemptStore(Transactor transactor) {
        this.transactor = transactor;
    }

    public void begin(Attempt attempt) {
        transactor.transaction("begin sign-in", session -> {
            session.update(IdentitySql.PURGE_ATTEMPTS, attempt.begunAt());
            return session.update(
                    IdentitySql.BEGIN,
                    attempt.stateDigest(),
                    attempt.returnTo(),
                    attempt.sessionKey(),
                    attempt.begunAt(),
                    attempt.endsAt());
        });
    }

    /** Removes and returns the attempt, so that it can be used only once. */
    public Optional<Attempt> take(String stateDigest, Instant now) {
        return transactor.transaction("take sign-in", session -> {
            Optional<Attempt> found = session.prepare(IdentitySql.ATTEMPT, stateDigest)
                    .first(row -> new Attempt(
                            stateDigest,
                            row.getString("return_to"),
                            row.getString("session_key"),
                            row.instant("begun_at"),
                            row.instant("ends_at")));
            if (found.isPresent() && session.update(IdentitySql.TAKE, stateDigest) != 1) {
                throw new IllegalStateException("a sign-in vanished under its lock");
            }
            return found.filter(attempt -> now.isBefore(attempt.endsAt()));
        });
    }

    /**
     * Stores the role that a verified ID token gives its user. A demotion revokes API tokens as a local one does. If
     * the ID token gives no role, the user's sessions end but no API token is revoked, since the mapping of groups may
     * be at fault.
     *
     * @param origin the browser's address
     * @return the user, created at the first login under the first name that is free; empty if there is no role, or no
     *     such name. Accounts are never linked by name
     */
    public Optional<User> admit(VerifiedIdentity identity, String origin) {
        return transactor.transaction("admit OIDC user", session -> {
            Rights.lock(session);
            Optional<User> known = find(session, identity);
            if (!(identity.grant() instanceof VerifiedIdentity.Mapped(Role role))) {
                if (known.isPresent() && !known.get().isDisabled()) {
                    signOut(session, known.get(), identity, origin);
                }
                return Optional.empty();
            }
            if (known.isEmpty()) {
                return add(session, identity, role, origin);
            }
            User user = known.get();
            if (user.role() == role) {
                return known;
            }
            var actor = new Actor(user.name(), origin);
            audit(session, actor, "user-role", "role=" + user.role().word(), "role=" + role.word(), identity);
            notice(session, Rights.setRole(session, user, role, actor));
            return find(session, identity);
        });
    }

    /** Revokes no token, since the mapping may be at fault. {@link Rights#hasNoRole} reads the audit entry. */
    private static void signOut(JdbcSession session, User user, VerifiedIdentity identity, String origin)
            throws SQLException {
        if (session.update(IdentitySql.END_SESSIONS_OF, user.id()) > 0 || !Rights.hasNoRole(session, user.name())) {
            audit(session, new Actor(user.name(), origin), "session-end", "", "no role", identity);
        }
        notice(session, Rights.ownership(session).exceeding(user.name(), Set.of()));
    }

    /** Marks API tokens for the console's list of what needs attention, since no admin made or saw this change. */
    private static void notice(JdbcSession session, AffectedTokens tokens) throws SQLException {
        for (AccessToken token : tokens.all()) {
            session.update(IdentitySql.NOTICE, token.id());
        }
    }

    private static Optional<User> find(JdbcSession session, VerifiedIdentity identity) throws SQLException {
        byte[] subject = identity.subject().getBytes(StandardCharsets.UTF_8);
        return session.prepare(IdentitySql.USER_BY_SUBJECT, identity.issuer(), subject)
                .first(IdentityRows::user);
    }

    private static Optional<User> add(JdbcSession session, VerifiedIdentity identity, Role role, String origin)
            throws SQLException {
        for (String name : identity.names()) {
            int added = session.prepare(IdentitySql.ADD_EXTERNAL, name, role.word(), identity.issuer())
                    .addBytes(identity.subject())
                    .update();
            if (added == 1) {
                audit(session, new Actor(name, origin), "user-add", "", "role=" + role.word(), identity);
                break;
            }
        }
        return find(session, identity);
    }

    private static void audit(
            JdbcSession session, Actor user, String action, String before, String after, VerifiedIdentity identity)
            throws SQLException {
        var entry = new AuditSql.Entry(action, "user", user.name(), before, after, "groups at " + identity.issuer());
        AuditSql.write(session, user, entry);
    }
}
