package tallygate.gateway.saga.monitor;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.alert.Incidents;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaAdminStore;

/**
 * Schedules the saga housekeeping. Every node adapts step timeouts, and derives alerts from the stored sagas: for
 * requests that were given up (dead letters), suspended (held) sagas, unreviewed rollbacks, stalled steps, and sagas
 * that no node can run. The node with the {@code saga-upkeep} lease, the <i>duty</i>, raises all of those alerts.
 */
public final class SagaMaintenance {
    private static final Logger log = LoggerFactory.getLogger(SagaMaintenance.class);
    private static final int OPEN_MAX = 1_000;
    private static final Duration TIMEOUTS_INTERVAL = Duration.ofSeconds(30);
    private static final Duration ALERTS_INTERVAL = Duration.ofSeconds(10);
    private static final Duration DUTY_LEASE = Duration.ofSeconds(90);
    private static final Duration OVERDUE_MIN = Duration.ofMinutes(1);
    private static final Duration REFUND_WAIT_REPORTED = Duration.ofMinutes(10);
    private static final int MAX_ROLLBACK_ALERTS = 100;

    private final SagaAdminStore sagaAdmin;
    private final SagaMonitorStore monitor;
    private final long owner;
    private final Supplier<Set<NewSaga.Kind>> known;
    private final MeasuredTimeouts timeouts;
    private final Alerts alerts;
    private final InstantSource clock;

    /** The alerts that this node resolves once the stored sagas no longer justify them. */
    private final Set<AlertKey> raised = new HashSet<>();

    private final Set<AlertKey> raisedByWorker = ConcurrentHashMap.newKeySet();

    /** The alerts that this node raises again at each update. */
    private final Set<AlertKey> raisedHere = new HashSet<>();

    private final ParticipantIncidents incidents = new ParticipantIncidents();
    private volatile Runnable updateSoon = () -> {};
    private volatile List<LocalTime> reminderTimes;
    private Instant last;

    private record AlertKey(String alert, String subject) {}

    /**
     * @param owner this node's incarnation
     * @param known the kinds that this node can execute
     * @param reminderTimes UTC times at which everything unresolved is reported again
     */
    public SagaMaintenance(
            SagaAdminStore sagaAdmin,
            SagaMonitorStore monitor,
            long owner,
            Supplier<Set<NewSaga.Kind>> known,
            MeasuredTimeouts timeouts,
            Alerts alerts,
            InstantSource clock,
            List<LocalTime> reminderTimes) {
        this.sagaAdmin = sagaAdmin;
        this.monitor = monitor;
        this.owner = owner;
        this.known = known;
        this.timeouts = timeouts;
        this.alerts = alerts;
        this.clock = clock;
        this.reminderTimes = List.copyOf(reminderTimes);
        this.last = clock.instant();
    }

    public void start(JobScheduler jobs) {
        jobs.schedule("saga-timeouts", TIMEOUTS_INTERVAL, timeouts::adjust);
        updateSoon = jobs.schedule("saga-alerts", ALERTS_INTERVAL, this::updateAlerts)::wake;
    }

    public void reminderTimes(List<LocalTime> times) {
        reminderTimes = List.copyOf(times);
    }

    /**
     * Raises an alert for a committed transition. It is resolved even if the saga is repaired before the next update.
     */
    public void raise(Alert alert) {
        alerts.raise(alert);
        raisedByWorker.add(new AlertKey(alert.kind(), alert.subject()));
        // Update before the channels send the alert, since a failing participant's incident may explain it.
        updateSoon.run();
    }

