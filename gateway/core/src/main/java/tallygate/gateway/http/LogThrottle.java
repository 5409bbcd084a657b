package tallygate.gateway.http;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;

/** Allows one log line per cause every ten seconds, so that a flood of bad requests cannot flood the log. */
public final class LogThrottle {
    private final Cache<Object, Boolean> logged =
            Caffeine.newBuilder().expireAfterWrite(Duration.ofSeconds(10)).build();

    /** @param cause one of a bounded set of values, never the sender's text */
    public boolean allows(Object cause) {
        return logged.getIfPresent(cause) == null && logged.asMap().putIfAbsent(cause, true) == null;
    }
}
