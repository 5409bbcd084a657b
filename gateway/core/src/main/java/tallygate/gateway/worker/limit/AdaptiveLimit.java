package tallygate.gateway.worker.limit;

import java.time.Duration;

/**
 * A concurrency limit that finds the receiver's pace. It starts at the maximum, so a healthy receiver is never throttled,
 * and falls by 30 % after a failed round of calls. It grows again only while responses are nearly as fast as they have
 * been, since slower ones show that the calls only queue up at the receiver. Guarded by the lock of {@code InFlightTasks}.
 *
 * <p>Example: a shop has four workers of 0.2 s. After an outage the limit goes from 2 to 4 and to 8. Responses then take
 * 0.4 s, so it stays there.
 */
final class AdaptiveLimit {
    private static final double CUT = 0.7;

    /** Fewer calls than this give no useful mean. */
    private static final int ROUND_MIN = 10;

    private static final double TOLERANCE = 1.5;
    private static final long JITTER_NANOS = Duration.ofMillis(20).toNanos();

    private final int min;
    private final int max;
    private double limit;

    /** Below it the limit doubles with each fast round, and above it grows by one. */
    private double doublesUpTo;

    /** The latest limit under which calls succeeded. */
    private double lastGood;

    private long cutNanos = Long.MIN_VALUE;
    private int roundCalls;
    private long roundNanos;

    /** The mean response time of the fastest round, and the limit during that round. */
    private double bestNanos = Double.POSITIVE_INFINITY;

    private double limitAtBest;

    AdaptiveLimit(int min, int max) {
        this.min = Math.min(min, max);
        this.max = max;
        this.limit = max;
        this.lastGood = max;
        this.limitAtBest = max;
    }

    int current() {
        return (int) limit;
    }

    /** @param running calls in progress, including this one; an unused limit does not grow */
    void onSuccess(long tookNanos, int running) {
        if (limit == max || running < limit / 2) {
            return;
        }
        roundNanos += tookNanos;
        if (++roundCalls >= Math.max(ROUND_MIN, limit)) {
            endRound((double) roundNanos / roundCalls + JITTER_NANOS);
            beginRound();
        }
    }

    private void endRound(double meanNanos) {
        // A queue slows calls in proportion to their number. Any more means that the work itself has changed.
        if (meanNanos < bestNanos || meanNanos > bestNanos * TOLERANCE * Math.max(1, limit / limitAtBest)) {
            bestNanos = meanNanos;
            limitAtBest = limit;
        }
        if (meanNanos <= bestNanos * TOLERANCE) {
            limit = Math.min(max, Math.max(limit + 1, Math.min(doublesUpTo, 2 * limit)));
        } else {
            doublesUpTo = min;
        }
        lastGood = limit;
    }

    private void beginRound() {
        roundCalls = 0;
        roundNanos = 0;
    }

    /** Concurrent failures reduce the limit only once. */
    void onFailure(long startedNanos, long nowNanos) {
        if (cutNanos == Long.MIN_VALUE || startedNanos - cutNanos >= 0) {
            limit = Math.max(min, limit * CUT);
            doublesUpTo = min;
            cutNanos = nowNanos;
            beginRound();
        }
    }

    /** After an outage it starts from the minimum, and doubles up to half of what the receiver had before. */
    void restart() {
        doublesUpTo = lastGood / 2;
        limit = min;
        bestNanos = Double.POSITIVE_INFINITY;
        beginRound();
    }
}
