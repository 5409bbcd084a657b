package tallygate.gateway.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection with its prepared statements, each prepared once. For one thread at a time. */
public final class JdbcSession implements AutoCloseable {
    /**
     * Sets {@code updated_at} to now, or a millisecond later if it holds now already. The row therefore always changes,
     * and a row count of 0 means that the guard failed. For an update whose other values may stay the same.
     */
    public static final String TOUCH =
            "updated_at = UTC_TIMESTAMP(3) + INTERVAL IF(updated_at = UTC_TIMESTAMP(3), 1000, 0) MICROSECOND";

    /** Forces tabular output; MySQL 9 defaults to a tree. */
    public static final String EXPLAIN = "EXPLAIN FORMAT=TRADITIONAL ";

    private static final Logger log = LoggerFactory.getLogger(JdbcSession.class);

    private final Connection connection;
    private final Map<String, Params> prepared = new HashMap<>();
    private final boolean staysInTransactions;
    private boolean isBroken;

    public JdbcSession(Connection connection) {
        this(connection, false);
    }

    /** @param staysInTransactions keeps autocommit off, which saves two round trips per transaction */
    JdbcSession(Connection connection, boolean staysInTransactions) {
        this.connection = connection;
        this.staysInTransactions = staysInTransactions;
    }

    /** The JDBC URL, whose parameters may hold a password. */
    public String url() throws SQLException {
        return connection.getMetaData().getURL();
    }

    /** @param sql must be a constant, since prepared statements are cached by text; may name {@link Codes} */
    public Params prepare(String sql) throws SQLException {
        return cached(sql, Statement.NO_GENERATED_KEYS);
    }

    /** Prepares the statement and binds the values as {@link Params#addAll} does. */
    public Params prepare(String sql, @Nullable Object... values) throws SQLException {
        return prepare(sql).addAll(values);
    }

    /** Returns the number of rows changed, not merely matched. */
    public int update(String sql, @Nullable Object... values) throws SQLException {
        return prepare(sql, values).update();
    }

    /** The key that this connection's last insert generated. */
    public long lastInsertId() throws SQLException {
        return prepare("SELECT LAST_INSERT_ID()").number();
    }

    /** Prepares a single-row insert whose generated key {@link Params#key} returns. */
    public Params prepareForKey(String sql) throws SQLException {
        return cached(sql, Statement.RETURN_GENERATED_KEYS);
    }

    private Params cached(String sql, int keys) throws SQLException {
        Params params = prepared.get(sql);
        if (params == null) {
            params = new Params(connection.prepareStatement(Codes.expand(sql), keys));
            prepared.put(sql, params);
        }
        return params.fromFirst();
    }

    /** Runs a statement that has no parameters, without preparing it. */
    public void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        }
    }

    public void begin() throws SQLException {
        connection.setAutoCommit(false);
    }

    public void commit() throws SQLException {
        connection.commit();
    }

    public void rollback() throws SQLException {
        if (!connection.getAutoCommit()) {
            connection.rollback();
        }
    }

    /** Called after commit or rollback. Never throws, since the commit stands; on error the session is discarded. */
    public void end() {
        if (staysInTransactions) {
            return;
        }
        try {
            connection.setAutoCommit(true);
        } catch (SQLException e) {
            isBroken = true;
            log.debug("error={} discarding the connection", e.getErrorCode());
        }
    }

    boolean isBroken() {
        return isBroken;
    }

    @Override
    public void close() throws SQLException {
        for (Params params : prepared.values()) {
            params.close();
        }
        prepared.clear();
    }
}
