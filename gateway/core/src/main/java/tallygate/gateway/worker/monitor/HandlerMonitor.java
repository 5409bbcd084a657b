package tallygate.gateway.worker.monitor;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import tallygate.callback.handler.Handler;
import tallygate.gateway.runtime.GaugeSet;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.worker.queue.WorkerMetrics;

/** Exports the gauges that handlers report, such as queue depth, consumer count and idle time. */
public final class HandlerMonitor {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final GaugeSet<Number> readings;
    private volatile Map<String, Handler> handlers = Map.of();

    public HandlerMonitor(WorkerMetrics metrics) {
        this.readings = new GaugeSet<>(
                MultiGauge.builder("tallygate.handler.reading")
                        .description("Values that a route's handler reports about its destination, by name")
                        .register(metrics.registry()),
                Number::doubleValue);
    }

    public void handlers(Map<String, Handler> byRoute) {
        handlers = Map.copyOf(byRoute);
    }

    public NextRun runOnce() {
        Map<Tags, Number> rows = new HashMap<>();
        handlers.forEach((route, handler) ->
                handler.readings().forEach((name, value) -> rows.put(Tags.of("route", route, "reading", name), value)));
        readings.set(rows);
        return NextRun.notBefore(INTERVAL);
    }
}
