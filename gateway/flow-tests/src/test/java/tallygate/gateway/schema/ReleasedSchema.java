package tallygate.gateway.schema;

import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Collectors;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/** Gives a test database the schema of a release, so that the later migrations can be run over its rows. */
public final class ReleasedSchema {
    /** The last migration of each version. */
    public static final int V0_2_0 = 26;

    public static final int V0_12_0 = 72;

    private ReleasedSchema() {}

    /** The checksums that a starting node compares with the database's, by file name. */
    public static Map<String, Integer> checksums() {
        return MigrationScript.BUNDLED.stream()
                .collect(Collectors.toMap(MigrationScript::fileName, MigrationScript::checksum));
    }

    /** Drops whatever the database holds. */
    public static void recreate(TestDatabase database, int lastMigration) throws SQLException {
        new OldSchema(database, lastMigration);
    }
}
