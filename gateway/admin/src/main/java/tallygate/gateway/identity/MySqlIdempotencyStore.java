package tallygate.gateway.identity;

import java.sql.SQLException;
import java.util.Optional;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;

/** Stores the results of API writes by idempotency key. */
public final class MySqlIdempotencyStore implements IdempotencyStore {
    private static final String PURGE =
            "DELETE FROM api_repeat WHERE created_at < UTC_TIMESTAMP(3) - INTERVAL 1 DAY LIMIT 1000";
    private static final String BEGIN = """
        INSERT INTO api_repeat (caller, repeat_key, digest)
        VALUES (?, ?, ?)
            ON DUPLICATE KEY UPDATE caller = caller
        """;
    private static final String FIND = """
        SELECT digest, status, content_type, body FROM api_repeat WHERE caller = ? AND repeat_key = ?
        """;
    /** {@code status} is the HTTP status of the stored response, and 0 until there is one. */
    private static final String END = """
        UPDATE api_repeat
           SET status = ?, content_type = ?, body = ?
         WHERE caller = ? AND repeat_key = ? AND status = 0
        """;

    private static final String FREE = "DELETE FROM api_repeat WHERE caller = ? AND repeat_key = ? AND status = 0";

    private final Transactor transactor;

    public MySqlIdempotencyStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public Known begin(String caller, String key, String digest) {
        return transactor.autocommit("begin write", session -> {
            session.update(PURGE);
            int begun = session.update(BEGIN, caller, key, digest);
            return begun == 1 ? new Known.Fresh() : known(session, caller, key, digest);
        });
    }

    private static Known known(JdbcSession session, String caller, String key, String digest) throws SQLException {
        try (Row row = session.prepare(FIND, caller, key).rows()) {
            if (!row.next()) {
                return new Known.Unfinished();
            }
            if (!row.getString("digest").equals(digest)) {
                return new Known.Other();
            }

            return row.getInt("status") == 0
                    ? new Known.Unfinished()
                    : new Known.Done(row.getInt("status"), row.getString("content_type"), row.bytes("body"));
        }
    }

    @Override
    public void end(String caller, String key, Optional<Known.Done> answer) {
        answer.ifPresentOrElse(
                done -> transactor.update(
                        "end write", END, done.status(), done.contentType(), done.body(), caller, key),
                () -> transactor.update("end write", FREE, caller, key));
    }
}
