package tallygate.gateway.alert;

import java.time.Duration;

/**
 * Decides from a node's counts of responses, read every few seconds, whether it fails to store webhooks. A total fault
 * is three readings in a row with refusals (503) and no success. A partial fault has lasted 30 s, refuses a tenth or
 * more of the webhooks, and has relapsed four times: refused again after a success. Not thread-safe.
 */
final class IntakeFault {
    private static final int FAILED_READINGS_MIN = 3;

    /** A failover has successes before and after its refusals, but not between them. */
    private static final int RELAPSES_MIN = 4;

    private static final double SHARE_MIN = 0.1;
    private static final Duration SHARE_WINDOW = Duration.ofMinutes(2);
    private static final Duration PARTIAL_MIN = Duration.ofSeconds(30);

    /** A fault is over when a webhook has been stored and none refused for this long. */
    private static final Duration QUIET = Duration.ofMinutes(1);

    private final SlidingWindow recentRefusals = new SlidingWindow(SHARE_WINDOW.toNanos());
    private final SlidingWindow recentSuccesses = new SlidingWindow(SHARE_WINDOW.toNanos());
    private long refusedBefore;
    private long storedBefore;

    // Of the current fault.
    private long refused;
    private long beganNanos;
    private long lastRefusalNanos;
    private int failedInARow;
    private int relapses;
    private boolean hasStoredSinceRefusal;
    private boolean isPartial;
    private boolean isReported;

    /**
     * @param refusedTotal the webhooks that got 503 since the start
     * @param isDatabaseDown that has its own alert, so none begins meanwhile
     * @return whether the fault should be reported now
     */
    boolean update(long refusedTotal, long storedTotal, boolean isDatabaseDown, long nowNanos) {
        long newRefusals = refusedTotal - refusedBefore;
        boolean hasStored = storedTotal > storedBefore;
        refusedBefore = refusedTotal;
        storedBefore = storedTotal;
        double refusals = recentRefusals.increase((double) refusedTotal, nowNanos);
        double successes = recentSuccesses.increase((double) storedTotal, nowNanos);
        boolean isLargeShare = refusals >= SHARE_MIN * (refusals + successes);
        hasStoredSinceRefusal |= hasStored;
        if (hasStored || isDatabaseDown) {
            failedInARow = 0;
        }
        if (newRefusals > 0) {
            countRefusals(newRefusals, nowNanos);
            failedInARow += hasStored || isDatabaseDown ? 0 : 1;
            isPartial = isLargeShare && relapses >= RELAPSES_MIN && nowNanos - beganNanos >= PARTIAL_MIN.toNanos();
            isReported |= !isDatabaseDown && (isPartial || failedInARow >= FAILED_READINGS_MIN);
        } else if (hasStoredSinceRefusal && nowNanos - lastRefusalNanos >= QUIET.toNanos()) {
            refused = 0;
            relapses = 0;
            isPartial = false;
        }
        // One success ends a total fault, but says little about a partial one.
        isReported &= isPartial || !(hasStored || hasStoredSinceRefusal);
        return isReported;
    }

    private void countRefusals(long count, long nowNanos) {
        if (refused == 0) {
            beganNanos = nowNanos;
        } else if (hasStoredSinceRefusal) {
            relapses++;
        }
        refused += count;
        lastRefusalNanos = nowNanos;
        hasStoredSinceRefusal = false;
    }

    /** The webhooks that got 503 during the current fault; 0 if there is none. */
    long refused() {
        return refused;
    }
}
