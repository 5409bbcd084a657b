package tallygate.config;

import java.time.Duration;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.DurationText;
import tallygate.config.value.Size;

/**
 * Deduplication settings.
 *
 * @param cacheBytes the estimated size of the duplicate cache; zero disables it
 * @param memory how long event ids are kept; older events are held instead of delivered
 */
public record DedupConfig(Size cacheBytes, Duration memory) {
    private static final Key<Size> CACHE_BYTES =
            Key.of("dedup.cache-bytes", Kinds.size("0B", "16GiB")).or("64MiB").atRestart();
    private static final Key<Duration> MEMORY =
            Key.of("dedup.memory", Kinds.duration("2d", "3650d")).or("400d").atRestart();

    static final Group GROUP = Group.of("dedup", "dedup.section", CACHE_BYTES, MEMORY);

    public DedupConfig {
        if (!memory.isPositive()) {
            throw new IllegalArgumentException("dedup.memory must be positive, got " + DurationText.format(memory));
        }
    }

    static DedupConfig from(Section section) {
        return new DedupConfig(section.value(CACHE_BYTES), section.value(MEMORY));
    }
}
