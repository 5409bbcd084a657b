package tallygate.gateway.alert;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;

/**
 * Raises alerts for outages that show only in this node's metrics: stale jobs, unread queues and callbacks that are not
 * stored.
 */
public final class OutageRules {
    /** What an alert says if database calls hang instead of failing, as they may on a full disk. */
    public static final Sentence NO_RESPONSE =
            Sentence.of("outcome.database.silent").causedBy(Cause.UNREACHABLE);

    public static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The name of the job that fails when a provider's API does. */
    public static final String GAP_CHECK = "gap-check";

    /** Long enough for a consumer to be redeployed. */
    private static final Duration CONSUMER_GRACE = Duration.ofMinutes(1);

    /** After a database outage, every job gets its longest backoff to succeed again. */
    private static final Duration RECOVERY_GRACE = Duration.ofSeconds(70);

    private static final List<String> STORE_FAILURES =
            List.of("database", "stalled", "queue-full", "deadline", "unknown-commit", "row-refused", "fault");

    private record UnreadQueue(long sinceNanos, double depth, double activity) {}

    private final AlertManager alerts;
    private final MeterRegistry meters;
    private final LongSupplier nanos;
    private final String node;
    private final Supplier<Optional<Sentence>> storeError;
    private final Function<String, Optional<Sentence>> jobError;
    private final IntakeFault intake = new IntakeFault();
    private final Map<String, UnreadQueue> unreadQueues = new HashMap<>();
    private long databaseDownNanos;
    private Sentence intakeError = NO_RESPONSE;

    /**
     * @param storeError why the latest insert of a callback failed
     * @param jobError by the name of a job, why the database failed its last run
     */
    public OutageRules(
            AlertManager alerts,
            MeterRegistry meters,
            LongSupplier nanos,
            String node,
            Supplier<Optional<Sentence>> storeError,
            Function<String, Optional<Sentence>> jobError) {
        this.jobError = jobError;
        this.storeError = storeError;
        this.alerts = alerts;
        this.meters = meters;
        this.nanos = nanos;
        this.node = node;
        this.databaseDownNanos = nanos.getAsLong();
    }

    public void evaluate() {
        long now = nanos.getAsLong();
        // The database-down alert covers these consequences of its own cause.
        boolean isDatabaseDown =
                meters.find("tallygate.database.up").gauges().stream().anyMatch(up -> up.value() == 0);
        if (isDatabaseDown) {
            databaseDownNanos = now;
        } else if (now - databaseDownNanos >= RECOVERY_GRACE.toNanos()) {
            checkJobs();
        }
        checkIntake(isDatabaseDown, now);
        checkQueues(now);
    }

    /** The jobs that the database fails, as when one table is damaged, are evidence of the first of them. */
    private void checkJobs() {
        List<Alert> stale = new ArrayList<>();
        boolean hasDatabaseFault = false;
        for (String job : meters.find("tallygate.job.stale").gauges().stream()
                .filter(gauge -> gauge.value() > 0)
                .map(gauge -> tag(gauge, "name"))
                .sorted()
                .toList()) {
            Alert alert = AlertWording.alert(AlertKind.JOB_STALE, job, Alert.Severity.WARNING, Map.of("node", node));
            Optional<Sentence> error = jobError.apply(job);
            if (error.isPresent()) {
                alert = alert.withError(error.get()).withFact(AlertWording.REASON, "database");
                alert = hasDatabaseFault ? Incidents.explainedBy(AlertKind.JOB_STALE, alert) : alert;
                hasDatabaseFault = true;
            }
            stale.add(job.equals(GAP_CHECK) ? Incidents.explainedBy(AlertKind.PROVIDER_NOT_ASKED, alert) : alert);
        }
        alerts.replace(AlertKind.JOB_STALE, stale);
    }

    /** Catches what heartbeats miss, such as a locked or full task table. */
    private void checkIntake(boolean isDatabaseDown, long now) {
        double shed = meters.find("tallygate.callbacks.shed").tag("cause", STORE_FAILURES::contains).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
        // A stranger's request can make a provider definition throw. That has a warning of its own.
        shed -= meters.find("tallygate.provider.faults").counters().stream()
                .mapToDouble(Counter::count)
                .sum();
        long acknowledged = meters.find("tallygate.ack.time").timers().stream()
                .mapToLong(Timer::count)
                .sum();
        boolean isFailing = intake.update((long) shed, acknowledged, isDatabaseDown, now);
        // A success clears the error, although the fault may go on.
        intakeError = storeError.get().orElse(intake.refused() == 0 ? NO_RESPONSE : intakeError);
        var facts = Map.of("refused", Long.toString(intake.refused()));
        alerts.addFacts(AlertKind.DATABASE_DOWN, _ -> facts);
        if (isFailing) {
            alerts.raise(AlertWording.alert(AlertKind.CALLBACKS_NOT_STORED, node, Alert.Severity.CRITICAL, facts)
                    .withError(intakeError));
        } else if (acknowledged > 0) {
            alerts.resolve(AlertKind.CALLBACKS_NOT_STORED, node);
        }
    }

    /**
     * A broker that does not count consumers is judged by whether its queue shrinks or a consumer is active, since a
     * busy one's queue may grow. An unreachable broker changes nothing.
     */
    private void checkQueues(long now) {
        Map<String, Double> consumers = readings("consumers");
        Map<String, Double> activities = readings("consumer.activity");
        readings("ready").forEach((route, depth) -> {
            double activity = activities.getOrDefault(route, 0.0);
            UnreadQueue before = unreadQueues.getOrDefault(route, new UnreadQueue(now, depth, activity));
            Double count = consumers.get(route);
            if (count == null ? depth > 0 && depth >= before.depth() && activity <= before.activity() : count == 0) {
                unreadQueues.put(route, new UnreadQueue(before.sinceNanos(), depth, activity));
            } else {
                unreadQueues.remove(route);
            }
        });
        // Every configured route has this gauge.
        unreadQueues
                .keySet()
                .removeIf(route -> meters.find("tallygate.queue.oldest")
                                .tag("route", route)
                                .gauge()
                        == null);
        alerts.replace(
                AlertKind.CONSUMERS_GONE,
                unreadQueues.entrySet().stream()
                        .filter(queue -> now - queue.getValue().sinceNanos() >= CONSUMER_GRACE.toNanos())
                        .map(queue -> AlertWording.alert(
                                AlertKind.CONSUMERS_GONE,
                                queue.getKey(),
                                Alert.Severity.CRITICAL,
                                Map.of("route", queue.getKey(), "messages", Long.toString((long)
                                        queue.getValue().depth()))))
                        .toList());
    }

    private Map<String, Double> readings(String name) {
        return meters.find("tallygate.handler.reading").tag("reading", name).gauges().stream()
                .collect(Collectors.toMap(gauge -> tag(gauge, "route"), Gauge::value, Math::max));
    }

    private static String tag(Gauge gauge, String name) {
        return String.valueOf(gauge.getId().getTag(name));
    }
}
