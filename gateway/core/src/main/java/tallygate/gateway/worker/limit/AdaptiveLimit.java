package tallygate.gateway.worker.limit;

import java.time.Duration;
import java.util.OptionalLong;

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

    /** Fewer calls than this give no useful mean, unless they have taken {@link #LONG_ROUND_NANOS} together. */
    private static final int ROUND_MIN = 10;

    private static final long LONG_ROUND_NANOS = Duration.ofSeconds(2).toNanos();

    /** A failure this soon after the limit has grown is taken to come from that. */
    private static final long AFTER_GROWTH_NANOS = Duration.ofMinutes(1).toNanos();

    private static final double TOLERANCE = 1.5;
    private static final long JITTER_NANOS = Duration.ofMillis(20).toNanos();

    private final int min;
    private final int max;
    private double limit;

    /** Below it the limit doubles with each fast round, and above it grows by one. */
    private double doublesUpTo;

    /** The most that the receiver is thought to bear. It falls only when the receiver slows down or fails under a limit. */
    private double capacity;

    private OptionalLong grownNanos = OptionalLong.empty();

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
        this.capacity = max;
        this.limitAtBest = max;
    }

    int current() {
        return (int) limit;
    }

    /** @param running calls in progress, including this one; an unused limit does not grow */
    void onSuccess(long tookNanos, int running, long nowNanos) {
        if (limit == max || running < limit / 2) {
            return;
        }
        roundNanos += tookNanos;
        roundCalls++;
        if (roundCalls >= limit && (roundCalls >= ROUND_MIN || roundNanos >= LONG_ROUND_NANOS)) {
            endRound((double) roundNanos / roundCalls + JITTER_NANOS, nowNanos);
            beginRound();
        }
    }

    private void endRound(double meanNanos, long nowNanos) {
        // A queue slows calls in proportion to their number. Any more means that the work itself has changed.
        if (meanNanos < bestNanos || meanNanos > bestNanos * TOLERANCE * Math.max(1, limit / limitAtBest)) {
            bestNanos = meanNanos;
            limitAtBest = limit;
        }
        if (meanNanos <= bestNanos * TOLERANCE) {
            limit = Math.min(max, Math.max(limit + 1, Math.min(doublesUpTo, 2 * limit)));
            capacity = Math.max(capacity, limit);
            grownNanos = OptionalLong.of(nowNanos);
        } else {
            doublesUpTo = min;
            capacity = limit;
        }
    }

    private void beginRound() {
        roundCalls = 0;
        roundNanos = 0;
    }

    /** Concurrent failures reduce the limit only once. */
    void onFailure(long startedNanos, long nowNanos) {
        if (cutNanos == Long.MIN_VALUE || startedNanos - cutNanos >= 0) {
            if (grownNanos.isPresent() && nowNanos - grownNanos.getAsLong() < AFTER_GROWTH_NANOS) {
                capacity = limit;
            }
            grownNanos = OptionalLong.empty();
            limit = Math.max(min, limit * CUT);
            doublesUpTo = min;
            cutNanos = nowNanos;
            beginRound();
        }
    }

    /** After an outage it starts from the minimum, and doubles up to half of what the receiver is thought to bear. */
    void restart() {
        doublesUpTo = capacity / 2;
        limit = min;
        bestNanos = Double.POSITIVE_INFINITY;
        beginRound();
    }
}
