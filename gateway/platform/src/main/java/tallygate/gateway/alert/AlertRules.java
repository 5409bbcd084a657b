package tallygate.gateway.alert;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.gateway.alert.Alert.Severity;

/**
 * Raises alerts from this node's metrics: failure ratio, processing latency, backlog age and errors that must never
 * occur. Evaluated every 15 s over ten-minute windows.
 */
public final class AlertRules {
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final int FAILED_MIN = 2;
    private static final int FEW_DELIVERIES = 10;
    private static final double SKEW_SECONDS_MAX = 2;

    private final Alerts alerts;
    private final MeterRegistry meters;
    private final LongSupplier nanos;
    private final String node;
    private final Map<String, SlidingWindow> windows = new HashMap<>();
    /** When each route was last seen to be paused. */
    private final Map<String, Long> pausedNanos = new HashMap<>();

    private final Set<String> raised = new HashSet<>();
    private volatile Predicate<String> hasFailedTasks = _ -> true;
    private volatile Limits limits = new Limits(1, Duration.ofMinutes(5), Duration.ofMinutes(1));
    private volatile Map<String, Long> failureCaps = Map.of();
    private volatile RecentDeliveries recent = RecentDeliveries.NONE;
    private Set<String> queues = Set.of();
    private Set<String> paused = Set.of();
    private long evaluatedNanos;
    private boolean hasEvaluated;

    /**
     * @param failedPercent of finished tasks
     * @param backlogAge of the oldest due task
     * @param delay the mean delivery latency
     */
    public record Limits(int failedPercent, Duration backlogAge, Duration delay) {}

    /** @param node the subject of alerts about this node */
    public AlertRules(Alerts alerts, MeterRegistry meters, LongSupplier nanos, String node) {
        this.node = node;
        this.alerts = alerts;
        this.meters = meters;
        this.nanos = nanos;
    }

    public void limits(Limits next) {
        limits = next;
    }

    /** Caps the failures that count for these routes, because the metric includes refusals of unwanted event types. */
    public void failureCaps(Map<String, Long> byRoute) {
        failureCaps = Map.copyOf(byRoute);
    }

    /** Sets the routes that still have failed tasks. The failure ratio of the others needs nobody any more. */
    public void routesWithFailedTasks(Set<String> routes) {
        hasFailedTasks = Set.copyOf(routes)::contains;
    }

    /** As of the last evaluation. Any thread may call this. */
    public RecentDeliveries recentDeliveries() {
        return recent;
    }

    /** Evaluates the rules if the interval has elapsed. */
    public void round() {
        long now = nanos.getAsLong();
        if (hasEvaluated && now - evaluatedNanos < INTERVAL.toNanos()) {
            return;
        }
        hasEvaluated = true;
        evaluatedNanos = now;
        Map<String, Double> done = finished("done", now);
        Map<String, Double> failed = finished("failed", now);
        failureCaps.forEach(
                (route, cap) -> failed.computeIfPresent(route, (_, count) -> Math.min(count, cap.doubleValue())));
        failedTasks(done, failed);
        notePauses();
        Optional<Duration> meanDelay = delays(now);
        recent = new RecentDeliveries(sum(done), sum(failed) + sum(finished("retried", now)), meanDelay);
        backlog();
        alertOnAny("tallygate.quarantined", AlertKind.EVENT_QUARANTINED, "endpoint", now);
        alertOnAny("tallygate.provider.faults", AlertKind.PROVIDER_FAULT, "endpoint", now);
        alertOnAny("tallygate.illegal.moves", AlertKind.ILLEGAL_MOVE, "", now);
        skew();
    }

    private Map<String, Double> finished(String outcome, long now) {
        return increases(meters.find("tallygate.work").tag("outcome", outcome), "route", now);
    }

    private static long sum(Map<String, Double> byRoute) {
        return byRoute.values().stream().mapToLong(Double::longValue).sum();
    }

    private void failedTasks(Map<String, Double> done, Map<String, Double> failedByRoute) {
        done.keySet().forEach(route -> failedByRoute.putIfAbsent(route, 0.0));
        failedByRoute.forEach((route, failed) -> {
            double ended = failed + done.getOrDefault(route, 0.0);
            double percent = ended == 0 ? 0 : 100 * failed / ended;
            if (!hasFailedTasks.test(route)) {
                alerts.resolve(AlertKind.FAILED_TASK_RATIO, route);
                return;
            }
            update(
                    percent > limits.failedPercent() && failed >= FAILED_MIN,
                    AlertWording.alert(
                            AlertKind.FAILED_TASK_RATIO,
                            route,
                            Severity.CRITICAL,
                            Map.of("route", route, "failed", decimal(failed, 0) + " / " + decimal(ended, 0))));
        });
    }

