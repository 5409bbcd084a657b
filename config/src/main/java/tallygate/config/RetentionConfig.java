package tallygate.config;

import java.time.Duration;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.key.Words;

/**
 * Retention periods. Task rows themselves stay for {@code dedup.memory}.
 *
 * @param payloads how long a finished task keeps its request and payload
 * @param statements how long statement rows are kept after their day
 * @param chunkRows rows per cleanup batch
 * @param pause the delay between batches, so that cleanup does not block ingestion
 */
public record RetentionConfig(Duration payloads, Duration statements, int chunkRows, Duration pause) {
    private static final Key<Duration> PAYLOADS = Key.of(
                    "payloads", Kinds.duration("1d", "3650d"), Words.of("retention.payloads"))
            .or("90d")
            .atRestart();
    private static final Key<Duration> STATEMENTS = Key.of(
                    "statements", Kinds.duration("40d", "3650d"), Words.of("retention.statements"))
            .or("800d")
            .atRestart();
    private static final Key<Integer> CHUNK_ROWS = Key.of(
                    "chunk-rows", Kinds.integer(1, 10_000), Words.of("retention.chunk-rows"))
            .or("200")
            .atRestart();
    private static final Key<Duration> PAUSE = Key.of(
                    "pause", Kinds.duration("10ms", "1m"), Words.of("retention.pause"))
            .or("100ms")
            .atRestart();

    static final Group GROUP =
            Group.of("retention", Words.of("retention.section"), PAYLOADS, STATEMENTS, CHUNK_ROWS, PAUSE);

    public RetentionConfig {
        if (!payloads.isPositive() || !statements.isPositive() || chunkRows < 1) {
            throw new IllegalArgumentException("retention values must be positive: payloads for " + payloads
                    + ", statements for " + statements + ", " + chunkRows + " rows per batch");
        }
    }

    static RetentionConfig from(Section section) {
        return new RetentionConfig(
                section.value(PAYLOADS), section.value(STATEMENTS), section.value(CHUNK_ROWS), section.value(PAUSE));
    }
}
