package tallygate.gateway.ingest.endpoint;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.task.intake.WebhookHistory;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/**
 * Alerts when an endpoint rejects everything, as with a key rotated on one side only, a proxy that rewrites bodies, or
 * clock skew. Each valid callback ends the <em>streak</em> of rejections, so forgeries amid real traffic raise no
 * alert.
 *
 * <p>If the operator has configured a count of rejections, each node decides alone and the alert is critical. Otherwise
 * {@link #review} decides with what all nodes have stored: three signed rejections, or many of any kind, raise a
 * warning once the streak has lasted long enough. The alert is critical only on evidence that a stranger cannot make: a
 * {@linkplain Evidence#PROVEN proven} rejection, or steady traffic that has stopped. Only {@link #review} blocks.
 */
public final class RejectionMonitor {
    private static final int SIGNED_MIN = 3;

    /** Older rejections of other nodes and earlier processes do not count. */
    private static final Duration STORED_AGE_MAX = Duration.ofDays(1);

    /**
     * Traffic was steady if each of this many periods before the first rejection had a webhook. It has stopped if
     * {@link #SILENT_PERIODS} more had none. One checkout's burst of events is therefore not steady.
     */
    private static final int STEADY_PERIODS = 10;

    private static final int SILENT_PERIODS = 5;
    private static final List<Duration> PERIODS = List.of(Duration.ofMinutes(1), Duration.ofMinutes(5));

    private record Rejection(Reason reason, String detail, Evidence evidence, Instant at) {}

    /**
     * This node's rejections since its last valid callback.
     *
     * @param signed those with some evidence
     * @param strongest the latest of those with the most evidence, so that junk does not change the alert's reason
     */
    private record Streak(Instant first, long count, long signed, Rejection strongest, Rejection latest) {
        static Streak of(Rejection first) {
            return new Streak(first.at(), 0, 0, first, first).plus(first);
        }

        Streak plus(Rejection next) {
            return new Streak(
                    first,
                    count + 1,
                    next.evidence() == Evidence.NONE ? signed : signed + 1,
                    next.evidence().compareTo(strongest.evidence()) >= 0 ? next : strongest,
                    next);
        }
    }

    private final String endpoint;
    private final RejectionLimits.Alarm limits;
    private final Alerts alerts;
    private final OwnMerchantMonitor ownMerchant;
    private final GenuineRejections genuine = new GenuineRejections();

    /** The endpoint's account as of the last rejection. */
    private volatile String account = "";

    private volatile @Nullable Streak streak;
    private volatile @Nullable Alert raised;
    private long firstNanos;

    /** Since the start, no callback was valid and no key has changed, so an earlier streak may still go on. */
    private volatile boolean mayResume = true;

    /** The alert was raised before the start, and no rejection has confirmed it since. */
    private boolean isUnconfirmed;

    /** How many streaks have ended. A review during which one ends is void. */
    private volatile long ended;

    // Only the thread that reviews uses these.
    private long endedAtReview;
    private Instant storedCountFrom = Instant.EPOCH;
    private @Nullable Instant startedAt;
    private int periodsTried;
    private Instant reviewedAt = Instant.EPOCH;

    /** The time to which the clock was set back during this streak, whose own times are then in the future. */
    private Instant setBackTo = Instant.MAX;

    RejectionMonitor(String endpoint, RejectionLimits.Alarm limits, Alerts alerts, MeterRegistry registry) {
        this.endpoint = endpoint;
        this.limits = limits;
        this.alerts = alerts;
        this.ownMerchant = new OwnMerchantMonitor(endpoint, alerts);
        Gauge.builder("tallygate.endpoint.refusing", this, monitor -> monitor.isRefusing() ? 1 : 0)
                .description("1 while an endpoint rejects every callback.")
                .tag("endpoint", endpoint)
                .register(registry);
    }

    /** Prometheus rules page on the gauge, so a warning about a few rejections does not set it. */
    private boolean isRefusing() {
        Alert alert = raised;
        Streak now = streak;
        return alert != null && (isCritical(alert) || (now != null && now.count() >= limits.consecutive()));
    }

    private static boolean isCritical(@Nullable Alert alert) {
        return alert != null && alert.severity() == Alert.Severity.CRITICAL;
    }

