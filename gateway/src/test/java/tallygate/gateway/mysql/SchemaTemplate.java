package tallygate.gateway.mysql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import tallygate.gateway.mysql.TestDatabases.TestDatabase;

/** Copies a migrated database with one statement for each table, which is much quicker than running the migrations again. */
final class SchemaTemplate {
    private final List<String> statements = new ArrayList<>();

    /** The database must stay unchanged, because its seed rows are read for each copy. */
    SchemaTemplate(TestDatabase migrated) throws SQLException {
        try (Connection connection = migrated.connect();
                Statement sql = connection.createStatement()) {
            String schema = connection.getCatalog();
            for (String table : names(sql, "BASE TABLE")) {
                statements.add(definition(sql, table));
                try (ResultSet row = sql.executeQuery("SELECT 1 FROM " + table + " LIMIT 1")) {
                    if (row.next()) {
                        statements.add("INSERT INTO %1$s SELECT * FROM %2$s.%1$s".formatted(table, schema));
                    }
                }
            }
            for (String view : names(sql, "VIEW")) {
                statements.add(definition(sql, view).replace("`" + schema + "`.", ""));
            }
        }
    }

    private static List<String> names(Statement sql, String type) throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet rows = sql.executeQuery("SHOW FULL TABLES WHERE Table_type = '" + type + "'")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    private static String definition(Statement sql, String name) throws SQLException {
        try (ResultSet row = sql.executeQuery("SHOW CREATE TABLE " + name)) {
            row.next();
            return row.getString(2);
        }
    }

    void copyTo(TestDatabase empty) throws SQLException {
        try (Connection connection = empty.connect();
                Statement sql = connection.createStatement()) {
            for (String statement : statements) {
                sql.execute(statement);
            }
        }
    }
}
