package tallygate.config;

import java.time.Duration;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.DurationText;

/**
 * Retention periods. Task rows themselves stay for {@code dedup.memory}.
 *
 * @param payloads how long a finished task keeps its request and payload
 * @param statements how long statement rows are kept after their day
 * @param chunkRows rows per cleanup batch
 * @param pause the delay between batches, so that cleanup does not block ingestion
 */
public record RetentionConfig(Duration payloads, Duration statements, int chunkRows, Duration pause) {
    private static final Key<Duration> PAYLOADS = Key.of("retention.payloads", Kinds.duration("1d", "3650d"))
            .or("90d")
            .atRestart();
    private static final Key<Duration> STATEMENTS = Key.of("retention.statements", Kinds.duration("40d", "3650d"))
            .or("800d")
            .atRestart();
    private static final Key<Integer> CHUNK_ROWS =
            Key.of("retention.chunk-rows", Kinds.integer(1, 10_000)).or("200").atRestart();
    private static final Key<Duration> PAUSE =
            Key.of("retention.pause", Kinds.duration("10ms", "1m")).or("100ms").atRestart();

    static final Group GROUP = Group.of("retention", "retention.section", PAYLOADS, STATEMENTS, CHUNK_ROWS, PAUSE);

    public RetentionConfig {
        if (!payloads.isPositive() || !statements.isPositive() || chunkRows < 1) {
            throw new IllegalArgumentException("retention values must be positive: payloads for "
                    + DurationText.format(payloads) + ", statements for " + DurationText.format(statements) + ", "
                    + chunkRows + " rows per batch");
        }
    }

    static RetentionConfig from(Section section) {
        return new RetentionConfig(
                section.value(PAYLOADS), section.value(STATEMENTS), section.value(CHUNK_ROWS), section.value(PAUSE));
    }
}
