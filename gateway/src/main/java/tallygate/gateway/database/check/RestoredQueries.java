package tallygate.gateway.database.check;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.node.NodeSql;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.task.TaskStatus;

/** Gathers {@link Restored} in one session. It walks the whole unique index of the tasks. */
public final class RestoredQueries {
    /** Ids are ordered by time, so the greatest is the newest; the index holds both columns. */
    private static final String ENDS = """
        SELECT t.source, t.event_id, t.created_at, newest.tasks, m.confirmed_until
          FROM (SELECT source, MAX(id) AS id, COUNT(*) AS tasks FROM async_task GROUP BY source) newest
          JOIN async_task t ON t.id = newest.id
          LEFT JOIN event_gap_mark m ON m.source = t.source AND m.confirmed_until > '1970-01-02'
         ORDER BY t.source
        """;

    private static final String CHAIN =
            "SELECT chain_seq, at FROM audit_log WHERE chain_seq IS NOT NULL ORDER BY chain_seq DESC LIMIT 1";

    private static final String TASKS = "SELECT COUNT(*) FROM async_task WHERE status = ?";

    private static final String SAGAS =
            "SELECT COUNT(*) FROM saga_instance WHERE status IN ({saga.created}, {saga.running}, {saga.compensating})";

    /** Also runs on a dump from before {@code waits_until}: the name then means the outer NULL, and the count is 0. */
    public static final String WAITING_CHECKOUTS = """
        SELECT (SELECT COUNT(*) FROM saga_instance WHERE status = %d AND waits_until IS NOT NULL) AS waiting_checkouts
          FROM (SELECT NULL AS waits_until) older_schema\
        """.formatted(SagaStatus.RUNNING.code());

    private static final List<String> NUMBERED =
            List.of("audit_log", "discrepancy", "rejected_callback", "callback_conflict", "compensation_dead_letter");

    private final JdbcSession session;

    public RestoredQueries(JdbcSession session) {
        this.session = session;
    }

    public Restored run() throws SQLException {
        Map<String, Long> highest = new TreeMap<>();
        for (String table : NUMBERED) {
            highest.put(
                    table,
                    session.prepare("SELECT COALESCE(MAX(id), 0) FROM " + table).number());
        }
        long pending = session.prepare(TASKS, TaskStatus.PENDING.code()).number();
        long leased = session.prepare(TASKS, TaskStatus.PROCESSING.code()).number();
        var unfinished = new Restored.Unfinished(
                pending,
                leased,
                session.prepare(SAGAS).number(),
                session.prepare(WAITING_CHECKOUTS).number());
        return new Restored(NodeSql.now(session), ends(), chain(), unfinished, highest);
    }

    private List<Restored.End> ends() throws SQLException {
        return session.prepare(ENDS).list(row -> {
            Optional<Instant> listed = row.optionalInstant("confirmed_until");

            return new Restored.End(
                    row.text("source"), row.text("event_id"), row.instant("created_at"), row.getLong("tasks"), listed);
        });
    }

    private Restored.Chain chain() throws SQLException {
        return session.prepare(CHAIN)
                .first(row -> new Restored.Chain(row.getLong("chain_seq"), Optional.of(row.instant("at"))))
                .orElse(new Restored.Chain(0, Optional.empty()));
    }
}
