package tallygate.gateway.alert;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.gateway.alert.AlertLedger.Aged;

/**
 * Decides how long the alerts of a stopped node stay open. A restart repairs nothing, so they stay until a live node
 * has raised them again, has seen their cause end, or has had the time to observe it. Any thread may call
 * {@link #resolved}.
 */
final class OrphanedAlerts {
    /** Enough for a restart, and for the stopped node's leases to pass to another. */
    private static final Duration RESTART = Duration.ofMinutes(2);

    /** Enough to fill a ten-minute window, or for a second gap check. */
    private static final Duration SLOW_OBSERVATION = Duration.ofMinutes(15);

    /** For the result of a single run, which nothing observes again. */
    private static final Duration ONE_OFF = Duration.ofDays(7);

    /** A node's alerts are orphans only 20 s after it stopped, and an alert may be resolved meanwhile. */
    private static final Duration RESOLUTION_KEPT = Duration.ofSeconds(30);

    /** @param cause as given to {@link Alerts#forCause}; empty for the whole alert */
    private record Resolution(String key, String cause) {}

    private final Map<Resolution, Long> resolvedNanos = new ConcurrentHashMap<>();
    private final Map<String, Long> firstSeenNanos = new HashMap<>();

    private static Duration keptFor(String kind) {
        return switch (AlertKind.of(kind).orElse(null)) {
            case DISCREPANCIES_CAPPED, STATEMENT_TEST_ROWS, SAGA_PATROL -> ONE_OFF;
            case FAILED_TASK_RATIO,
                    WORK_DELAY,
                    EVENT_QUARANTINED,
                    PROVIDER_FAULT,
                    ILLEGAL_MOVE,
                    PROVIDER_NOT_ASKED,
                    WEBHOOK_MISCONFIGURED,
                    ALERTS_NOT_DELIVERED,
                    SAGA_STEP_SLOW -> SLOW_OBSERVATION;
            case null, default -> RESTART;
        };
    }

    void resolved(String kind, String subject, String cause, long nowNanos) {
        if (!keptFor(kind).equals(RESTART)) {
            resolvedNanos.put(new Resolution(Alert.key(kind, subject), cause), nowNanos);
        }
    }

    /** The orphans (alerts of stopped nodes) to delete: raised again, expired, or short-lived and never sent. */
    List<Alert> ended(AlertLedger.ClusterState cluster, Predicate<Alert> isSent, long nowNanos) {
        Set<String> orphans = keys(cluster.orphans());
        Set<String> live = keys(cluster.active());
        firstSeenNanos.keySet().retainAll(orphans);
        List<Alert> ended = new ArrayList<>();
        for (Aged orphan : cluster.orphans()) {
            Alert alert = orphan.alert();
            Duration kept = keptFor(alert.kind());
            Duration seenFor = Duration.ofNanos(nowNanos - firstSeenNanos.computeIfAbsent(alert.key(), _ -> nowNanos));
            if (live.contains(alert.key())
                    || (kept.equals(RESTART) && !isSent.test(alert))
                    || seenFor.compareTo(isResolved(alert) ? RESTART : kept) >= 0) {
                ended.add(alert);
            }
        }
        resolvedNanos
                .entrySet()
                .removeIf(each -> !orphans.contains(each.getKey().key())
                        && nowNanos - each.getValue() > RESOLUTION_KEPT.toNanos());
        return ended;
    }

    /** Whether this node has seen the cause end. For {@code discrepancies-capped}, the same day must be resolved. */
    private boolean isResolved(Alert alert) {
        boolean isOfOneDay = alert.kind().equals(AlertKind.DISCREPANCIES_CAPPED.code());
        return resolvedNanos.keySet().stream()
                .anyMatch(resolution -> resolution.key().equals(alert.key())
                        && (!isOfOneDay
                                || resolution.cause().equals(alert.facts().get("day"))));
    }

    private static Set<String> keys(List<Aged> alerts) {
        return alerts.stream().map(aged -> aged.alert().key()).collect(Collectors.toSet());
    }
}
