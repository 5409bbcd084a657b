package tallygate.gateway.audit;

import java.sql.SQLException;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.NoteColumns;
import tallygate.gateway.jdbc.TextColumns;

/** Statements on {@code audit_log}, and the one way to write it: inside the transaction of the change. */
public final class AuditSql {
    static final String WRITE = """
        INSERT INTO audit_log (actor, origin, action, object_type, object_id, before_state, after_state, reason, reason_sentence)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
        """;

    private AuditSql() {}

    public record Entry(
            String action, String objectType, String objectId, String before, String after, Sentence reason) {
        /** With a reason in a person's words. */
        public Entry(String action, String objectType, String objectId, String before, String after, String reason) {
            this(action, objectType, objectId, before, after, Sentence.verbatim(reason));
        }
    }

    public static void write(JdbcSession session, Actor actor, Entry entry) throws SQLException {
        session.update(
                WRITE,
                actor.name(),
                actor.origin(),
                TextColumns.truncate(entry.action(), 64),
                TextColumns.truncate(entry.objectType(), 64),
                TextColumns.truncate(entry.objectId(), 255),
                entry.before(),
                entry.after(),
                NoteColumns.text(entry.reason()),
                NoteColumns.sentence(entry.reason()));
    }
}
