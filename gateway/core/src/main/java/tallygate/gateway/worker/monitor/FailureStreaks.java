package tallygate.gateway.worker.monitor;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the routes on which this node's attempts only fail, from its own metrics. If another node has succeeded
 * meanwhile, {@link TaskAlerts} names this node in the alert as the one that fails. Not thread-safe.
 */
public final class FailureStreaks {
    private static final int FAILURES_MIN = 3;

    /** The node's last success may have been stored this long before or after it was counted here. */
    private static final int MARGIN_SECONDS = 5;

    /** The counts when a success was last seen. */
    private record Start(Instant at, double done, double retried) {}

    private final MeterRegistry meters;
    private final InstantSource clock;
    private final Map<String, Start> starts = new HashMap<>();

    public FailureStreaks(MeterRegistry meters, InstantSource clock) {
        this.meters = meters;
        this.clock = clock;
    }

    public void update() {
        for (Counter done : meters.find("tallygate.work").tag("outcome", "done").counters()) {
            starts.compute(
                    String.valueOf(done.getId().getTag("route")),
                    (route, start) -> start != null && start.done() == done.count()
                            ? start
                            : new Start(clock.instant(), done.count(), retried(route)));
        }
    }

    /** A time after this node's last success on the route; empty unless several attempts have failed since. */
    public Optional<Instant> since(String route) {
        return Optional.ofNullable(starts.get(route))
                .filter(start -> retried(route) - start.retried() >= FAILURES_MIN)
                .map(start -> start.at().plusSeconds(MARGIN_SECONDS));
    }

    private double retried(String route) {
        return meters.find("tallygate.work").tags("outcome", "retried", "route", route).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }
}
