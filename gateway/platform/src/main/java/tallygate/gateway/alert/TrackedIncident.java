package tallygate.gateway.alert;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Cause;
import tallygate.gateway.alert.Alert.Severity;
import tallygate.gateway.alert.AlertLedger.Aged;
import tallygate.gateway.text.AmountText;
import tallygate.gateway.text.FormerErrors;

/**
 * The state of one incident, and what each channel has been told of it. The incident ends after a quiet time without an
 * alert: 30 minutes if it has reopened, else 5, or none for kind {@code NONE}. The fields are stored as JSON, so their
 * names are a stored format. Times are the database's. Not thread-safe.
 */
public final class TrackedIncident {
    static final Duration QUIET = Duration.ofMinutes(5);
    static final Duration QUIET_IF_REOPENED = Duration.ofMinutes(30);
    private static final int EVIDENCE_STORED = 20;
    private static final int REMEMBERED_MAX = 5_000;

    /** A higher value of one of these facts means further money. */
    private static final List<String> GROWING =
            List.of("task", "discrepancy", AlertWording.ORDERS, AlertWording.LAST_LOST, "lost_until");

    private static final Comparator<Incident> WORSE = Comparator.comparing(Incident::severity)
            .thenComparingInt(incident -> -incident.evidence().getFirst().rank())
            .thenComparingLong(incident -> incident.count().orders())
            .thenComparing(incident -> AmountText.size(incident.count().money()));

    /**
     * What a channel has got.
     *
     * @param unresolved the leading alerts of its messages, until they are sent as resolved
     * @param wasCritical whether one of them was; null if an earlier release has stored this
     */
    record Told(
            Severity severity,
            Instant firstAt,
            Instant at,
            Set<String> causes,
            List<Alert> unresolved,
            @Nullable Boolean wasCritical) {}

    final Incident.Key key;
    private final Instant openedAt;

    /** Its own key, and those of other incidents that one wrong clock would have opened. */
    final Set<Incident.Key> keys = new HashSet<>();

    /** The kinds of all its alerts so far, and the routes, endpoints and accounts that they named. */
    final Set<String> kinds = new TreeSet<>();

    final Set<String> places = new TreeSet<>();
    final Map<String, Told> told = new TreeMap<>();

    /** For each cause that the first-ranked alerts name, since when they have named it without a break. */
    private final Map<String, Instant> causes = new TreeMap<>();

    /** By a hash of an order, or of an alert and a fact in {@link #GROWING}, the highest value so far. */
    private final Map<Integer, Long> seen = new HashMap<>();

    private Incident latest;
    private Incident worst;
    private Instant activeAt;

    Instant causeSeenAt = Instant.EPOCH;
    Instant grownAt = Instant.EPOCH;
    boolean isReopened;

    /** When it had lasted long enough to be sent. */
    @Nullable
    Instant announcedAt;

    private @Nullable Instant endedAt;

    /** The alerts of this round that keep it open, and those that it only explains. */
    final transient List<Aged> members = new ArrayList<>();

    final transient List<Aged> symptoms = new ArrayList<>();

    private transient List<Alert> evidence = List.of();

    @JsonCreator
    TrackedIncident(@JsonProperty("latest") Incident first, @JsonProperty("openedAt") Instant openedAt) {
        this.key = first.key();
        this.openedAt = openedAt;
        this.latest = first;
        this.worst = first;
        this.activeAt = openedAt;
        keys.add(key);
    }

    /** Creates an incident that is already over, and that no channel has got. */
    public static TrackedIncident ended(Incident incident, Instant until) {
        var ended = new TrackedIncident(incident, incident.since());
        ended.places.addAll(incident.lead().places());
        ended.announcedAt = incident.since();
        ended.activeAt = until;
        ended.endedAt = until.plus(QUIET);
        return ended;
    }

