package tallygate.gateway.node;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.alert.OutageRules;
import tallygate.gateway.runtime.StoreException;

/**
 * Tracks whether the database accepts writes, judging by startup attempts and node heartbeats. It never calls the
 * database itself, so {@code /readyz} and the {@code database-down} alert also work while connections hang.
 */
public final class DatabaseHealth {
    /** Three missed heartbeats. A quicker failover pages nobody. */
    private static final Duration GRACE = Duration.ofSeconds(15);

    private final Alerts alerts;
    private final LongSupplier nanos;
    private final InstantSource clock;
    private long lastSuccessNanos;
    private boolean hasConnected;
    private boolean isWaitingForOlderNodes;
    private @Nullable Sentence error;

    public DatabaseHealth(Alerts alerts, LongSupplier nanos, InstantSource clock) {
        this.clock = clock;
        this.alerts = alerts;
        this.nanos = nanos;
        this.lastSuccessNanos = nanos.getAsLong();
    }

    synchronized void recordSuccess() {
        lastSuccessNanos = nanos.getAsLong();
        hasConnected = true;
        error = null;
    }

    /** The database has answered, but this node may not use it yet. That is no outage. */
    public synchronized void recordWaitForOlderNodes() {
        lastSuccessNanos = nanos.getAsLong();
        isWaitingForOlderNodes = true;
        error = null;
    }

    public synchronized void recordFailure(StoreException failure) {
        error = failure.sentence();
    }

    /** Whether the last heartbeat has failed. */
    public synchronized boolean isFailing() {
        return error != null;
    }

    public synchronized boolean isUp() {
        return hasConnected && !isDown();
    }

    /** For {@code /readyz}, which needs no login and therefore omits the error. */
    public synchronized String state() {
        if (isDown()) {
            return "down: no successful write for " + sinceSuccess().toSeconds() + " s";
        }
        if (hasConnected) {
            return "up";
        }
        return isWaitingForOlderNodes ? "waits for older nodes to stop, or migrates after them" : "connecting";
    }

    public synchronized void updateAlert() {
        if (!isDown()) {
            alerts.resolve(AlertKind.DATABASE_DOWN, "database");
        } else if (isOverdue()) {
            alerts.raise(new Alert(
                            AlertKind.DATABASE_DOWN,
                            "database",
                            Alert.Severity.CRITICAL,
                            "The database is unreachable or accepts no writes. Callbacks get 503 and no tasks run.",
                            Map.of("node", ProcessInfo.nodeName()))
                    .withError(error == null ? OutageRules.NO_RESPONSE : error)
                    .began(Optional.of(clock.instant().minus(sinceSuccess()))));
        }
    }

    private boolean isDown() {
        return error != null || (hasConnected && isOverdue());
    }

    private boolean isOverdue() {
        return sinceSuccess().compareTo(GRACE) > 0;
    }

    private Duration sinceSuccess() {
        return Duration.ofNanos(nanos.getAsLong() - lastSuccessNanos);
    }
}
