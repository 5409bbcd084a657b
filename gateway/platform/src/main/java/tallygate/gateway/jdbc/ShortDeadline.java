package tallygate.gateway.jdbc;

import java.net.SocketTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.function.LongSupplier;
import tallygate.gateway.runtime.StoreException;

/**
 * Runs statements on the pool with a short timeout, for a thread that the rest of a node waits for, so that a silent
 * connection is given up early. The timeout is that of the webhook inserts, but at least 2 seconds. A slow database
 * looks like a silent connection, so each expiry doubles the timeout, up to the pool's own. It is short again after a
 * minute without a slow call. Thread-safe.
 */
public final class ShortDeadline implements Transactor {
    /** Above the lock wait timeout, so that a lock is not taken for a lost connection. */
    private static final long MILLIS_MIN = 2_000;

    private static final Duration SLOW_FOR = Duration.ofMinutes(1);

    private final ConnectionPool pool;
    private final LongSupplier nanos;
    private final long usualMillis;
    private final long longestMillis;
    private long millis;
    private long lastSlowNanos;

    public ShortDeadline(ConnectionPool pool, DatabaseSettings settings, LongSupplier nanos) {
        this.pool = pool;
        this.nanos = nanos;
        this.longestMillis = settings.timeouts().statement().toMillis();
        this.usualMillis = Math.min(Math.max(settings.writerTimeout().toMillis(), MILLIS_MIN), longestMillis);
        this.millis = usualMillis;
    }

    @Override
    public <T> T run(String what, Mode mode, Work<T> work) {
        long began = nanos.getAsLong();
        long allowed = allowedMillis(began);
        try {
            T result = pool.run(what, mode, (int) allowed, work);
            if (Duration.ofNanos(nanos.getAsLong() - began).toMillis() >= usualMillis) {
                recordSlow(usualMillis);
            }
            return result;
        } catch (StoreException e) {
            if (isTimeout(e)) {
                recordSlow(Math.min(2 * allowed, longestMillis));
                pool.validateNextConnections();
            }
            throw e;
        }
    }

    private synchronized long allowedMillis(long now) {
        if (now - lastSlowNanos > SLOW_FOR.toNanos()) {
            millis = usualMillis;
        }
        return millis;
    }

    private synchronized void recordSlow(long neededMillis) {
        millis = Math.max(millis, neededMillis);
        lastSlowNanos = nanos.getAsLong();
    }

    /** A failure to connect is not a statement's timeout. */
    private static boolean isTimeout(StoreException failure) {
        if (failure.getCause() instanceof SQLTransientConnectionException) {
            return false;
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SocketTimeoutException) {
                return true;
            }
        }
        return false;
    }
}
