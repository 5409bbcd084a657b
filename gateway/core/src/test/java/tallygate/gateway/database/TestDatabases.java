package tallygate.gateway.database;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assumptions;
import tallygate.gateway.core.Connections;
import tallygate.gateway.embedded.ServerAddress;
import tallygate.gateway.embedded.TestServers;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.DatabaseSettings;

/**
 * Empty, migrated databases for tests, each its own: {@code TestDatabases.embedded()}. {@link DatabaseScopes} releases
 * each when its test or class ends, and a later test gets it emptied.
 */
public final class TestDatabases {
    private static final AtomicInteger made = new AtomicInteger();
    private static final Map<String, SchemaTemplate> TEMPLATES = new HashMap<>();
    private static final List<TestDatabase> TAKEN = new ArrayList<>();
    private static final List<TestDatabase> RELEASED = new ArrayList<>();
    public static final String NO_MYSQL = "MySQL is not installed";
    private static final String PREFIX = "tallygate_t";

    /** Starts the names of this build's databases, which one test JVM leaves to the next. */
    private static final String OF_BUILD = PREFIX + "_"
            + Integer.toHexString(System.getenv()
                    .getOrDefault("TEST_BUILD", UUID.randomUUID().toString())
                    .hashCode());

    private static final String TEMPLATE = OF_BUILD + "_template";

    /** An empty database that exists once the template is complete. */
    private static final String TEMPLATE_READY = OF_BUILD + "_ready";

    private static final String NO_TLS = "?sslMode=DISABLED&allowPublicKeyRetrieval=true";
    private static final String CHARSET = " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin";
    private static final int UNKNOWN_DATABASE = 1049;
    /** It ended by itself after it was listed. */
    private static final int NO_SUCH_THREAD = 1094;

    private TestDatabases() {}

    /**
     * A dedicated test database.
     *
     * @param root the same database with all privileges, for injecting faults
     */
    public record TestDatabase(DatabaseSettings settings, DatabaseSettings root) {
        public Connections open() {
            return new Connections(settings, WrappingKeys.NONE, System::nanoTime);
        }

        /** A plain connection with the gateway's rights, in UTC. */
        public Connection connect() throws SQLException {
            return connect(settings);
        }

        /** Unlike the gateway, tests alter tables, and wait for their locks. */
        private static Connection connect(DatabaseSettings user) throws SQLException {
            Connection connection = new ConnectionFactory(withoutTls(user)).connect(Duration.ofSeconds(30));
            try (Statement statement = connection.createStatement()) {
                statement.execute("SET SESSION lock_wait_timeout = DEFAULT");
            }
            return connection;
        }

        public Connection connectAsRoot() throws SQLException {
            return connect(root);
        }

        /**
         * Tests open thousands of these connections, and on MySQL a TLS handshake would be most of the cost of each.
         */
        private static DatabaseSettings withoutTls(DatabaseSettings old) {
            if (!old.url().matches("jdbc:mysql://127\\.0\\.0\\.1:\\d+/\\w+")) {
                return old;
            }
            return new DatabaseSettings(
                    old.url() + NO_TLS, old.username(), old.password(), old.timeouts(), old.poolSize());
        }

        /** Ends every connection to this database that is not root's. */
        public void killConnections() throws SQLException {
            killConnections("user <> '" + root.username() + "'");
        }

        private void killConnections(String condition) throws SQLException {
            try (Connection connection = connectAsRoot();
                    Statement statement = connection.createStatement()) {
                List<Long> ids = new ArrayList<>();
                try (var rows = statement.executeQuery(
                        "SELECT id FROM information_schema.processlist" + " WHERE db = DATABASE() AND " + condition)) {
                    while (rows.next()) {
                        ids.add(rows.getLong(1));
                    }
                }
                for (long id : ids) {
                    kill(statement, id);
                }
            }
        }

