package tallygate.gateway.ingest.endpoint;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.gateway.alert.Alerts;

/** One {@link RejectionMonitor} per endpoint, kept across reloads. */
public final class RejectionMonitors {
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
