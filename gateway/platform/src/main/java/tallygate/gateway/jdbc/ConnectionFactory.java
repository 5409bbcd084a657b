package tallygate.gateway.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens every connection of the gateway: pooled, dedicated and for migrations. Given a list of hosts it follows the
 * writable one, because the driver's own failover reacts to connection errors only and would stay on a demoted primary.
 */
public final class ConnectionFactory {
    private static final Logger log = LoggerFactory.getLogger(ConnectionFactory.class);
    private static final Pattern HOST_LIST = Pattern.compile("jdbc:mysql://([^/(]+,[^/(]+)(/.*)");
    private static final int READ_ONLY_ERROR = 1290;

    private final DatabaseSettings settings;
    private final List<String> urls;
    private final RotatingPassword password;
    private volatile int currentHost;

    public ConnectionFactory(DatabaseSettings settings) {
        this.settings = settings;
        this.password = new RotatingPassword(settings.password());
        Matcher list = HOST_LIST.matcher(settings.url());
        this.urls = list.matches()
                ? Stream.of(list.group(1).split(","))
                        .map(host -> "jdbc:mysql://" + host + list.group(2))
                        .toList()
                : List.of(settings.url());
    }

    /**
     * Sets the password of new connections.
     *
     * @param reread called after a refused login; empty if the password cannot be read now
     */
    public void usePassword(String configured, Supplier<Optional<String>> reread) {
        password.replace(configured, reread);
    }

    /** Opens a connection, and keeps it alive until it is closed. */
    public Connection connect(Duration socketTimeout) throws SQLException {
        return connect(socketTimeout, () -> false);
    }

    /** @param wasUsed see {@link KeepAlive} */
    Connection connect(Duration socketTimeout, BooleanSupplier wasUsed) throws SQLException {
        Connection connection = connectToWritableHost(socketTimeout);
        new KeepAlive(connection, KeepAlive.INTERVAL, socketTimeout, wasUsed).schedule();
        return connection;
    }

    /**
     * Tries the last writable host first, so that a former primary that restarts writable does not win the traffic
     * back.
     */
    private Connection connectToWritableHost(Duration socketTimeout) throws SQLException {
        int first = currentHost;
        List<SQLException> failures = new ArrayList<>();
        for (int i = 0; i < urls.size(); i++) {
            int host = (first + i) % urls.size();
            try {
                Connection connection = connectTo(urls.get(host), socketTimeout);
                if (host != first) {
                    currentHost = host;
                    log.warn("Switched to host {} of {} in database.url", host + 1, urls.size());
                }
                return connection;
            } catch (SQLException e) {
                failures.add(e);
            }
        }
        failures.stream().skip(1).forEach(failures.getFirst()::addSuppressed);
        throw failures.getFirst();
    }

    /** The position in the host list of the server that new connections go to. */
    int currentHost() {
        return currentHost;
    }

    private Connection connectTo(String url, Duration socketTimeout) throws SQLException {
        Connection connection = password.logIn(candidate -> {
            Properties properties = properties(socketTimeout);
            properties.setProperty("password", candidate);
            return DriverManager.getConnection(url, properties);
        });
        try {
            SessionSettings.apply(connection);
            if (urls.size() > 1) {
                requireWritable(connection);
            }
            return connection;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /**
     * Aurora marks its replicas with innodb_read_only. A Galera node outside the primary component is not wsrep_ready.
     */
    private static void requireWritable(Connection connection) throws SQLException {
        if (hasRow(
                        connection,
                        "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('read_only', 'innodb_read_only') AND Value <>"
                                + " 'OFF'")
                || (hasRow(connection, "SHOW GLOBAL VARIABLES WHERE Variable_name = 'wsrep_on' AND Value = 'ON'")
                        && hasRow(
                                connection,
                                "SHOW GLOBAL STATUS WHERE Variable_name = 'wsrep_ready' AND Value = 'OFF'"))) {
            throw new SQLException("no host in database.url accepts writes (read_only)", "HY000", READ_ONLY_ERROR);
        }
    }

    private static boolean hasRow(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return rows.next();
        }
    }

    Properties properties(Duration socketTimeout) {
        Properties properties = new Properties();
        properties.setProperty("user", settings.username());
        String[] fixed = {
            "useServerPrepStmts=true",
            "cachePrepStmts=true",
            "prepStmtCacheSize=256",
            // Large enough to cache the 256-row statements.
            "prepStmtCacheSqlLimit=131072",
            // Safe only because SessionSettings brings the server in line with what the driver assumes.
            "useLocalSessionState=true",
            "useLocalTransactionState=false",
            "cacheServerConfiguration=false",
            "elideSetAutoCommits=false",
            "maintainTimeStats=false",
            // Else the server counts an unchanged duplicate as one affected row.
            "useAffectedRows=true",
            "rewriteBatchedStatements=false",
            "connectionTimeZone=UTC",
            "forceConnectionTimeZoneToSession=true",
            "characterEncoding=UTF-8",
            "tinyInt1isBit=false",
            "tcpKeepAlive=true",
            // Reads a response with one system call instead of four.
            "useReadAheadInput=false",
            "useUnbufferedInput=false",
            // Else the driver makes a span for each statement, although nobody collects them.
            "openTelemetry=DISABLED",
            // Only our own, classified retry retries.
            "autoReconnect=false",
            // Also set during the handshake, where the driver derives its quoting rules from it.
            "sessionVariables=sql_mode='" + SessionSettings.SQL_MODE + "'",
        };
        for (String setting : fixed) {
            int equals = setting.indexOf('=');
            properties.setProperty(setting.substring(0, equals), setting.substring(equals + 1));
        }
        properties.setProperty(
                "connectTimeout",
                Long.toString(Math.min(settings.timeouts().connect().toMillis(), socketTimeout.toMillis())));
        properties.setProperty("socketTimeout", Long.toString(socketTimeout.toMillis()));
        return properties;
    }
}
