package tallygate.gateway.stepped.badday;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.embedded.DataDirLock;
import tallygate.gateway.embedded.EmbeddedDatabase;
import tallygate.gateway.embedded.EmbeddedSettings;
import tallygate.gateway.embedded.ServerAddress;
import tallygate.gateway.embedded.TestServers;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.project.Repository;

/** A database that can stop taking writes, without disturbing the server that other tests share. */
interface FailingDatabase extends AutoCloseable {
    TestDatabase database();

    void setFailing(boolean isFailing) throws SQLException;

    @Override
    void close() throws SQLException;

    /** {@code read_only} applies to a whole server, so this starts its own. */
    final class ReadOnly implements FailingDatabase {
        private static final Path PROGRAMS = Repository.path("gateway/target/embedded");
        private static final List<String> ROOT = List.of(
                "CREATE USER IF NOT EXISTS root@'127.0.0.1';",
                "ALTER USER root@'127.0.0.1' IDENTIFIED BY 'root';",
                "GRANT ALL ON *.* TO root@'127.0.0.1';");

        private final DataDirLock lock;
        private final EmbeddedDatabase server;
        private final TestDatabase database;

        ReadOnly(Path folder) {
            TestServers.assumeServerProgram();
            lock = DataDirLock.take(folder);
            server = EmbeddedDatabase.start(
                    new EmbeddedSettings(folder, PROGRAMS, Optional.empty(), 64, 32, ROOT),
                    lock,
                    new SecureRandom(),
                    (_, _) -> {});
            ServerAddress address = server.address();
            database = new TestDatabase(settings(address.user(), address.password()), settings("root", "root"));
            try (Database stores = new Database(database.open())) {
                stores.connections().migrate();
            }
        }

        private DatabaseSettings settings(String user, String password) {
            return new DatabaseSettings(
                    server.address().jdbcUrl(),
                    user,
                    password,
                    DatabaseSettings.Timeouts.within(Duration.ofSeconds(3)),
                    4);
        }

        @Override
        public TestDatabase database() {
            return database;
        }

        @Override
        public void setFailing(boolean isFailing) throws SQLException {
            try (Connection root = database.connectAsRoot();
                    Statement statement = root.createStatement()) {
                statement.execute("SET GLOBAL read_only = " + isFailing);
            }
        }

        @Override
        public void close() {
            try (lock) {
                server.close();
            }
        }
    }

    /**
     * Triggers make the server refuse every insert and update with its error for a full disk. A disk that is really
     * full needs a mount, and fails only those writes that happen to need a new page.
     */
    final class Full implements FailingDatabase {
        private final TestDatabase database = TestDatabases.embedded();

        @Override
        public TestDatabase database() {
            return database;
        }

        @Override
        public void setFailing(boolean isFailing) throws SQLException {
            try (Connection root = database.connectAsRoot();
                    Statement statement = root.createStatement()) {
                for (String table : tables(statement)) {
                    for (String write : List.of("INSERT", "UPDATE")) {
                        statement.execute(
                                (isFailing ? """
                                    CREATE TRIGGER full_%1$s_%2$s BEFORE %2$s ON `%1$s` FOR EACH ROW
                                    SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1114, MESSAGE_TEXT = 'The table ''%1$s'' is full'
                                    """ : "DROP TRIGGER IF EXISTS full_%1$s_%2$s").formatted(table, write));
                    }
                }
            }
        }

        private static List<String> tables(Statement statement) throws SQLException {
            List<String> tables = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery("SHOW FULL TABLES WHERE Table_type = 'BASE TABLE'")) {
                while (rows.next()) {
                    tables.add(rows.getString(1));
                }
            }
            return tables;
        }

        /** A later test gets this database. */
        @Override
        public void close() throws SQLException {
            setFailing(false);
        }
    }
}