        private static void kill(Statement statement, long id) throws SQLException {
            try {
                statement.execute("KILL " + id);
            } catch (SQLException e) {
                if (e.getErrorCode() != NO_SUCH_THREAD) {
                    throw e;
                }
            }
        }

        /** The same database through a local proxy that inspects the traffic. */
        public TestDatabase through(int port) {
            return new TestDatabase(withPort(settings, port), root);
        }

        private static DatabaseSettings withPort(DatabaseSettings old, int port) {
            return new DatabaseSettings(
                    old.url().replaceFirst("127\\.0\\.0\\.1:\\d+", "127.0.0.1:" + port) + NO_TLS,
                    old.username(),
                    old.password(),
                    old.timeouts(),
                    old.poolSize());
        }

        public int port() {
            return Integer.parseInt(settings.url().replaceFirst(".*127\\.0\\.0\\.1:(\\d+)/.*", "$1"));
        }
    }

    private static final class EmbeddedServer {
        static final ServerAddress ADDRESS = swept(TestServers.embedded());
    }

    private static final class DebianServer {
        static final Optional<ServerAddress> ADDRESS = TestServers.debian().map(TestDatabases::swept);
    }

    private static final class MySqlServer {
        static final Optional<ServerAddress> ADDRESS = TestServers.mysql().map(TestDatabases::swept);
    }

    /**
     * On the embedded server, or with {@code -Dtallygate.test.on-mysql} on MySQL; skips the test if that is missing.
     */
    public static TestDatabase embedded() {
        TestServers.assumeServerProgram();
        return Boolean.getBoolean("tallygate.test.on-mysql")
                ? mysql().orElseGet(() -> Assumptions.abort(NO_MYSQL))
                : fresh(EmbeddedServer.ADDRESS);
    }

    /** On MySQL, if installed. */
    public static Optional<TestDatabase> mysql() {
        return MySqlServer.ADDRESS.map(TestDatabases::fresh);
    }

    /** On Debian's MariaDB, where it is installed. */
    public static Optional<TestDatabase> debian() {
        return DebianServer.ADDRESS.map(TestDatabases::fresh);
    }

    /**
     * On the server of {@code -Dtallygate.test.jdbc-url=jdbc:mysql://host:port}, with {@code tallygate.test.user} and
     * {@code tallygate.test.password}, who may make databases.
     */
    public static Optional<TestDatabase> named() {
        return Optional.ofNullable(System.getProperty("tallygate.test.jdbc-url"))
                .map(server -> {
                    String user = System.getProperty("tallygate.test.user", "root");
                    String password = System.getProperty("tallygate.test.password", "");
                    return migrated(empty(server, user, password, user, password));
                });
    }

    /** The one of {@code -Dtallygate.test.database=NAME} on the named server, as an earlier run left it. */
    public static Optional<TestDatabase> kept() {
        String user = System.getProperty("tallygate.test.user", "root");
        String password = System.getProperty("tallygate.test.password", "");
        return Optional.ofNullable(System.getProperty("tallygate.test.database"))
                .map(name -> {
                    DatabaseSettings settings =
                            settings(System.getProperty("tallygate.test.jdbc-url", ""), name, user, password);
                    return new TestDatabase(settings, settings);
                });
    }

    private static synchronized TestDatabase fresh(ServerAddress address) {
        String server = "jdbc:mysql://127.0.0.1:" + address.port();
        try {
            SchemaTemplate template = template(server, address);
            TestDatabase database = reused(address.port(), template).orElse(null);
            if (database == null) {
                database = empty(server, address.user(), address.password(), "root", "root");
                template.copyTo(database);
            }
            TAKEN.add(database);
            DatabaseScopes.setClock(database);
            return database;
        } catch (SQLException e) {
            throw new IllegalStateException("cannot copy the schema on " + server, e);
        }
    }

