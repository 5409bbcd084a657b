package tallygate.gateway.worker.dispatch;

import io.micrometer.core.instrument.Gauge;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.text.ErrorText;
import tallygate.gateway.worker.queue.WorkerMetrics;

/** Reports misconfigured receivers, at most once a minute per route, and early callbacks that waited too long. */
final class RouteAlarms {
    private static final Logger log = LoggerFactory.getLogger(RouteAlarms.class);
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final RuntimeContext runtime;
    private final WorkerMetrics metrics;
    private final ConcurrentMap<String, Alarm> alarms = new ConcurrentHashMap<>();

    RouteAlarms(RuntimeContext runtime, WorkerMetrics metrics) {
        this.runtime = runtime;
        this.metrics = metrics;
    }

    private static final class Alarm {
        private final AtomicLong rejections = new AtomicLong();
        private final AtomicLong loggedNanos = new AtomicLong();
    }

    void misconfigured(String route, Sentence error) {
        metrics.of(route).alarms().increment();
        Alarm alarm = alarms.computeIfAbsent(route, this::registerAlarm);
        long now = runtime.nanos().getAsLong();
        long logged = alarm.loggedNanos.get();
        boolean isFirst = alarm.rejections.getAndIncrement() == 0;
        if ((isFirst || now - logged >= REPEAT_NANOS) && alarm.loggedNanos.compareAndSet(logged, now)) {
            log.error(
                    "event=ROUTE_REFUSED route={} refusals={} error=\"{}\"; retrying on schedule. Check the handler's"
                            + " settings, and that the receiver is deployed",
                    route,
                    alarm.rejections.get(),
                    error);
        }
    }

    /** The order for an early callback did not appear by the deadline, so further attempts use up retries. */
    void waitedTooLong(LeasedTask task) {
        metrics.of(task.route()).earlyOverdue().increment();
        runtime.alerts()
                .raise(new Alert(
                        AlertKind.EARLY_OVERDUE,
                        task.lease().id().toString(),
                        Alert.Severity.WARNING,
                        "The receiver still reports that the order does not exist. The wait has expired, so further"
                                + " attempts use up retries.",
                        Map.of(
                                "route", task.route(),
                                "biz_id", ErrorText.of(task.bizId(), 128),
                                "event_id", ErrorText.of(task.eventId(), 128))));
    }

    void accepted(String route) {
        Alarm alarm = alarms.get(route);
        if (alarm != null && alarm.rejections.getAndSet(0) > 0) {
            log.info("event=ROUTE_ACCEPTED route={}; the receiver accepts tasks again", route);
        }
    }

    private Alarm registerAlarm(String route) {
        var alarm = new Alarm();
        Gauge.builder("tallygate.route.alarm", alarm, a -> a.rejections.get() > 0 ? 1 : 0)
                .description("1 while the route's receiver responds with 401, 403 or 404")
                .tag("route", route)
                .register(metrics.registry());
        return alarm;
    }
}
