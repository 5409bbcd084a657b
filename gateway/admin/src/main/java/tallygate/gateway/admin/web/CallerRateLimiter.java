package tallygate.gateway.admin.web;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.function.LongSupplier;
import tallygate.gateway.runtime.TokenBucket;

/** A token bucket per caller. */
final class CallerRateLimiter {
    private static final int CALLERS_MAX = 10_000;
    private static final Duration REFILL = Duration.ofMillis(50);
    private static final int BURST = 100;

    private final LongSupplier nanos;
    private final Cache<String, TokenBucket> buckets =
            Caffeine.newBuilder().maximumSize(CALLERS_MAX).build();

    CallerRateLimiter(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @return zero when the request may go on, otherwise how long to wait */
    Duration acquire(String caller) {
        long now = nanos.getAsLong();
        TokenBucket bucket = buckets.get(caller, _ -> new TokenBucket(BURST, REFILL, now));
        return bucket.tryTake(now) == 0 ? Duration.ZERO : Duration.ofSeconds(1);
    }
}
