package tallygate.gateway.publicurl;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What the checks of a public URL have found. All times are the database's.
 *
 * @param readAt when this was read
 * @param checks how many were begun
 * @param startedAt of the latest check
 * @param webhookAt when a node last noted that the endpoint had acknowledged a webhook
 * @param passedAt empty if the URL counts as never passed
 * @param failures in a row
 * @param error why the latest check failed; empty if it passed
 */
public record UrlStatus(
        PublicUrl url,
        Instant readAt,
        long checks,
        Optional<Instant> startedAt,
        Optional<Instant> webhookAt,
        Optional<Instant> passedAt,
        int failures,
        String error,
        Optional<CertificateLife> certificate) {
    private static final int FAILURES_TO_ALERT = 3;
    private static final Duration WHILE_QUIET = Duration.ofMinutes(1);
    private static final Duration WHILE_NEVER_PASSED = Duration.ofMinutes(10);
    private static final Duration WHILE_BUSY = Duration.ofMinutes(59);

    private static final Duration PASS_VALID = WHILE_BUSY.plusMinutes(5);

    public static UrlStatus unchecked(PublicUrl url, Instant now) {
        return new UrlStatus(
                url, now, 0, Optional.empty(), Optional.empty(), Optional.empty(), 0, "", Optional.empty());
    }

    /** The latest check has passed, and the next is not overdue. */
    public boolean isVerified() {
        return failures == 0
                && passedAt.filter(at -> at.plus(PASS_VALID).isAfter(readAt)).isPresent();
    }

    /** It has passed before, and the latest check has not. */
    public boolean isFailing() {
        return passedAt.isPresent() && failures > 0;
    }

    /** A URL that has never passed may only be out of the gateway's own reach. */
    public boolean isUnreachable() {
        return passedAt.isPresent() && failures >= FAILURES_TO_ALERT;
    }

    /** @param early how much sooner than usual this node may check */
    boolean isDue(Duration early) {
        Duration interval;
        if (passedAt.isEmpty()) {
            // The first check often comes before the proxy has found the node.
            interval = failures < FAILURES_TO_ALERT ? WHILE_QUIET : WHILE_NEVER_PASSED;
        } else {
            interval = failures == 0 && hasWebhookSince(readAt.minus(WHILE_QUIET)) ? WHILE_BUSY : WHILE_QUIET;
        }
        // A time in the future means that the clock has gone back.
        return startedAt
                .filter(at ->
                        !at.isAfter(readAt) && at.plus(interval).minus(early).isAfter(readAt))
                .isEmpty();
    }

    /**
     * Whether another failure shows only that the gateway cannot reach itself: it is at least the third, and a webhook
     * has arrived since the previous one. An earlier webhook may have come just before a real outage.
     */
    boolean wouldDiscountFailure() {
        return failures + 1 >= FAILURES_TO_ALERT
                && startedAt.filter(this::hasWebhookSince).isPresent();
    }

    private boolean hasWebhookSince(Instant time) {
        return webhookAt.filter(at -> at.isAfter(time) && !at.isAfter(readAt)).isPresent();
    }
}
