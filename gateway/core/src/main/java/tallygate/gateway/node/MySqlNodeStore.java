package tallygate.gateway.node;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskIds;

/** Leases node numbers in table {@code node}. */
public final class MySqlNodeStore implements NodeStore {
    private static final int MAX_ATTEMPTS = 20;

    private final Transactor transactor;
    private final String activitySql;

    /** @param otherWork queries that find a row while there is work besides tasks; all run within one statement */
    public MySqlNodeStore(Transactor transactor, List<String> otherWork) {
        this.activitySql = NodeSql.activity(otherWork);
        this.transactor = transactor;
    }

    @Override
    public NodeLease join(Registration registration, Duration term) {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            Optional<NodeLease> taken = transactor.transaction("join", session -> tryJoin(session, registration, term));
            if (taken.isPresent()) {
                return taken.get();
            }
        }
        throw new StoreException(
                StoreException.Kind.TRANSIENT, "join: lost " + MAX_ATTEMPTS + " races for a node number; retry");
    }

    @Override
    public Activity activity() {
        return transactor
                .first(
                        "activity",
                        row -> new Activity(row.getBoolean("has_work"), row.getLong("last_audit_id")),
                        activitySql)
                .orElseThrow();
    }

    private Optional<NodeLease> tryJoin(JdbcSession session, Registration registration, Duration term)
            throws SQLException {
        int node;
        long floor = 0;
        try (Row free = session.prepare(NodeSql.FREE, registration.name()).rows()) {
            node = free.next() ? free.getInt("node") : -1;
            floor = node < 0 ? 0 : free.getLong("id_floor_millis");
        }
        if (node < 0) {
            node = add(session);
        }
        int taken = session.update(
                NodeSql.LEASE,
                TextColumns.truncate(registration.name(), 255),
                TextColumns.truncate(registration.version(), 64),
                TextColumns.truncate(registration.configDigest(), 64),
                term.toMillis(),
                term,
                node);
        if (taken == 0) {
            return Optional.empty();
        }
        return Optional.of(
                new NodeLease(node, session.prepare(NodeSql.INCARNATION, node).number(), floor));
    }

    private static int add(JdbcSession session) throws SQLException {
        int node = (int) session.prepare(NodeSql.NEXT).number();
        if (node > TaskIds.NODE_MAX) {
            throw new StoreException(
                    StoreException.Kind.UNAVAILABLE,
                    "join: all " + (TaskIds.NODE_MAX + 1) + " node numbers are leased; a dead node's number is free"
                            + " again when its lease ends");
        }
        session.update(NodeSql.ADD, node);
        return node;
    }

    @Override
    public HeartbeatResult heartbeat(NodeLease lease, Heartbeat heartbeat, Duration term) {
        return transactor.autocommit("renew node lease", session -> {
            int beaten = session.update(
                    NodeSql.HEARTBEAT,
                    TextColumns.truncate(heartbeat.configDigest(), 64),
                    heartbeat.clockSkew().toMillis(),
                    LaneReadings.text(heartbeat.lanes()),
                    heartbeat.idHighWaterMillis() + term.toMillis(),
                    term,
                    lease.node(),
                    lease.incarnation());
            if (beaten == 0 && !isHeld(session, lease)) {
                return new HeartbeatResult.Lost();
            }
            return new HeartbeatResult.Held(NodeSql.now(session), server(session));
        });
    }

    private static String server(JdbcSession session) throws SQLException {
        return String.join(
                        " ",
                        session.prepare(NodeSql.SERVER)
                                .list(row -> row.getString("Variable_name") + "=" + row.getString("Value")))
                .strip();
    }

    /** Two heartbeats within one millisecond change nothing. */
    private static boolean isHeld(JdbcSession session, NodeLease lease) throws SQLException {
        return session.prepare(NodeSql.HELD, lease.node(), lease.incarnation()).number() == 1;
    }

    @Override
    public void leave(NodeLease lease, long idHighWaterMillis) {
        transactor.update("leave", NodeSql.LEAVE, idHighWaterMillis + 1, lease.node(), lease.incarnation());
    }

    @Override
    public List<NodeRow> nodes() {
        return transactor.read(
                "nodes",
                session -> session.prepare(NodeSql.LIST)
                        .list(row -> new NodeRow(
                                row.getInt("node"),
                                row.getLong("incarnation"),
                                row.getString("name"),
                                row.getString("version"),
                                row.getString("config_digest"),
                                Duration.ofMillis(row.getLong("clock_skew_millis")),
                                row.instant("joined_at"),
                                row.instant("heartbeat_at"),
                                row.getBoolean("is_live"),
                                LaneReadings.of(row.getString("lanes")))));
    }
}
