package tallygate.gateway.mysql.operations;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.IdWindow;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.task.WorkSql;
import tallygate.gateway.operations.RevocationStore;
import tallygate.gateway.task.NewTask;

/**
 * Holds the tasks that arrived since a key leaked. It scans them by id, which grows with time, in audited transactions.
 */
public final class MySqlRevocationStore implements RevocationStore {
    private static final String LIST = """
        SELECT id, endpoint, key_id, from_at, seen, held, status, asked_by, created_at
          FROM key_revocation
         ORDER BY id DESC
         LIMIT ?
        """;
    private static final String LOCK_NEXT = """
        SELECT id, endpoint, key_id, last_id, created_at < UTC_TIMESTAMP(3) - INTERVAL 10 SECOND AS may_end
          FROM key_revocation
         WHERE status = {revocation.running}
         ORDER BY id
         LIMIT 1
           FOR UPDATE SKIP LOCKED
        """;
    private static final String WINDOW = """
        SELECT COALESCE(MAX(w.id), 0) AS last_id, COUNT(*) AS total, COALESCE(SUM(w.endpoint = ?), 0) AS of_endpoint
          FROM (SELECT id, endpoint FROM async_task WHERE id > ? ORDER BY id LIMIT ?) w
        """;
    private static final String HOLD = """
        UPDATE async_task
           SET wait_reason = {wait.held}, next_retry_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, last_error = ?,
               updated_at = UTC_TIMESTAMP(3), %s,
               payment_flags = payment_flags | IF(payment_flags & {flag.ledger} <> 0, {flag.awaits_booking}, 0)
         WHERE id > ? AND id <= ? AND endpoint = ? AND status = {task.pending} AND wait_reason <> {wait.held}
        """.formatted(WorkSql.RECHECK);
    private static final String ADVANCE_CURSOR =
            "UPDATE key_revocation SET last_id = ?, seen = seen + ?, held = held + ? WHERE id = ?";
    private static final String END = "UPDATE key_revocation SET status = {revocation.done} WHERE id = ?";

    private final Transactor transactor;

    public MySqlRevocationStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public List<Row> list(int limit) {
        return transactor.read(
                "list revocations",
                session -> session.prepare(LIST, limit)
                        .list(row -> new Row(
                                row.getLong("id"),
                                row.getString("endpoint"),
                                row.getString("key_id"),
                                row.instant("from_at"),
                                row.getLong("seen"),
                                row.getLong("held"),
                                row.getInt("status") == AdminCodes.Revocation.DONE.ordinal(),
                                row.getString("asked_by"),
                                row.instant("created_at"))));
    }

    private record Window(IdWindow ids, long ofEndpoint) {}

    private record Run(long id, String endpoint, String key, long after, boolean mayEnd) {}

    @Override
    public boolean step(int rows) {
        return transactor.transaction("hold tasks of a revoked key", session -> {
            Optional<Run> run = session.prepare(LOCK_NEXT)
                    .first(row -> new Run(
                            row.getLong("id"),
                            row.getString("endpoint"),
                            row.getString("key_id"),
                            row.getLong("last_id"),
                            row.getBoolean("may_end")));
            return run.isPresent() && step(session, run.get(), rows);
        });
    }

    /** Keeps running for ten seconds, to catch callbacks that were in flight at the revocation. */
    private static boolean step(JdbcSession session, Run run, int rows) throws SQLException {
        Window window = session.prepare(WINDOW, run.endpoint(), run.after(), rows)
                .one(row -> new Window(IdWindow.read(row), row.getLong("of_endpoint")));
        if (window.ids().isEmpty()) {
            return run.mayEnd() && session.update(END, run.id()) == 1;
        }
        long last = window.ids().lastId();
        String why =
                TextColumns.error("on hold: key " + run.key() + " is revoked; confirm at the provider, then release");
        int held = session.update(HOLD, NewTask.Start.Held.WAIT, why, run.after(), last, run.endpoint());
        session.update(ADVANCE_CURSOR, last, window.ofEndpoint(), held, run.id());
        if (held > 0) {
            String after = held + " tasks with ids " + run.after() + " .. " + last + " are on hold";
            String reason = "key " + run.key() + " is revoked";
            var entry = new AuditSql.Entry("tasks-hold", "endpoint", run.endpoint(), "", after, reason);
            AuditSql.write(session, new Actor("tallygate", "key-revocation " + run.id()), entry);
        }
        return true;
    }
}
