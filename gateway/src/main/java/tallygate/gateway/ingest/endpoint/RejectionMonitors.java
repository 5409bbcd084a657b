package tallygate.gateway.ingest.endpoint;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;

/** One {@link RejectionMonitor} per endpoint, kept across reloads. */
public final class RejectionMonitors {
    /** By then a node has learnt which alerts were open. A later one is another node's, which ends it. */
    private static final Duration RESUME_WITHIN = Duration.ofMinutes(2);

    /** A node that gets no webhooks could otherwise never end a resumed alert. */
    private static final Duration UNCONFIRMED_MAX = Duration.ofHours(1);

    private final RejectionLimits.Alarm limits;
    private final Alerts alerts;
    private final MeterRegistry registry;
    private final Map<String, RejectionMonitor> byName = new ConcurrentHashMap<>();

    public RejectionMonitors(RejectionLimits.Alarm limits, Alerts alerts, MeterRegistry registry) {
        this.limits = limits;
        this.alerts = alerts;
        this.registry = registry;
    }

    public RejectionMonitor of(String endpoint) {
        return byName.computeIfAbsent(endpoint, name -> new RejectionMonitor(name, limits, alerts, registry));
    }

    /**
     * Keeps a restart from ending the alerts about endpoints that reject everything. Call it periodically.
     *
     * @param unresolved such alerts that were sent and not resolved
     */
    public void resume(Collection<Alert> unresolved, Duration uptime) {
        if (uptime.compareTo(RESUME_WITHIN) <= 0) {
            unresolved.forEach(alert ->
                    Optional.ofNullable(byName.get(alert.subject())).ifPresent(monitor -> monitor.resume(alert)));
        } else if (uptime.compareTo(UNCONFIRMED_MAX) >= 0) {
            byName.values().forEach(RejectionMonitor::endIfUnconfirmed);
        }
    }

    /**
     * Called on reload: earlier rejections say nothing about new keys, or about an endpoint that is gone.
     *
     * @param withSameKeys the endpoints that the reload has not given other keys
     */
    public void reset(Set<String> withSameKeys) {
        byName.forEach((name, monitor) -> {
            if (!withSameKeys.contains(name)) {
                monitor.reset();
            }
        });
    }
}
