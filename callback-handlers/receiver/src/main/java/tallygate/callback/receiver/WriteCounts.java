package tallygate.callback.receiver;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Optional;

/**
 * A reading of the database server's counters of one session's writes. {@link SeparateWrites} compares two readings to
 * learn whether the shop's code has inserted or changed rows in between, without seeing its SQL. The counters include
 * writes that were rolled back, and reading them needs no grant.
 */
final class WriteCounts {
    private static final String MYSQL = "SHOW SESSION STATUS WHERE Variable_name IN ('Com_insert', 'Com_insert_select',"
            + " 'Com_replace', 'Com_replace_select', 'Com_update', 'Com_update_multi', 'Com_delete',"
            + " 'Com_delete_multi', 'Handler_update', 'Handler_delete')";
    private static final String POSTGRESQL = "SELECT COALESCE(SUM(n_tup_ins), 0),"
            + " COALESCE(SUM(n_tup_upd + n_tup_del), 0) FROM pg_stat_xact_user_tables";

    private final long inserts;

    /** Inserts, updates and deletes. MySQL counts statements, including those that failed or matched no row. */
    private final long writes;

    /** Updated and deleted rows. MySQL also counts the rows of a query's temporary table. */
    private final long changedRows;

    private WriteCounts(long inserts, long writes, long changedRows) {
        this.inserts = inserts;
        this.writes = writes;
        this.changedRows = changedRows;
    }

    /** Fixes no snapshot in MySQL. Empty if the server does not tell, or the connection is broken. */
    static Optional<WriteCounts> read(Connection connection) {
        try {
            String product = connection.getMetaData().getDatabaseProductName();
            if (product.equals("PostgreSQL")) {
                return ofPostgreSql(connection);
            }
            if (!product.equals("MySQL") && !product.equals("MariaDB")) {
                return Optional.empty();
            }
            try (PreparedStatement query = connection.prepareStatement(MYSQL);
                    ResultSet rows = query.executeQuery()) {
                return ofMySql(rows);
            }
        } catch (SQLException e) {
            return Optional.empty();
        }
    }

    private static Optional<WriteCounts> ofMySql(ResultSet rows) throws SQLException {
        long inserts = 0;
        long writes = 0;
        long changedRows = 0;
        boolean isAnswered = false;
        while (rows.next()) {
            String name = rows.getString(1);
            long count = rows.getLong(2);
            isAnswered |= name.equals("Com_insert");
            inserts += name.startsWith("Com_insert") || name.startsWith("Com_replace") ? count : 0;
            writes += name.startsWith("Com_") ? count : 0;
            changedRows += name.startsWith("Handler_") ? count : 0;
        }
        return isAnswered ? Optional.of(new WriteCounts(inserts, writes, changedRows)) : Optional.empty();
    }

    /** A failed query must not end the shop's transaction. */
    private static Optional<WriteCounts> ofPostgreSql(Connection transaction) throws SQLException {
        Savepoint before = transaction.setSavepoint();
        try (PreparedStatement query = transaction.prepareStatement(POSTGRESQL);
                ResultSet row = query.executeQuery()) {
            row.next();
            return Optional.of(new WriteCounts(row.getLong(1), row.getLong(1) + row.getLong(2), row.getLong(2)));
        } finally {
            transaction.rollback(before);
            transaction.releaseSavepoint(before);
        }
    }

    boolean hasWrittenSince(WriteCounts before) {
        return writes > before.writes;
    }

    /** Changed rows count only beside a write, since in MySQL a mere query can raise their number. */
    SeparateWrites.Kind kindSince(WriteCounts before) {
        if (hasWrittenSince(before) && changedRows > before.changedRows) {
            return SeparateWrites.Kind.CHANGED;
        }
        return inserts > before.inserts ? SeparateWrites.Kind.ADDED : SeparateWrites.Kind.NONE;
    }
}
