package tallygate.gateway.ingest;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.function.LongSupplier;
import tallygate.config.value.IpAddresses;
import tallygate.gateway.runtime.TokenBucket;

/**
 * Limits the inquiries that unsigned notifications trigger: anyone can send one, and each costs a row and a provider
 * call. The per-address limit is well below the endpoint's, so one forger cannot crowd out the provider. Requests over
 * the limit get a retry response.
 */
final class UnsignedRateLimiter {
    static final int PER_ENDPOINT_MAX = 200;
    static final int PER_ADDRESS_MAX = 50;

    private static final Duration WINDOW = Duration.ofSeconds(1);
    private static final int MAX_BUCKETS = 20_000;

    private record Sender(String endpoint, String address) {}

    private final Cache<Sender, TokenBucket> buckets;
    private final LongSupplier nanos;

    UnsignedRateLimiter(LongSupplier nanos) {
        this.nanos = nanos;
        buckets = Caffeine.newBuilder()
                .executor(Runnable::run)
                .ticker(nanos::getAsLong)
                .maximumSize(MAX_BUCKETS)
                .expireAfterAccess(WINDOW)
                .build();
    }

    boolean admits(CallbackExchange exchange) {
        String endpoint = exchange.endpoint().name();
        String network = IpAddresses.networkOf(exchange.request().remoteAddress());
        return tryTake(new Sender(endpoint, network), PER_ADDRESS_MAX)
                && tryTake(new Sender(endpoint, ""), PER_ENDPOINT_MAX);
    }

    private boolean tryTake(Sender sender, int limit) {
        long now = nanos.getAsLong();
        TokenBucket bucket = buckets.get(sender, _ -> new TokenBucket(limit, WINDOW.dividedBy(limit), now));
        return bucket.tryTake(now) == 0;
    }
}