    /** Updates each route's alert, and returns the mean delay of all routes. */
    private Optional<Duration> delays(long now) {
        double totalCount = 0;
        double totalSeconds = 0;
        for (Timer timer : meters.find("tallygate.work.delay").timers()) {
            String route = String.valueOf(timer.getId().getTag("route"));
            double count = increase(timer.getId().withTag(Tag.of("of", "count")), (double) timer.count(), now);
            double seconds = increase(
                    timer.getId().withTag(Tag.of("of", "seconds")), timer.totalTime(TimeUnit.MILLISECONDS) / 1000, now);
            totalCount += count;
            totalSeconds += seconds;
            double mean = count == 0 ? 0 : seconds / count;
            // In a quiet shop, the events of one checkout during a deploy make the whole mean.
            double limit = limits.delay().toMillis() / 1000.0 * (count < FEW_DELIVERIES ? 2 : 1);
            var facts = Map.of("route", route, "delay_seconds", decimal(mean, 1));
            Alert alert = AlertWording.alert(AlertKind.WORK_DELAY, route, Severity.WARNING, facts);
            // What has waited out a pause, and then takes a moment to be delivered, says nothing about the receiver.
            update(
                    count > 1 && mean > limit && !wasPausedWithin(route, WINDOW.plus(limits.backlogAge())),
                    Incidents.explainedBy(AlertKind.NODE_DOWN, alert));
        }
        return totalCount == 0
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(Math.round(1_000 * totalSeconds / totalCount)));
    }

    private void backlog() {
        Set<String> seen = new HashSet<>();
        for (Gauge gauge : meters.find("tallygate.queue.oldest").gauges()) {
            String route = String.valueOf(gauge.getId().getTag("route"));
            if (seen.add(route)) {
                String reason = wasPausedWithin(route, limits.backlogAge()) ? "paused" : "";
                var facts = Map.of(
                        "route", route, "waiting_seconds", decimal(gauge.value(), 0), AlertWording.REASON, reason);
                update(
                        gauge.value() > limits.backlogAge().toMillis() / 1000.0,
                        AlertWording.alert(AlertKind.BACKLOG_AGE, route, Severity.CRITICAL, facts));
            }
        }
        // The gauge of a route that is no longer configured goes with its last task.
        queues.stream()
                .filter(route -> !seen.contains(route))
                .forEach(gone -> alerts.resolve(AlertKind.BACKLOG_AGE, gone));
        queues = seen;
    }

    /** A route is also paused for a moment at each start, which one evaluation may see. */
    private void notePauses() {
        Set<String> now = meters.find("tallygate.lane.paused").gauges().stream()
                .filter(gauge -> gauge.value() > 0)
                .map(gauge -> String.valueOf(gauge.getId().getTag("route")))
                .collect(Collectors.toSet());
        now.stream().filter(paused::contains).forEach(route -> pausedNanos.put(route, evaluatedNanos));
        paused = now;
    }

    private boolean wasPausedWithin(String route, Duration time) {
        Long at = pausedNanos.get(route);
        return at != null && evaluatedNanos - at < time.toNanos();
    }

    private void alertOnAny(String name, AlertKind kind, String label, long now) {
        increases(meters.find(name), label, now)
                .forEach((subject, count) -> update(
                        count > 0,
                        AlertWording.alert(kind, subject, Severity.WARNING, Map.of("occurrences", decimal(count, 0)))));
    }

    private void skew() {
        for (Gauge gauge : meters.find("tallygate.clock.skew.seconds").gauges()) {
            var facts = Map.of("skew_seconds", decimal(gauge.value(), 1));
            update(
                    Math.abs(gauge.value()) > SKEW_SECONDS_MAX,
                    AlertWording.alert(AlertKind.CLOCK_SKEW, node, Severity.WARNING, facts));
        }
    }

    private static String decimal(double value, int digits) {
        return String.format(Locale.ROOT, "%." + digits + "f", value);
    }

    private void update(boolean isActive, Alert alert) {
        if (isActive) {
            raised.add(alert.key());
            alerts.raise(alert);
        } else if (raised.remove(alert.key())) {
            // An empty window says nothing about what was raised before a restart.
            alerts.resolve(alert.kind(), alert.subject());
        }
    }

    /** The increase of these counters within the window, by a label's value, or for this node if the label is empty. */
    private Map<String, Double> increases(Search counters, String label, long now) {
        Map<String, Double> bySubject = new HashMap<>();
        for (Counter counter : counters.counters()) {
            String subject =
                    label.isEmpty() ? node : String.valueOf(counter.getId().getTag(label));
            bySubject.merge(subject, increase(counter.getId(), counter.count(), now), Double::sum);
        }
        return bySubject;
    }

    private double increase(Meter.Id id, double value, long now) {
        return windows.computeIfAbsent(id.toString(), _ -> new SlidingWindow(WINDOW.toNanos()))
                .increase(value, now);
    }
}
