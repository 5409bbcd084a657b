package tallygate.callback.guard;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Collections;

/**
 * Applies an effect once per idempotency key, by inserting the key into a unique index in the effect's transaction. A
 * concurrent caller with the same key waits for the first. Keys are never deleted.
 */
public final class EffectGuard {
    /** The DDL of the table for {@code EffectGuard.on("applied_effect")}, in MySQL and MariaDB. */
    public static final String TABLE = "CREATE TABLE IF NOT EXISTS applied_effect (\n"
            + "  idempotency_key VARBINARY(128) NOT NULL PRIMARY KEY,\n"
            + "  applied_at      DATETIME(3)    NOT NULL DEFAULT (UTC_TIMESTAMP(3))\n"
            + ") ENGINE = InnoDB\n";

    private static final int KEY_BYTES_MAX = 128;
    private static final int MYSQL_DUPLICATE = 1062;
    private static final String UNIQUE_VIOLATION = "23505";
    /**
     * With this setting, which is on from 11.6.2, MariaDB rolls back the whole transaction if a duplicate is newer than
     * the transaction's first read. Other servers, and versions before 11.4.2, take the prefix for a comment.
     */
    private static final String IGNORE_SNAPSHOT = "/*M!110402 SET STATEMENT innodb_snapshot_isolation = OFF FOR */ ";

    private final String table;
    private final SeenKeys seen;

    private EffectGuard(String table, SeenKeys seen) {
        if (!table.matches("[A-Za-z0-9_]{1,64}(\\.[A-Za-z0-9_]{1,64})?")) {
            throw new IllegalArgumentException(
                    "the table name may contain only letters, digits and underscores, was " + table);
        }
        this.table = table;
        this.seen = seen;
    }

    /** @param table a table with a unique column {@code idempotency_key}, in the database that the effects change */
    public static EffectGuard on(String table) {
        return new EffectGuard(table, SeenKeys.NONE);
    }

    /**
     * Adds a cache, which {@link #inside} asks first and {@link #remember} fills. A key that it lacks goes to the unique
     * index.
     */
    public EffectGuard behind(SeenKeys cache) {
        return new EffectGuard(table, cache);
    }

    /** The work to apply once, on the connection that inserted the key. Must not commit or roll back. */
    @FunctionalInterface
    public interface Effect {
        void apply(Connection connection) throws SQLException;
    }

    /**
     * Applies the effect in the caller's transaction. If the effect fails, its key is rolled back too. A key that the
     * cache has is answered without a statement. This method never writes to the cache, as the caller may still roll
     * back.
     *
     * @throws IllegalStateException if autocommit is on
     */
    public Once inside(Connection connection, String key, Effect effect) throws SQLException {
        byte[] bytes = checkedBytes(key);
        requireTransaction(connection);
        if (seen.isSeen(key)) {
            return Once.BEFORE;
        }
        Savepoint before = connection.setSavepoint();
        try (PreparedStatement statement =
                connection.prepareStatement("INSERT INTO " + table + " (idempotency_key) VALUES (?)")) {
            statement.setBytes(1, bytes);
            statement.executeUpdate();
        } catch (SQLException e) {
            if (isDuplicate(e)) {
                // PostgreSQL refuses every further statement until then.
                connection.rollback(before);
                return Once.BEFORE;
            }
            throw e;
        }
        try {
            effect.apply(connection);
        } catch (Throwable e) {
            takeBack(connection, before, e);
            throw e;
        }
        return Once.APPLIED;
    }

    /**
     * Adds the key to the cache if it is committed. Call this after the commit. It reads the table outside any
     * transaction, so a call after a rollback or a failed commit caches nothing.
     *
     * @param connection any connection to the table's database, with autocommit on
     * @throws SQLException if the table cannot be read; what was committed remains
     * @throws IllegalStateException if autocommit is off, since a transaction sees its own uncommitted key
     */
    public void remember(Connection connection, String key) throws SQLException {
        if (!connection.getAutoCommit()) {
            throw new IllegalStateException("only a committed key may be cached; commit, then turn autocommit on");
        }
        if (!seen.isSeen(key) && isApplied(connection, key)) {
            seen.remember(key);
        }
    }

    /**
     * Stores the keys in one statement, as the first write of a transaction.
     *
     * @return false if one of them is stored already; the whole transaction is then rolled back
     * @throws IllegalStateException if autocommit is on
     */
    public boolean beginWith(Connection connection, String... keys) throws SQLException {
        if (insert(connection, "", keys)) {
            return true;
        }
        connection.rollback();
        return false;
    }

    /**
     * Stores the keys in one statement, after other writes of the transaction.
     *
     * @return false if one of them is stored already; none is added then, and the earlier writes remain
     * @throws IllegalStateException if autocommit is on
     */
    public boolean add(Connection connection, String... keys) throws SQLException {
        requireTransaction(connection);
        String product = connection.getMetaData().getDatabaseProductName();
        if (product.equals("MySQL") || product.equals("MariaDB")) {
            // Here a duplicate fails only its statement, which saves the savepoint.
            return insert(connection, IGNORE_SNAPSHOT, keys);
        }
        Savepoint before = connection.setSavepoint();
        if (insert(connection, "", keys)) {
            return true;
        }
        connection.rollback(before);
        return false;
    }

    private boolean insert(Connection connection, String prefix, String... keys) throws SQLException {
        requireTransaction(connection);
        String rows = String.join(", ", Collections.nCopies(keys.length, "(?)"));
        try (PreparedStatement statement =
                connection.prepareStatement(prefix + "INSERT INTO " + table + " (idempotency_key) VALUES " + rows)) {
            for (int i = 0; i < keys.length; i++) {
                statement.setBytes(i + 1, checkedBytes(keys[i]));
            }
            statement.executeUpdate();
            return true;
        } catch (SQLException e) {
            if (!isDuplicate(e)) {
                throw e;
            }
            return false;
        }
    }

    private static byte[] checkedBytes(String key) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0 || bytes.length > KEY_BYTES_MAX) {
            throw new IllegalArgumentException("the key must have 1..128 bytes, got " + bytes.length);
        }
        return bytes;
    }

    private static void requireTransaction(Connection connection) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException("key and effect need one transaction; turn autocommit off");
        }
    }

    private static boolean isDuplicate(SQLException e) {
        return e.getErrorCode() == MYSQL_DUPLICATE || UNIQUE_VIOLATION.equals(e.getSQLState());
    }

    /** Whether the key is stored. */
    public boolean isApplied(Connection connection, String key) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement("SELECT 1 FROM " + table + " WHERE idempotency_key = ?")) {
            statement.setBytes(1, key.getBytes(StandardCharsets.UTF_8));
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next();
            }
        }
    }

    private static void takeBack(Connection connection, Savepoint before, Throwable cause) {
        try {
            connection.rollback(before);
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }
}
