package tallygate.gateway.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/** Copies a migrated database with one statement for each table, which is much quicker than running the migrations again. */
final class SchemaTemplate {
    private final List<String> views = new ArrayList<>();
    private final List<String> tables = new ArrayList<>();
    private final List<String> seeds = new ArrayList<>();
    private final Map<String, String> definitions = new HashMap<>();

    /** The database must stay unchanged, because its seed rows are read for each copy. */
    SchemaTemplate(TestDatabase migrated) throws SQLException {
        try (Connection connection = migrated.connect();
                Statement sql = connection.createStatement()) {
            String schema = connection.getCatalog();
            for (String table : names(sql, "BASE TABLE")) {
                tables.add(table);
                definitions.put(table, definition(sql, table));
                try (ResultSet row = sql.executeQuery("SELECT 1 FROM " + table + " LIMIT 1")) {
                    if (row.next()) {
                        seeds.add("INSERT INTO %1$s SELECT * FROM %2$s.%1$s".formatted(table, schema));
                    }
                }
            }
            for (String view : names(sql, "VIEW")) {
                views.add(definition(sql, view)
                        .replace("`" + schema + "`.", "")
                        .replaceFirst("CREATE", "CREATE OR REPLACE"));
            }
        }
    }

    private static List<String> names(Statement sql, String type) throws SQLException {
        return column(sql, "SHOW FULL TABLES WHERE Table_type = '" + type + "'");
    }

    static List<String> column(Statement sql, String query) throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet rows = sql.executeQuery(query)) {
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
            for (String table : tables) {
                sql.execute(definitions.get(table));
                // MySQL prints a copy with character sets that it leaves out of the original. Unless that text is kept,
                // reset takes every table for changed.
                definitions.put(table, definition(sql, table));
            }
            addViewsAndSeeds(sql);
        }
    }

    /**
     * Returns a used copy to its first state, which is quicker still. Tables with rows or changes are created again. Deleted rows would
     * stay until they are purged, and make an insert of the same key lock its neighbours.
     */
    void reset(TestDatabase used) throws SQLException {
        try (Connection connection = used.connect();
                Statement sql = connection.createStatement()) {
            // A test names its further schemas after its own.
            for (String schema : column(
                    sql,
                    "SELECT schema_name FROM information_schema.schemata"
                            + " WHERE schema_name REGEXP CONCAT('^', DATABASE(), '[^0-9]')")) {
                sql.execute("DROP DATABASE " + schema);
            }
            for (String trigger : column(sql, "SHOW TRIGGERS")) {
                sql.execute("DROP TRIGGER " + trigger);
            }
            List<String> missing = new ArrayList<>(tables);
            List<String> present = names(sql, "BASE TABLE");
            List<String> inUse = tablesInUse(sql, present);
            for (String table : present) {
                // The definition includes the next AUTO_INCREMENT value.
                if (!inUse.contains(table) && definition(sql, table).equals(definitions.get(table))) {
                    missing.remove(table);
                } else {
                    sql.execute("DROP TABLE " + table);
                }
            }
            for (String table : missing) {
                sql.execute(definitions.get(table));
            }
            addViewsAndSeeds(sql);
        }
    }

    /** Tests of lock waits use {@code async_task}, so it is replaced even if a test has emptied it. */
    private static List<String> tablesInUse(Statement sql, List<String> tables) throws SQLException {
        var query = new StringBuilder("SELECT 'async_task'");
        tables.forEach(table -> query.append(" UNION ALL (SELECT '%1$s' FROM %1$s LIMIT 1)".formatted(table)));
        return column(sql, query.toString());
    }

    private void addViewsAndSeeds(Statement sql) throws SQLException {
        for (String statement : views) {
            sql.execute(statement);
        }
        for (String statement : seeds) {
            sql.execute(statement);
        }
    }
}
