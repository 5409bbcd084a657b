package tallygate.gateway.alert;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.alert.ChannelNotifier.SentAlert;

/**
 * Makes a fault that comes and goes one incident for one channel. Its first resolution is prompt. If it returns, that is
 * sent once, as recurring, and resolved only after a quiet time. Not thread-safe.
 */
final class Recurrences {
    /** The fact of a sent alert that lists the {@link FaultIdentity} of each message about its incident. */
    static final String CAUSES = "causes";

    /** The fact of a {@code delivery-failing} that continues its route's outage. */
    static final String OF_OUTAGE = "of_outage";

    private static final Duration RETURNS_WITHIN = Duration.ofMinutes(30);
    private static final Duration QUIET = Duration.ofMinutes(10);
    private static final int CAUSES_MAX = 20;

    /** By key, each with the time of its resolution. */
    private final Map<String, SentAlert> ended = new HashMap<>();

    /** A node that takes over the sending starts these times again. */
    private final Map<String, Long> quietSinceNanos = new HashMap<>();

    Map<String, SentAlert> ended() {
        return Map.copyOf(ended);
    }

    void ended(Map<String, SentAlert> byAllNodes) {
        ended.clear();
        ended.putAll(byAllNodes);
    }

    void recordEnd(SentAlert sent, long nowNanos) {
        ended.values().removeIf(old -> nowNanos - old.atNanos() > AlertLedger.ENDED_KEPT.toNanos());
        ended.put(sent.alert().key(), new SentAlert(sent.alert(), sent.incident(), nowNanos));
    }

    /** Joins failing deliveries to their route's outage if that has returned, or has just ended, with the same cause. */
    Alert joinOutage(Alert alert, long sinceNanos, Collection<SentAlert> unresolved) {
        if (!alert.is(AlertKind.DELIVERY_FAILING)
                || !about(Incidents.incidentOf(alert), unresolved.stream()).isEmpty()) {
            return alert;
        }
        Alert joined = alert.withFact(OF_OUTAGE, "true");
        Stream<SentAlert> outages =
                Stream.concat(unresolved.stream().filter(sent -> isRecurring(sent.alert())), endedBefore(sinceNanos));
        boolean hasSameCause = about(Incidents.incidentOf(joined), outages).stream()
                .anyMatch(outage -> hasCause(outage, FaultIdentity.of(alert))
                        && (!FaultIdentity.isTimeout(alert) || FaultIdentity.isTimeout(outage)));
        return hasSameCause ? joined : alert;
    }

    private Stream<SentAlert> endedBefore(long sinceNanos) {
        return ended.values().stream().filter(old -> sinceNanos - old.atNanos() <= RETURNS_WITHIN.toNanos());
    }

    /** Adds the facts that a message about the alert, and its record, need. */
    Alert mark(Alert alert, long sinceNanos, Collection<SentAlert> unresolved) {
        String incident = Incidents.incidentOf(alert);
        String cause = FaultIdentity.of(alert);
        List<Alert> open = about(incident, unresolved.stream());
        List<Alert> recent = about(incident, endedBefore(sinceNanos));
        boolean isRecurring = (open.isEmpty() ? recent.stream() : open.stream().filter(Recurrences::isRecurring))
                .anyMatch(earlier -> hasCause(earlier, cause));
        String causes = Stream.concat(
                        Stream.of(cause),
                        Stream.concat(open.stream(), recent.stream())
                                .flatMap(earlier ->
                                        Stream.of(earlier.fact(CAUSES).split(" "))))
                .filter(each -> !each.isEmpty())
                .distinct()
                .limit(CAUSES_MAX)
                .collect(Collectors.joining(" "));
        Alert marked = alert.withFact(CAUSES, causes);
        if (!isRecurring) {
            return marked;
        }
        // A fault may return as a milder kind of alert. Growing to what it was before is then no news.
        Alert.Severity severity = recent.stream()
                .filter(earlier -> !earlier.kind().equals(alert.kind()))
                .map(Alert::severity)
                .reduce(alert.severity(), BinaryOperator.maxBy(Comparator.naturalOrder()));
        return marked.withFact(AlertWording.RECURRING, "true").withSeverity(severity);
    }

    private static List<Alert> about(String incident, Stream<SentAlert> sent) {
        return sent.filter(each -> each.incident().equals(incident))
                .map(SentAlert::alert)
                .toList();
    }

    static boolean isRecurring(Alert alert) {
        return alert.facts().containsKey(AlertWording.RECURRING);
    }

    private static boolean hasCause(Alert sent, String cause) {
        return sent.fact(CAUSES).contains(cause);
    }

    /**
     * A resolution that is held back must not hide another fault. Nor must an outage, if the receiver comes back and
     * responds with an error.
     */
    static boolean hasAnotherCause(Alert alert, Alert sent) {
        boolean isBackWithError = (alert.is(AlertKind.ROUTE_FAILING) || alert.is(AlertKind.DELIVERY_FAILING))
                && FaultIdentity.isErrorResponse(alert)
                && sent.fact(CAUSES).startsWith(FaultIdentity.of(alert.withoutFacts(AlertWording.ERROR)));
        return (isRecurring(sent) || isBackWithError) && !hasCause(sent, FaultIdentity.of(alert));
    }

    /** Those of the sent alerts that are no longer open whose resolution is due. */
    List<SentAlert> resolvable(List<SentAlert> gone, long nowNanos) {
        Set<String> keys = gone.stream().map(sent -> sent.alert().key()).collect(Collectors.toSet());
        quietSinceNanos.keySet().retainAll(keys);
        keys.forEach(key -> quietSinceNanos.putIfAbsent(key, nowNanos));
        Set<String> held = gone.stream()
                .filter(sent -> isRecurring(sent.alert())
                        && nowNanos - quietSinceNanos.getOrDefault(sent.alert().key(), nowNanos) < QUIET.toNanos())
                .map(SentAlert::incident)
                .collect(Collectors.toSet());
        return gone.stream().filter(sent -> !held.contains(sent.incident())).toList();
    }

    void keepQuietTimes(Recurrences beforeReload) {
        quietSinceNanos.putAll(beforeReload.quietSinceNanos);
    }

    /** Called while this node does not see whether the faults stay away. */
    void forgetQuietTimes() {
        quietSinceNanos.clear();
    }
}
