package tallygate.gateway.ingest.commit;

import java.time.Duration;

/**
 * Adapts the limit of a commit queue. A burst or a short database stall may fill the whole queue. Under sustained
 * overload the limit drops to what can be committed within {@link #WAIT}: a longer queue would shed just as many
 * requests and add latency. Used by the commit thread only.
 */
final class QueueBound {
    /** If no batch empties the queue for this long, the overload is sustained. */
    static final Duration SUSTAINED = Duration.ofSeconds(1);

    static final Duration WAIT = Duration.ofMillis(100);

    private static final long NOT_BACKLOGGED = Long.MIN_VALUE;

    private final int batchRows;
    private final int max;
    /** One batch in progress and one ready to follow; a lower limit would shrink the batches. */
    private final int min;

    private long fullSince = NOT_BACKLOGGED;
    private long committed;

    QueueBound(int batchRows, int max) {
        this.batchRows = batchRows;
        this.max = max;
        this.min = Math.min(max, 2 * batchRows);
    }

    void committed(int rows) {
        committed += rows;
    }

    /**
     * Returns the current limit. Call it for every batch.
     *
     * @param ready rows waiting for a batch
     */
    int rows(int ready, long now) {
        if (ready < batchRows) {
            fullSince = NOT_BACKLOGGED;
            return max;
        }
        if (fullSince == NOT_BACKLOGGED) {
            fullSince = now;
            committed = 0;
        }
        long backloggedFor = now - fullSince;
        if (backloggedFor < SUSTAINED.toNanos()) {
            return max;
        }
        long within = committed * WAIT.toNanos() / backloggedFor;
        if (backloggedFor >= 2 * SUSTAINED.toNanos()) {
            // Decay old samples.
            fullSince += backloggedFor / 2;
            committed /= 2;
        }
        return Math.clamp(within, min, max);
    }
}
