package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.work.HandlerNames;
import tallygate.gateway.task.work.LaneStore;

/** Stores whether each route's lane is paused or ordered. Each such change commits with its audit entry. */
public final class MySqlLaneStore implements LaneStore, HandlerNames {
    private static final String ALL = """
        SELECT lane, route, paused_at, paused_by, paused_why, ordered, retry_requests
          FROM lane
         ORDER BY lane
        """;

    private static final String LOCK_STATE = """
        SELECT paused_at IS NOT NULL AS is_paused, ordered, (SELECT COUNT(*) FROM handler_pause h WHERE h.lane = l.lane) AS paused_versions
          FROM lane l
         WHERE lane = ?
           FOR UPDATE
        """;

    private static final String PAUSE = """
        UPDATE lane
           SET paused_at = UTC_TIMESTAMP(3), paused_by = ?, paused_why = ?
         WHERE lane = ? AND paused_at IS NULL
        """;

    private static final String VERSIONS = """
        SELECT lane, version, paused_at, paused_by, paused_why, paused_why_sentence
          FROM handler_pause
        """;

    private static final String PAUSE_VERSION = """
        INSERT INTO handler_pause (lane, version, paused_by, paused_why, paused_why_sentence)
            VALUES (?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE lane = lane
        """;

    private static final String RESUME_VERSIONS = """
        DELETE FROM handler_pause
         WHERE lane = ?
        """;

    private static final String RESUME = """
        UPDATE lane
           SET paused_at = NULL, paused_by = '', paused_why = ''
         WHERE lane = ? AND paused_at IS NOT NULL
        """;

    private static final String ORDER = """
        UPDATE lane
           SET ordered = ?
         WHERE lane = ? AND ordered <> ?
        """;

    private static final String HANDLER_NAMES =
            "SELECT route, handler_name FROM lane WHERE handler_class = ? ORDER BY lane DESC";
    private static final String NAME_HANDLER = "UPDATE lane SET handler_class = ?, handler_name = ? WHERE lane = ?";

    /** Runs in the transaction that resumes a route, while its locked row still shows any pause. */
    @FunctionalInterface
    public interface BeforeResume {
        void run(JdbcSession session, int lane) throws SQLException;
    }

    private final Transactor transactor;
    private final LaneIds lanes;
    private final BeforeResume beforeResume;

    public MySqlLaneStore(Transactor transactor, LaneIds lanes, BeforeResume beforeResume) {
        this.transactor = transactor;
        this.lanes = lanes;
        this.beforeResume = beforeResume;
    }

    @Override
    public void register(Collection<String> routes) {
        routes.forEach(lanes::of);
    }

    @Override
    public List<Name> ofClass(String className) {
        return transactor.list(
                "handler names",
                row -> new Name(row.getString("route"), className, row.getString("handler_name")),
                HANDLER_NAMES,
                className);
    }

    @Override
    public void record(Name name) {
        transactor.update("record handler name", NAME_HANDLER, name.className(), name.name(), lanes.of(name.route()));
    }

    @Override
    public List<LaneRow> lanes() {
        return transactor.read("lanes", session -> {
            Map<Integer, Map<String, Pause>> versions = versions(session);
            return session.prepare(ALL).list(row -> {
                Optional<Pause> pause = row.has("paused_at")
                        ? Optional.of(pause(row, Sentence.verbatim(row.getString("paused_why"))))
                        : Optional.empty();

                return new LaneRow(
                        row.getInt("lane"),
                        row.getString("route"),
                        pause,
                        row.getBoolean("ordered"),
                        versions.getOrDefault(row.getInt("lane"), Map.of()),
                        row.getInt("retry_requests"));
            });
        });
    }

    private static Map<Integer, Map<String, Pause>> versions(JdbcSession session) throws SQLException {
        Map<Integer, Map<String, Pause>> all = new HashMap<>();
        session.prepare(VERSIONS)
                .forEach(row -> all.computeIfAbsent(row.getInt("lane"), _ -> new HashMap<>())
                        .put(row.getString("version"), pause(row, ErrorColumns.read(row, "paused_why"))));
        return all;
    }

    private static Pause pause(Row row, Sentence why) throws SQLException {
        return new Pause(row.instant("paused_at"), row.getString("paused_by"), why);
    }

    @Override
    public boolean pause(String route, Actor actor, String why) {
        return change(
                route,
                actor,
                "lane-pause",
                why,
                (session, lane) -> session.update(PAUSE, actor.name(), TextColumns.truncate(why, 1000), lane));
    }

    @Override
    public boolean pauseVersion(String route, String version, Actor actor, Sentence why) {
        var stored = ErrorColumns.of(why);
        return change(
                route,
                actor,
                "handler-pause",
                "version " + version + ": " + why,
                (session, lane) ->
                        session.update(PAUSE_VERSION, lane, version, actor.name(), stored.text(), stored.sentence()));
    }

    @Override
    public boolean resume(String route, Actor actor, String why) {
        return change(route, actor, "lane-resume", why, (session, lane) -> {
            beforeResume.run(session, lane);
            return Math.min(1, session.update(RESUME, lane) + session.update(RESUME_VERSIONS, lane));
        });
    }

    @Override
    public boolean order(String route, boolean isOrdered, Actor actor, String why) {

        return change(
                route, actor, "lane-order", why, (session, lane) -> session.update(ORDER, isOrdered, lane, isOrdered));
    }

    @FunctionalInterface
    private interface Statement {
        int update(JdbcSession session, int lane) throws SQLException;
    }

    private boolean change(String route, Actor actor, String action, String why, Statement statement) {
        int lane = lanes.of(route);
        return transactor.transaction(action, session -> {
            String before = lockAndDescribe(session, lane);
            int changed = statement.update(session, lane);
            if (changed > 1) {
                throw new IllegalStateException(changed + " rows share lane " + lane + ", rolled back");
            }
            if (changed == 1) {
                String after = lockAndDescribe(session, lane);
                AuditSql.write(session, actor, new AuditSql.Entry(action, "lane", route, before, after, why));
            }
            return changed == 1;
        });
    }

    private static String lockAndDescribe(JdbcSession session, int lane) throws SQLException {
        return session.prepare(LOCK_STATE, lane)
                .first(row -> "paused=" + row.getBoolean("is_paused") + " ordered=" + row.getBoolean("ordered")
                        + " versions-paused=" + row.getInt("paused_versions"))
                .orElse("");
    }
}
