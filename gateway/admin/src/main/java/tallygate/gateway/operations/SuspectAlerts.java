package tallygate.gateway.operations;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;

/**
 * Raises {@code maybe-forged} for each endpoint with deliveries that arrived under a revoked key and that nobody has
 * released or voided. A real payment among them is still kept from the shop, and a forged one may be in its books.
 */
public final class SuspectAlerts {
    public static final Duration INTERVAL = Duration.ofSeconds(30);

    private final RevocationStore store;
    private final Alerts alerts;

    /** The search reads every task that a revocation covers, so it stops once it has found none. */
    private final AtomicBoolean mayHaveSuspects = new AtomicBoolean(true);

    public SuspectAlerts(RevocationStore store, Alerts alerts) {
        this.store = store;
        this.alerts = alerts;
    }

    /** Resumes the search. Called while a revocation runs. */
    public void expectSuspects() {
        mayHaveSuspects.set(true);
    }

    public void check() {
        if (!mayHaveSuspects.getAndSet(false)) {
            return;
        }
        try {
            store.endpoints().forEach(endpoint -> store.suspects(endpoint).ifPresent(found -> report(endpoint, found)));
        } catch (RuntimeException e) {
            expectSuspects();
            throw e;
        }
    }

    private void report(String endpoint, RevocationStore.Suspects found) {
        List<TaskRow> unchecked = found.tasks().stream()
                .filter(task -> found.hasMore() || needsVerdict(task))
                .toList();
        if (!found.isDone() || !unchecked.isEmpty()) {
            expectSuspects();
        }
        if (unchecked.isEmpty()) {
            alerts.resolve(AlertKind.MAYBE_FORGED, endpoint);
            return;
        }
        TaskRow first = unchecked.getFirst();
        alerts.raise(AlertWording.alert(
                AlertKind.MAYBE_FORGED,
                endpoint,
                Alert.Severity.WARNING,
                Map.of("endpoint", endpoint, "task", first.id().toString(), AlertWording.ORDER, first.bizId())));
    }

    /** A finished delivery that moves no money may stay unchecked. */
    private static boolean needsVerdict(TaskRow task) {
        boolean isFinished = task.status() == TaskStatus.SUCCESS || task.status() == TaskStatus.COMPENSATED;
        return !isFinished || !task.effectKey().isEmpty();
    }
}
