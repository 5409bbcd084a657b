package tallygate.gateway.admin.account;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Locks unknown names like real ones, so that lockouts do not reveal which users exist. Kept in a bounded cache on this
 * node; evicting a name takes as many attempts as the cache has entries.
 */
final class UnknownUserLockout {
    private static final int NAMES_MAX = 10_000;
    private static final Duration KEPT_FOR = Duration.ofDays(1);

    private record Failures(int failures, Instant lockedUntil) {}

    private final Cache<String, Failures> tries = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(NAMES_MAX)
            .expireAfterWrite(KEPT_FOR)
            .build();

    Optional<Instant> lockedUntil(String name, Instant now) {
        return Optional.ofNullable(tries.getIfPresent(name))
                .map(Failures::lockedUntil)
                .filter(now::isBefore);
    }

    void recordFailure(String name, Instant now) {
        tries.asMap().merge(name, after(1, now), (before, _) -> after(before.failures + 1, now));
    }

    private static Failures after(int failures, Instant now) {
        return new Failures(failures, now.plus(PasswordLoginService.lock(failures)));
    }
}
