package tallygate.callback.guard;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/**
 * Caches committed keys in Redis with {@code SET key 1 NX EX} after the commit. Setting the key first, a common
 * pattern, would lose the effect if the process crashed in between.
 */
public final class RedisSeenKeys implements SeenKeys {
    private static final Logger log = LoggerFactory.getLogger(RedisSeenKeys.class);

    private final RedisClient redis;
    private final String prefix;
    private final Duration kept;

    /** @param kept the cache TTL; later duplicates are caught by the database */
    public RedisSeenKeys(RedisClient redis, String prefix, Duration kept) {
        if (kept.toSeconds() < 1) {
            throw new IllegalArgumentException("the TTL must be at least one second, was " + kept.toMillis() + "ms");
        }
        this.redis = redis;
        this.prefix = prefix;
        this.kept = kept;
    }

    @Override
    public boolean isSeen(String key) {
        try {
            return redis.exists(prefix + key);
        } catch (JedisException e) {
            log.warn("Redis lookup failed; falling back to the database: {}", e.getMessage());
            return false;
        }
    }

    @Override
    public void remember(String key) {
        try {
            redis.set(prefix + key, "1", SetParams.setParams().nx().ex(kept.toSeconds()));
        } catch (JedisException e) {
            log.warn("Could not cache a key in Redis; its duplicates will reach the database: {}", e.getMessage());
        }
    }
}
