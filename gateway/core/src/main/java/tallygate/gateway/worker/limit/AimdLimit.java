package tallygate.gateway.worker.limit;

/**
 * An additive-increase, multiplicative-decrease concurrency limit: one more after a successful round of calls, 30 %
 * less after a failed one. It starts at the maximum, so a healthy receiver is never throttled. Guarded by the lock of
 * {@code InFlightTasks}.
 */
final class AimdLimit {
    private static final double CUT = 0.7;

    private final int min;
    private final int max;
    private double limit;
    /** Slow-start threshold: below it the limit doubles each round. */
    private double slowStartThreshold;

    private long cutNanos = Long.MIN_VALUE;

    AimdLimit(int min, int max) {
        this.min = Math.min(min, max);
        this.max = max;
        this.limit = max;
        this.slowStartThreshold = max;
    }

    int current() {
        return (int) limit;
    }

    /** @param running calls in progress, including this one; an unused limit does not grow */
    void onSuccess(int running) {
        if (running >= limit / 2) {
            limit = Math.min(max, limit + (limit < slowStartThreshold ? 1 : 1 / limit));
        }
    }

    /** Concurrent failures reduce the limit only once. */
    void onFailure(long startedNanos, long nowNanos) {
        if (cutNanos == Long.MIN_VALUE || startedNanos - cutNanos >= 0) {
            limit = Math.max(min, limit * CUT);
            slowStartThreshold = limit;
            cutNanos = nowNanos;
        }
    }

    /** After an outage, slow-starts from the minimum to half the previous limit. */
    void restart() {
        slowStartThreshold = Math.max(min, max / 2.0);
        limit = min;
    }
}
