package tallygate.gateway.schema;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One statement of a migration, with what is needed to check it beforehand and to recognize that it has already run.
 */
public record MigrationStatement(String sql) {
    public static final String STRING_LITERAL = "'(?:[^'\\\\]++|\\\\.)*+'";

    private static final Pattern DATA_CHANGE = Pattern.compile("(?:INSERT|UPDATE|DELETE|REPLACE)\\b");
    private static final Pattern CREATED = Pattern.compile("^CREATE (?:TABLE|VIEW) (?:IF NOT EXISTS )?`?(\\w+)");
    private static final Pattern ALTERED = Pattern.compile("^ALTER TABLE `?(\\w+)");
    private static final Pattern DROPPED = Pattern.compile("^DROP TABLE (?:IF EXISTS )?`?(\\w+)");
    private static final Pattern ADDED = Pattern.compile("\\bADD (?:COLUMN|(?:UNIQUE )?(?:KEY|INDEX)) `?(\\w+)");

    /** Relies on the style of our migrations: names in lower case, types in upper case. */
    private static final Pattern COLUMN = Pattern.compile(
            "[(,]\\s*`?([a-z]\\w*)`?\\s+(?:[A-Z]*(?:INT|CHAR|BINARY|TEXT|BLOB)|DATE|DATETIME|DECIMAL|BOOLEAN)\\b");

    /** Whether it can run inside a transaction. Schema changes commit implicitly. */
    boolean isTransactional() {
        return DATA_CHANGE.matcher(sql).lookingAt();
    }

    /** The table or view that it creates. */
    public Optional<String> createdName() {
        return find(CREATED).stream().findFirst();
    }

    public boolean createsView() {
        return sql.startsWith("CREATE VIEW");
    }

    List<String> createdColumns() {
        return find(COLUMN);
    }

    public Optional<String> alteredTable() {
        return find(ALTERED).stream().findFirst();
    }

    public Optional<String> droppedTable() {
        return find(DROPPED).stream().findFirst();
    }

    List<String> addedColumnsAndIndexes() {
        return find(ADDED);
    }

    private List<String> find(Pattern pattern) {
        return pattern.matcher(sql.replaceAll(STRING_LITERAL, "''"))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
