package tallygate.gateway.schema;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tallygate.gateway.jdbc.JdbcSession;

/**
 * Finds what would stop a migration halfway, without changing anything: missing privileges, name clashes and edited
 * scripts.
 */
public final class MigrationChecks {
    static final String TABLE_NAMES = "table names";

    private static final Set<Integer> ACCESS_DENIED = Set.of(1044, 1142, 1143);

    /** Unknown table (two codes), read-only server (two codes), or statement logging, which other checks report. */
    private static final Set<Integer> ACCESS_GRANTED = Set.of(1146, 1051, 1290, 1836, 1665);

    /** Migration 73 records this for the first script, so that older versions refuse the database. */
    private static final int CLEARED_CHECKSUM = 0;

    private static final String ABSENT_TABLE = "tallygate_privilege_check";

    /**
     * The server checks privileges before it looks for the table, so a statement on an absent table reveals them.
     * Unlike parsing SHOW GRANTS, that also covers roles and wildcards.
     */
    private enum Privilege {
        SELECT("SELECT id FROM %s WHERE FALSE"),
        INSERT("INSERT INTO %s (id, event_id) SELECT 0, '' FROM DUAL WHERE FALSE"),
        UPDATE("UPDATE %s SET id = 0 WHERE FALSE"),
        DELETE("DELETE FROM %s WHERE FALSE"),
        CREATE("CREATE TABLE %1$s_copy LIKE %1$s"),
        ALTER("ALTER TABLE %s ADD COLUMN id INT"),
        DROP("DROP TABLE %s"),
        CREATE_VIEW("CREATE VIEW %1$s_view AS SELECT id FROM %1$s");

        private final String probe;

        Privilege(String probe) {
            this.probe = probe;
        }
    }

    private final JdbcSession session;
    private final SchemaState schema;

    public MigrationChecks(JdbcSession session, SchemaState schema) {
        this.session = session;
        this.schema = schema;
    }

    public List<Finding> run() throws SQLException {
        return List.of(privileges(), nameClashes(), checksums());
    }

    private Finding privileges() throws SQLException {
        List<String> missing = schema.pending().isEmpty()
                ? missing(EnumSet.range(Privilege.SELECT, Privilege.DELETE), "async_task")
                : missing(EnumSet.allOf(Privilege.class), ABSENT_TABLE);
        String names = String.join(", ", missing);
        return missing.isEmpty()
                ? Finding.ok("privileges", "sufficient")
                : Finding.fatal(
                        "privileges",
                        "missing " + names,
                        "Run GRANT " + names + " ON <database>.* TO <user>, then start again.");
    }

    private List<String> missing(Set<Privilege> required, String table) throws SQLException {
        List<String> missing = new ArrayList<>();
        for (Privilege privilege : required) {
            try {
                session.execute(privilege.probe.formatted(table));
            } catch (SQLException e) {
                if (ACCESS_DENIED.contains(e.getErrorCode())) {
                    missing.add(privilege.name().replace('_', ' '));
                } else if (!ACCESS_GRANTED.contains(e.getErrorCode())) {
                    throw e;
                }
            }
        }
        return missing;
    }

    private Finding nameClashes() throws SQLException {
        Set<String> clashes = new TreeSet<>();
        for (MigrationScript script : schema.pending()) {
            for (MigrationStatement statement : script.statements()) {
                Optional<String> existing = statement.createdName().filter(schema.tableTypes()::containsKey);
                // Another node may have completed the script and changed the table since the state was read.
                if (existing.isPresent()
                        && !wasCreatedBy(statement, existing.get())
                        && SchemaState.read(session).pending().contains(script)) {
                    clashes.add(existing.get());
                }
            }
        }
        return clashes.isEmpty()
                ? Finding.ok(TABLE_NAMES, "no clash")
                : Finding.fatal(
                        TABLE_NAMES,
                        String.join(", ", clashes),
                        "Tallygate needs these names, but other tables already have them. Rename those, or give"
                                + " Tallygate a database of its own.");
    }

    /** Tells what an interrupted migration left behind from a table of another application. */
    private boolean wasCreatedBy(MigrationStatement statement, String name) throws SQLException {
        return schema.tableTypes().containsKey("tallygate_schema")
                && statement.createsView() == "VIEW".equals(schema.tableTypes().get(name))
                && SchemaState.columnsAndIndexes(session, name).containsAll(statement.createdColumns());
    }

    private Finding checksums() {
        List<String> changed = MigrationScript.BUNDLED.stream()
                .filter(script -> {
                    int recorded = schema.checksums().getOrDefault(script.version(), script.checksum());
                    return recorded != script.checksum() && recorded != CLEARED_CHECKSUM;
                })
                .map(MigrationScript::fileName)
                .toList();
        return changed.isEmpty()
                ? Finding.ok("migrations", schema.pending().size() + " pending")
                : Finding.fatal(
                        "migrations",
                        "checksum mismatch in " + String.join(", ", changed),
                        "This database was migrated by a build with different scripts. Run that build or a successor"
                                + " of it.");
    }
}
