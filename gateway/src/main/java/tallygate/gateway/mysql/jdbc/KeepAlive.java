package tallygate.gateway.mysql.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Pings a connection until it is closed, so that {@link SessionSettings#SILENCE_LIMIT} ends only the sessions of a process that is gone
 * or cut off. That includes a connection whose owner is slow in the middle of a transaction: the driver runs one command at a time, and
 * no result is streamed. The driver closes a connection whose ping fails.
 *
 * <p>This is not a scheduled job, because commands need it too and the server measures silence in real time.
 */
final class KeepAlive {
    static final Duration INTERVAL = SessionSettings.SILENCE_LIMIT.dividedBy(4);

    /** A ping waits for its connection's running statement, and must not delay the others. Busy virtual threads could starve it. */
    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("database-keepalive-", 1).factory());

    private final Connection connection;
    private final Executor afterInterval;
    private final int timeoutSeconds;
    private final BooleanSupplier wasUsed;

    /** @param wasUsed whether the server has heard from the connection since the last call, which saves the ping */
    KeepAlive(Connection connection, Duration interval, Duration socketTimeout, BooleanSupplier wasUsed) {
        this.connection = connection;
        this.afterInterval = CompletableFuture.delayedExecutor(interval.toNanos(), TimeUnit.NANOSECONDS, THREADS);
        // The connection's owner waits behind an unanswered ping.
        this.timeoutSeconds = (int) Math.clamp(socketTimeout.toSeconds(), 1, INTERVAL.toSeconds());
        this.wasUsed = wasUsed;
    }

    void schedule() {
        afterInterval.execute(() -> {
            if (isAlive()) {
                schedule();
            }
        });
    }

    private boolean isAlive() {
        try {
            return !connection.isClosed() && (wasUsed.getAsBoolean() || connection.isValid(timeoutSeconds));
        } catch (SQLException _) {
            return false;
        }
    }
}
