package tallygate.gateway.mysql.node;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.payment.LedgerHistory;
import tallygate.gateway.node.NodeLease;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskIds;

/** Leases node numbers in table {@code node}. */
public final class MySqlNodeStore implements NodeStore {
    private static final int MAX_ATTEMPTS = 20;

    private final Transactor transactor;

    public MySqlNodeStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public NodeLease join(Registration registration, Duration term) {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            Optional<NodeLease> taken = transactor.run(
                    "join", Transactor.Mode.TRANSACTION, session -> tryJoin(session, registration, term));
            if (taken.isPresent()) {
                return taken.get();
            }
        }
        throw new StoreException(
                StoreException.Kind.TRANSIENT, "join: lost " + MAX_ATTEMPTS + " races for a node number; retry");
    }

    private static Optional<NodeLease> tryJoin(JdbcSession session, Registration registration, Duration term)
            throws SQLException {
        int node;
        long floor = 0;
        try (ResultSet free = session.prepare(NodeSql.FREE).query()) {
            node = free.next() ? free.getInt(1) : -1;
            floor = node < 0 ? 0 : free.getLong(3);
        }
        if (node < 0) {
            node = add(session);
        }
        LedgerHistory.reopenAfterOlderNodes(session);
        int taken = session.prepare(NodeSql.LEASE)
                .add(TextColumns.truncate(registration.name(), 255))
                .add(TextColumns.truncate(registration.version(), 64))
                .add(TextColumns.truncate(registration.configDigest(), 64))
                .add(term.toMillis())
                .add(term.toMillis() * 1000)
                .add(node)
                .update();
        if (taken == 0) {
            return Optional.empty();
        }
        try (ResultSet rows = session.prepare(NodeSql.INCARNATION).add(node).query()) {
            rows.next();
            return Optional.of(new NodeLease(node, rows.getLong(1), floor));
        }
    }

    private static int add(JdbcSession session) throws SQLException {
        try (ResultSet rows = session.prepare(NodeSql.NEXT).query()) {
            rows.next();
            int node = rows.getInt(1);
            if (node > TaskIds.NODE_MAX) {
                throw new StoreException(
                        StoreException.Kind.UNAVAILABLE,
                        "join: all " + (TaskIds.NODE_MAX + 1) + " node numbers are leased; a dead node's number is free"
                                + " again when its lease ends");
            }
            session.prepare(NodeSql.ADD).add(node).update();
            return node;
        }
    }

    @Override
    public HeartbeatResult heartbeat(NodeLease lease, Heartbeat heartbeat, Duration term) {
        return transactor.run("heartbeat", Transactor.Mode.AUTOCOMMIT, session -> {
            int beaten = session.prepare(NodeSql.HEARTBEAT)
                    .add(TextColumns.truncate(heartbeat.configDigest(), 64))
                    .add(heartbeat.clockSkew().toMillis())
                    .add(LaneReadings.text(heartbeat.lanes()))
                    .add(heartbeat.idHighWaterMillis() + term.toMillis())
                    .add(term.toMillis() * 1000)
                    .add(lease.node())
                    .add(lease.incarnation())
                    .update();
            if (beaten == 0 && !isHeld(session, lease)) {
                return new HeartbeatResult.Lost();
            }
            return new HeartbeatResult.Held(now(session), server(session));
        });
    }

    private static Instant now(JdbcSession session) throws SQLException {
        try (ResultSet rows = session.prepare(NodeSql.NOW).query()) {
            rows.next();
            return Params.instant(rows, 1);
        }
    }

    private static String server(JdbcSession session) throws SQLException {
        StringBuilder names = new StringBuilder();
        try (ResultSet rows = session.prepare(NodeSql.SERVER).query()) {
            while (rows.next()) {
                names.append(rows.getString(1))
                        .append('=')
                        .append(rows.getString(2))
                        .append(' ');
            }
        }
        return names.toString().strip();
    }

    /** Two heartbeats within one millisecond change nothing. */
    private static boolean isHeld(JdbcSession session, NodeLease lease) throws SQLException {
        try (ResultSet rows = session.prepare(NodeSql.HELD)
                .add(lease.node())
                .add(lease.incarnation())
                .query()) {
            rows.next();
            return rows.getInt(1) == 1;
        }
    }

    @Override
    public void leave(NodeLease lease, long idHighWaterMillis) {
        transactor.run(
                "leave",
                Transactor.Mode.AUTOCOMMIT,
                session -> session.prepare(NodeSql.LEAVE)
                        .add(idHighWaterMillis + 1)
                        .add(lease.node())
                        .add(lease.incarnation())
                        .update());
    }

    @Override
    public List<NodeRow> nodes() {
        return transactor.run("nodes", Transactor.Mode.READ, session -> {
            List<NodeRow> nodes = new ArrayList<>();
            try (ResultSet rows = session.prepare(NodeSql.LIST).query()) {
                while (rows.next()) {
                    nodes.add(new NodeRow(
                            rows.getInt(1),
                            rows.getLong(2),
                            rows.getString(3),
                            rows.getString(4),
                            rows.getString(5),
                            Duration.ofMillis(rows.getLong(6)),
                            Params.instant(rows, 7),
                            Params.instant(rows, 8),
                            rows.getBoolean(9),
                            LaneReadings.of(rows.getString(10))));
                }
            }
            return nodes;
        });
    }
}
