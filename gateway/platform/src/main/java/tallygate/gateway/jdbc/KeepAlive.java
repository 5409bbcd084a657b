package tallygate.gateway.jdbc;

import com.mysql.cj.jdbc.JdbcConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;

/**
 * Pings a connection until it is closed, so that {@link SessionSettings#SILENCE_LIMIT} ends only the sessions of a
 * process that is gone or cut off. That includes a connection whose owner is slow in the middle of a transaction: the
 * driver runs one command at a time, and no result is streamed. The ping is a statement, because proxies such as
 * ProxySQL answer the protocol's own ping themselves.
 *
 * <p>This is not a scheduled job, because commands need it too and the server measures silence in real time.
 */
final class KeepAlive {
    static final Duration INTERVAL = SessionSettings.SILENCE_LIMIT.dividedBy(4);

    /**
     * A ping waits for its connection's running statement, and must not delay the others. Busy virtual threads could
     * starve it.
     */
    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("database-keepalive-", 1).factory());

    private final Connection connection;
    private final Executor threads;
    private final Executor afterInterval;
    private final int timeoutMillis;
    private final BooleanSupplier wasUsed;

    /** @param wasUsed whether the server has heard from the connection since the last call, which saves the ping */
    KeepAlive(Connection connection, Duration interval, Duration socketTimeout, BooleanSupplier wasUsed) {
        this(connection, interval, socketTimeout, wasUsed, THREADS);
    }

    KeepAlive(
            Connection connection,
            Duration interval,
            Duration socketTimeout,
            BooleanSupplier wasUsed,
            Executor threads) {
        this.connection = connection;
        this.threads = threads;
        this.afterInterval = CompletableFuture.delayedExecutor(interval.toNanos(), TimeUnit.NANOSECONDS, this::start);
        // The connection's owner waits behind an unanswered ping.
        this.timeoutMillis = (int) Math.clamp(socketTimeout.toMillis(), 1_000, INTERVAL.toMillis());
        this.wasUsed = wasUsed;
    }

    void schedule() {
        afterInterval.execute(() -> {
            if (isAlive()) {
                schedule();
            }
        });
    }

    private void start(Runnable round) {
        try {
            threads.execute(round);
        } catch (OutOfMemoryError _) {
            // The process is at its limit of threads. The next round still comes before the server ends the session.
            schedule();
        }
    }

    private boolean isAlive() {
        try {
            return !connection.isClosed() && (wasUsed.getAsBoolean() || ping());
        } catch (SQLException _) {
            return false;
        }
    }

    /**
     * A failed ping closes the connection before its owner can use it again. Galera, for example, reports a rolled back
     * transaction to the next statement only. If that is the ping, the owner must not go on and commit the second half.
     */
    private boolean ping() throws SQLException {
        Lock lock = connection.unwrap(JdbcConnection.class).getConnectionLock();
        lock.lock();
        try (Statement statement = connection.createStatement()) {
            int ownersTimeout = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, timeoutMillis);
            statement.execute("DO 0");
            connection.setNetworkTimeout(Runnable::run, ownersTimeout);
            return true;
        } catch (SQLException | RuntimeException _) {
            connection.abort(Runnable::run);
            return false;
        } finally {
            lock.unlock();
        }
    }
}
