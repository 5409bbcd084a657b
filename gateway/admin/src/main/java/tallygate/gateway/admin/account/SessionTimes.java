package tallygate.gateway.admin.account;

import java.time.Duration;

/**
 * Session timeouts.
 *
 * @param idle without a request
 * @param lifetime the absolute lifetime
 * @param confirmed how long a password confirmation allows sensitive actions
 * @param activityInterval how often the last activity is stored
 */
public record SessionTimes(Duration idle, Duration lifetime, Duration confirmed, Duration activityInterval) {
    /** 30 minutes idle and 12 hours absolute, following OWASP ASVS. A confirmation lasts 5 minutes. */
    public static SessionTimes standard() {
        return new SessionTimes(
                Duration.ofMinutes(30), Duration.ofHours(12), Duration.ofMinutes(5), Duration.ofSeconds(30));
    }
}
