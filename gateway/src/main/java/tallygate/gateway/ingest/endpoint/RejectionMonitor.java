package tallygate.gateway.ingest.endpoint;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.callback.provider.Judgement;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/**
 * Alerts when an endpoint rejects everything, as with a key rotated on one side only, a proxy that rewrites bodies, or
 * clock skew. Each valid callback resets the count, so forgeries amid real traffic raise no alert. Never blocks.
 */
public final class RejectionMonitor {
    /** A forgery fails on its signature. These suggest a format or key that the endpoint is not set up for. */
    private static final Set<Reason> UNSUPPORTED = EnumSet.of(
            Reason.SIGNATURE_MISSING, Reason.ALGORITHM_NOT_ALLOWED, Reason.DECRYPT_FAILED, Reason.BODY_MALFORMED);

    private static final int SEARCHED_BYTES_MAX = 4096;

    private final String endpoint;
    private final RejectionLimits.Alarm limits;
    private final Alerts alerts;
    private volatile int consecutive;
    private long firstNanos;
    private volatile boolean isRaised;
    private volatile boolean hasRejectedOwn;

    /** Since the start, no callback was valid and no key has changed, so an earlier streak may still go on. */
    private volatile boolean mayResume = true;

    /** The alert was raised before the start, and no rejection has confirmed it since. */
    private boolean isUnconfirmed;

    RejectionMonitor(String endpoint, RejectionLimits.Alarm limits, Alerts alerts, MeterRegistry registry) {
        this.endpoint = endpoint;
        this.limits = limits;
        this.alerts = alerts;
        Gauge.builder("tallygate.endpoint.refusing", this, watch -> watch.isRaised ? 1 : 0)
                .description("1 while an endpoint rejects every callback.")
                .tag("endpoint", endpoint)
                .register(registry);
    }

    /** Records a valid callback, whether or not it could be stored. */
    public void recordVerified() {
        if (consecutive != 0 || mayResume) {
            endStreak();
        }
    }

    /** Called when the endpoint is removed or its keys change. */
    void reset() {
        endStreak();
        if (hasRejectedOwn) {
            hasRejectedOwn = false;
            alerts.resolve(AlertKind.OWN_MERCHANT_REJECTED, endpoint);
        }
    }

    /** Alerts at once if a rejected request names the endpoint's merchant, since other callbacks may keep arriving. */
    public void checkOwnMerchant(RawRequest request, Judgement.Refused refused, List<String> merchantIds) {
        if (merchantIds.isEmpty() || !UNSUPPORTED.contains(refused.reason())) {
            return;
        }
        byte[] body = request.body();
        String start = new String(body, 0, Math.min(body.length, SEARCHED_BYTES_MAX), StandardCharsets.ISO_8859_1);
        if (merchantIds.stream().anyMatch(start::contains)) {
            hasRejectedOwn = true;
            alerts.raise(new Alert(
                    AlertKind.OWN_MERCHANT_REJECTED,
                    endpoint,
                    Alert.Severity.WARNING,
                    "A callback that names this endpoint's merchant was rejected. If it is genuine, add the missing key"
                            + " and verify it again.",
                    Map.of("reason", refused.reason().code(), "detail", refused.detail())));
        }
    }

    /** Raises an alert again that was open before this node started, unless its streak is known to have ended. */
    synchronized void resume(Alert earlier) {
        if (mayResume && !isRaised) {
            isRaised = true;
            isUnconfirmed = consecutive == 0;
            alerts.raise(earlier);
        }
    }

    /** Ends a resumed alert if nothing was rejected since the start, which may have brought the right key. */
    public synchronized void endIfUnconfirmed() {
        if (isUnconfirmed) {
            endStreak();
        }
    }

    private synchronized void endStreak() {
        consecutive = 0;
        mayResume = false;
        isUnconfirmed = false;
        if (isRaised) {
            isRaised = false;
            alerts.resolve(AlertKind.ENDPOINT_REFUSES_EVERYTHING, endpoint);
        }
    }

    /** @param nanos now, by the monotonic clock */
    public synchronized void recordRejected(Reason reason, long nanos) {
        isUnconfirmed = false;
        if (consecutive == 0) {
            firstNanos = nanos;
        }
        consecutive = consecutive == Integer.MAX_VALUE ? consecutive : consecutive + 1;
        Duration over = Duration.ofNanos(nanos - firstNanos);
        if (isRaised || consecutive < limits.consecutive() || over.compareTo(limits.over()) < 0) {
            return;
        }
        isRaised = true;
        alerts.raise(new Alert(
                AlertKind.ENDPOINT_REFUSES_EVERYTHING,
                endpoint,
                Alert.Severity.CRITICAL,
                "every callback has been rejected for " + over.toMinutes()
                        + " min: compare the endpoint's keys with the provider's, and check a recorded callback with"
                        + " 'tallygate verify'",
                Map.of("reason", reason.code(), "refused", Integer.toString(consecutive))));
    }
}
