package tallygate.gateway.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/** Runs SQL as the server's administrator, on a new connection each time. */
public final class RootSql {
    private RootSql() {}

    public static void execute(TestDatabase database, String... statements) throws SQLException {
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** The first column of each row. */
    public static List<String> query(TestDatabase database, String sql) throws SQLException {
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
