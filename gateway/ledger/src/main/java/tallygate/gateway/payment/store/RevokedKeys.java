package tallygate.gateway.payment.store;

import java.sql.SQLException;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.task.TaskId;

/** Finds the tasks that may be forged, which are released only with an approval. */
public final class RevokedKeys {
    /** Goes by the revocation's span, because versions before 0.11.0 held tasks without marking them. */
    private static final String SUSPECT = """
        SELECT 1
          FROM async_task t
          JOIN key_revocation r ON r.endpoint = t.endpoint
         WHERE t.id = ? AND NOT t.suspect <=> {suspicion.released} AND t.id <= r.last_id
           AND t.id >= GREATEST(0, TIMESTAMPDIFF(MICROSECOND, '2020-01-01 00:00:00', r.from_at) DIV 1000) << 22
         LIMIT 1
        """;

    private RevokedKeys() {}

    public static boolean isSuspect(JdbcSession session, TaskId task) throws SQLException {
        return session.prepare(SUSPECT, task).exists();
    }
}
