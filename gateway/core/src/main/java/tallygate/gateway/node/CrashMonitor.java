package tallygate.gateway.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.runtime.StoreException;

/**
 * Raises {@code node-down} for each host whose gateway has gone silent, or keeps stopping without a clean shutdown.
 * Each process (a <em>run</em>) reports to {@link RunStore} every 30 seconds. A host is reported if a run has been
 * silent for two minutes and no node has replaced it, or after three crashes in six hours, the last within 30 minutes.
 */
public final class CrashMonitor implements AutoCloseable {
    public static final Duration INTERVAL = Duration.ofSeconds(30);

    private static final Logger log = LoggerFactory.getLogger(CrashMonitor.class);
    /** A process that runs has reported within this time. */
    private static final Duration LATE = INTERVAL.plusSeconds(15);

    private static final Duration SILENT = Duration.ofMinutes(2);
    private static final Duration REMEMBERED = Duration.ofDays(1);

    /** A rolling update has an additional node for less than this time. */
    private static final Duration ROLLOUT = Duration.ofMinutes(5);

    /** A node that is alone looks for others this often. */
    private static final int UPDATES_PER_SEARCH = 10;

    private static final int UPDATES_AFTER_START = 3;
    private static final int CRASHES_MIN = 3;
    private static final Duration COUNTED = Duration.ofHours(6);
    private static final Duration STABLE = Duration.ofMinutes(30);

    private final RunStore store;
    private final long run;
    private final AlertManager alerts;
    private final LongSupplier nanos;
    private final String host = ProcessInfo.hostName();
    private long updates;
    private boolean hasOthers;

    private long steadySinceNanos;
    private boolean isClosed;

    /** @param run identifies this process */
    public CrashMonitor(RunStore store, long run, AlertManager alerts, LongSupplier nanos) {
        this.nanos = nanos;
        this.store = store;
        this.run = run;
        this.alerts = alerts;
    }

    public synchronized void update() {
        if (isClosed) {
            return;
        }
        if (updates == 0) {
            store.forget(REMEMBERED);
        }
        // If the database's clock jumps ahead, every node seems late, and so does this one.
        boolean isOnTime = store.recordAlive(run, host, LATE);
        long now = nanos.getAsLong();
        if (updates++ == 0 || !isOnTime) {
            steadySinceNanos = now;
        }
        if (hasOthers || updates <= UPDATES_AFTER_START || updates % UPDATES_PER_SEARCH == 0) {
            findBadNodes(now - steadySinceNanos >= SILENT.toNanos());
        }
    }

    /** @param isSteady false if this node could not report lately, so that the others may not have been able to either */
    private void findBadNodes(boolean isSteady) {
        Set<String> known = alerts.unresolved(AlertKind.NODE_DOWN).stream()
                .map(Alert::subject)
                .collect(Collectors.toSet());
        List<RunStore.Run> runs = store.runs();
        hasOthers = runs.stream().filter(other -> !other.isStopped()).count() > 1;
        List<Alert> found = new ArrayList<>();
        runs.stream().collect(Collectors.groupingBy(RunStore.Run::host)).forEach((name, own) -> {
            List<RunStore.Run> crashes = crashesAmong(own);
            if (crashes.size() >= CRASHES_MIN
                    && crashes.stream().anyMatch(crash -> crash.seenAgo().compareTo(STABLE) < 0)) {
                found.add(alert(name, "crashes", Integer.toString(crashes.size())));
            } else if ((isSteady || known.contains(name)) && own.stream().anyMatch(one -> isMissed(one, runs))) {
                found.add(alert(name, AlertWording.REASON, "silent"));
            }
        });
        alerts.replace(AlertKind.NODE_DOWN, found);
    }

    private static Alert alert(String host, String fact, String value) {
        return AlertWording.alert(AlertKind.NODE_DOWN, host, Alert.Severity.WARNING, Map.of(fact, value));
    }

    /** The host's recent processes that another has replaced without a clean stop. */
    private static List<RunStore.Run> crashesAmong(List<RunStore.Run> own) {
        return own.stream()
                .filter(run -> isSilent(run, LATE, COUNTED))
                .filter(run -> own.stream()
                        .anyMatch(next -> next.startedAgo().compareTo(run.seenAgo()) <= 0 && !next.equals(run)))
                .toList();
    }

    private static boolean isSilent(RunStore.Run run, Duration atLeast, Duration atMost) {
        return !run.isStopped()
                && run.seenAgo().compareTo(atLeast) > 0
                && run.seenAgo().compareTo(atMost) < 0;
    }

    /**
     * Whether the run is silent, and fewer nodes run now than when it was last seen. If it was already running five
     * minutes before that, there must also be fewer than then, so that a rolling update's extra node does not count.
     */
    static boolean isMissed(RunStore.Run run, List<RunStore.Run> runs) {
        if (!isSilent(run, SILENT, REMEMBERED)) {
            return false;
        }
        long running = runs.stream()
                .filter(other -> !other.isStopped() && other.seenAgo().compareTo(SILENT) <= 0)
                .count();
        Duration beforeRollout = run.seenAgo().plus(ROLLOUT);
        return running <= othersAt(run.seenAgo(), run, runs)
                && (run.startedAgo().compareTo(beforeRollout) < 0 || running <= othersAt(beforeRollout, run, runs));
    }

    private static long othersAt(Duration ago, RunStore.Run run, List<RunStore.Run> runs) {
        return runs.stream()
                .filter(other -> !other.equals(run)
                        && other.startedAgo().compareTo(ago) > 0
                        && other.seenAgo().compareTo(ago) < 0)
                .count();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        try {
            store.recordCleanStop(run);
        } catch (StoreException e) {
            log.warn("kind={} the clean stop could not be recorded, so it counts as a crash", e.kind());
        }
    }
}
