package tallygate.gateway.schema;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tallygate.gateway.jdbc.JdbcSession;

/**
 * What a database holds before it is migrated.
 *
 * @param tableTypes {@code BASE TABLE} or {@code VIEW}, by name
 * @param checksums of the completed migrations, by version
 */
public record SchemaState(Map<String, String> tableTypes, Map<String, Integer> checksums) {
    private static final String TABLES =
            "SELECT table_name, table_type FROM information_schema.tables WHERE table_schema = DATABASE()";
    private static final String HISTORY =
            "SELECT version, checksum FROM tallygate_schema WHERE success = 1 AND type = 'SQL'";
    private static final String COLUMNS =
            "SELECT column_name FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = ?";
    private static final String INDEXES =
            "SELECT index_name FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = ?";

    private static final String INDEX_COLUMNS = """
        SELECT table_name, index_name, non_unique, column_name
          FROM information_schema.statistics
         WHERE table_schema = DATABASE()
         ORDER BY table_name, index_name, seq_in_index
        """;

    /** Every index by {@code table.index}, as {@code unique a,b} or {@code a,b}. */
    public static Map<String, String> indexes(JdbcSession session) throws SQLException {
        Map<String, String> found = new TreeMap<>();
        session.prepare(INDEX_COLUMNS).forEach(row -> {
            String name = row.getString("table_name").toLowerCase(Locale.ROOT) + "." + row.getString("index_name");
            // A functional index, which a DBA may add on MySQL, has no column name.
            String column =
                    row.optionalString("column_name").orElse("(expression)").toLowerCase(Locale.ROOT);
            String first = row.getInt("non_unique") == 0 ? "unique " : "";
            found.merge(name, first + column, (before, _) -> before + "," + column);
        });
        return found;
    }

    public static SchemaState read(JdbcSession session) throws SQLException {
        Map<String, String> tableTypes =
                session.prepare(TABLES).map(row -> row.getString("table_name"), row -> row.getString("table_type"));
        Map<String, Integer> checksums = tableTypes.containsKey(OwnTables.HISTORY)
                ? session.prepare(HISTORY).map(row -> row.getString("version"), row -> row.getInt("checksum"))
                : Map.of();
        return new SchemaState(tableTypes, checksums);
    }

    static boolean isApplied(JdbcSession session, MigrationScript script) throws SQLException {
        return session.prepare(HISTORY + " AND version = ?", script.version()).exists();
    }

    public List<MigrationScript> pending() {
        return pending(MigrationScript.BUNDLED);
    }

    List<MigrationScript> pending(List<MigrationScript> scripts) {
        return scripts.stream()
                .filter(script -> !checksums.containsKey(script.version()))
                .toList();
    }

    static Set<String> columnsAndIndexes(JdbcSession session, String table) throws SQLException {
        Set<String> names = new HashSet<>(session.prepare(COLUMNS, table).list(row -> row.getString("column_name")));
        names.addAll(session.prepare(INDEXES, table).list(row -> row.getString("index_name")));
        return names;
    }
}
