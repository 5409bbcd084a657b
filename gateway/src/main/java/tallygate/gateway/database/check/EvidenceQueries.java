package tallygate.gateway.database.check;

import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import tallygate.config.text.Language;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.node.NodeSql;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.schema.SchemaState;

/** Gathers {@link Evidence} in one session. */
public final class EvidenceQueries {

    private static final String TIMEOUTS = """
        SELECT t.saga_type, t.step_name, t.direction, t.p99_millis, t.timeout_millis
          FROM saga_timeout t
          JOIN (SELECT MAX(id) AS id FROM saga_timeout GROUP BY saga_type, step_name, direction) newest
            ON newest.id = t.id
         ORDER BY t.id
        """;

    private static final String LETTERS = """
        SELECT COUNT(*) AS total, COALESCE(TIMESTAMPDIFF(SECOND, MIN(created_at), UTC_TIMESTAMP(3)), 0) AS oldest_seconds
          FROM compensation_dead_letter
         WHERE status = {letter.open}
        """;

    private static final String GUARDS = """
        SELECT table_schema
          FROM information_schema.statistics
         WHERE table_name = 'saga_guard' AND index_name = 'PRIMARY'
         GROUP BY table_schema
        HAVING COUNT(*) = 1 AND MAX(LOWER(column_name)) = 'request_id'
         ORDER BY table_schema
        """;

    private final JdbcSession session;

    public EvidenceQueries(JdbcSession session) {
        this.session = session;
    }

    public Evidence run(InstantSource clock) throws SQLException {
        List<Finding> findings = new DatabaseChecks(session).run(clock, Language.ENGLISH);
        List<String> guards = session.prepare(GUARDS).list(row -> row.getString("table_schema"));
        return new Evidence(
                NodeSql.now(session), findings, SchemaState.indexes(session), timeouts(), letters(), guards);
    }

    private List<Evidence.StepTimeout> timeouts() throws SQLException {
        return session.prepare(TIMEOUTS)
                .list(row -> new Evidence.StepTimeout(
                        row.getString("saga_type"),
                        row.getString("step_name"),
                        row.getInt("direction") == 0,
                        Duration.ofMillis(row.getLong("p99_millis")),
                        Duration.ofMillis(row.getLong("timeout_millis"))));
    }

    private Evidence.Letters letters() throws SQLException {
        return session.prepare(LETTERS)
                .one(row ->
                        new Evidence.Letters(row.getLong("total"), Duration.ofSeconds(row.getLong("oldest_seconds"))));
    }
}
