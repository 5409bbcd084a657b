package tallygate.gateway.ingest.rejection;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import tallygate.config.value.IpAddresses;
import tallygate.gateway.ingest.endpoint.RejectionLimits.Rates;
import tallygate.gateway.runtime.TokenBucket;

/**
 * Limits failed verifications per source and per endpoint. Requests over the limit get a retry response without being
 * verified, so a flood of forgeries uses neither CPU nor the verification queue.
 *
 * <p>A source that recently sent a valid callback is exempt: an attacker who shares its proxy, or makes the provider
 * call us, must not block its payments. A limited source is still verified at the allowed rate, so its first valid
 * callback lifts the limit.
 *
 * <p>A valid callback costs one lookup and no allocation.
 */
public final class RejectionRateLimiter {
    /** Bucket capacity, in seconds at the configured rate. */
    private static final int BURST_SECONDS = 5;

    private static final int MAX_BUCKETS = 20_000;
    private static final Duration BUCKET_EXPIRY = Duration.ofMinutes(1);
    private static final int MAX_TRUSTED = 20_000;
    private static final long TRUST_NANOS = Duration.ofDays(1).toNanos();
    private static final long TRUST_REFRESH_NANOS = Duration.ofHours(1).toNanos();

    private static final String ALL_SOURCES = "";

    private record Source(String endpoint, String network) {}

    private final Rates rates;
    private final LongSupplier nanos;
    private final Cache<Source, TokenBucket> buckets;
    private final Cache<String, Long> trusted;
    /** After this time no bucket is empty, so lookups can be skipped. */
    private final AtomicLong allFullAt;

    public RejectionRateLimiter(Rates rates, LongSupplier nanos) {
        this.rates = rates;
        this.nanos = nanos;
        this.allFullAt = new AtomicLong(nanos.getAsLong());
        buckets = Caffeine.newBuilder()
                .executor(Runnable::run)
                .ticker(nanos::getAsLong)
                .maximumSize(MAX_BUCKETS)
                .expireAfterAccess(BUCKET_EXPIRY)
                .build();
        trusted = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumSize(MAX_TRUSTED)
                .build();
    }

    /** Whether another callback from this source may be verified now. */
    public boolean admits(String endpoint, String address) {
        long now = nanos.getAsLong();
        return allFullAt.get() - now <= 0
                || isTrusted(address, now)
                || (hasToken(new Source(endpoint, IpAddresses.networkOf(address)), now)
                        && hasToken(new Source(endpoint, ALL_SOURCES), now));
    }

    public void recordRejected(String endpoint, String address) {
        long now = nanos.getAsLong();
        if (!isTrusted(address, now)) {
            take(new Source(endpoint, IpAddresses.networkOf(address)), rates.perSource(), now);
            take(new Source(endpoint, ALL_SOURCES), rates.perEndpoint(), now);
        }
    }

    public void recordVerified(String address) {
        long now = nanos.getAsLong();
        Long verifiedAt = trusted.getIfPresent(address);
        if (verifiedAt == null || now - verifiedAt > TRUST_REFRESH_NANOS) {
            trusted.put(address, now);
        }
    }

    /** Number of buckets used within the last minute, per source and per endpoint. */
    public long bucketCount() {
        buckets.cleanUp();
        return buckets.estimatedSize();
    }

    private boolean isTrusted(String address, long now) {
        Long verifiedAt = trusted.getIfPresent(address);
        return verifiedAt != null && now - verifiedAt < TRUST_NANOS;
    }

    private boolean hasToken(Source source, long now) {
        TokenBucket bucket = buckets.getIfPresent(source);
        return bucket == null || bucket.waitNanos(now) <= 0;
    }

    private void take(Source source, int perSecond, long now) {
        Duration refill = Duration.ofSeconds(1).dividedBy(perSecond);
        TokenBucket bucket = buckets.get(source, _ -> new TokenBucket((long) BURST_SECONDS * perSecond, refill, now));
        bucket.take(now);
        long emptyFor = bucket.waitNanos(now);
        if (emptyFor > 0) {
            allFullAt.updateAndGet(before -> before - now < emptyFor ? now + emptyFor : before);
        }
    }
}
