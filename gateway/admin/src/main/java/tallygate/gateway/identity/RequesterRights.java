package tallygate.gateway.identity;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.gateway.jdbc.JdbcSession;

/**
 * Decides whether the user or token behind an approval request still has the right to it. If not, the request can only
 * be declined.
 */
public final class RequesterRights {
    private static final String REQUEST = "SELECT requested_by, maker_token, requested_at FROM approval WHERE id = ?";

    /** @param token empty for a user, and for any request of a version before 0.11.0 */
    private record Request(String by, OptionalLong token, Instant at) {}

    private RequesterRights() {}

    /**
     * A user must still have the permission, and a token must not be revoked. The user, or the token's maker, must also
     * not have lost their role at the identity provider. True for a requester that is neither a user nor a stored
     * token, such as the management token.
     *
     * @param needsApproval false if approvals are switched off. A token then acts alone, and so is not held up by its
     *     maker's identity provider.
     */
    public static boolean holds(JdbcSession session, long approval, Permission permission, boolean needsApproval)
            throws SQLException {
        Request request = session.prepare(REQUEST, approval)
                .first(row -> new Request(
                        row.getString("requested_by"), row.optionalLong("maker_token"), row.instant("requested_at")))
                .orElseThrow();
        if (!request.by().startsWith(AccessToken.CALLER)) {
            Optional<User> user =
                    session.prepare(IdentitySql.USER_BY_NAME, request.by()).first(IdentityRows::user);
            return user.isEmpty()
                    || (user.get().permissions().contains(permission) && !Rights.hasNoRole(session, request.by()));
        }
        TokenOwnership ownership = Rights.ownership(session);
        if (isRevoked(ownership.candidates(request.by(), request.token()), request.at())) {
            return false;
        }
        for (String owner : ownership.owners(request.by(), request.token())) {
            if (needsApproval && Rights.hasNoRole(session, owner)) {
                return false;
            }
        }
        return true;
    }

    /** Of several tokens with the requester's name, any that was not yet revoked may have made the request. */
    private static boolean isRevoked(List<AccessToken> candidates, Instant requestedAt) {
        List<Instant> revocations =
                candidates.stream().flatMap(token -> token.revokedAt().stream()).toList();
        return revocations.stream()
                .anyMatch(at -> revocations.size() == candidates.size() || !at.isBefore(requestedAt));
    }
}
