package tallygate.gateway.publicurl;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tallygate.callback.Sentence;

/**
 * What the gateway has found by calling one of its own public URLs. All times are the database's.
 *
 * <p>A URL that has passed before enters the alert {@code endpoint-unreachable} after three failures in a row, or when
 * many recent checks fail. A webhook that arrives between two failed checks is a <em>contradiction</em>. Three of them
 * over at least 30 minutes <em>disarm</em> the URL: it counts as never passed, and so raises no alert.
 *
 * @param readAt when this was read
 * @param checks how many were begun
 * @param startedAt of the latest check
 * @param webhookAt when a node last noted that the endpoint had acknowledged a webhook
 * @param passedAt empty if the URL counts as never passed
 * @param failures in a row
 * @param error why the latest failed check failed; empty after a pass, unless the URL is still in the alert
 * @param contradictions since the last pass
 * @param failingSince the first of the recent failures, or of those that raised the alert
 */
public record UrlStatus(
        PublicUrl url,
        Instant readAt,
        long checks,
        Optional<Instant> startedAt,
        Optional<Instant> webhookAt,
        Optional<Instant> passedAt,
        int failures,
        Sentence error,
        Optional<CertificateLife> certificate,
        Contradictions contradictions,
        RecentChecks recent,
        Optional<Instant> failingSince) {
    /** While a URL in the alert passes, its checks follow each other this soon. */
    static final Duration WHILE_RECOVERING = Duration.ofSeconds(2);

    private static final int FAILURES_TO_ALERT = 3;
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration WHILE_NEVER_PASSED = Duration.ofMinutes(10);
    private static final Duration PASS_VALID = Duration.ofMinutes(10);

    private static final int CONTRADICTIONS_TO_DISARM = 3;
    private static final Duration CONTRADICTED_TO_DISARM = Duration.ofMinutes(30);

    /** How often, and since when, webhooks have arrived between two failed checks. */
    public record Contradictions(int count, Instant since) {
        public static final Contradictions NONE = new Contradictions(0, Instant.EPOCH);
    }

    /**
     * What to store after a failed check.
     *
     * @param forgetsPasses makes the URL count as never passed
     */
    public record Failure(int failures, Contradictions contradictions, RecentChecks recent, boolean forgetsPasses) {}

    public static UrlStatus unchecked(PublicUrl url, Instant now) {
        return new UrlStatus(
                url,
                now,
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                Sentence.EMPTY,
                Optional.empty(),
                Contradictions.NONE,
                RecentChecks.NONE,
                Optional.empty());
    }

    /** The latest check has passed, and the next is not overdue. */
    public boolean isVerified() {
        return !isFailing()
                && passedAt.filter(at -> at.plus(PASS_VALID).isAfter(readAt)).isPresent();
    }

    /** It has passed before, and the latest check has not or it is still in the alert. */
    public boolean isFailing() {
        return passedAt.isPresent() && (failures > 0 || recent.isInAlert());
    }

    /** Whether the URL belongs in the alert. One that has never passed may only be out of the gateway's own reach. */
    public boolean isUnreachable() {
        return passedAt.isPresent() && (failures >= FAILURES_TO_ALERT || recent.isInAlert());
    }

    boolean isRecovering() {
        return isUnreachable() && failures == 0;
    }

    /** @param early how much sooner than usual this node may check */
    boolean isDue(Duration early) {
        // The first check often comes before the proxy has found the node.
        Duration interval = passedAt.isEmpty() && failures >= FAILURES_TO_ALERT ? WHILE_NEVER_PASSED : INTERVAL;
        // A time in the future means that the clock has gone back.
        return startedAt
                .filter(at ->
                        !at.isAfter(readAt) && at.plus(interval).minus(early).isAfter(readAt))
                .isEmpty();
    }

    /**
     * What to store if this check fails. A webhook since the last failure starts the count again, but ends no alert:
     * the repair may not hold. Only webhooks that keep arriving show that the gateway just cannot reach itself.
     */
    Failure nextFailure() {
        if (passedAt.isEmpty()
                || failures == 0
                || startedAt.filter(this::hasWebhookSince).isEmpty()) {
            return failure(failures + 1, contradictions);
        }
        var more = new Contradictions(
                contradictions.count() + 1, contradictions.count() == 0 ? readAt : contradictions.since());
        if (more.count() >= CONTRADICTIONS_TO_DISARM
                && !readAt.isBefore(more.since().plus(CONTRADICTED_TO_DISARM))) {
            return new Failure(FAILURES_TO_ALERT, more, RecentChecks.NONE, true);
        }
        return failure(isUnreachable() ? failures + 1 : 1, more);
    }

    private Failure failure(int inARow, Contradictions next) {
        return new Failure(
                inARow,
                next,
                passedAt.isEmpty() ? RecentChecks.NONE : recent.afterFailure(inARow >= FAILURES_TO_ALERT),
                false);
    }

    /** It counts as never passed, because webhooks kept arriving while its checks failed. */
    boolean isDisarmed() {
        return passedAt.isEmpty() && contradictions.count() > 0;
    }

    private boolean hasWebhookSince(Instant time) {
        return webhookAt.filter(at -> at.isAfter(time) && !at.isAfter(readAt)).isPresent();
    }
}
