package tallygate.gateway.mysql.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.IdWindow;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.task.OperatorUpdates;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.RevocationStore;
import tallygate.gateway.payment.FollowUp;
import tallygate.gateway.task.TaskIds;

/**
 * Marks the tasks that arrived since a key leaked as suspects, and holds the pending ones. The claim holds the others
 * when they become due. It scans by id, which grows with time, in audited transactions.
 */
public final class MySqlRevocationStore implements RevocationStore {
    private static final String LIST = """
        SELECT id, endpoint, key_id, from_at, seen, held, status, asked_by, created_at
          FROM key_revocation
         ORDER BY id DESC
         LIMIT ?
        """;
    private static final String LOCK_NEXT = """
        SELECT id, endpoint, key_id, last_id, created_at < UTC_TIMESTAMP(3) - INTERVAL 10 SECOND AS may_end,
               GREATEST(from_at, UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND) AS late_since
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
    /**
     * Leaves out what operators have caused: adjustments, corrections, and the entry that is repeated for a reversal. A
     * task that was ended while it was held must not turn into a rejected forgery afterwards. One that is released
     * already is marked again only if this revocation has not seen it yet.
     */
    private static final String MARK =
            """
             UPDATE async_task FORCE INDEX (PRIMARY)
                SET suspect = {suspicion.suspect}
              WHERE id > ? AND id <= ? AND endpoint = ? AND (suspect IS NULL OR id > ?) AND event_type NOT IN ('%s', '%s')
                AND NOT (status = {task.compensated} AND payment_flags & {flag.awaits_booking} <> 0)
            AND NOT (payment_flags & {flag.follow_up} <> 0 AND event_id LIKE '%%%s')
            """.formatted(AdjustmentTasks.EVENT_TYPE, FollowUp.CORRECTION_TYPE, FollowUp.REPEAT_SUFFIX);

    private static final String RUNNING = "SELECT endpoint FROM key_revocation WHERE status = {revocation.running}";

    /** A task gets its id before it is committed, so one may appear behind the cursor for about this long. */
    private static final Duration LATE_COMMITS = Duration.ofSeconds(20);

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

    @Override
    public Optional<Suspects> suspects(String endpoint, int limit) {
        return transactor.read("list suspects", session -> SuspectList.read(session, endpoint, limit));
    }

    private record Window(IdWindow ids, long ofEndpoint) {}

    private record Run(long id, String endpoint, String key, long after, boolean mayEnd, Instant lateSince) {}

    @Override
    public Set<String> runningEndpoints() {
        return Set.copyOf(transactor.list("find running revocations", row -> row.getString("endpoint"), RUNNING));
    }

    @Override
    public boolean step(int rows) {
        return transactor.transaction("hold tasks of a revoked key", session -> {
            Optional<Run> run = session.prepare(LOCK_NEXT, LATE_COMMITS)
                    .first(row -> new Run(
                            row.getLong("id"),
                            row.getString("endpoint"),
                            row.getString("key_id"),
                            row.getLong("last_id"),
                            row.getBoolean("may_end"),
                            row.instant("late_since")));
            return run.isPresent() && step(session, run.get(), rows);
        });
    }

    /**
     * Keeps running for ten seconds, to catch callbacks that were in flight at the revocation. After that it ends as
     * soon as it has caught up, also while callbacks keep arriving.
     */
    private static boolean step(JdbcSession session, Run run, int rows) throws SQLException {
        Window window = session.prepare(WINDOW, run.endpoint(), run.after(), rows)
                .one(row -> new Window(IdWindow.read(row), row.getLong("of_endpoint")));
        boolean isLast = run.mayEnd() && window.ids().rows() < rows;
        if (window.ids().isEmpty() && !isLast) {
            return false;
        }
        long after = isLast ? Math.min(run.after(), TaskIds.firstOf(run.lateSince()) - 1) : run.after();
        long last = Math.max(run.after(), window.ids().lastId());
        session.update(MARK, after, last, run.endpoint(), run.after());
        int held = OperatorUpdates.holdSuspects(session, run.endpoint(), after, last, run.key());
        session.update(ADVANCE_CURSOR, last, window.ofEndpoint(), held, run.id());
        if (held > 0) {
            String state = held + " tasks with ids " + after + " .. " + last + " are on hold";
            String reason = "key " + run.key() + " is revoked";
            var entry = new AuditSql.Entry("tasks-hold", "endpoint", run.endpoint(), "", state, reason);
            AuditSql.write(session, new Actor("tallygate", "key-revocation " + run.id()), entry);
        }
        return !isLast || session.update(END, run.id()) == 1;
    }
}
