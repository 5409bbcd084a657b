package tallygate.gateway.jdbc;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;

/** A small connection pool for everything off the hot path. */
public final class ConnectionPool implements Transactor, AutoCloseable {
    private static final long BORROW_MILLIS_MIN = 2_000;
    private static final long LIFE_MILLIS_MAX = 600_000;

    private final HikariDataSource source;
    private final ConnectionFactory connector;
    private final int statementMillis;
    private final AtomicInteger toValidate = new AtomicInteger();
    private volatile int host;

    public ConnectionPool(DatabaseSettings settings, ConnectionFactory connector) {
        this.connector = connector;
        this.statementMillis = (int) settings.timeouts().statement().toMillis();
        HikariConfig config = new HikariConfig();
        config.setPoolName("tallygate");
        config.setDataSource(
                new ConnectorDataSource(connector, settings.timeouts().statement()));
        // Opens nothing. HikariCP changes a connection's timeout on another thread, and so too late, unless it sees
        // MySQL.
        config.setJdbcUrl("jdbc:mysql:");
        config.setMaximumPoolSize(settings.poolSize());
        config.setMinimumIdle(1);
        config.setConnectionTimeout(
                Math.max(BORROW_MILLIS_MIN, settings.timeouts().connect().toMillis()));
        config.setValidationTimeout(BORROW_MILLIS_MIN / 2);
        config.setIdleTimeout(LIFE_MILLIS_MAX / 4);
        config.setMaxLifetime(LIFE_MILLIS_MAX);
        config.setAutoCommit(true);
        // The gateway starts without its database and reports not ready.
        config.setInitializationFailTimeout(-1);
        source = new HikariDataSource(config);
    }

    public int busy() {
        HikariPoolMXBean figures = source.getHikariPoolMXBean();
        return figures == null ? 0 : figures.getActiveConnections();
    }

    public int waiting() {
        HikariPoolMXBean figures = source.getHikariPoolMXBean();
        return figures == null ? 0 : figures.getThreadsAwaitingConnection();
    }

    /**
     * Call when another connection was lost. HikariCP would lend one that was used in the last half second without
     * validating it.
     */
    public void validateNextConnections() {
        toValidate.set(source.getMaximumPoolSize());
    }

    @Override
    public <T> T run(String what, Mode mode, Work<T> work) {
        return run(what, mode, statementMillis, work);
    }

    /** @param timeoutMillis for the response to each statement */
    <T> T run(String what, Mode mode, int timeoutMillis, Work<T> work) {
        try (Connection connection = borrow(what)) {
            try (JdbcSession session = new JdbcSession(connection)) {
                if (timeoutMillis != statementMillis) {
                    // Costs no round trip. HikariCP restores the timeout when it gets the connection back.
                    connection.setNetworkTimeout(Runnable::run, timeoutMillis);
                }
                return Transactor.inside(session, what, mode, work);
            } catch (SQLException e) {
                if (SqlErrorClassifier.endsConnection(e)) {
                    source.evictConnection(connection);
                } else if (!connection.getAutoCommit()) {
                    connection.rollback();
                }
                throw SqlErrorClassifier.of(what, e, mode == Mode.AUTOCOMMIT || e instanceof CommitFailed);
            } catch (RuntimeException | Error e) {
                if (!connection.getAutoCommit()) {
                    connection.rollback();
                }
                throw e;
            }
        } catch (SQLException e) {
            throw SqlErrorClassifier.of(what, e, mode != Mode.READ);
        }
    }

    private Connection borrow(String what) {
        if (host != connector.currentHost()) {
            // Connections to a demoted primary would go on serving stale reads.
            host = connector.currentHost();
            source.getHikariPoolMXBean().softEvictConnections();
        }
        try {
            Connection connection = source.getConnection();
            while (toValidate.getAndUpdate(left -> Math.max(0, left - 1)) > 0 && !connection.isValid(1)) {
                source.evictConnection(connection);
                connection = source.getConnection();
            }
            return connection;
        } catch (SQLException e) {
            throw SqlErrorClassifier.ofBorrowing(what, source.getConnectionTimeout() / 1000, e);
        }
    }

    @Override
    public void close() {
        source.close();
    }
}
