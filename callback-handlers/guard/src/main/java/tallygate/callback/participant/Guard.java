package tallygate.callback.participant;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Makes saga steps idempotent through one table, keyed by the forward request's id and written in the participant's own
 * transaction. A rollback removes the marker along with the work. Requires InnoDB or PostgreSQL, and at least READ
 * COMMITTED.
 *
 * <p>For an effect in this database, call {@link #forward}, which inserts the row as DONE. On Go, do the work, call
 * {@link #remember} and commit. For an external effect, call {@link #begin}, which inserts it as BEGUN, and commit. On
 * Go, do the work, call {@link #finish}, which makes it DONE, and commit again. {@link #resume} also moves BEGUN to
 * DONE, and {@link #markBegun} moves it back. {@link #refuse} makes a missing, BEGUN or DONE row REFUSED.
 * {@link #compensate} makes any row COMPENSATED, even a missing one, and that status is final.
 *
 * <p>The first statement is an upsert and always takes an exclusive lock, so concurrent requests for a step queue
 * instead of deadlocking on a shared one.
 */
public final class Guard {
    /** The DDL of the guard table, in MySQL and MariaDB. */
    public static final String TABLE = """
        CREATE TABLE IF NOT EXISTS saga_guard (
          request_id     VARBINARY(64) NOT NULL COMMENT 'of the forward request, {saga_id}:s{n}',
          status         TINYINT       NOT NULL COMMENT '0 begun, 1 done, 2 compensated, 3 refused',
          compensated_by VARBINARY(64) NOT NULL DEFAULT '',
          visits         INT           NOT NULL DEFAULT 1,
          response       MEDIUMTEXT    NULL,
          created_at     DATETIME(3)   NOT NULL DEFAULT CURRENT_TIMESTAMP(3),
          PRIMARY KEY (request_id),
          KEY k_created (created_at)
        ) ENGINE = InnoDB
        """;

    private static final int BEGUN = 0;
    private static final int DONE = 1;
    private static final int COMPENSATED = 2;
    private static final int REFUSED = 3;
    private static final int KEEP_DAYS_MIN = 7;

    /**
     * Affects one row on insert and two if the row existed, with or without useAffectedRows, because raising
     * {@code visits} always changes the row. Every update raises that counter too, and the guard never reads it.
     */
    private static final String MARK = """
        INSERT INTO saga_guard (request_id, status, compensated_by) VALUES (?, ?, ?)
            ON DUPLICATE KEY UPDATE visits = visits + 1
        """;

    /** Locks an existing row, and affects none then. */
    private static final String MARK_POSTGRESQL = """
        INSERT INTO saga_guard (request_id, status, compensated_by) VALUES (?, ?, ?)
            ON CONFLICT (request_id) DO UPDATE SET visits = 0 WHERE FALSE
        """;

    private static final String READ = "SELECT status, response FROM saga_guard WHERE request_id = ?";
    private static final String MOVE =
            "UPDATE saga_guard SET status = ?, compensated_by = ?, visits = visits + 1 WHERE request_id = ? AND status"
                    + " = ?";
    private static final String REMEMBER =
            "UPDATE saga_guard SET status = ?, response = ?, visits = visits + 1 WHERE request_id = ? AND status = ?";
    private static final String CLEAN =
            "DELETE FROM saga_guard WHERE created_at < CURRENT_TIMESTAMP(3) - INTERVAL ? DAY LIMIT ?";
    private static final String CLEAN_POSTGRESQL = """
        DELETE FROM saga_guard WHERE request_id IN
            (SELECT request_id FROM saga_guard WHERE created_at < now() - make_interval(days => ?) LIMIT ?)
        """;

    /**
     * Call before a forward step. On Go, do the work, {@link #remember} its result if any, and commit.
     *
     * @param connection the work's connection, with autocommit off
     * @throws SQLException also on a lock timeout caused by a concurrent request for the step; respond 503
     */
    public Guarded forward(Connection connection, String requestId) throws SQLException {
        return forward(connection, requestId, DONE);
    }

    /**
     * Call before a step with an effect outside this database. Commit, do the work with the request id as its
     * idempotency key, then call {@link #finish}. An unfinished step is never treated as not run.
     */
    public Guarded begin(Connection connection, String requestId) throws SQLException {
        return forward(connection, requestId, BEGUN);
    }

    private static Guarded forward(Connection connection, String requestId, int mark) throws SQLException {
        requireTransaction(connection);
        if (isInserted(connection, requestId, mark, "")) {
            return new Guarded.Go();
        }
        Row row = read(connection, requestId);
        return switch (row.status()) {
            case BEGUN -> new Guarded.Go();
            case DONE -> new Guarded.DoneBefore(row.response());
            case COMPENSATED -> new Guarded.Refused("it was compensated before it came");
            case REFUSED -> new Guarded.Refused(row.response());
            default -> throw new SQLException("saga_guard holds the unknown status " + row.status());
        };
    }

    /**
     * Records that the external effect is applied. Returns Refused if it was compensated meanwhile; the caller must
     * then undo it.
     */
    public Guarded finish(Connection connection, String requestId, String response) throws SQLException {
        requireTransaction(connection);
        return update(connection, REMEMBER, DONE, response, requestId, BEGUN) == 1
                ? new Guarded.Go()
                : forward(connection, requestId, DONE);
    }

    /**
     * Call instead of {@link #remember} if the work has failed, but may have left an effect outside this transaction.
     * {@link #forward} has written DONE before the work, so this moves the row back. The step then counts as begun.
     */
    public void markBegun(Connection connection, String requestId) throws SQLException {
        requireTransaction(connection);
        if (update(connection, REMEMBER, BEGUN, "", requestId, DONE) != 1) {
            throw new SQLException("request " + requestId + " has no guard row to mark as begun");
        }
    }

    /**
     * Call after a Go from {@link #forward}, to do a begun step in this transaction. It is needed if an earlier attempt
     * may have called {@link #begin} or {@link #markBegun}: the row is then still BEGUN, and {@link #remember} would
     * throw.
     *
     * @return whether the step had been begun
     */
    public boolean resume(Connection connection, String requestId) throws SQLException {
        requireTransaction(connection);
        return update(connection, REMEMBER, DONE, "", requestId, BEGUN) == 1;
    }

    /** Stores a step's result for retries of the same request. */
    public void remember(Connection connection, String requestId, String response) throws SQLException {
        requireTransaction(connection);
        if (update(connection, REMEMBER, DONE, response, requestId, DONE) != 1) {
            throw new SQLException("request " + requestId + " has no guard row to store its result in");
        }
    }

    /**
     * Rejects the step permanently, including late duplicates. Write nothing else in this transaction. Call it in the
     * transaction whose {@link #forward} returned Go; after a rollback, call {@link #forward} again first. Otherwise a
     * duplicate may have done the step meanwhile, and this would overwrite its DONE.
     */
    public void refuse(Connection connection, String requestId, String reason) throws SQLException {
        requireTransaction(connection);
        // An existing row may be DONE or BEGUN, so each gets an update. The third adds the reason to a new row.
        if (!isInserted(connection, requestId, REFUSED, "")) {
            update(connection, REMEMBER, REFUSED, reason, requestId, DONE);
            update(connection, REMEMBER, REFUSED, reason, requestId, BEGUN);
        } else {
            update(connection, REMEMBER, REFUSED, reason, requestId, REFUSED);
        }
    }

    /**
     * Call before a compensation. On Go, undo the work; on Begun, check the external effect and undo it. Then commit.
     *
     * @param requestId of the forward request ({@code Tallygate-Compensates})
     * @param compensationId of the compensation itself ({@code Idempotency-Key})
     */
    public Guarded compensate(Connection connection, String requestId, String compensationId) throws SQLException {
        requireTransaction(connection);
        if (isInserted(connection, requestId, COMPENSATED, compensationId)) {
            return new Guarded.Empty();
        }
        Row row = read(connection, requestId);
        return switch (row.status()) {
            case BEGUN, DONE -> {
                if (update(connection, MOVE, COMPENSATED, compensationId, requestId, row.status()) != 1) {
                    throw new SQLException("the guard row of " + requestId + " changed under its lock");
                }
                yield row.status() == DONE ? new Guarded.Go() : new Guarded.Begun();
            }
            case COMPENSATED -> new Guarded.DoneBefore(row.response());
            case REFUSED -> {
                update(connection, MOVE, COMPENSATED, compensationId, requestId, REFUSED);
                yield new Guarded.Empty();
            }
            default -> throw new SQLException("saga_guard holds the unknown status " + row.status());
        };
    }

    /**
     * What is known of a request, for the status URL: {@code done}, {@code running}, {@code refused},
     * {@code compensated} or {@code unknown}.
     */
    public String state(Connection connection, String requestId) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(READ)) {
            statement.setString(1, requestId);
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next() ? word(rows.getInt(1)) : "unknown";
            }
        }
    }

    private static String word(int status) {
        return switch (status) {
            case BEGUN -> "running";
            case DONE -> "done";
            case COMPENSATED -> "compensated";
            case REFUSED -> "refused";
            default -> "unknown";
        };
    }

    /**
     * Deletes old markers in every state.
     *
     * @param keepDays at least 7, and longer than any saga or late duplicate
     * @return the number deleted; call again while it equals the limit
     */
    public int clean(Connection connection, int keepDays, int limit) throws SQLException {
        if (keepDays < KEEP_DAYS_MIN) {
            throw new IllegalArgumentException(
                    "guard rows must be kept at least " + KEEP_DAYS_MIN + " days, not " + keepDays);
        }
        try (PreparedStatement statement =
                connection.prepareStatement(isPostgreSql(connection) ? CLEAN_POSTGRESQL : CLEAN)) {
            statement.setInt(1, keepDays);
            statement.setInt(2, limit);
            return statement.executeUpdate();
        }
    }

    private static boolean isPostgreSql(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
    }

    private record Row(int status, String response) {}

    private static boolean isInserted(Connection connection, String requestId, int status, String by)
            throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement(isPostgreSql(connection) ? MARK_POSTGRESQL : MARK)) {
            statement.setString(1, requestId);
            statement.setInt(2, status);
            statement.setString(3, by);
            return statement.executeUpdate() == 1;
        }
    }

    private static Row read(Connection connection, String requestId) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(READ)) {
            statement.setString(1, requestId);
            try (ResultSet rows = statement.executeQuery()) {
                if (!rows.next()) {
                    throw new SQLException("the guard row of " + requestId + " was deleted while locked");
                }
                String response = rows.getString(2);
                return new Row(rows.getInt(1), response == null ? "" : response);
            }
        }
    }

    /** Sets {@code status} and {@code text} (the response, or the compensation's id) if the status is {@code from}. */
    private static int update(Connection connection, String sql, int status, String text, String requestId, int from)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setInt(1, status);
            statement.setString(2, text);
            statement.setString(3, requestId);
            statement.setInt(4, from);
            return statement.executeUpdate();
        }
    }

    private static void requireTransaction(Connection connection) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException("the guard needs a transaction, but autocommit is on");
        }
    }
}
