package tallygate.gateway.operations;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;

/**
 * Raises {@code maybe-forged} for each endpoint with deliveries that arrived under a revoked key and that nobody has
 * released or voided. A real payment among them is still kept from the shop, and a forged one may be in its books.
 * The alert is critical while the endpoint still accepts that key, since further forgeries would then be delivered.
 */
public final class SuspectAlerts {
    public static final Duration INTERVAL = Duration.ofSeconds(30);

    private final RevocationStore store;
    private final Alerts alerts;
    private final Supplier<EndpointTable> endpoints;
    private final InstantSource clock;

    /** The search reads every task that a revocation covers, so it stops once it has found none. */
    private final AtomicBoolean mayHaveSuspects = new AtomicBoolean(true);

    private boolean hasRevocations;

    public SuspectAlerts(RevocationStore store, Alerts alerts, Supplier<EndpointTable> endpoints, InstantSource clock) {
        this.clock = clock;
        this.endpoints = endpoints;
        this.store = store;
        this.alerts = alerts;
    }

    /** Resumes the search. Called while a revocation runs. */
    public void expectSuspects() {
        mayHaveSuspects.set(true);
    }

    public void check() {
        if (!mayHaveSuspects.getAndSet(false) && !(hasRevocations && store.hasRecentUndo())) {
            return;
        }
        try {
            store.revokedKeys().forEach((endpoint, keys) -> {
                hasRevocations = true;
                if (acceptsAny(endpoint, keys)) {
                    expectSuspects();
                    alerts.raise(AlertWording.alert(
                            AlertKind.MAYBE_FORGED,
                            endpoint,
                            Alert.Severity.CRITICAL,
                            Map.of("endpoint", endpoint, AlertWording.REASON, "key-accepted")));
                } else {
                    store.suspects(endpoint).ifPresent(found -> report(endpoint, found));
                }
            });
        } catch (RuntimeException e) {
            expectSuspects();
            throw e;
        }
    }

    private boolean acceptsAny(String endpoint, List<String> keyIds) {
        return endpoints.get().endpoints().stream()
                .filter(configured -> configured.name().equals(endpoint))
                .flatMap(configured -> configured.bound().keys().stream())
                .anyMatch(key -> keyIds.contains(key.id())
                        && key.notAfter().filter(clock.instant()::isAfter).isEmpty());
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
