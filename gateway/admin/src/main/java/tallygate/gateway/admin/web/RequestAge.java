package tallygate.gateway.admin.web;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Measures how long a request may have waited in this node, so that an action can refuse one whose caller has long
 * given up. Starting a saga does so.
 *
 * <p>While the process is suspended, requests wait unseen in the kernel's buffers. So a request that is read just after
 * such a stall counts from the stall's start: after a pause of 60 seconds, it is 60 seconds old.
 */
public final class RequestAge {
    /** How often {@link #tick} is to be called. */
    static final Duration TICK = Duration.ofSeconds(1);

    /** A longer gap between ticks is a stall. Reading what has piled up meanwhile takes less than this, too. */
    private static final long STALL_NANOS = Duration.ofSeconds(5).toNanos();

    private static final ScopedValue<LongSupplier> CURRENT = ScopedValue.newInstance();

    private final LongSupplier nanos;
    private long lastTick;
    private long stallStart;
    private long caughtUpAt;

    RequestAge(LongSupplier nanos) {
        this.nanos = nanos;
        this.lastTick = nanos.getAsLong();
        this.caughtUpAt = lastTick;
    }

    /**
     * Call it on the thread that reads requests, and for each request.
     *
     * @return the earliest time at which a request that is read now may have arrived
     */
    synchronized long tick() {
        long now = nanos.getAsLong();
        if (now - lastTick > STALL_NANOS) {
            // A stall that begins before the previous backlog was read keeps the earlier start.
            if (lastTick - caughtUpAt >= 0) {
                stallStart = lastTick;
            }
            caughtUpAt = now + STALL_NANOS;
        }
        lastTick = now;
        return now - caughtUpAt < 0 ? stallStart : now;
    }

    <T> T during(long arrivedAt, Supplier<T> handler) {
        return ScopedValue.where(CURRENT, () -> nanos.getAsLong() - arrivedAt).call(handler::get);
    }

    /**
     * Returns a test of whether the request that this thread handles is older than the limit. The test can be run later
     * and on any thread, and is always false outside a request.
     */
    public static BooleanSupplier exceeds(Duration limit) {
        LongSupplier age = CURRENT.orElse(() -> 0);
        return () -> age.getAsLong() > limit.toNanos();
    }
}