    /** Takes in the alerts of a round. Only with {@code isComplete} is a missing alert known to have ended. */
    void update(Instant now, boolean isComplete) {
        if (members.isEmpty()) {
            causes.clear();
            if (isComplete
                    && hasPassed(
                            isReopened ? QUIET_IF_REOPENED : key.kind() == IncidentKind.NONE ? Duration.ZERO : QUIET,
                            activeAt,
                            now)) {
                endedAt = now;
            }
            return;
        }
        List<Aged> all = Stream.concat(members.stream(), symptoms.stream()).toList();
        evidence = all.stream().map(Aged::alert).toList();
        Severity severity =
                evidence.stream().map(Alert::severity).max(Enum::compareTo).orElseThrow();

        List<Alert> oldestFirst = all.stream()
                .sorted(Comparator.comparing(Aged::age).reversed())
                .map(Aged::alert)
                .toList();
        latest = new Incident(
                key,
                severity,
                members.stream().map(aged -> aged.since(now)).reduce(latest.since(), (a, b) -> a.isBefore(b) ? a : b),
                evidence.stream().limit(EVIDENCE_STORED).toList(),
                IncidentCount.of(key, oldestFirst));
        worst = announcedAt == null || WORSE.compare(latest, worst) >= 0 ? latest : worst;
        activeAt = now;
        Set<String> leading = evidence.stream()
                .filter(alert -> alert.kind().equals(evidence.getFirst().kind()) && !alert.isPartial())
                .flatMap(TrackedIncident::causesOf)
                .collect(Collectors.toSet());
        causes.keySet().retainAll(leading);
        leading.forEach(cause -> causes.putIfAbsent(cause, now));
        for (Alert alert : evidence) {
            places.addAll(alert.places());
            if ((key.kind() == IncidentKind.NEEDS_DECISION || key.kind() == IncidentKind.NOT_ARRIVING)
                    && isFurtherMoney(alert)) {
                grownAt = now;
            }
        }
    }

    /** Whether this time has passed since then, or the clock has gone back by that much. */
    static boolean hasPassed(Duration time, Instant since, Instant now) {
        return Duration.between(since, now).abs().compareTo(time) >= 0;
    }

    /** Each paused route and each failing URL needs a repair of its own. */
    private static Stream<String> causesOf(Alert alert) {
        String code = FaultCause.of(alert).code();
        if (alert.is(AlertKind.LANE_PAUSED) || alert.is(AlertKind.ENDPOINT_UNREACHABLE)) {
            return alert.places().stream().map(place -> alert.kind() + " " + place);
        }
        return code.isEmpty() || alert.is(AlertKind.GAP_FOUND) ? Stream.empty() : Stream.of(code);
    }

    /** Whether the alert names a new order or a higher count. Channels hear of that at most once an hour. */
    private boolean isFurtherMoney(Alert alert) {
        if (seen.size() > REMEMBERED_MAX) {
            seen.clear();
        }
        boolean isNew = seen.putIfAbsent(alert.fact(AlertWording.ORDER).hashCode(), 0L) == null;
        boolean hasGrown = false;
        for (String fact : GROWING) {
            long value = numberOf(alert.fact(fact));
            Long before = value == 0 ? null : seen.putIfAbsent((alert.key() + fact).hashCode(), value);
            if (before != null) {
                isNew = false;
                hasGrown |= value > before;
                seen.put((alert.key() + fact).hashCode(), Math.max(value, before));
            }
        }
        return isNew || hasGrown;
    }

    private static long numberOf(String fact) {
        try {
            return fact.endsWith("Z")
                    ? Instant.parse(fact).toEpochMilli()
                    : Long.parseLong(fact.replace(AlertWording.AT_LEAST, ""));
        } catch (NumberFormatException | DateTimeParseException _) {
            return 0;
        }
    }

    /** Whether a cause that the channel has not heard of has led for five minutes. */
    boolean hasNewCause(Told before, Instant now) {
        return causes.entrySet().stream()
                .anyMatch(
                        cause -> !isKnown(cause.getKey(), before.causes()) && hasPassed(QUIET, cause.getValue(), now));
    }

