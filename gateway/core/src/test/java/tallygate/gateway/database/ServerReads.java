package tallygate.gateway.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/** Rows and index entries that a server has read: by its own counters, which do not depend on who else uses the machine. */
public final class ServerReads {
    private ServerReads() {}

    public static long of(TestDatabase database) throws SQLException {
        return counted(
                database,
                "'HANDLER_READ_FIRST', 'HANDLER_READ_KEY', 'HANDLER_READ_LAST', 'HANDLER_READ_NEXT',"
                        + " 'HANDLER_READ_PREV', 'HANDLER_READ_RND', 'INNODB_ROWS_READ'");
    }

    /** The sum of some counters. */
    static long counted(TestDatabase database, String names) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SHOW GLOBAL STATUS WHERE Variable_name IN (" + names + ")")) {
            long sum = 0;
            while (rows.next()) {
                sum += rows.getLong(2);
            }
            return sum;
        }
    }
}
