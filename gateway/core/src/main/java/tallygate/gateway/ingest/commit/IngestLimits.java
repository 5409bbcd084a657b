package tallygate.gateway.ingest.commit;

import java.time.Duration;
import tallygate.config.value.DurationText;

/**
 * Limits of the ingest path. Every queue is bounded; beyond a limit the sender gets a retry response.
 *
 * @param writers connections that insert; one carries tens of thousands of rows a second
 * @param batchRows maximum rows per commit, 1..256
 * @param batchBytes maximum payload bytes per commit; a single row may exceed it
 * @param queueRows rows of one writer that are accepted and not yet committed
 * @param queueBytes payload bytes of one writer that are accepted and not yet committed
 * @param responseTimeout response deadline, after which the sender gets a retry response
 * @param lease lease duration of tasks handed over in memory
 * @param cacheBytes memory of the dedup cache, by estimate
 * @param dedupMemory how long the table keeps event ids; an older event is held for confirmation, never run
 * @param verifyThreads threads for signature checks that are too slow for an event loop
 * @param verifyQueue maximum requests waiting for those threads
 * @param largeBodyBytes maximum total size of the large bodies that wait for verification or are in it
 */
public record IngestLimits(
        int writers,
        int batchRows,
        long batchBytes,
        int queueRows,
        long queueBytes,
        Duration responseTimeout,
        Duration lease,
        long cacheBytes,
        Duration dedupMemory,
        int verifyThreads,
        int verifyQueue,
        long largeBodyBytes) {
    private static final int BATCH_ROWS_MAX = 256;

    public IngestLimits {
        require(writers >= 1 && writers <= 8, "writers must be 1..8, was " + writers);
        require(batchRows >= 1 && batchRows <= BATCH_ROWS_MAX, "batchRows must be 1..256, was " + batchRows);
        require(batchBytes >= 1, "batchBytes must be positive, was " + batchBytes);
        require(queueRows >= batchRows, "queueRows must be at least batchRows, was " + queueRows);
        require(queueBytes >= batchBytes, "queueBytes must be at least batchBytes, was " + queueBytes);
        require(
                responseTimeout.isPositive(),
                "responseTimeout must be positive, was " + DurationText.format(responseTimeout));
        require(lease.isPositive(), "lease must be positive, was " + DurationText.format(lease));
        require(cacheBytes >= 0, "cacheBytes must not be negative, was " + cacheBytes);
        require(
                dedupMemory.toDays() >= 2,
                "dedupMemory must be at least two days, was " + DurationText.format(dedupMemory));
        require(verifyThreads >= 1, "verifyThreads must be positive, was " + verifyThreads);
        require(verifyQueue >= 1, "verifyQueue must be positive, was " + verifyQueue);
    }

    public static IngestLimits standard() {
        return new IngestLimits(
                1,
                BATCH_ROWS_MAX,
                4L << 20,
                8_192,
                64L << 20,
                Duration.ofSeconds(3),
                Duration.ofSeconds(30),
                64L << 20,
                Duration.ofDays(400),
                2,
                1_024,
                16L << 20);
    }

    private static void require(boolean holds, String complaint) {
        if (!holds) {
            throw new IllegalArgumentException(complaint);
        }
    }
}
