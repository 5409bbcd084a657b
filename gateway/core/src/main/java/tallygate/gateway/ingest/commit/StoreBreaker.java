package tallygate.gateway.ingest.commit;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;

/**
 * Circuit breaker for inserts. While it is open, requests get an immediate retry response, except for an occasional one
 * that probes the database.
 */
public final class StoreBreaker {
    private static final Logger log = LoggerFactory.getLogger(StoreBreaker.class);

    /** A sentinel that no monotonic clock reaches in practice. */
    private static final long CLOSED = Long.MIN_VALUE;

    private static final long PAUSE_FIRST = Duration.ofMillis(100).toNanos();
    private static final int DOUBLINGS_MAX = 3;

    private final long probeTime;
    /** When the next probe is allowed, or {@link #CLOSED}. */
    private final AtomicLong retryAt = new AtomicLong(CLOSED);
    /** Written by commit threads only. */
    private volatile int failures;

    private volatile @Nullable Sentence lastError;

    /** @param probeTime how long to wait for a probe's result before allowing another */
    public StoreBreaker(Duration probeTime) {
        this.probeTime = probeTime.toNanos();
    }

    /** Whether the request may proceed, possibly as the probe. Never blocks. */
    boolean admits(long now) {
        long at = retryAt.get();
        if (at == CLOSED) {
            return true;
        }
        return now - at >= 0 && retryAt.compareAndSet(at, now + probeTime);
    }

    boolean isOpen() {
        return retryAt.get() != CLOSED;
    }

    /** How long until {@link #admits} may let one through, in nanoseconds. */
    long admitsIn(long now) {
        long at = retryAt.get();
        return at == CLOSED ? 0 : Math.max(0, at - now);
    }

    /** Records a failure that indicates a database outage. */
    synchronized void failed(long now, String why) {
        long pause = PAUSE_FIRST << Math.min(failures, DOUBLINGS_MAX);
        failures = failures + 1;
        if (retryAt.getAndSet(now + pause) == CLOSED) {
            log.error(
                    "breaker=open reason=\"{}\" responding 503 and probing the database at most every {} ms; check"
                            + " that it is up and writable",
                    why,
                    pause / 1_000_000);
        }
    }

    /** Remembers why an insert failed, whether or not that opens the breaker. */
    void recordError(Sentence error) {
        lastError = error;
    }

    /** Empty if no insert has failed since the last success. */
    public Optional<Sentence> lastError() {
        return Optional.ofNullable(lastError);
    }

    void succeeded() {
        lastError = null;
        if (isOpen()) {
            close();
        }
    }

    private synchronized void close() {
        if (retryAt.getAndSet(CLOSED) != CLOSED) {
            log.info("breaker=closed failures={} the database accepts commits again", failures);
            failures = 0;
        }
    }
}
