package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.store.TimeSpan;
import tallygate.gateway.task.work.LaneStore;

/**
 * Records and adds up the time that does not count towards a saga's time limit. A row of {@code saga_pause} is an ended
 * pause of a route (it has a {@code route}), one saga's wait for a pending refund (it has a {@code saga_row}), or the
 * downtime before a node started with its routes paused (it has neither). After a database restore, that downtime is
 * the time which the database lacks, and in which a saga may have shipped without a trace.
 */
public final class SagaPauses {
    /** Records a route's pause as it ends. */
    private static final String RECORD_PAUSE = """
        INSERT INTO saga_pause (route, began_at, ended_at)
        SELECT route, paused_at, UTC_TIMESTAMP(3) FROM lane WHERE lane = ? AND paused_at IS NOT NULL
        """;

    /** Records the time since the last heartbeat, unless a node still runs. A CLI command does not count as a node. */
    private static final String RECORD_DOWNTIME = """
        INSERT INTO saga_pause (began_at, ended_at)
        SELECT last_beat, UTC_TIMESTAMP(3)
          FROM (SELECT MAX(heartbeat_at) AS last_beat FROM node WHERE name NOT LIKE 'command/%') nodes
         WHERE last_beat < UTC_TIMESTAMP(3) - INTERVAL 10 SECOND
        """;

    /**
     * Finds a downtime that ended after the saga was created, or in which its order's money moved: a saga that the
     * backup lacks is started again, and so is younger than its money. The margin allows for the providers' clocks.
     */
    private static final String LAST_RESTORE = """
        SELECT p.began_at, p.ended_at
          FROM saga_instance s STRAIGHT_JOIN saga_pause p ON p.saga_row = 0 AND p.route = ''
         WHERE s.id = ?
           AND (p.ended_at > s.created_at
                OR s.biz_id <> '' AND EXISTS (SELECT 1 FROM ledger_entry e FORCE INDEX (k_order)
                                               WHERE e.order_id = s.biz_id AND e.occurred_at BETWEEN p.began_at - INTERVAL 1 MINUTE AND p.ended_at))
         ORDER BY p.ended_at DESC
         LIMIT 1
        """;

    /** The pauses that have ended since the restore script paused its lane. An empty route is the downtime. */
    private static final String SINCE_RESTORE = """
        SELECT p.route FROM lane l STRAIGHT_JOIN saga_pause p ON p.saga_row = 0 AND p.ended_at >= l.paused_at WHERE l.route = ?
        """;

    private static final String PAUSED_ROUTES = "SELECT route FROM lane WHERE paused_at IS NOT NULL";

    /** Each check extends a wait past the next check, so the wait needs no closing. */
    private static final String OPEN_WAIT =
            "SELECT id FROM saga_pause WHERE saga_row = ? AND ended_at > UTC_TIMESTAMP(3) - INTERVAL 5 MINUTE";

    private static final String BEGIN_WAIT = """
        INSERT INTO saga_pause (saga_row, began_at, ended_at)
        VALUES (?, UTC_TIMESTAMP(3), UTC_TIMESTAMP(3) + INTERVAL 20 SECOND)
        """;

    private static final String EXTEND_WAIT =
            "UPDATE saga_pause SET ended_at = UTC_TIMESTAMP(3) + INTERVAL 20 SECOND WHERE id = ?";

    /** A saga with a lock ages from its first request. */
    private static final String TIMES = """
        SELECT IF(lock_key IS NULL, created_at,
                  COALESCE((SELECT MIN(l.created_at) FROM saga_log l WHERE l.saga_id = s.saga_id), UTC_TIMESTAMP(3))) AS started,
               (SELECT created_at FROM saga_log WHERE request_id = ?) AS waits_since, UTC_TIMESTAMP(3) AS now
          FROM saga_instance s
         WHERE id = ?
        """;

    private static final String SINCE = """
        SELECT route, began_at, ended_at FROM saga_pause WHERE saga_row IN (0, ?) AND ended_at > ?
         UNION ALL
        SELECT route, paused_at, UTC_TIMESTAMP(3) FROM lane WHERE paused_at IS NOT NULL
        """;

    private record Times(TimeSpan life, Optional<Instant> waitsSince) {}

    private SagaPauses() {}

    public static void recordPause(JdbcSession session, int lane) throws SQLException {
        session.update(RECORD_PAUSE, lane);
    }

    /** Call before this node joins the cluster. A restart while restored data is paused has lost nothing more. */
    public static int recordDowntime(JdbcSession session) throws SQLException {
        return sinceRestore(session).contains("") ? 0 : session.update(RECORD_DOWNTIME);
    }

    public static boolean hasResumedSinceRestore(JdbcSession session) throws SQLException {
        return sinceRestore(session).stream().anyMatch(route -> !route.isEmpty());
    }

    private static List<String> sinceRestore(JdbcSession session) throws SQLException {
        return session.prepare(SINCE_RESTORE, LaneStore.RESTORE).list(row -> row.getString("route"));
    }

    /** The latest downtime in which the saga may have run without the database knowing; empty if there is none. */
    static Optional<TimeSpan> lastRestore(JdbcSession session, SagaSnapshot saga) throws SQLException {
        return session.prepare(LAST_RESTORE, saga.lease().row())
                .first(row -> new TimeSpan(row.instant("began_at"), row.instant("ended_at")));
    }

    static boolean isPaused(JdbcSession session, PaymentFeed feed) throws SQLException {
        return feed.isPausedBy(session.prepare(PAUSED_ROUTES).list(row -> row.getString("route")));
    }

    static int extendWait(JdbcSession session, SagaSnapshot saga) throws SQLException {
        long row = saga.lease().row();
        Optional<Long> open = session.prepare(OPEN_WAIT, row).first(found -> found.getLong("id"));
        return open.isPresent() ? session.update(EXTEND_WAIT, open.get()) : session.update(BEGIN_WAIT, row);
    }

    /** The paused part of the saga's life, outside the wait for its payment, which does not count anyway. */
    static Duration total(JdbcSession session, SagaSnapshot saga, PaymentFeed feed, String waitRequest, Duration waited)
            throws SQLException {
        long row = saga.lease().row();
        Times times = session.prepare(TIMES, waitRequest, row)
                .one(found -> new Times(
                        new TimeSpan(found.instant("started"), found.instant("now")),
                        found.optionalInstant("waits_since")));
        List<TimeSpan> pauses = new ArrayList<>();
        session.prepare(SINCE, row, times.life().from()).forEach(found -> {
            String route = found.getString("route");
            if (route.isEmpty() || route.equals(LaneStore.RESTORE) || feed.isPausedBy(List.of(route))) {
                pauses.add(new TimeSpan(found.instant("began_at"), found.instant("ended_at")));
            }
        });
        return times.life()
                .coveredBy(pauses)
                .minus(times.waitsSince()
                        .map(since -> new TimeSpan(since, since.plus(waited)).coveredBy(pauses))
                        .orElse(Duration.ZERO));
    }
}
