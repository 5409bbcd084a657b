package tallygate.config;

import java.time.Duration;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;
import tallygate.config.value.Size;

/**
 * Limits between the listener and the database. Webhooks that do not fit into a queue get 503.
 *
 * @param queueRows uncommitted rows per writer
 * @param queueBytes uncommitted payload bytes per writer
 * @param batchBytesMax payload bytes per commit, unless one row is larger
 * @param verifyThreads for signatures that are too slow for an event loop
 * @param rejectedAlertCount consecutive rejections at an endpoint that raise an alert
 * @param rejectedAlertTime the minimum time from the first rejection to the alert
 * @param rejectedPerSecondPerSource invalid webhooks that are verified per address
 * @param rejectedPerSecondPerEndpoint the same limit for all addresses together
 * @param isRejectedAlertCountSet the count is configured, so the default rule of three wrong signatures is off
 */
public record IngestConfig(
        int queueRows,
        Size queueBytes,
        int batchRowsMax,
        Size batchBytesMax,
        int verifyThreads,
        int verifyQueue,
        int rejectedAlertCount,
        Duration rejectedAlertTime,
        int rejectedPerSecondPerSource,
        int rejectedPerSecondPerEndpoint,
        boolean isRejectedAlertCountSet) {
    private static final Key<Integer> QUEUE_ROWS =
            Key.of("ingest.queue-rows", Kinds.integer(1, 1_000_000)).or("8192").atRestart();
    private static final Key<Size> QUEUE_BYTES = Key.of("ingest.queue-bytes", Kinds.size("1MiB", "16GiB"))
            .or("64MiB")
            .atRestart();
    private static final Key<Integer> BATCH_ROWS =
            Key.of("ingest.batch-rows-max", Kinds.integer(1, 256)).or("256").atRestart();
    private static final Key<Size> BATCH_BYTES = Key.of("ingest.batch-bytes-max", Kinds.size("64KiB", "64MiB"))
            .or("4MiB")
            .atRestart();
    private static final Key<Integer> VERIFY_THREADS =
            Key.of("ingest.verify-threads", Kinds.integer(1, 256)).or("2").atRestart();
    private static final Key<Integer> VERIFY_QUEUE =
            Key.of("ingest.verify-queue", Kinds.integer(1, 100_000)).or("1024").atRestart();

    private static final Key<Integer> REJECTED_ALERT_COUNT = Key.of(
                    "ingest.rejected-alert-count", Kinds.integer(1, 1_000_000))
            .or("10")
            .atRestart();
    private static final Key<Duration> REJECTED_ALERT_TIME = Key.of(
                    "ingest.rejected-alert-time", Kinds.duration("0s", "1d"))
            .or("5m")
            .atRestart();

    private static final Key<Integer> REJECTED_PER_SOURCE = Key.of(
                    "ingest.rejected-per-second-per-source", Kinds.integer(1, 1_000_000))
            .or("20")
            .atRestart();
    private static final Key<Integer> REJECTED_PER_ENDPOINT = Key.of(
                    "ingest.rejected-per-second-per-endpoint", Kinds.integer(1, 1_000_000))
            .or("500")
            .atRestart();

    static final Group GROUP = Group.of(
            "ingest",
            "ingest.section",
            QUEUE_ROWS,
            QUEUE_BYTES,
            BATCH_ROWS,
            BATCH_BYTES,
            VERIFY_THREADS,
            VERIFY_QUEUE,
            REJECTED_ALERT_COUNT,
            REJECTED_ALERT_TIME,
            REJECTED_PER_SOURCE,
            REJECTED_PER_ENDPOINT);

    public IngestConfig {
        new Rules()
                .atMost("batch-rows-max", batchRowsMax, "queue-rows", queueRows)
                .atMost("batch-bytes-max", batchBytesMax, "queue-bytes", queueBytes)
                .throwIfBroken();
    }

    /** The defaults. */
    public static IngestConfig standard() {
        return Section.defaults(GROUP, IngestConfig::from);
    }

    static IngestConfig from(Section section) {
        return section.make(
                () -> new IngestConfig(
                        section.value(QUEUE_ROWS),
                        section.value(QUEUE_BYTES),
                        section.value(BATCH_ROWS),
                        section.value(BATCH_BYTES),
                        section.value(VERIFY_THREADS),
                        section.value(VERIFY_QUEUE),
                        section.value(REJECTED_ALERT_COUNT),
                        section.value(REJECTED_ALERT_TIME),
                        section.value(REJECTED_PER_SOURCE),
                        section.value(REJECTED_PER_ENDPOINT),
                        section.isWritten(REJECTED_ALERT_COUNT.name())),
                IngestConfig::standard);
    }
}
