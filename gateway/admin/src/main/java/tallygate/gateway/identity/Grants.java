package tallygate.gateway.identity;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.jdbc.JdbcSession;

/**
 * Finds the access that was granted with a password or a token, in the transaction that resets or revokes it. If the
 * secret has leaked, its holder may have made tokens, added users, and made more tokens as those users. The tokens that
 * certainly come from the secret are revoked on request; the others, and the users, are only reported.
 *
 * <p>Users are traced through the audit log, which every version writes. That has only a token's name, so a user may be
 * named because of another token of the same name.
 */
final class Grants {
    private static final String CHANGES = """
        SELECT a.actor, a.at, a.action = 'user-add' AS is_addition, u.name, u.disabled
          FROM audit_log a JOIN user_account u ON u.name = a.object_id
         WHERE a.action IN ('user-add', 'user-password', 'user-role', 'user-enable') AND a.actor <> a.object_id
         ORDER BY a.id
        """;

    private record Change(String actor, Instant at, boolean isAddition, String user, boolean isDisabled) {}

    private final JdbcSession session;
    private final TokenOwnership ownership;

    /** The users and tokens that its holder may have acted as, including revoked and expired ones. */
    private final Set<String> users = new HashSet<>();

    private final List<AccessToken> tokens = new ArrayList<>();

    private Grants(JdbcSession session) throws SQLException {
        this.session = session;
        this.ownership = Rights.ownership(session);
    }

    static GrantedAccess ofPassword(JdbcSession session, User user, boolean withTokens, Actor actor)
            throws SQLException {
        var grants = new Grants(session);
        grants.users.add(user.name());
        String reason = "the password of its maker " + user.name() + " was reset";
        return grants.trace(grants.ownership.madeBy(user.name()), withTokens, actor, reason);
    }

    static GrantedAccess ofToken(JdbcSession session, AccessToken token, boolean withTokens, Actor actor)
            throws SQLException {
        var grants = new Grants(session);
        grants.tokens.add(token);
        String reason = "it was made with the revoked token " + token.id();
        return grants.trace(grants.ownership.madeWith(token), withTokens, actor, reason);
    }

    private GrantedAccess trace(TokenOwnership.Made made, boolean withTokens, Actor actor, String reason)
            throws SQLException {
        tokens.addAll(made.all());
        Set<String> added = new TreeSet<>();
        Set<String> changed = new TreeSet<>();
        // Oldest first: once the holder has added a user, what that user and their tokens do is the holder's too.
        for (Change change : changes()) {
            if (users.contains(change.user()) || !isByItsHolder(change)) {
                continue;
            }
            List<AccessToken> theirs = ownership.madeBy(change.user()).all();
            if (change.isAddition()) {
                users.add(change.user());
                tokens.addAll(theirs);
            }
            if (!change.isDisabled() || !ownership.valid(theirs).isEmpty()) {
                (change.isAddition() ? added : changed).add(change.user());
            }
        }
        List<AccessToken> valid = ownership.valid(made.certainly());
        List<AccessToken> revoked = withTokens ? valid : List.of();
        for (AccessToken token : revoked) {
            MySqlTokenStore.revoke(session, token.id(), actor, reason);
        }
        return new GrantedAccess(
                revoked,
                withTokens ? List.of() : valid,
                ownership.valid(made.possibly()),
                List.copyOf(added),
                List.copyOf(changed));
    }

    private boolean isByItsHolder(Change change) {
        return users.contains(change.actor())
                || tokens.stream()
                        .anyMatch(token -> change.actor().equals(AccessToken.CALLER + token.name())
                                && !token.createdAt().isAfter(change.at()));
    }

    private List<Change> changes() throws SQLException {
        return session.prepare(CHANGES)
                .list(row -> new Change(
                        row.getString("actor"),
                        row.instant("at"),
                        row.getBoolean("is_addition"),
                        row.getString("name"),
                        row.getBoolean("disabled")));
    }
}
