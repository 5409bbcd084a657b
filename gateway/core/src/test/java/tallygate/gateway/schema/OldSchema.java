package tallygate.gateway.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.JdbcSession;

/** A test database with the schema of an earlier release, and no rows but those of its migrations. */
public final class OldSchema {
    private final TestDatabase database;

    public OldSchema(int lastMigration) throws SQLException {
        this(TestDatabases.embedded(), lastMigration);
    }

    /** Replaces all that the database holds. */
    public OldSchema(TestDatabase database, int lastMigration) throws SQLException {
        this.database = database;
        String name = column("SELECT DATABASE()").getFirst();
        execute("DROP DATABASE " + name, "CREATE DATABASE " + name + " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin");
        try (Connection connection = connect();
                JdbcSession session = new JdbcSession(connection)) {
            new Migrations(session, OlderNodes.REFUSE_IF_ALIVE)
                    .apply(MigrationScript.BUNDLED.stream()
                            .filter(script -> script.versionNumbers()[0] <= lastMigration)
                            .toList());
        }
    }

    public void migrate(OlderNodes.Waiter waiter) {
        Migrations.apply(new ConnectionFactory(database.settings()), Duration.ofSeconds(30), waiter);
    }

    Connection connect() throws SQLException {
        return database.connect();
    }

    public void execute(String... statements) {
        try {
            RootSql.execute(database, statements);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public List<String> column(String query) {
        try {
            return RootSql.query(database, query);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