    private static Optional<TestDatabase> reused(int port, SchemaTemplate template) throws SQLException {
        for (TestDatabase used : List.copyOf(RELEASED)) {
            if (used.port() == port) {
                RELEASED.remove(used);
                try {
                    used.killConnections("id <> CONNECTION_ID()");
                    template.reset(used);
                    return Optional.of(used);
                } catch (SQLException e) {
                    // Its test may have dropped it.
                    if (e.getErrorCode() != UNKNOWN_DATABASE) {
                        throw e;
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The database that the running test or its class took last. */
    public static synchronized Optional<TestDatabase> latest() {
        return TAKEN.isEmpty() ? Optional.empty() : Optional.of(TAKEN.getLast());
    }

    /** The number of databases in use. */
    static synchronized int taken() {
        return TAKEN.size();
    }

    /** Releases the databases that were taken since {@link #taken} returned the count. */
    static synchronized void releaseAllBut(int count) {
        while (TAKEN.size() > count) {
            release(TAKEN.removeLast());
        }
    }

    private static SchemaTemplate template(String server, ServerAddress address) throws SQLException {
        SchemaTemplate template = TEMPLATES.get(server);
        if (template == null) {
            TestDatabase source = existing(server, address, TEMPLATE);
            try (Connection connection = connectAsRoot(server);
                    Statement statement = connection.createStatement()) {
                if (databases(statement, TEMPLATE_READY).isEmpty()) {
                    statement.execute("CREATE DATABASE IF NOT EXISTS " + TEMPLATE + CHARSET);
                    migrated(source);
                    statement.execute("CREATE DATABASE " + TEMPLATE_READY);
                }
            }
            template = new SchemaTemplate(source);
            TEMPLATES.put(server, template);
        }
        return template;
    }

    private static TestDatabase empty(String server, String user, String password, String root, String rootPassword) {
        String name = "%s_%d_%d".formatted(OF_BUILD, ProcessHandle.current().pid(), made.incrementAndGet());
        try (Connection connection = DriverManager.getConnection(server + "/", user, password);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name + CHARSET);
        } catch (SQLException e) {
            throw new IllegalStateException("cannot make a test database on " + server, e);
        }
        return new TestDatabase(settings(server, name, user, password), settings(server, name, root, rootPassword));
    }

    private static TestDatabase migrated(TestDatabase database) {
        try (Connections connections = database.open()) {
            connections.migrate();
        }
        return database;
    }

    private static DatabaseSettings settings(String server, String name, String user, String password) {
        return new DatabaseSettings(
                server + "/" + name, user, password, DatabaseSettings.Timeouts.within(Duration.ofSeconds(3)), 4);
    }

    private static TestDatabase existing(String server, ServerAddress address, String name) {
        return new TestDatabase(
                settings(server, name, address.user(), address.password()), settings(server, name, "root", "root"));
    }

    private static Connection connectAsRoot(String server) throws SQLException {
        return DriverManager.getConnection(server + "/" + NO_TLS, "root", "root");
    }

    private static List<String> databases(Statement statement, String prefix) throws SQLException {
        return SchemaTemplate.column(statement, "SHOW DATABASES LIKE '" + prefix + "%'");
    }

    /** Drops what earlier builds left behind, and reuses the databases of this one. */
    private static ServerAddress swept(ServerAddress address) {
        String server = "jdbc:mysql://127.0.0.1:" + address.port();
        // Uses TLS if the server has it. A JVM's first handshake is slow, and must not count against a pool's timeout.
        try (Connection connection = DriverManager.getConnection(server + "/", "root", "root");
                Statement statement = connection.createStatement()) {
            for (String name : databases(statement, PREFIX)) {
                if (name.matches(OF_BUILD + "_\\d+_\\d+")) {
                    release(existing(server, address, name));
                } else if (!name.equals(TEMPLATE) && !name.equals(TEMPLATE_READY)) {
                    statement.execute("DROP DATABASE " + name);
                }
            }
            return address;
        } catch (SQLException e) {
            throw new IllegalStateException("cannot sweep the test databases on " + server, e);
        }
    }

    private static synchronized void release(TestDatabase database) {
        RELEASED.addFirst(database);
    }
}
