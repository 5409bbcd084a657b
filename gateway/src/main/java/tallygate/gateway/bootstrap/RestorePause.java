package tallygate.gateway.bootstrap;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.Database;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.store.RestoredLanes;
import tallygate.gateway.task.work.LaneStore;

/**
 * Stops deliveries and sagas after the database was restored, until an operator first resumes a route. The data may be
 * a copy, or lack what the shop has done since. The pause is stored on the special lane {@code LaneStore.RESTORE}, by
 * the restore script or by a node that finds rows missing at its start. A restore needs all nodes stopped, so a running
 * node only has to watch for the end of the pause.
 */
final class RestorePause {
    private static final Logger log = LoggerFactory.getLogger(RestorePause.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Actor GATEWAY = new Actor("tallygate", "gateway");
    private static final String SUBJECT = "database";

    private final Database database;
    private final Alerts alerts;
    private final JobScheduler jobs;
    private final LastSeen lastSeen;
    private volatile boolean isOn;
    private volatile boolean isOpen;

    RestorePause(Database database, RuntimeContext runtime, Path dataDir) {
        this.lastSeen = new LastSeen(database.restoreEvidence(), dataDir);
        this.database = database;
        this.alerts = runtime.alerts();
        this.jobs = runtime.newScheduler();
    }

    boolean isOn() {
        return isOn;
    }

    /** Call before this node joins the cluster. */
    void open(Collection<String> routes, Runnable onEnd) {
        if (lastSeen.hasDatabaseGoneBack()) {
            log.error("the database lacks rows that this node has seen in it, so it was restored; starting paused");
            database.restoreEvidence().endSessions();
            database.lanes().pause(LaneStore.RESTORE, GATEWAY, RestoredLanes.WHY);
        }
        isOn = lasts();
        if (isOn) {
            pause(routes);
            database.recordDowntime();
        }
        if (!isOpen) {
            isOpen = true;
            jobs.schedule("last-seen", INTERVAL, lastSeen::record);
            if (isOn) {
                jobs.schedulePaced("restore-pause", INTERVAL, () -> watch(onEnd));
            }
        }
    }

    /** While the pause lasts, pauses these routes too. The restore script knew only those of its own configuration. */
    void pause(Collection<String> routes) {
        if (isOn && lasts()) {
            routes.forEach(route -> database.lanes().pause(route, GATEWAY, RestoredLanes.WHY));
        }
    }

    /** Whether the stored pause still holds. First ends it if an operator has resumed any route. */
    private boolean lasts() {
        if (database.hasResumedSinceRestore()) {
            database.lanes().resume(LaneStore.RESTORE, GATEWAY, "an operator has resumed a route");
        }
        return database.lanes().lanes().stream()
                .anyMatch(lane ->
                        lane.route().equals(LaneStore.RESTORE) && lane.pause().isPresent());
    }

    private NextRun watch(Runnable onEnd) {
        if (isOn && lasts()) {
            alerts.raise(new Alert(
                    AlertKind.DATA_RESTORED,
                    SUBJECT,
                    Alert.Severity.CRITICAL,
                    "the data was restored, so nothing is delivered and no saga runs until an operator resumes a route",
                    Map.of()));
        } else if (isOn) {
            isOn = false;
            alerts.resolve(AlertKind.DATA_RESTORED, SUBJECT);
            onEnd.run();
        }
        return NextRun.after(isOn ? INTERVAL : Duration.ofMinutes(1));
    }

    /** Call when this node has stopped writing. */
    void recordLastRows() {
        try {
            if (isOpen) {
                lastSeen.record();
            }
        } catch (StoreException e) {
            log.warn("kind={} the newest rows were not recorded", e.kind());
        }
    }

    void close() {
        jobs.close();
    }
}