    /** Records a valid callback, whether or not it could be stored. */
    public void recordVerified() {
        if (streak != null || mayResume) {
            endStreak();
        }
    }

    /** @param nanos the time of {@code at} by the monotonic clock */
    public void recordRejected(
            Endpoint target, RawRequest request, VerificationResult.Refused refused, Instant at, long nanos) {
        account = target.account();
        genuine.offer(target, request, refused.reason(), at);
        count(
                new Rejection(refused.reason(), refused.detail(), Evidence.of(target, request, refused.reason()), at),
                nanos);
        ownMerchant.check(
                request.body(),
                refused.reason(),
                refused.detail(),
                target.account(),
                target.bound().merchantIds(),
                at);
    }

    private synchronized void count(Rejection rejection, long nanos) {
        isUnconfirmed = false;
        Streak before = streak;
        if (before == null) {
            firstNanos = nanos;
        }
        Streak now = before == null ? Streak.of(rejection) : before.plus(rejection);
        streak = now;
        Duration over = Duration.ofNanos(nanos - firstNanos);
        if (limits.isExplicit()
                && raised == null
                && now.count() >= limits.consecutive()
                && over.compareTo(limits.over()) >= 0) {
            raise(alert(Alert.Severity.CRITICAL, rejection, now.count(), over).began(Optional.of(now.first())));
        }
    }

    GenuineRejections genuine() {
        return genuine;
    }

    OwnMerchantMonitor ownMerchant() {
        return ownMerchant;
    }

    /** Called when the endpoint is removed or its keys change. */
    void reset() {
        endStreak();
        ownMerchant.end();
    }

    /** Raises an alert again that was open before this node started, unless its streak is known to have ended. */
    synchronized void resume(Alert earlier) {
        if (mayResume && raised == null) {
            isUnconfirmed = streak == null;
            raise(earlier);
        }
    }

    /** Ends a resumed alert if nothing was rejected since the start, which may have brought the right key. */
    public synchronized void endIfUnconfirmed() {
        if (isUnconfirmed) {
            endStreak();
        }
    }

    private synchronized void endStreak() {
        streak = null;
        ended++;
        mayResume = false;
        isUnconfirmed = false;
        if (raised != null) {
            raised = null;
            alerts.resolve(AlertKind.ENDPOINT_REFUSES_EVERYTHING, endpoint);
        }
    }

    /** Raises, escalates or ends the alert. Reads the history only while something has been rejected. */
    void review(WebhookHistory history, Instant now) {
        ownMerchant.review(history, now);
        if (startedAt == null) {
            startedAt = now;
        }
        // If a streak has ended since the last review, stored rejections count only from now on.
        long endedNow = ended;
        if (endedNow != endedAtReview) {
            endedAtReview = endedNow;
            storedCountFrom = Collections.max(List.of(storedCountFrom, now));
            periodsTried = 0;
            setBackTo = Instant.MAX;
        }
        if (now.isBefore(reviewedAt) && raised != null) {
            // A webhook may have been accepted between the correction and this review.
            setBackTo = now.minus(PERIODS.getFirst());
            storedCountFrom = reviewedAt;
        }
        reviewedAt = now;
        Streak seen = streak;
        if (limits.isExplicit() || (raised == null && (seen == null || !isSuspicious(seen, now)))) {
            return;
        }
        // A webhook that any node accepted after the streak began ends it. Without one, the streak is judged.
        Instant since = Collections.min(List.of(seen == null ? startedAt : seen.first(), setBackTo));
        Instant countFrom = Collections.max(List.of(storedCountFrom, now.minus(STORED_AGE_MAX)));
        boolean needsStored = seen != null && seen.signed() > 0 && !isCritical(raised);
        Instant from = needsStored && countFrom.isBefore(since) ? countFrom : since;
        // The webhook that ends an alert may be the provider's retry of an event that was recovered long before.
        Instant lastWebhook = history.lastWebhook(endpoint, raised == null ? from : from.minus(STORED_AGE_MAX))
                .orElse(Instant.EPOCH);
        if (lastWebhook.isAfter(since)) {
            acceptedElsewhere(lastWebhook);
        } else if (seen != null && !isCritical(raised)) {
            List<Instant> stored = !needsStored
                    ? List.of()
                    : history.rejections(endpoint, Collections.max(List.of(countFrom, lastWebhook))).stream()
                            .filter(rejected -> Evidence.of(rejected.reason()) != Evidence.NONE)
                            .map(WebhookHistory.Rejected::at)
                            .toList();
            judge(seen, stored, history, now);
        }
    }

