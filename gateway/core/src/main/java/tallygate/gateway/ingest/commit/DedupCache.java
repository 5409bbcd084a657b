package tallygate.gateway.ingest.commit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import tallygate.gateway.task.DedupKey;
import tallygate.gateway.task.TaskId;

/**
 * Caches the ids and content digests of committed events, to save a database round trip. A hit requires equal content;
 * a miss proves nothing.
 *
 * <p>Keys are compared in full, so there are no false positives. The SHA-256 digest is truncated to 128 bits, since it
 * only has to tell apart versions of one event that the provider signed.
 */
public class DedupCache {
    /** What an entry costs besides the characters of its event id; {@code DedupCacheTest} measures it. */
    static final int ENTRY_BYTES = 224;

    /** A committed row. */
    public record CachedRow(long digestHigh, long digestLow, long task) {
        boolean hasContent(byte[] digest) {
            ByteBuffer bytes = ByteBuffer.wrap(digest);
            return bytes.getLong() == digestHigh && bytes.getLong() == digestLow;
        }
    }

    private final Cache<DedupKey, CachedRow> entries;
    private final AtomicInteger generation = new AtomicInteger();

    public DedupCache(long bytesMax) {
        entries = Caffeine.newBuilder()
                // Inline eviction is cheaper than waking another thread for each row.
                .executor(Runnable::run)
                .maximumWeight(bytesMax)
                .weigher((DedupKey key, CachedRow _) ->
                        ENTRY_BYTES + key.eventId().length())
                .build();
    }

    /** Returns the committed row if the event is cached with the same content. */
    public Optional<CachedRow> find(DedupKey key, byte[] digest) {
        CachedRow hit = entries.getIfPresent(key);
        return hit != null && hit.hasContent(digest) ? Optional.of(hit) : Optional.empty();
    }

    /** Read this before the store call whose result will be cached. */
    int generation() {
        return generation.get();
    }

    /**
     * Call only after COMMIT returned.
     *
     * @param generation as read before the store call; results from a previous database server are discarded
     */
    void put(DedupKey key, byte[] digest, TaskId task, int generation) {
        if (this.generation.get() != generation) {
            return;
        }
        ByteBuffer bytes = ByteBuffer.wrap(digest);
        entries.put(key, new CachedRow(bytes.getLong(), bytes.getLong(), task.value()));
        if (this.generation.get() != generation) {
            entries.invalidate(key);
        }
    }

    /** Called after a possible failover: the new server may lack recent commits. */
    public void invalidateAll() {
        generation.incrementAndGet();
        entries.invalidateAll();
    }

    public long size() {
        entries.cleanUp();
        return entries.estimatedSize();
    }
}
