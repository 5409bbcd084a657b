package tallygate.gateway.alert;

import static tallygate.gateway.alert.TrackedIncident.hasPassed;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.alert.AlertLedger.Aged;

/**
 * Groups the open alerts into incidents, so that one fault causes one notification. An alert is a <em>member</em> of
 * the incident with its {@link Incident.Key}, and keeps that incident open. If an incident explains the alert, as a
 * database outage explains a backlog, the alert is only a <em>symptom</em>. Both are evidence. Not thread-safe.
 */
public final class Incidents {
    /** The fact of an alert that is evidence under another. It names that alert's kind. */
    public static final String CAUSE = "cause";

    /** The fact that lists the endpoints which an alert is about, separated by {@value #SEPARATOR}. */
    public static final String ENDPOINTS = "endpoints";

    /** The fact that names the only participant whose failure can be the alert's cause. */
    public static final String PARTICIPANT = "participant";

    public static final String SEPARATOR = ", ";

    /** How the routes begin whose tasks query a provider. */
    public static final String INQUIRY_ROUTES = "tallygate:confirm";

    /** Set by {@link #explainedBy}. Only nodes see it. */
    public static final String POSSIBLE_CAUSE = "possible_cause";

    /** How long an ended incident can explain recoveries, since a provider may take that long to retry. */
    public static final Duration REMEMBERED = Duration.ofHours(6);

    static final String BOOKING_QUEUE = "(booking)";

    /** The backlog has to drain, and delays are averaged over ten minutes. */
    private static final Duration AFTERMATH = Duration.ofMinutes(15);

    /** A webhook may be lost this long after the last alert about its cause. */
    private static final Duration LOSS_MARGIN = Duration.ofMinutes(2);

    /** The open incidents, and those that have ended lately. */
    private final List<TrackedIncident> all = new ArrayList<>();

    /** By the key of each alert that is not first in its incident, the kind of the alert that is. */
    private final Map<String, String> marks = new HashMap<>();

    Incidents() {}

    public static boolean isSymptom(Map<String, String> facts) {
        return facts.containsKey(CAUSE);
    }

    /**
     * Makes the alert evidence of an alert of the other kind, whatever its subject, while that is open and shortly
     * after. This is for causes that only the detector can tell. Example: a stale gap check may come from a failing
     * provider, whereas other stale jobs do not.
     */
    public static Alert explainedBy(AlertKind cause, Alert alert) {
        return alert.withFact(POSSIBLE_CAUSE, (alert.fact(POSSIBLE_CAUSE) + " " + cause.code()).strip());
    }

    List<TrackedIncident> all() {
        return all;
    }

    private Stream<TrackedIncident> open() {
        return all.stream().filter(incident -> incident.endedAt().isEmpty());
    }

    /** Adds the fact {@link #CAUSE} to an alert that is only evidence, for {@code GET /alerts}. */
    Alert marked(Alert alert) {
        String cause = marks.get(alert.key());
        return cause == null
                ? alert
                : alert.withFact(POSSIBLE_CAUSE, namedCauses(alert)).withFact(CAUSE, cause);
    }

    /** Whether a channel has got the alert, or an open incident to which it belongs. */
    boolean isSent(Alert alert) {
        return unresolved().anyMatch(sent -> sent.key().equals(alert.key()))
                || open().anyMatch(incident -> !incident.told.isEmpty()
                        && (incident.keys.contains(Incident.Key.of(alert))
                                || incident.latest().has(alert.kind(), alert.subject())));
    }

    /** The alerts that some channel has got, but not yet as resolved. */
    Stream<Alert> unresolved() {
        return all.stream()
                .flatMap(incident -> incident.told.values().stream())
                .flatMap(told -> told.unresolved().stream());
    }

    private static String namedCauses(Alert alert) {
        return alert.facts().getOrDefault(POSSIBLE_CAUSE, alert.fact(CAUSE));
    }

    /** Regroups the alerts. {@code isComplete} says that an alert which is not among them is known to have ended. */
    void update(Collection<Aged> alerts, Instant now, Duration gather, boolean isComplete) {
        all.removeIf(incident -> incident.announcedAt == null
                || incident.endedAt()
                        .filter(at -> hasPassed(REMEMBERED, at, now))
                        .isPresent());
        all.forEach(incident -> {
            incident.members.clear();
            incident.symptoms.clear();
        });
        marks.clear();
        // Causes come before what they may explain.
        alerts.stream()
                .sorted(Comparator.comparing((Aged aged) -> !aged.isRipe())
                        .thenComparing(aged -> !namedCauses(aged.alert()).isEmpty())
                        .thenComparingInt(aged -> aged.alert().rank())
                        .thenComparing(Aged::age, Comparator.reverseOrder()))
                .forEach(aged -> place(aged, now));
        open().toList().forEach(incident -> incident.update(now, isComplete));
        open().forEach(this::joinIfMigrated);
        // An incident may be sent once a member has lasted for the gathering time, or at once if it has reopened.
        for (TrackedIncident incident : all) {
            if (incident.announcedAt == null
                    && (incident.isReopened
                            || incident.members.stream()
                                    .anyMatch(aged -> aged.age().compareTo(gather) >= 0))) {
                incident.announcedAt = now;
            }
            Alert lead = incident.latest().evidence().getFirst();
            Stream.concat(incident.members.stream().skip(1), incident.symptoms.stream())
                    .filter(aged -> !aged.alert().kind().equals(lead.kind()))
                    .forEach(aged -> marks.put(aged.alert().key(), lead.kind()));
        }
    }

