package tallygate.gateway.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import tallygate.gateway.runtime.StoreException;

/**
 * A connection owned by one component and reopened when lost. During an outage calls fail fast, with one connection
 * attempt per 100 ms.
 */
public final class DedicatedConnection implements Transactor, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DedicatedConnection.class);
    private static final long RETRY_NANOS = 100_000_000;

    private final String name;
    private final ConnectionFactory connector;
    private final Duration socketTimeout;
    private final LongSupplier nanos;
    private final Runnable onLost;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicBoolean wasUsed = new AtomicBoolean();
    private @Nullable Connection connection;
    private @Nullable JdbcSession session;
    private long generation;
    private @Nullable StoreException lastConnectFailure;
    private long connectFailedAt;
    private boolean isClosed;
    private boolean isTransactional;

    /** @param onLost called by the thread that sees the connection break, since a failover may follow */
    public DedicatedConnection(
            String name, ConnectionFactory connector, Duration socketTimeout, LongSupplier nanos, Runnable onLost) {
        this.name = name;
        this.connector = connector;
        this.socketTimeout = socketTimeout;
        this.nanos = nanos;
        this.onLost = onLost;
    }

    /** Keeps autocommit off, for work that is always {@link Transactor.Mode#TRANSACTION}. Call before first use. */
    public DedicatedConnection inTransactions() {
        isTransactional = true;
        return this;
    }

    /** Increases on each reconnect, so that callers can invalidate cached state. */
    public long generation() {
        return generation;
    }

    @Override
    public <T> T run(String what, Mode mode, Work<T> work) {
        if (isTransactional && mode != Mode.TRANSACTION) {
            throw new IllegalArgumentException(what + ": this connection supports explicit transactions only");
        }
        lock.lock();
        try {
            JdbcSession open = open(what);
            try {
                T result = Transactor.inside(open, what, mode, work);
                wasUsed.set(true);
                if (open.isBroken()) {
                    drop();
                }
                return result;
            } catch (SQLException e) {
                boolean mayBeCommitted = mode == Mode.AUTOCOMMIT || e instanceof CommitFailed;
                handleFailure(open, e, mode);
                throw SqlErrorClassifier.of(what, e, mayBeCommitted);
            } catch (RuntimeException | Error e) {
                rollback(open, mode);
                throw e;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Connects ahead of the first call. A failure is left for that call to meet. */
    public void connect() {
        lock.lock();
        try {
            open("connect");
        } catch (StoreException e) {
            log.debug("connection={} not opened ahead: {}", name, e.getMessage());
        } finally {
            lock.unlock();
        }
    }

    private JdbcSession open(String what) {
        if (isClosed) {
            throw new StoreException(StoreException.Kind.UNAVAILABLE, what + ": the store is closed");
        }
        if (hasFailedPing()) {
            log.warn("connection={} lost while idle; reconnecting", name);
            drop();
            onLost.run();
        }
        if (session != null) {
            return session;
        }
        if (lastConnectFailure != null && nanos.getAsLong() - connectFailedAt < RETRY_NANOS) {
            throw lastConnectFailure;
        }
        try {
            Connection opened = connector.connect(socketTimeout, () -> wasUsed.getAndSet(false));
            connection = opened;
            JdbcSession fresh = new JdbcSession(opened, isTransactional);
            session = fresh;
            generation++;
            lastConnectFailure = null;
            log.atLevel(generation > 1 ? Level.INFO : Level.DEBUG)
                    .log("connection={} generation={} open", name, generation);
            return fresh;
        } catch (SQLException e) {
            connectFailedAt = nanos.getAsLong();
            lastConnectFailure = SqlErrorClassifier.of(what, e, false);
            throw lastConnectFailure;
        }
    }

    /** Costs no round trip. */
    private boolean hasFailedPing() {
        try {
            return connection != null && connection.isClosed();
        } catch (SQLException _) {
            return true;
        }
    }

    private void handleFailure(JdbcSession open, SQLException error, Mode mode) {
        if (SqlErrorClassifier.endsConnection(error)) {
            log.warn(
                    "connection={} error={} state={} lost; reconnecting on the next call",
                    name,
                    error.getErrorCode(),
                    error.getSQLState());
            drop();
            onLost.run();
        } else {
            rollback(open, mode);
        }
    }

    private void rollback(JdbcSession open, Mode mode) {
        if (mode != Mode.TRANSACTION) {
            return;
        }
        try {
            open.rollback();
            open.end();
        } catch (SQLException e) {
            log.warn("connection={} error={} not rolled back, closed instead", name, e.getErrorCode());
            drop();
        }
    }

    /** The server rolls back what was open. */
    private void drop() {
        Connection dropped = connection;
        connection = null;
        session = null;
        if (dropped != null) {
            try {
                dropped.abort(Runnable::run);
            } catch (SQLException e) {
                log.debug(
                        "connection={} error={} close failed, the server ends it by its own timeout",
                        name,
                        e.getErrorCode());
            }
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            drop();
        } finally {
            lock.unlock();
        }
    }
}
