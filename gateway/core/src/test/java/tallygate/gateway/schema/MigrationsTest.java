package tallygate.gateway.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static tallygate.gateway.database.RootSql.query;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.jdbc.JdbcSession;

@Tag("full")
class MigrationsTest {
    private static final TestDatabase REFERENCE = TestDatabases.embedded();
    private static final TestDatabase DATABASE = TestDatabases.embedded();
    private static final String NAME = DATABASE.settings().url().replaceFirst(".*/", "");

    private static final class SimulatedCrash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @BeforeEach
    void emptyDatabase() throws SQLException {
        execute("DROP DATABASE " + NAME, "CREATE DATABASE " + NAME + " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin");
    }

    @Test
    void resumesAfterACrashAtEveryStatement() throws SQLException {
        Set<String> crashPoints = statementsOf(MigrationScript.BUNDLED);

        while (crashes(MigrationScript.BUNDLED, crashPoints)) {
            execute("UPDATE tallygate_migration SET lease_until = lease_until - INTERVAL 1 MINUTE");
        }

        assertThat(crashPoints).isEmpty();
        assertFullyMigrated();
    }

    @Test
    @Tag("nightly")
    void resumesWhereTheFirstReleaseStoppedWithoutRecordingProgress() throws SQLException {
        List<MigrationScript> released = MigrationScript.BUNDLED.stream()
                .filter(script -> script.versionNumbers()[0] <= 19)
                .toList();
        Set<String> crashPoints = statementsOf(released);

        while (crashes(released, crashPoints)) {
            execute("DELETE FROM tallygate_migration");
        }
        migrate(DATABASE);

        assertThat(crashPoints).isEmpty();
        assertFullyMigrated();
    }

    @Test
    void resumesAMigrationThatFlywayMarkedAsFailed() throws SQLException {
        execute("CREATE TABLE audit_log (id INT PRIMARY KEY, message TEXT)");
        assertThatThrownBy(flyway()::migrate).hasMessageContaining("audit_log");
        assertThatThrownBy(() -> migrate(DATABASE)).hasMessageContaining("table names: audit_log.");

        execute("DROP TABLE audit_log");
        migrate(DATABASE);

        assertFullyMigrated();
    }

    @Test
    void aSecondUpgradeForgetsTheLogThatGoingBackHasLeft() throws SQLException {
        migrate(DATABASE);
        execute(
                "INSERT INTO payment_log VALUES ('shop:pi_1', 1, UTC_TIMESTAMP(3), '{}')",
                "DELETE FROM tallygate_schema WHERE version + 0 >= 81");

        migrate(DATABASE);

        assertThat(query(DATABASE, "SELECT payment_key FROM payment_log")).isEmpty();
    }

    @Test
    void reportsANameClashBeforeCreatingAnything() throws SQLException {
        execute("CREATE TABLE approval (id INT PRIMARY KEY)");

        assertThatThrownBy(() -> migrate(DATABASE)).hasMessageContaining("table names: approval.");
        assertThat(query(DATABASE, "SHOW TABLES")).containsExactly("approval");
    }

    @Test
    void namesEachMissingPrivilegeAndNeedsNoOthers() throws SQLException {
        List<String> documented =
                List.of("SELECT", "INSERT", "UPDATE", "DELETE", "CREATE", "ALTER", "DROP", "CREATE VIEW");
        execute(
                "DROP USER IF EXISTS migrator",
                "CREATE USER migrator IDENTIFIED BY 'secret'",
                "GRANT %s ON %s.* TO migrator".formatted(String.join(", ", documented), NAME));
        var limited = new TestDatabase(
                new DatabaseSettings(
                        DATABASE.settings().url(),
                        "migrator",
                        "secret",
                        DATABASE.settings().timeouts(),
                        2),
                DATABASE.root());

        for (String privilege : documented) {
            execute("REVOKE %s ON %s.* FROM migrator".formatted(privilege, NAME));
            assertThatThrownBy(() -> migrate(limited)).hasMessageContaining("missing " + privilege);
            assertThat(query(DATABASE, "SHOW TABLES")).isEmpty();
            execute("GRANT %s ON %s.* TO migrator".formatted(privilege, NAME));
        }
        migrate(limited);

        assertFullyMigrated();
    }

    @Test
    void nodesThatStartTogetherAllSucceed() throws Exception {
        Callable<Integer> node = () -> migrate(DATABASE);
        try (var threads = Executors.newFixedThreadPool(3)) {
            for (Future<Integer> result : threads.invokeAll(List.of(node, node, node))) {
                result.get();
            }
        }

        assertFullyMigrated();
    }

    @Test
    void aNewSchemaHasNoCompressedColumnBecauseBinlogReadersFailOnOne() throws SQLException {
        migrate(DATABASE);

        assertThat(query(
                        DATABASE, "SELECT column_type FROM information_schema.columns WHERE table_schema = DATABASE()"))
                .contains("longblob")
                .noneMatch(type -> type.contains("COMPRESSED"));
    }

