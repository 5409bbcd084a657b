package tallygate.callback.participant;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/** Reads and writes one step's row of the table {@code saga_guard}, in the caller's transaction. */
final class GuardRow {
    /** What has become of the step. */
    enum Status {
        /** Work outside this database may have started, and is not known to have finished. */
        BEGUN(0),
        DONE(1),
        COMPENSATED(2),
        REFUSED(3);

        private final int code;

        Status(int code) {
            this.code = code;
        }

        private static Status of(int code) throws SQLException {
            for (Status status : values()) {
                if (status.code == code) {
                    return status;
                }
            }
            throw new SQLException("saga_guard holds the unknown status " + code);
        }
    }

    /** @param response the step's result, or the reason for its refusal; empty for none */
    record Stored(Status status, String response) {}

    /**
     * An upsert always takes an exclusive lock, so concurrent requests for a step queue instead of deadlocking on a
     * shared one. It affects one row on insert and two if the row existed, with or without useAffectedRows, because
     * raising {@code visits} always changes the row. The updates raise that counter for the same reason.
     */
    private static final String INSERT = """
        INSERT INTO saga_guard (request_id, status, compensated_by) VALUES (?, ?, ?)
            ON DUPLICATE KEY UPDATE visits = visits + 1
        """;

    /** Locks an existing row, and affects none then. */
    private static final String INSERT_POSTGRESQL = """
        INSERT INTO saga_guard (request_id, status, compensated_by) VALUES (?, ?, ?)
            ON CONFLICT (request_id) DO UPDATE SET visits = 0 WHERE FALSE
        """;

    private static final String READ = "SELECT status, response FROM saga_guard WHERE request_id = ?";
    private static final String CHANGE =
            "UPDATE saga_guard SET status = ?, response = ?, visits = visits + 1 WHERE request_id = ? AND status = ?";
    private static final String COMPENSATE = """
        UPDATE saga_guard SET status = ?, compensated_by = ?, visits = visits + 1 WHERE request_id = ? AND status = ?
        """;
    private static final String DELETE_OLD =
            "DELETE FROM saga_guard WHERE created_at < CURRENT_TIMESTAMP(3) - INTERVAL ? DAY LIMIT ?";
    private static final String DELETE_OLD_POSTGRESQL = """
        DELETE FROM saga_guard WHERE request_id IN
            (SELECT request_id FROM saga_guard WHERE created_at < now() - make_interval(days => ?) LIMIT ?)
        """;

    private final Connection connection;
    private final String requestId;

    GuardRow(Connection connection, String requestId) {
        this.connection = connection;
        this.requestId = requestId;
    }

    /** Inserts the row and returns true, or locks the existing one and returns false. */
    boolean insertOrLock(Status status, String compensationId) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement(isPostgreSql(connection) ? INSERT_POSTGRESQL : INSERT)) {
            statement.setString(1, requestId);
            statement.setInt(2, status.code);
            statement.setString(3, compensationId);
            return statement.executeUpdate() == 1;
        }
    }

    Optional<Stored> find() throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(READ)) {
            statement.setString(1, requestId);
            try (ResultSet rows = statement.executeQuery()) {
                if (!rows.next()) {
                    return Optional.empty();
                }
                String response = rows.getString(2);
                return Optional.of(new Stored(Status.of(rows.getInt(1)), response == null ? "" : response));
            }
        }
    }

    /** Reads the row that {@link #insertOrLock} has locked. */
    Stored readLocked() throws SQLException {
        return find().orElseThrow(
                        () -> new SQLException("the guard row of " + requestId + " was deleted while locked"));
    }

    /** Sets the status and the response. Returns false, and changes nothing, unless the status is {@code from}. */
    boolean change(Status from, Status to, String response) throws SQLException {
        return update(CHANGE, from, to, response);
    }

    /** Marks the locked row as compensated, and keeps its response. */
    void compensate(Status from, String compensationId) throws SQLException {
        if (!update(COMPENSATE, from, Status.COMPENSATED, compensationId)) {
            throw new SQLException("the guard row of " + requestId + " changed under its lock");
        }
    }

    private boolean update(String sql, Status from, Status to, String text) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setInt(1, to.code);
            statement.setString(2, text);
            statement.setString(3, requestId);
            statement.setInt(4, from.code);
            return statement.executeUpdate() == 1;
        }
    }

    static int deleteOld(Connection connection, int keepDays, int limit) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement(isPostgreSql(connection) ? DELETE_OLD_POSTGRESQL : DELETE_OLD)) {
            statement.setInt(1, keepDays);
            statement.setInt(2, limit);
            return statement.executeUpdate();
        }
    }

    private static boolean isPostgreSql(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
    }
}
