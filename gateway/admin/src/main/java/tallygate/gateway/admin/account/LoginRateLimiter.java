package tallygate.gateway.admin.account;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tallygate.config.value.IpAddresses;
import tallygate.gateway.runtime.TokenBucket;

/**
 * Limits password spraying, which a per-user lockout misses. An address gets thirty failed sign-ins and regains one
 * every three seconds, so users behind a shared proxy wait only briefly. IPv6 addresses count by /64, which one machine
 * can control. Memory is bounded; an evicted address starts again.
 */
final class LoginRateLimiter {
    static final int MAX_FAILURES = 30;
    static final Duration REFILL = Duration.ofSeconds(3);
    private static final int ADDRESSES_MAX = 10_000;

    private final Cache<String, TokenBucket> buckets = Caffeine.newBuilder()
            .maximumSize(ADDRESSES_MAX)
            .executor(Runnable::run)
            .build();

    /**
     * Charges an attempt before the password is checked, so that concurrent attempts count too.
     *
     * @return when to retry, if the limit is reached
     */
    Optional<Instant> acquire(String address, Instant now) {
        long nanos = Duration.between(Instant.EPOCH, now).toNanos();
        long wait = buckets.get(IpAddresses.networkOf(address), _ -> new TokenBucket(MAX_FAILURES, REFILL, nanos))
                .tryTake(nanos);
        return wait > 0 ? Optional.of(now.plusNanos(wait)) : Optional.empty();
    }

    /** Refunds an attempt that did not fail. */
    void refund(String address) {
        Optional.ofNullable(buckets.getIfPresent(IpAddresses.networkOf(address)))
                .ifPresent(TokenBucket::refund);
    }

    /** The number of tracked addresses. */
    long size() {
        buckets.cleanUp();
        return buckets.estimatedSize();
    }
}
