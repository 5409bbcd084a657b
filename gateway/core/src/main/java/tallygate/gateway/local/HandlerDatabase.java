package tallygate.gateway.local;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import tallygate.config.HandlerDatabaseConfig;

/**
 * The pool of connections to a local handler's database. It connects on demand, so the database may be down at first.
 */
final class HandlerDatabase implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Set<String> NO_SUCH_TABLE = Set.of("42S02", "42P01");
    /**
     * Without the first, Connector/J asks the server before every write whether it is read-only. The URL overrides
     * these.
     */
    private static final Map<String, String> MYSQL_DEFAULTS = Map.of(
            "useLocalSessionState", "true",
            "cachePrepStmts", "true",
            "prepStmtCacheSize", "250",
            "prepStmtCacheSqlLimit", "2048",
            "useReadAheadInput", "false",
            "useUnbufferedInput", "false",
            "openTelemetry", "DISABLED",
            "connectTimeout", "10000");

    private final HikariDataSource pool;
    private final boolean isMySql;

    /** @throws HandlerSetupException if the URL or its driver is missing */
    HandlerDatabase(String route, HandlerDatabaseConfig config) {
        String url = url(config);
        this.isMySql = url.matches("jdbc:(mysql|mariadb):.*");
        var settings = new HikariConfig();
        settings.setPoolName("handler-" + route);
        settings.setJdbcUrl(url);
        settings.setDataSourceProperties(properties(url, config));
        settings.setAutoCommit(false);
        settings.setMaximumPoolSize(config.poolSize());
        settings.setMinimumIdle(1);
        settings.setConnectionTimeout(CONNECT_TIMEOUT.toMillis());
        settings.setValidationTimeout(CONNECT_TIMEOUT.dividedBy(3).toMillis());
        settings.setInitializationFailTimeout(-1);
        this.pool = new HikariDataSource(settings);
    }

    /** @throws HandlerSetupException if the URL or its driver is missing */
    static String url(HandlerDatabaseConfig config) {
        String url = config.url()
                .orElseThrow(() -> new HandlerSetupException(
                        "database.url is missing; only a gateway on the embedded database provides a schema", null))
                .reveal();
        try {
            DriverManager.getDriver(url);
            return url;
        } catch (SQLException e) {
            throw new HandlerSetupException(
                    "no JDBC driver takes this " + url.substring(0, url.indexOf(':', "jdbc:".length()))
                            + " URL; put the driver's jar into lib/ext, and restart. MySQL and MariaDB need none with"
                            + " jdbc:mysql://",
                    e);
        }
    }

    private static Properties properties(String url, HandlerDatabaseConfig config) {
        var properties = new Properties();
        config.username().ifPresent(name -> properties.setProperty("user", name));
        config.password().ifPresent(password -> properties.setProperty("password", password.reveal()));
        MYSQL_DEFAULTS.forEach((name, value) -> {
            if (url.startsWith("jdbc:mysql:") && !url.contains(name + "=")) {
                properties.setProperty(name, value);
            }
        });
        return properties;
    }

    /** A connection outside any pool. */
    static Connection connect(HandlerDatabaseConfig config) throws SQLException {
        String url = url(config);
        return DriverManager.getConnection(url, properties(url, config));
    }

    /**
     * @throws HandlerSetupException if a statement on {@code applied_effect} has failed because that table is missing
     */
    static void rethrowIfTableIsMissing(SQLException e) {
        if (NO_SUCH_TABLE.contains(String.valueOf(e.getSQLState()))) {
            String type = "42P01".equals(e.getSQLState()) ? "BYTEA" : "VARBINARY(128)";
            throw new HandlerSetupException(
                    "the handler's database has no table applied_effect; run CREATE TABLE applied_effect"
                            + " (idempotency_key " + type + " PRIMARY KEY)",
                    e);
        }
    }

    Connection borrow() throws SQLException {
        return pool.getConnection();
    }

    /** Whether statements such as CREATE TABLE end the transaction. */
    boolean commitsOnDdl() {
        return isMySql;
    }

    /** Cuts a connection that another thread may be using. The server rolls back once no statement runs on it. */
    void abort(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException _) {
            // It is broken already.
        } finally {
            pool.evictConnection(connection);
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
