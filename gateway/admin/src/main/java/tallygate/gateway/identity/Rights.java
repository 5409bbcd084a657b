package tallygate.gateway.identity;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Set;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.runtime.StoreException;

/**
 * Changes users' roles and status in the caller's transaction, and revokes the tokens that a user has made and that
 * then exceed the user's permissions. It also checks that whoever changes access is still allowed to.
 */
public final class Rights {
    private Rights() {}

    /**
     * Begins a change of users or tokens. Such changes take turns, by a lock on the first user's row, and check their
     * actor again under it. Otherwise a request that an admin sent just before being disabled could enable that admin
     * again, or make a token that the disabling has missed.
     *
     * @throws StoreException REFUSED if the actor may no longer manage users
     */
    static void beginChange(JdbcSession session, Actor actor) throws SQLException {
        lock(session);
        if (!managesUsers(session, actor)) {
            throw new StoreException(StoreException.Kind.REFUSED, "your access has just been taken away");
        }
    }

    /** @return false if there is no user yet */
    public static boolean lock(JdbcSession session) throws SQLException {
        return session.prepare(IdentitySql.FIRST_USER).exists();
    }

    /** A user with a one-time password may do nothing, so their request began before a reset. */
    private static boolean managesUsers(JdbcSession session, Actor actor) throws SQLException {
        if (actor.token().isPresent()) {
            return session.prepare(IdentitySql.UNREVOKED_TOKEN, actor.token().getAsLong())
                    .exists();
        }
        return actor.user().isEmpty()
                || session.prepare(IdentitySql.USER_BY_ID, actor.user().getAsLong())
                        .first(IdentityRows::user)
                        .filter(found -> found.permissions().contains(Permission.USERS) && !found.mustChange())
                        .isPresent();
    }

    /**
     * True if the identity provider's last ID token mapped the user to no role, until the user next signs in. The
     * stored role stays meanwhile.
     */
    public static boolean hasNoRole(JdbcSession session, String user) throws SQLException {
        return session.prepare(IdentitySql.HAS_NO_ROLE, user)
                .first(row -> row.getBoolean("has_no_role"))
                .orElse(false);
    }

    public static TokenOwnership ownership(JdbcSession session) throws SQLException {
        Instant now = session.prepare(IdentitySql.NOW)
                .first(row -> row.instant("at_time"))
                .orElseThrow();
        return new TokenOwnership(session.prepare(IdentitySql.ALL_TOKENS).list(IdentityRows::token), now);
    }

    public static AffectedTokens setRole(JdbcSession session, User user, Role role, Actor actor) throws SQLException {
        session.update(IdentitySql.ROLE, role.word(), user.id());
        return user.role().isDemotedTo(role)
                ? revokeExceeding(session, user, role.permissions(), actor, "is now " + role.word())
                : AffectedTokens.NONE;
    }

    static AffectedTokens setDisabled(JdbcSession session, User user, boolean isDisabled, Actor actor)
            throws SQLException {
        session.update(IdentitySql.DISABLED, isDisabled, user.id());
        // A sign-in that overlapped with the disabling has left a session, which enabling must not revive.
        if (isDisabled || user.isDisabled()) {
            session.update(IdentitySql.END_SESSIONS_OF, user.id());
        }
        return isDisabled ? revokeExceeding(session, user, Set.of(), actor, "is disabled") : AffectedTokens.NONE;
    }

    private static AffectedTokens revokeExceeding(
            JdbcSession session, User user, Set<Permission> rights, Actor actor, String why) throws SQLException {
        AffectedTokens affected = ownership(session).exceeding(user.name(), rights);
        for (AccessToken token : affected.revoked()) {
            MySqlTokenStore.revoke(session, token.id(), actor, "its maker " + user.name() + " " + why);
        }
        return affected;
    }
}
