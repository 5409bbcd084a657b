package tallygate.gateway.worker.dispatch;

import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.worker.limit.RouteLimiter;
import tallygate.gateway.worker.queue.WorkerMetrics;

/** Raises and resolves the alert for a route's circuit breaker. */
final class BreakerAlerts {
    private static final Logger log = LoggerFactory.getLogger(BreakerAlerts.class);

    private final RuntimeContext runtime;
    private final WorkerMetrics metrics;

    BreakerAlerts(RuntimeContext runtime, WorkerMetrics metrics) {
        this.runtime = runtime;
        this.metrics = metrics;
    }

    void onChange(String route, RouteLimiter.BreakerChange change) {
        switch (change) {
            case NONE -> {}
            case OPENED, REOPENED -> {
                if (change == RouteLimiter.BreakerChange.OPENED) {
                    metrics.of(route).breakerOpened().increment();
                }
                runtime.alerts()
                        .raise(new Alert(
                                AlertKind.RECEIVER_AWAY,
                                route,
                                Alert.Severity.WARNING,
                                "The receiver of route " + route
                                        + " is failing or unreachable. Its tasks wait without using retries, and it is"
                                        + " probed until it recovers.",
                                Map.of("route", route)));
            }
            case CLOSED -> {
                log.info("event=BREAKER_CLOSED route={}; ramping up deliveries", route);
                runtime.alerts().resolve(AlertKind.RECEIVER_AWAY, route);
            }
        }
    }
}