    /** Raises and resolves the alerts that follow from the stored sagas. */
    public void updateAlerts() {

        Set<AlertKey> committed = Set.copyOf(raisedByWorker);
        SagaAdminStore.Open open = sagaAdmin.open(OPEN_MAX);
        // Absence from a truncated list does not mean repaired.
        if (open.letters().size() < OPEN_MAX && open.held().size() < OPEN_MAX) {
            raisedByWorker.removeAll(committed);
            raised.addAll(committed);
        }
        List<SagaMonitorStore.Overdue> unknown = monitor.overdue(OVERDUE_MIN).stream()
                .filter(overdue -> !known.get().contains(overdue.kind()))
                .toList();
        remind(open);
        List<Alert> current = new ArrayList<>();
        open.letters().forEach(letter -> current.add(deadLetter(letter)));
        unknown.forEach(overdue -> current.add(unclaimed(overdue)));
        open.held().forEach(saga -> current.add(held(saga, open.letters())));
        sagaAdmin.unreviewedRollbacks(MAX_ROLLBACK_ALERTS).forEach(saga -> current.add(SagaAlerts.rolledBack(saga)));
        monitor.stalled(ParticipantIncidents.STALLED_AFTER).forEach(sagas -> current.add(SagaAlerts.stalled(sagas)));
        monitor.awaitingRefunds(REFUND_WAIT_REPORTED).forEach(sagas -> current.add(SagaAlerts.awaitingRefunds(sagas)));
        // An incident begins only with one of the alerts above.
        List<Alert> causes =
                current.isEmpty() && incidents.isQuiet() ? List.of() : incidents.update(monitor.failures(OPEN_MAX));
        current.addAll(0, causes);
        // Resolve the alerts that have ended since the last update.
        Set<AlertKey> active = new HashSet<>();
        current.forEach(alert -> active.add(new AlertKey(alert.kind(), alert.subject())));

        raised.stream()
                .filter(each -> !active.contains(each))
                .forEach(gone -> alerts.resolve(gone.alert(), gone.subject()));
        raised.clear();
        // Track alerts even when another node has the duty: this node may have raised them originally.
        raised.addAll(active);
        // Every node raises the causes, which explain its other alerts too, and keeps its own alerts up to date.
        raisedHere.addAll(committed);
        causes.forEach(cause -> raisedHere.add(new AlertKey(cause.kind(), cause.subject())));
        if (!current.isEmpty() && monitor.tryLease("saga-upkeep", owner, DUTY_LEASE)) {
            raisedHere.addAll(active);
        }
        raisedHere.retainAll(active);
        incidents.withCauses(current).stream()
                .filter(alert -> raisedHere.contains(new AlertKey(alert.kind(), alert.subject())))
                .forEach(alerts::raise);
    }

    /** If the saga has a dead letter, that alert says more, and is the one that is sent. */
    private static Alert held(SagaAdminStore.Row saga, List<SagaAdminStore.Letter> letters) {
        Alert held = SagaAlerts.held(saga.row(), saga.type(), saga.bizId(), saga.error());
        return letters.stream().anyMatch(letter -> letter.saga().equals(saga.id()))
                ? held.withFact(Incidents.CAUSE, AlertKind.SAGA_DEAD_LETTER.code())
                : held;
    }

    /** The latest reminder time since the previous run, if any. */
    private Optional<Instant> due(Instant now) {
        return reminderTimes.stream()
                .map(time -> {
                    Instant today = now.atZone(ZoneOffset.UTC)
                            .with(time)
                            .truncatedTo(ChronoUnit.SECONDS)
                            .toInstant();
                    return today.isAfter(now) ? today.minus(Duration.ofDays(1)) : today;
                })
                .filter(moment -> moment.isAfter(last))
                .max(Instant::compareTo);
    }

    /** At each reminder time, one node raises a summary alert of everything unresolved. */
    private void remind(SagaAdminStore.Open open) {
        Instant now = clock.instant();
        Optional<Instant> due = due(now);
        boolean isOurs = due.isPresent() && monitor.tryClaimRun("saga-patrol", due.get());
        last = now;
        boolean isClear = open.letters().isEmpty() && open.held().isEmpty();
        if (due.isPresent() || isClear) {
            // On every node, since another may have raised the previous one.
            alerts.resolve(AlertKind.SAGA_PATROL, "sagas");
        }
        if (!isOurs) {
            return;
        }
        if (isClear) {
            log.info("Saga check: no open sagas");
            return;
        }
        List<String> ids = open.letters().stream()
                .map(SagaAdminStore.Letter::requestId)
                .limit(50)
                .toList();
        alerts.raise(new Alert(
                AlertKind.SAGA_PATROL,
                "sagas",
                Alert.Severity.WARNING,
                "sagas need an operator",
                Map.of(
                        "dead_letters", Integer.toString(open.letters().size()),
                        "held", Integer.toString(open.held().size()),
                        "requests", String.join(" ", ids))));
    }

    private static Alert deadLetter(SagaAdminStore.Letter letter) {
        String saga = letter.saga().value();
        String tries = Integer.toString(letter.tries());
        var facts = Map.of("saga", saga, "biz_id", letter.bizId(), "step", letter.step(), "tries", tries);
        return SagaAlerts.deadLetter(letter.requestId(), facts)
                .withError(letter.error())
                .withFact("definition", letter.definition());
    }

    private static Alert unclaimed(SagaMonitorStore.Overdue overdue) {
        return new Alert(
                AlertKind.SAGA_UNKNOWN_KIND,
                overdue.kind().type() + " version " + overdue.kind().version(),
                Alert.Severity.CRITICAL,
                "no node claims these due sagas: configure the participants that this version calls, or start a node"
                        + " that has them",
                Map.of(
                        "saga", overdue.kind().type(),
                        "version", Integer.toString(overdue.kind().version()),
                        "sagas", Long.toString(overdue.count()),
                        "due_for", overdue.longest().toString()));
    }
}
