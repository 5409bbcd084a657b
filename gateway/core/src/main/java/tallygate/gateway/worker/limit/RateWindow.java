package tallygate.gateway.worker.limit;

import java.util.Arrays;

/**
 * Admits at most a given number of calls in any one second. A token bucket would admit its burst on top of the rate,
 * which a receiver that counts requests refuses. Guarded by the lock of {@code InFlightTasks}.
 */
final class RateWindow {
    private static final long WINDOW_NANOS = 1_000_000_000L;

    /** The start times of the latest calls, as a ring. Empty for no limit. */
    private final long[] starts;

    private int oldest;

    /** @param rate 0 for no limit */
    RateWindow(int rate, long nowNanos) {
        starts = new long[rate];
        Arrays.fill(starts, nowNanos - WINDOW_NANOS);
    }

    boolean hasRoom(long nowNanos) {
        return starts.length == 0 || nowNanos - starts[oldest] >= WINDOW_NANOS;
    }

    void record(long nowNanos) {
        if (starts.length > 0) {
            starts[oldest] = nowNanos;
            oldest = (oldest + 1) % starts.length;
        }
    }
}
