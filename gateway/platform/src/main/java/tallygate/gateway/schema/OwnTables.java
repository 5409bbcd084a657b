package tallygate.gateway.schema;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The tables and views that belong to Tallygate. The database may hold others. */
public final class OwnTables {
    /** The table that lists the completed migrations. */
    public static final String HISTORY = "tallygate_schema";

    private OwnTables() {}

    public static Set<String> names() {
        Set<String> names = new TreeSet<>(MigrationScript.tableNames());
        names.addAll(List.of(HISTORY, "tallygate_migration"));
        return names;
    }

    /** Those of the names that are views. */
    public static List<String> views() {
        return MigrationScript.BUNDLED.stream()
                .flatMap(script -> script.statements().stream())
                .filter(MigrationStatement::createsView)
                .flatMap(statement -> statement.createdName().stream())
                .toList();
    }

    /** Whether a migration drops this table. */
    public static boolean isDropped(String table) {
        return MigrationScript.BUNDLED.stream()
                .flatMap(script -> script.statements().stream())
                .flatMap(statement -> statement.droppedTable().stream())
                .anyMatch(table::equals);
    }

    /** Whether the finding says that another application's table has one of these names. */
    public static boolean isNameClash(Finding finding) {
        return finding.isFatal() && finding.what().equals(MigrationChecks.TABLE_NAMES);
    }
}
