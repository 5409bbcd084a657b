package tallygate.gateway.database.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.gateway.schema.MigrationScript;
import tallygate.gateway.schema.MigrationStatement;
import tallygate.gateway.schema.SchemaState;

/** The indexes that the bundled migrations create, read from their text. */
final class ExpectedIndexes {
    private static final Pattern CHANGE = Pattern.compile(
            "\\bDROP (?:KEY|INDEX) (?<dropped>\\w+)|\\b(?<kind>PRIMARY |UNIQUE )?(?:KEY|INDEX) (?<name>\\w+)?"
                    + " ?\\((?<columns>(?:[^()]|\\(\\d+\\))+)\\)");

    /**
     * @param columns as {@link SchemaState#indexes} describes them
     * @param definition as it follows {@code ADD}
     */
    record Index(String name, String columns, String definition) {
        boolean isUnique() {
            return columns.startsWith("unique ");
        }
    }

    private ExpectedIndexes() {}

    static Map<String, List<Index>> byTable() {
        Map<String, List<Index>> tables = new TreeMap<>();
        for (MigrationScript script : MigrationScript.BUNDLED) {
            for (MigrationStatement statement : script.statements()) {
                statement.droppedTable().ifPresent(tables::remove);
                statement
                        .createdName()
                        .or(statement::alteredTable)
                        .filter(_ -> !statement.createsView())
                        .ifPresent(table -> apply(statement, tables.computeIfAbsent(table, _ -> new ArrayList<>())));
            }
        }
        return tables;
    }

    private static void apply(MigrationStatement statement, List<Index> indexes) {
        Matcher change = CHANGE.matcher(statement.sql().replaceAll(MigrationStatement.STRING_LITERAL, "''"));
        while (change.find()) {
            String dropped = change.group("dropped");
            String name = dropped != null ? dropped : Objects.requireNonNullElse(change.group("name"), "PRIMARY");
            indexes.removeIf(index -> index.name().equals(name));
            if (dropped == null) {
                String columns = change.group("columns").replaceAll("\\(\\d+\\)| DESC|[\\s`]", "");
                indexes.add(new Index(name, (change.group("kind") == null ? "" : "unique ") + columns, change.group()));
            }
        }
    }
}
