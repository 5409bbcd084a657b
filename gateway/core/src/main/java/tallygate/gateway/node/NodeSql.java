package tallygate.gateway.node;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.JdbcSession;

/**
 * SQL for the table {@code node}, in which each process leases the node number that goes into its task ids. The
 * {@code incarnation} grows with each new holder of a number, and {@code id_floor_millis} is a time beyond the ids that
 * it may have made, from which the next holder starts. Leases use the database's clock.
 */
public final class NodeSql {
    /**
     * The number that has been free the longest. A CLI command takes no number that a gateway last had, because that
     * row's last heartbeat tells how long the gateway was down.
     */
    static final String FREE = """
        SELECT node, incarnation, id_floor_millis
          FROM node
         WHERE lease_until <= UTC_TIMESTAMP(3) AND (name LIKE 'command/%' OR ? NOT LIKE 'command/%')
         ORDER BY lease_until, node
         LIMIT 1
           FOR UPDATE
        """;

    /**
     * Whether any work is unfinished. Held tasks, which are due in the far future, do not count. With 100 pending tasks
     * or more, the query reports work without looking further.
     */
    static final String ACTIVITY = """
        SELECT (SELECT COUNT(*) = 100 OR COALESCE(MIN(next_retry_time) < UTC_TIMESTAMP(3) + INTERVAL 1 DAY, FALSE)
                  FROM (SELECT next_retry_time FROM async_task WHERE status = {task.pending} LIMIT 100) pending)
               OR EXISTS (SELECT 1 FROM async_task WHERE status = {task.processing})
               OR EXISTS (SELECT 1 FROM async_task WHERE link_due < UTC_TIMESTAMP(3) + INTERVAL 1 DAY)
               %s AS has_work,
               (SELECT COALESCE(MAX(id), 0) FROM audit_log) AS last_audit_id
        """;

    static final String NEXT = "SELECT COALESCE(MAX(node), -1) + 1 FROM node";

    static final String ADD = """
        INSERT INTO node (node, incarnation, name, version, config_digest, id_floor_millis, joined_at, heartbeat_at,
               lease_until)
        VALUES (?, 0, '', '', '', 0, UTC_TIMESTAMP(3), UTC_TIMESTAMP(3), UTC_TIMESTAMP(3))
            ON DUPLICATE KEY UPDATE node = node
        """;

    /** Advances the id floor at once, since ids may be generated before the first heartbeat. */
    static final String LEASE = """
        UPDATE node
           SET incarnation = GREATEST(incarnation + 1, ((TIMESTAMPDIFF(MICROSECOND, '2020-01-01 00:00:00', UTC_TIMESTAMP(3)) DIV 1000) << 10) | node),
               name = ?, version = ?, config_digest = ?, clock_skew_millis = 0, lanes = NULL,
               id_floor_millis = GREATEST(id_floor_millis, TIMESTAMPDIFF(MICROSECOND, '2020-01-01 00:00:00', UTC_TIMESTAMP(3)) DIV 1000 + ?),
               joined_at = UTC_TIMESTAMP(3), heartbeat_at = UTC_TIMESTAMP(3),
               lease_until = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE node = ? AND lease_until <= UTC_TIMESTAMP(3)
        """;

    static final String INCARNATION = "SELECT incarnation FROM node WHERE node = ?";

    static final String HEARTBEAT = """
        UPDATE node
           SET config_digest = ?, clock_skew_millis = ?, lanes = ?, id_floor_millis = GREATEST(id_floor_millis, ?),
               heartbeat_at = UTC_TIMESTAMP(3), lease_until = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE node = ? AND incarnation = ? AND lease_until > UTC_TIMESTAMP(3)
        """;

    static final String HELD = """
        SELECT COUNT(*)
          FROM node
         WHERE node = ? AND incarnation = ? AND lease_until > UTC_TIMESTAMP(3)
        """;

    private static final String NOW = "SELECT UTC_TIMESTAMP(3) AS now";

    /** Identifies the server. MySQL and MariaDB each have only some of these variables. */
    static final String SERVER = """
        SHOW GLOBAL VARIABLES
         WHERE Variable_name IN ('server_uuid', 'server_uid', 'server_id', 'hostname', 'port', 'datadir', 'version')
        """;

    static final String LEAVE = """
        UPDATE node
           SET lease_until = UTC_TIMESTAMP(3), id_floor_millis = ?
         WHERE node = ? AND incarnation = ?
        """;

    /** A command leases a node number only while it runs, so it is not a node that went down. */
    static final String LIST = """
        SELECT node, incarnation, name, version, config_digest, clock_skew_millis, joined_at, heartbeat_at,
               lease_until > UTC_TIMESTAMP(3) AS is_live, lanes
          FROM node
         WHERE heartbeat_at > UTC_TIMESTAMP(3) - INTERVAL 1 DAY
           AND (lease_until > UTC_TIMESTAMP(3) OR name NOT LIKE 'command/%')
         ORDER BY lease_until > UTC_TIMESTAMP(3) DESC, node
        """;

    private NodeSql() {}

    static String activity(List<String> otherWork) {
        return ACTIVITY.formatted(
                otherWork.stream().map(query -> "OR EXISTS (" + query + ")").collect(Collectors.joining(" ")));
    }

    /** The database's clock. */
    public static Instant now(JdbcSession session) throws SQLException {
        return session.prepare(NOW).one(row -> row.instant("now"));
    }
}
