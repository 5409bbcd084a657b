package tallygate.gateway.database;

import java.sql.SQLException;
import java.sql.Statement;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/** Counts the rows and index entries that the database server reads. */
public final class RowsRead {
    /** A table for a FROM clause, whose column {@code n} runs from 0 to 9,999. */
    public static final String NUMBERS =
            "(SELECT a.d + 10 * b.d + 100 * c.d + 1000 * e.d AS n FROM # a, # b, # c, # e) numbers".replace("#", """
                (SELECT 0 AS d UNION SELECT 1 UNION SELECT 2 UNION SELECT 3 UNION SELECT 4
                 UNION SELECT 5 UNION SELECT 6 UNION SELECT 7 UNION SELECT 8 UNION SELECT 9)
                """);

    private RowsRead() {}

    public static long by(TestDatabase database, Runnable work) {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            long first = total(statement);
            long before = total(statement);
            work.run();
            long ofCounting = before - first;
            return total(statement) - before - ofCounting;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** MariaDB counts apart the index entries that a pushed condition examines. */
    private static long total(Statement statement) throws SQLException {
        long sum = 0;
        try (var rows = statement.executeQuery(
                "SHOW GLOBAL STATUS WHERE Variable_name REGEXP '^Handler_(read|icp_attempts)'")) {
            while (rows.next()) {
                sum += rows.getLong("Value");
            }
        }
        return sum;
    }
}
