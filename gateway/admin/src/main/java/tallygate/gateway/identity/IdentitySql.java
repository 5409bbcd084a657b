package tallygate.gateway.identity;

/** Statements on users, sessions and tokens. */
public final class IdentitySql {
    private static final String USER = """
        SELECT id, name, role, password_hash, IF(must_change, COALESCE(one_time_since, updated_at), NULL) AS one_time_at,
               failures, locked_until, disabled, language, theme, zone, shortcuts, issuer, subject
          FROM user_account
        """;

    static final String USER_BY_NAME = USER + " WHERE name = ?";
    public static final String USER_BY_SUBJECT = USER + " WHERE issuer = ? AND subject = ? FOR UPDATE";
    static final String USER_BY_ID = USER + " WHERE id = ?";
    static final String USER_LOCKED = USER + " WHERE id = ? FOR UPDATE";
    static final String USERS = USER + " ORDER BY name LIMIT 1000";

    static final String ADD_USER = """
        INSERT INTO user_account (name, role, password_hash, must_change, one_time_since)
        VALUES (?, ?, ?, ?, IF(must_change, UTC_TIMESTAMP(3), NULL))
            ON DUPLICATE KEY UPDATE id = id
        """;

    public static final String ADD_EXTERNAL = """
        INSERT INTO user_account (name, role, password_hash, issuer, subject)
        VALUES (?, ?, '', ?, ?)
            ON DUPLICATE KEY UPDATE id = id
        """;

    public static final String BEGIN = """
        INSERT INTO sign_in_attempt (state_digest, return_to, session_key, begun_at, ends_at) VALUES (?, ?, ?, ?, ?)
        """;

    public static final String ATTEMPT = """
        SELECT return_to, session_key, begun_at, ends_at FROM sign_in_attempt WHERE state_digest = ? FOR UPDATE
        """;

    public static final String TAKE = "DELETE FROM sign_in_attempt WHERE state_digest = ?";
    public static final String PURGE_ATTEMPTS = "DELETE FROM sign_in_attempt WHERE ends_at < ? LIMIT 1000";

    static final String FIRST_USER = "SELECT id FROM user_account ORDER BY id LIMIT 1 FOR UPDATE";

    static final String PASSWORD = """
        UPDATE user_account
           SET password_hash = ?, must_change = ?, failures = 0, locked_until = NULL, updated_at = UTC_TIMESTAMP(3),
               one_time_since = IF(must_change, UTC_TIMESTAMP(3), NULL)
         WHERE id = ? AND password_hash = ?
        """;

    static final String ROLE = "UPDATE user_account SET role = ?, updated_at = UTC_TIMESTAMP(3) WHERE id = ?";
    static final String DISABLED = "UPDATE user_account SET disabled = ?, updated_at = UTC_TIMESTAMP(3) WHERE id = ?";

    static final String PREFERENCES = """
        UPDATE user_account SET language = ?, theme = ?, zone = ?, shortcuts = ? WHERE id = ?
        """;

    static final String FAILED = """
        UPDATE user_account
           SET failures = failures + 1, locked_until = ?
         WHERE id = ?
        """;

    /**
     * Whether the identity provider has given the user no role since their last sign-in. Only that case audits
     * {@code session-end} about a user; any other end of a session is audited about the session.
     */
    static final String HAS_NO_ROLE = """
        SELECT action = 'session-end' AS has_no_role
          FROM audit_log
         WHERE object_type = 'user' AND object_id = ? AND action IN ('sign-in', 'session-end')
         ORDER BY id DESC LIMIT 1
        """;

    static final String SIGNED_IN = "UPDATE user_account SET failures = 0, locked_until = NULL WHERE id = ?";

    private static final String SESSION = """
        SELECT session_key, user_id, created_at, seen_at, confirmed_at, ends_at, origin, agent
          FROM user_session
        """;

    static final String SESSION_BY_KEY = SESSION + " WHERE session_key = ?";
    static final String SESSIONS = SESSION + " WHERE ends_at > UTC_TIMESTAMP(3) ORDER BY seen_at DESC LIMIT 500";
    static final String SESSIONS_OF =
            SESSION + " WHERE user_id = ? AND ends_at > UTC_TIMESTAMP(3) ORDER BY seen_at DESC LIMIT 500";

    static final String OPEN_SESSION = """
        INSERT INTO user_session (session_key, user_id, created_at, seen_at, confirmed_at, ends_at, origin, agent)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
        """;

    static final String SEEN = "UPDATE user_session SET seen_at = ? WHERE session_key = ?";
    static final String RENEW = "UPDATE user_session SET session_key = ?, confirmed_at = ? WHERE session_key = ?";
    static final String END_SESSION = "DELETE FROM user_session WHERE session_key = ?";
    public static final String END_SESSIONS_OF = "DELETE FROM user_session WHERE user_id = ?";
    static final String PURGE_SESSIONS = "DELETE FROM user_session WHERE ends_at < UTC_TIMESTAMP(3) LIMIT 1000";

    static final String ALL_TOKENS = """
        SELECT id, name, token_digest, permissions, owner, maker_token, created_at, expires_at, last_used_at, revoked_at
          FROM api_token
        """;

    static final String TOKEN_BY_DIGEST = ALL_TOKENS + " WHERE token_digest IN (?, ?)";
    static final String TOKEN_BY_ID = ALL_TOKENS + " WHERE id = ?";
    static final String TOKENS = ALL_TOKENS + " ORDER BY id DESC LIMIT 1000";
    static final String UNREVOKED_TOKEN = "SELECT 1 FROM api_token WHERE id = ? AND revoked_at IS NULL";
    static final String NOW = "SELECT UTC_TIMESTAMP(3) AS at_time";

    /** Marks a token whose maker the identity provider has demoted, so that the console tells the admins. */
    public static final String NOTICE = "UPDATE api_token SET notice_at = UTC_TIMESTAMP(3) WHERE id = ?";

    /** The tokens marked in the last week, except those that were revoked afterwards or replaced by name. */
    static final String NOTICED = ALL_TOKENS + """
         WHERE notice_at > UTC_TIMESTAMP(3) - INTERVAL 7 DAY AND (revoked_at IS NULL OR revoked_at <= notice_at)
           AND NOT EXISTS (SELECT 1 FROM api_token later
                            WHERE later.id > api_token.id AND later.name = api_token.name
                              AND later.created_at > api_token.notice_at)
         ORDER BY id LIMIT 1000
        """;

    static final String ADD_TOKEN = """
        INSERT INTO api_token (name, token_digest, permissions, owner, maker_token, expires_at)
        VALUES (?, ?, ?, ?, ?, IF(? = 0, NULL, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND))
        """;

    static final String TOKEN_ID = "SELECT id FROM api_token WHERE token_digest = ?";

    static final String REVOKE = """
        UPDATE api_token SET revoked_at = UTC_TIMESTAMP(3) WHERE id = ? AND revoked_at IS NULL
        """;

    static final String USED = """
        UPDATE api_token
           SET last_used_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND (last_used_at IS NULL OR last_used_at < UTC_TIMESTAMP(3) - INTERVAL 60 SECOND)
        """;

    private IdentitySql() {}
}