    @Test
    void dataChangesRunExactlyOnce() throws SQLException {
        var scripts = List.of(MigrationScript.parse("V900__count.sql", """
            -- A comment's apostrophe; and a semicolon.
            CREATE TABLE counter (n INT PRIMARY KEY COMMENT 'it''s; -- quoted');
            INSERT INTO counter VALUES (1);
            UPDATE counter SET n = n + 1;
            ALTER TABLE counter ADD COLUMN note INT;
            """));
        Set<String> crashPoints = statementsOf(scripts);

        while (crashes(scripts, crashPoints)) {
            execute("UPDATE tallygate_migration SET lease_until = NULL");
        }

        assertThat(query(DATABASE, "SELECT n FROM counter")).containsExactly("2");
    }

    @Test
    void doesNotSkipAnAlterTableThatIsOnlyPartlyPresent() throws SQLException {
        execute("CREATE TABLE sample (id INT PRIMARY KEY, a INT)");
        var scripts = List.of(
                MigrationScript.parse("V900__add.sql", "ALTER TABLE sample ADD COLUMN a INT, ADD COLUMN b INT;"));

        assertThatThrownBy(() -> crashes(scripts, new HashSet<>()))
                .hasMessageContaining("V900__add.sql: Duplicate column");
    }

    @Test
    void givesWayToALongTransactionAndNamesIt() throws SQLException {
        execute("CREATE TABLE sample (id INT PRIMARY KEY)");
        var scripts = List.of(MigrationScript.parse("V900__add.sql", "ALTER TABLE sample ADD COLUMN a INT;"));
        try (Connection dump = DATABASE.connect();
                Statement reading = dump.createStatement();
                Connection node = DATABASE.connectAsRoot()) {
            reading.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
            reading.execute("SELECT * FROM sample");

            assertThatThrownBy(() -> new Migrations(new JdbcSession(node), OlderNodes.REFUSE_IF_ALIVE).apply(scripts))
                    .hasMessageMatching(
                            "migration V900__add.sql waits for table sample, probably held by connection \\d+ of"
                                    + " tallygate@.*");

            reading.execute("COMMIT");
            assertThat(new Migrations(new JdbcSession(node), OlderNodes.REFUSE_IF_ALIVE).apply(scripts))
                    .isEqualTo(1);
        }
    }

    @Test
    void commitProbeLeavesAnEmptyDatabaseEmpty() throws SQLException {
        try (Connections connections = DATABASE.open()) {
            assertThat(connections.probeCommit().level()).isEqualTo(Finding.Level.OK);
        }
        assertThat(query(DATABASE, "SHOW TABLES")).isEmpty();
    }

    private static void assertFullyMigrated() throws SQLException {
        for (String sql : List.of(
                "SELECT CONCAT_WS(' ', table_name, column_name, column_type, column_default) FROM"
                        + " information_schema.columns WHERE table_schema = DATABASE()",
                "SELECT CONCAT_WS(' ', table_name, index_name, column_name) FROM information_schema.statistics WHERE"
                        + " table_schema = DATABASE()",
                "SELECT name FROM retention_mark",
                "SELECT version FROM tallygate_schema WHERE type = 'SQL'")) {
            assertThat(query(DATABASE, sql)).containsExactlyInAnyOrderElementsOf(query(REFERENCE, sql));
        }
        assertThatThrownBy(flyway()::migrate, "version 0.1.0 refuses the database")
                .hasMessageContaining("checksum mismatch");
    }

    /** Configured as version 0.1.0 does. */
    private static Flyway flyway() {
        DatabaseSettings settings = DATABASE.settings();
        return Flyway.configure()
                .dataSource(settings.url(), settings.username(), settings.password())
                .table("tallygate_schema")
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .load();
    }

    private static int migrate(TestDatabase database) {
        return Migrations.apply(
                new ConnectionFactory(database.settings()),
                database.settings().timeouts().statement(),
                OlderNodes.REFUSE_IF_ALIVE);
    }

    private static Set<String> statementsOf(List<MigrationScript> scripts) {
        return scripts.stream()
                .flatMap(script -> script.statements().stream())
                .map(MigrationStatement::sql)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Migrates until the server has executed one of the crash points, which is then removed from the set. */
    private static boolean crashes(List<MigrationScript> scripts, Set<String> crashPoints) throws SQLException {
        try (Connection connection = DATABASE.connect()) {
            new Migrations(
                            new JdbcSession(crashing(Connection.class, connection, crashPoints)),
                            OlderNodes.REFUSE_IF_ALIVE)
                    .apply(scripts);
            return false;
        } catch (SimulatedCrash _) {
            return true;
        }
    }

    private static <T> T crashing(Class<T> type, T target, Set<String> crashPoints) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    try {
                        Object result = method.invoke(target, arguments);
                        if (method.getName().equals("execute") && crashPoints.remove((String) arguments[0])) {
                            throw new SimulatedCrash();
                        }
                        return method.getName().equals("createStatement")
                                ? crashing(Statement.class, (Statement) result, crashPoints)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }

    private static void execute(String... statements) throws SQLException {
        RootSql.execute(DATABASE, statements);
    }
}
