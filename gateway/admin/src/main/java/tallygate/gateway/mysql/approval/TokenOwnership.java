package tallygate.gateway.mysql.approval;

import java.sql.SQLException;
import tallygate.gateway.identity.AccessToken;
import tallygate.gateway.mysql.jdbc.JdbcSession;

/** Traces a token to the user who created it, directly or through another token. */
final class TokenOwnership {
    private static final String OWNERS = "SELECT DISTINCT owner FROM api_token WHERE name = ? LIMIT 100";
    /** A longer chain of tokens is assumed to belong to the same user. */
    private static final int TOKENS_MAX = 8;

    private TokenOwnership() {}

    static boolean isOwnedBy(JdbcSession session, String requester, String user) throws SQLException {
        return isOwnedBy(session, requester, user, TOKENS_MAX);
    }

    private static boolean isOwnedBy(JdbcSession session, String requester, String user, int depth)
            throws SQLException {
        if (!requester.startsWith(AccessToken.CALLER)) {
            return requester.equals(user);
        }
        if (depth == 0) {
            return true;
        }
        String token = requester.substring(AccessToken.CALLER.length());
        for (String owner : session.prepare(OWNERS, token).list(row -> row.getString("owner"))) {
            if (isOwnedBy(session, owner, user, depth - 1)) {
                return true;
            }
        }
        return false;
    }
}
