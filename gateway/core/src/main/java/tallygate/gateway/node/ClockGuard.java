package tallygate.gateway.node;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;

/**
 * Suspends work and alerts while this node's clock differs too much from the database's. Leases and due times are
 * unaffected, but outgoing signatures and providers' replay windows depend on the local clock.
 */
public final class ClockGuard implements NodeMembership.Listener {
    private static final Logger log = LoggerFactory.getLogger(ClockGuard.class);

    private final Duration skewMax;
    private final Work work;
    private final Alerts alerts;
    private final Runnable serverChanged;
    private volatile boolean isSkewed;
    private volatile Duration skew = Duration.ZERO;

    /** The work to suspend. */
    @FunctionalInterface
    public interface Work {
        void setSuspended(boolean suspended);
    }

    /** @param skewMax work is suspended beyond this skew */
    public ClockGuard(Duration skewMax, Work work, Alerts alerts, Runnable serverChanged) {
        this.skewMax = skewMax;
        this.work = work;
        this.alerts = alerts;
        this.serverChanged = serverChanged;
    }

    @Override
    public void serverChanged() {
        serverChanged.run();
    }

    /** Changes state only if the skew is clearly above or within the limit, given the uncertainty. */
    @Override
    public synchronized void clockCompared(Duration measured, Duration uncertainty) {
        skew = measured;
        boolean wasSkewed = isSkewed;
        if (measured.abs().minus(uncertainty).compareTo(skewMax) > 0) {
            isSkewed = true;
        } else if (measured.abs().plus(uncertainty).compareTo(skewMax) <= 0) {
            isSkewed = false;
        }
        if (isSkewed) {
            alerts.raise(new Alert(
                    AlertKind.CLOCK_STOPS_WORK,
                    ProcessInfo.nodeName(),
                    Alert.Severity.CRITICAL,
                    "The clock of node " + ProcessInfo.nodeName() + " is " + seconds() + " s off the database's (limit "
                            + skewMax.toSeconds()
                            + " s). The node runs no tasks until this is fixed; other nodes deliver its callbacks."
                            + " Check NTP.",
                    Map.of("node", ProcessInfo.nodeName(), "skew_seconds", seconds())));
        } else {
            alerts.resolve(AlertKind.CLOCK_STOPS_WORK, ProcessInfo.nodeName());
        }
        if (isSkewed != wasSkewed) {
            log.warn(
                    isSkewed
                            ? "event=CLOCK_STOPS_WORK skew_s={} releasing unstarted tasks and suspending work until"
                                    + " the clock is corrected"
                            : "event=CLOCK_RIGHT_AGAIN skew_s={} resuming work",
                    seconds());
            work.setSuspended(isSkewed);
        }
    }

    private String seconds() {
        return String.format(Locale.ROOT, "%.1f", skew.toMillis() / 1000.0);
    }

    public boolean isSkewed() {
        return isSkewed;
    }

    /** For the health page. */
    public String state() {
        return isSkewed
                ? seconds() + " s off the database's, limit " + skewMax.toSeconds() + " s: takes no work"
                : "agrees with the database's";
    }
}