    /** A few unsigned requests, or one old forgery, cost no statement. */
    private boolean isSuspicious(Streak seen, Instant now) {
        return (seen.signed() > 0 || seen.count() >= limits.consecutive())
                && now.isBefore(seen.latest().at().plus(limits.over()).plus(PERIODS.getLast()));
    }

    /** Only a rejection after that webhook still counts. The next review finds others in the history. */
    private synchronized void acceptedElsewhere(Instant at) {
        Streak before = streak;
        endStreak();
        if (before != null && !before.latest().at().isBefore(at) && setBackTo.equals(Instant.MAX)) {
            streak = Streak.of(before.latest());
            endedAtReview = ended;
            periodsTried = 0;
        }
    }

    /**
     * Raises the alert if the streak is long enough, or makes it critical.
     *
     * @param stored when the signed rejections of all nodes arrived
     */
    private void judge(Streak seen, List<Instant> stored, WebhookHistory history, Instant now) {
        Instant first = stored.stream().reduce(seen.first(), BinaryOperator.minBy(Instant::compareTo));
        Duration over = Duration.between(first, now);
        boolean hasEnoughSigned = Math.max(seen.signed(), stored.size()) >= SIGNED_MIN;
        boolean hasEnoughOfAny = seen.count() >= limits.consecutive()
                && !seen.latest().at().isBefore(seen.first().plus(limits.over()));
        if (over.compareTo(limits.over()) < 0 || !(hasEnoughSigned || hasEnoughOfAny)) {
            return;
        }
        boolean isProven =
                seen.strongest().evidence() == Evidence.PROVEN || hasSteadyTrafficStopped(history, first, over);
        synchronized (this) {
            if (ended == endedAtReview && (raised == null || isProven)) {
                raise(alert(
                                isProven ? Alert.Severity.CRITICAL : Alert.Severity.WARNING,
                                seen.strongest(),
                                Math.max(seen.count(), stored.size()),
                                over)
                        .began(Optional.of(first)));
            }
        }
    }

    /** Tries each length of period once, as soon as the silence is long enough for it. */
    private boolean hasSteadyTrafficStopped(WebhookHistory history, Instant at, Duration silence) {
        for (; periodsTried < PERIODS.size(); periodsTried++) {
            Duration period = PERIODS.get(periodsTried);
            if (silence.compareTo(period.multipliedBy(SILENT_PERIODS)) < 0) {
                return false;
            }
            if (IntStream.range(0, STEADY_PERIODS)
                    .mapToObj(i -> at.minus(period.multipliedBy(i)))
                    .allMatch(end -> history.hasWebhookBetween(endpoint, end.minus(period), end))) {
                return true;
            }
        }
        return false;
    }

    private void raise(Alert alert) {
        raised = alert;
        alerts.raise(alert);
    }

    private Alert alert(Alert.Severity severity, Rejection rejection, long count, Duration over) {
        Reason reason = rejection.reason();
        String advice = switch (reason) {
            case TIMESTAMP_EXPIRED, TIMESTAMP_IN_FUTURE ->
                "their timestamps do not fit this host's clock; check NTP on the nodes and the database";
            case CERTIFICATE_UNTRUSTED ->
                "no certificate of the provider is valid; check its download, expiry and root";
            case SIGNATURE_MISSING, TIMESTAMP_MISSING ->
                "their signature or its timestamp is missing; check that the webhook has a secret at the provider,"
                        + " and that the proxy passes every header on";
            case CONFIG -> "check allow-from, client-names and server.callbacks.trusted-proxies";
            default ->
                "compare the endpoint's keys with the provider's, and check a recorded callback with"
                        + " 'tallygate verify'";
        };
        var alert = new Alert(
                AlertKind.ENDPOINT_REFUSES_EVERYTHING,
                endpoint,
                severity,
                "every callback has been rejected for " + over.toMinutes() + " min: " + advice,
                Map.of("account", account, "reason", reason.code(), "refused", Long.toString(count)));
        // The detail of any other rejection may quote a stranger.
        return rejection.evidence() == Evidence.PROVEN ? alert.withFact("detail", rejection.detail()) : alert;
    }
}
