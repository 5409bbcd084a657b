package tallygate.gateway.cli.serve;

import static tallygate.gateway.cli.support.Terminal.message;

import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.config.GatewayConfig;
import tallygate.config.text.Language;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.bootstrap.Gateway;
import tallygate.gateway.cli.support.DatabaseReport;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.StoredConflicts;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.database.Database;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.schema.OlderNodes;

/** Waits for the database, checks and migrates it, then lets the gateway accept webhooks. */
final class DatabaseStartup {
    private static final Logger log = LoggerFactory.getLogger(DatabaseStartup.class);
    private static final Duration PAUSE_FIRST = Duration.ofMillis(200);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

    /** Each attempt to alter a table that a dump holds delays any running node by a second. */
    private static final Duration MIGRATION_PAUSE_STEP = Duration.ofSeconds(10);

    private static final int MIGRATION_PAUSE_STEPS_MAX = 3;

    /** About ten minutes. Up to then, waiting for a dump is no outage of the database. */
    private static final int MIGRATION_WAITS_BEFORE_ALERT = 20;

    private static final Actor STARTER = new Actor("serve", "cli");

    private final Gateway gateway;
    private final Database database;
    private final GatewayConfig config;
    private final Clock clock;
    private final boolean isPaused;

    /** @param isPaused pauses every route until an operator resumes it */
    DatabaseStartup(Gateway gateway, Database database, GatewayConfig config, Clock clock, boolean isPaused) {
        this.gateway = gateway;
        this.database = database;
        this.config = config;
        this.clock = clock;
        this.isPaused = isPaused;
    }

    /** @return {@link Exit#OK} once open or if stopped earlier; otherwise the exit code of a permanent failure */
    int awaitOpen(CountDownLatch stopRequested, PrintWriter err) throws InterruptedException {
        Duration pause = PAUSE_FIRST;
        while (true) {
            try {
                return open(stopRequested, err);
            } catch (StoreException e) {
                gateway.databaseFailed(e);
                log.warn(
                        "kind={} Database not usable yet; webhooks get 503. Retrying in {} ms: {}",
                        e.kind(),
                        pause.toMillis(),
                        rootMessage(e));
            }
            if (stopRequested.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                return Exit.OK;
            }
            pause = pause.multipliedBy(2).compareTo(PAUSE_MAX) < 0 ? pause.multipliedBy(2) : PAUSE_MAX;
        }
    }

    private int open(CountDownLatch stopRequested, PrintWriter err) throws InterruptedException {
        List<Finding> findings = DatabaseReport.check(database, config, clock, Language.ENGLISH);
        if (findings.stream().anyMatch(Finding::isReadOnly)) {
            // Normal during a failover. A service manager would not restart after a configuration error.
            throw new StoreException(
                    StoreException.Kind.UNAVAILABLE, "the server is read_only; database.url must lead to the primary");
        }
        if (reportBlocking(findings, err)) {
            return Exit.CONFIG;
        }
        // Before the migration, because older nodes cannot come back after it.
        if (reportConflicts(err)) {
            return Exit.CONFIG;
        }
        OptionalInt migrated = migrate(stopRequested);
        if (migrated.isEmpty()) {
            return Exit.OK;
        }
        if (migrated.getAsInt() > 0) {
            findings = DatabaseReport.check(database, config, clock, Language.ENGLISH);
            // Older nodes may have started a saga meanwhile.
            if (reportConflicts(err)) {
                return Exit.CONFIG;
            }
        }
        if (reportBlocking(findings, err)
                || reportBlocking(List.of(database.connections().probeCommit()), err)) {
            return Exit.CONFIG;
        }
        findings.stream()
                .filter(finding -> finding.level() != Finding.Level.OK && !finding.isLossWindow())
                .forEach(finding -> log.warn("{}", DatabaseReport.line(finding)));
        Optional<String> fault = database.vault().prepare();
        if (fault.isPresent()) {
            return Terminal.fail(err, Exit.CONFIG, message("serve.payload-key", fault.get()));
        }
        reportLossWindow(findings);
        if (isPaused) {
            config.routes().keySet().forEach(this::pause);
            database.recordDowntime();
        }
        gateway.open();
        return Exit.OK;
    }

    /** @return the number of migrations that were pending; empty if the node was stopped while it waited */
    private OptionalInt migrate(CountDownLatch stopRequested) throws InterruptedException {
        for (int waits = 0; ; waits++) {
            Duration pause = MIGRATION_PAUSE_STEP.multipliedBy(Math.min(waits + 1, MIGRATION_PAUSE_STEPS_MAX));
            try {
                return OptionalInt.of(database.connections().migrate((_, _) -> {
                    gateway.waitsForOlderNodes();
                    if (stopRequested.await(OlderNodes.POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                        throw new CancellationException();
                    }
                }));
            } catch (CancellationException _) {
                return OptionalInt.empty();
            } catch (StoreException e) {
                if (e.kind() != StoreException.Kind.TRANSIENT) {
                    throw e;
                }
                if (waits >= MIGRATION_WAITS_BEFORE_ALERT) {
                    gateway.databaseFailed(e);
                }
                log.warn("Webhooks to this node get 503. Retrying in {} s: {}", pause.toSeconds(), e.getMessage());
            }
            if (stopRequested.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                return OptionalInt.empty();
            }
        }
    }

    /** @return whether any finding prevents the start */
    private boolean reportBlocking(List<Finding> findings, PrintWriter err) {
        List<Finding> blocking = DatabaseReport.blocking(findings, config.mode());
        blocking.forEach(finding -> err.println("tallygate: " + DatabaseReport.line(finding)));
        if (blocking.stream().anyMatch(Finding::isFatal)) {
            err.println("tallygate: " + message("serve.database-unusable"));
        } else if (!blocking.isEmpty()) {
            err.println("tallygate: " + message("serve.database-unsafe"));
        }
        return !blocking.isEmpty();
    }

    /** @return whether the configuration contradicts what is stored */
    private boolean reportConflicts(PrintWriter err) {
        List<String> conflicts = StoredConflicts.find(database, config, clock.instant());
        conflicts.forEach(conflict -> err.println("tallygate: " + conflict));
        return !conflicts.isEmpty();
    }

    private void pause(String route) {
        database.lanes().pause(route, STARTER, "the gateway was started with --paused");
        log.warn(
                "event=LANE_PAUSED route={} paused by --paused; resume with `tallygate routes resume {} --reason …`",
                route,
                route);
    }

    /** Reports in advance how much a database failover could lose. */
    private static void reportLossWindow(List<Finding> findings) {
        findings.stream().filter(Finding::isLossWindow).forEach(window -> {
            String line = DatabaseReport.line(window);
            if (window.level() == Finding.Level.OK) {
                log.info("{}", line);
            } else {
                log.warn("{}", line);
            }
        });
    }

    private static String rootMessage(Throwable problem) {
        Throwable root = problem;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }
}
