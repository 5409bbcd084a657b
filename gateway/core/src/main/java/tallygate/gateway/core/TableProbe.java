package tallygate.gateway.core;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.SqlErrorClassifier;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.schema.OwnTables;

/** Reads one row of each table, because the data dictionary still lists a table that cannot be opened. */
final class TableProbe {
    private static final String TABLES = """
        SELECT table_name AS name FROM information_schema.tables
         WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE' ORDER BY table_name
        """;

    private static final String CONNECTION_ERROR = "08";

    private TableProbe() {}

    /** One finding for each table that cannot be read. */
    static List<Finding> run(JdbcSession session) throws SQLException {
        Set<String> ours = OwnTables.names();
        List<Finding> findings = new ArrayList<>();
        for (String table : session.prepare(TABLES).list(row -> row.getString("name"))) {
            try {
                if (ours.contains(table)) {
                    session.prepare("SELECT 1 FROM " + table + " LIMIT 1").exists();
                }
            } catch (SQLException e) {
                if (String.valueOf(e.getSQLState()).startsWith(CONNECTION_ERROR)) {
                    throw e;
                }
                findings.add(Finding.fatal(
                        "table " + table,
                        SqlErrorClassifier.describe(e),
                        "It cannot be read. See the server's error log; if it is damaged, restore the database."));
            }
        }
        return findings;
    }
}