    /** Makes the alert a symptom of an incident that explains it, or else a member of its own, which it may open. */
    private void place(Aged published, Instant now) {
        List<String> named = List.of(namedCauses(published.alert()).split(" "));
        var aged = new Aged(published.alert().withoutFacts(CAUSE, POSSIBLE_CAUSE), published.age());
        Alert alert = aged.alert();
        Incident.Key key = Incident.Key.of(alert);
        Optional<TrackedIncident> own = open().filter(incident -> incident.keys.contains(key))
                .findFirst()
                .or(() -> open().filter(incident ->
                                isOfClock(alert) && isOfClock(incident.latest().lead()))
                        .findFirst());
        Optional<TrackedIncident> cause = (own.isPresent() ? own.stream() : all.reversed().stream())
                .filter(incident -> explains(incident, aged, key, named, now))
                .findFirst();
        if (cause.isPresent()) {
            cause.get().symptoms.add(aged);
        } else if (aged.isRipe() || own.isPresent()) {
            TrackedIncident incident = own.orElseGet(() -> create(Incident.of(alert, aged.since(now)), now));
            incident.members.add(aged);
            incident.keys.add(key);
            incident.kinds.add(alert.kind());
            incident.places.addAll(alert.places());
            incident.causeSeenAt = alert.isOfThePast() ? incident.causeSeenAt : now;
        }
    }

    /** A wrong clock makes the gateway reject the providers' signatures, and the receivers reject its own. */
    private static boolean isOfClock(Alert alert) {
        return FaultCause.of(alert).type() == FaultCause.Type.CLOCK;
    }

    private TrackedIncident create(Incident first, Instant now) {
        var incident = new TrackedIncident(first, now);
        incident.isReopened = all.stream()
                .filter(earlier -> earlier.keys.contains(first.key()))
                .flatMap(earlier -> earlier.endedAt().stream())
                .anyMatch(at -> !hasPassed(TrackedIncident.QUIET_IF_REOPENED, at, now));
        all.add(incident);
        return incident;
    }

    /** Whether the alert is a consequence of the incident. It is then evidence, but does not keep the incident open. */
    private static boolean explains(
            TrackedIncident incident, Aged aged, Incident.Key its, List<String> named, Instant now) {
        Alert alert = aged.alert();
        boolean isRecent = !hasPassed(AFTERMATH, incident.causeSeenAt, now);
        // An endpoint's rejections count as going on until its next webhook, which may be hours away.
        boolean isFromItsTime = alert.lastLost()
                .or(() -> Optional.of(aged.since(now)).filter(_ -> alert.is(AlertKind.ENDPOINT_REFUSES_EVERYTHING)))
                .map(lost -> lost.isBefore(incident.causeSeenAt.plus(LOSS_MARGIN)))
                .orElse(isRecent && alert.is(AlertKind::followsOutage));
        // An alert about the past, such as a mean delay, does not prolong its own incident unless it has been sent.
        if (incident.keys.contains(its)) {
            return alert.isOfThePast()
                    && isFromItsTime
                    && incident.told.keySet().stream()
                            .flatMap(channel -> incident.unresolvedAt(channel).stream())
                            .noneMatch(sent -> sent.key().equals(alert.key()));
        }
        String participant = alert.fact(PARTICIPANT);
        if (isRecent
                && named.stream().anyMatch(incident.kinds::contains)
                && (participant.isEmpty() || incident.has(AlertKind.PARTICIPANT_FAILING, participant))) {
            return true;
        }
        if (incident.key.kind() == IncidentKind.NOT_RECORDED) {
            return alert.is(AlertKind::followsOutage) && isFromItsTime;
        }
        // An incident of the whole installation explains alerts of its kind about the routes or endpoints it names.
        return incident.key.scope().isEmpty()
                && incident.key.kind() == its.kind()
                && alert.places().stream().anyMatch(incident::concerns)
                && (incident.isActive() || isFromItsTime);
    }

    /**
     * Replaces the incidents by the stored ones, and returns the duplicates to delete. Two nodes that had no database
     * have each stored the outage, and the later incident is dropped.
     */
    List<TrackedIncident> replaceAll(List<TrackedIncident> oldestFirst) {
        all.clear();
        List<TrackedIncident> duplicates = new ArrayList<>();
        for (TrackedIncident stored : oldestFirst) {
            boolean isDuplicate = stored.endedAt().isEmpty() && open().anyMatch(other -> other.key.equals(stored.key));
            (isDuplicate ? duplicates : all).add(stored);
        }
        return duplicates;
    }

    /**
     * An alert that was sent before there were incidents has been migrated into one of its own. If its fault goes on,
     * the incident about that fault counts as sent, and the migrated one ends without a message.
     */
    private void joinIfMigrated(TrackedIncident alone) {
        Alert alert = alone.worst().lead();
        if (alone.key.kind() != IncidentKind.NONE || alone.key.equals(Incident.Key.of(alert))) {
            return;
        }
        open().filter(other -> other.isActive() && other.latest().has(alert.kind(), alert.subject()))
                .findFirst()
                .ifPresent(other -> {
                    alone.told.forEach((channel, told) ->
                            other.recordSent(channel, alert.withSeverity(told.severity()), told.at()));
                    alone.told.clear();
                });
    }
}