    /** Version 0.12.0 stored some causes as a hash of their text. Such a hash stands for any unclassified cause. */
    private static boolean isKnown(String cause, Set<String> known) {
        return known.contains(cause)
                || (new Cause(cause).isOther() && known.stream().map(Cause::new).anyMatch(FormerErrors::isHashed));
    }

    /** The incident as a channel is to get it: led by an alert whose cause is new to the channel, if there is one. */
    Incident messageFor(String channel) {
        Set<String> known = toldTo(channel).map(Told::causes).orElse(Set.of());
        List<Alert> alerts = new ArrayList<>(evidence);
        alerts.sort(Comparator.comparing(alert ->
                causesOf(alert).noneMatch(cause -> causes.containsKey(cause) && !isKnown(cause, known))
                        && !known.isEmpty()));
        return new Incident(key, latest.severity(), latest.since(), alerts, latest.count());
    }

    void recordSent(String channel, Alert lead, Instant at) {
        Optional<Told> before = Optional.ofNullable(told.get(channel));
        Set<String> known = new TreeSet<>(toldTo(channel).map(Told::causes).orElse(Set.of()));
        evidence.stream().flatMap(TrackedIncident::causesOf).forEach(known::add);
        List<Alert> unresolved = new ArrayList<>(unresolvedAt(channel));
        unresolved.removeIf(alert -> alert.key().equals(lead.key()));
        unresolved.add(lead);
        boolean wasCritical = lead.severity() == Severity.CRITICAL || (before.isPresent() && !lacksCritical(channel));
        told.put(
                channel,
                new Told(lead.severity(), before.map(Told::firstAt).orElse(at), at, known, unresolved, wasCritical));
        announcedAt = announcedAt == null ? at : announcedAt;
    }

    void recordResolved(String channel) {
        told.computeIfPresent(
                channel,
                (_, sent) -> new Told(
                        sent.severity(), sent.firstAt(), sent.at(), sent.causes(), List.of(), sent.wasCritical()));
    }

    /** Whether such an alert keeps it open, or did when it was last active. */
    boolean has(AlertKind kind, String subject) {
        return latest().has(kind.code(), subject)
                || members.stream().anyMatch(aged -> aged.alert().key().equals(Alert.key(kind.code(), subject)));
    }

    /** Empty if the channel has got nothing, or if its last word was RESOLVED. */
    Optional<Told> toldTo(String channel) {
        return Optional.ofNullable(told.get(channel))
                .filter(found -> !found.unresolved().isEmpty());
    }

    List<Alert> unresolvedAt(String channel) {
        return toldTo(channel).map(Told::unresolved).orElse(List.of());
    }

    /** Whether an alert of the latest round keeps it open. */
    boolean isActive() {
        return !members.isEmpty();
    }

    /** The incident with all the alerts of the latest round in which it was active. */
    Incident latest() {
        return evidence.isEmpty()
                ? latest
                : new Incident(key, latest.severity(), latest.since(), evidence, latest.count());
    }

    /** The incident as it was when it was most severe, with its deepest cause, the most orders and the most money. */
    public Incident worst() {
        return worst;
    }

    public Instant openedAt() {
        return openedAt;
    }

    /** When it last had an open alert. */
    public Instant activeAt() {
        return activeAt;
    }

    /** When its quiet time was over. */
    public Optional<Instant> endedAt() {
        return Optional.ofNullable(endedAt);
    }

    /** Whether the channel has had messages about it, but no critical one. */
    public boolean lacksCritical(String channel) {
        Told sent = told.get(channel);
        return sent != null && Boolean.FALSE.equals(sent.wasCritical());
    }

    /** When each channel first got it. */
    public Map<String, Instant> sentAt() {
        Map<String, Instant> times = new TreeMap<>();
        told.forEach((channel, sent) -> times.put(channel, sent.firstAt()));
        return times;
    }

    /** Whether it is about the whole installation, or one of its alerts has named this route, endpoint or account. */
    public boolean concerns(String place) {
        return key.kind() == IncidentKind.NOT_RECORDED || places.contains(place) || places.contains(Alert.EVERY_PLACE);
    }
}
