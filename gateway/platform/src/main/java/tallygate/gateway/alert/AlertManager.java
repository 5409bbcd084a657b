package tallygate.gateway.alert;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.alert.AlertLedger.Aged;

/**
 * Tracks active alerts, and sends each channel their incidents: grouped, rate-limited, and with reminders and resolutions. Failed
 * deliveries are retried. With a shared ledger, one node notifies for the cluster. Thread-safe, but only one thread may
 * call {@link #round}.
 */
public final class AlertManager implements Alerts {
    private static final int OPEN_MAX = 1_000;

    /** Admitted beyond that limit, so that a flood of one kind cannot hide another. */
    private static final int RESERVED_PER_KIND = 20;

    /** A round takes longer only if several channels time out. */
    private static final Duration ROUND_MAX = Duration.ofMinutes(2);

    private static final String FIRST_ORDER = "first_order";
    private static final List<String> COUNTED_APART = List.of(
            AlertWording.WAITING,
            AlertWording.ORDERS,
            AlertWording.NEWEST_ORDER,
            AlertWording.NEWEST_TASK,
            AlertWording.SUCCEEDING,
            "refused");

    private final Alerts log;
    private final InstantSource clock;
    private final LongSupplier nanos;
    private final MeterRegistry meters;
    private final Map<String, ActiveAlert> open = new LinkedHashMap<>();
    private final AlertCauses causes = new AlertCauses(this);
    private final Map<String, Alert> endings = new ConcurrentHashMap<>();
    private final Incidents incidents = new Incidents();
    private final AtomicReference<@Nullable List<ChannelNotifier>> nextNotifiers = new AtomicReference<>();
    private final Map<String, List<Alert>> parts = new ConcurrentHashMap<>();
    private List<ChannelNotifier> notifiers = List.of();
    private volatile Duration gather = AlertIntervals.STANDARD.gather();
    private volatile List<Incident> active = List.of();
    private volatile OptionalLong allSentNanos = OptionalLong.empty();
    private volatile Map<String, String> receivers = Map.of();
    private volatile Map<String, String> participants = Map.of();
    private volatile Optional<ClusterAlertCoordinator> shared = Optional.empty();

    private record ActiveAlert(Alert alert, long sinceNanos) {}

    /** @param log also receives every alert, immediately */
    public AlertManager(Alerts log, InstantSource clock, LongSupplier nanos, MeterRegistry meters) {
        this.clock = clock;
        this.log = log;
        this.nanos = nanos;
        this.meters = meters;
        Gauge.builder(
                        "tallygate.alerts.open",
                        this,
                        alertManager -> alertManager.open().size())
                .description("Active alerts on this node.")
                .register(meters);
    }

    /** Replaces the channels. New channels get the active alerts; one that keeps its name does not get them again. */
    public void channels(List<AlertChannel> channels, AlertIntervals intervals) {
        gather = intervals.gather();
        nextNotifiers.set(channels.stream()
                .map(channel -> new ChannelNotifier(
                        channel, intervals, alert -> endings.getOrDefault(alert.key(), alert), meters))
                .toList());
    }

    /** Starts coordinating notifications with the other nodes. */
    public void share(AlertLedger ledger) {
        shared = Optional.of(new ClusterAlertCoordinator(ledger, nanos, incidents));
    }

    /** Sets the hosts of routes' receivers, which their alerts then name, and of saga participants. */
    public void hosts(Map<String, String> byRoute, Map<String, String> byParticipant) {
        receivers = Map.copyOf(byRoute);
        participants = Map.copyOf(byParticipant);
    }

    /** The route, and the others that deliver to its host. */
    public List<String> routesOfSameReceiver(String route) {
        Map<String, String> hosts = receivers;
        return Stream.concat(Stream.of(route), hosts.keySet().stream().sorted())
                .distinct()
                .filter(other -> other.equals(route) || Objects.equals(hosts.get(other), hosts.get(route)))
                .toList();
    }

    /** Adds the receiver's host, by which alerts are grouped. A provider's failing API is no receiver's fault. */
    private Alert withReceiver(Alert alert) {
        if (alert.subject().startsWith(Incidents.INQUIRY_ROUTES) && alert.is(AlertKind::delaysRoute)) {
            return Incidents.explainedBy(AlertKind.PROVIDER_NOT_ASKED, alert);
        }
        if (alert.is(AlertKind.PARTICIPANT_FAILING)) {
            // A shop that is both receiver and participant has one outage.
            String host = participants.get(alert.subject());
            return host != null && receivers.containsValue(host) ? alert.withFact(AlertWording.RECEIVER, host) : alert;
        }
        String host = receivers.get(alert.facts().getOrDefault("route", alert.subject()));
        boolean isOfRoute = alert.is(kind -> kind.isOfFailures()
                || (kind.incident() == IncidentKind.NOT_DELIVERED && kind.runbook() != AlertKind.Runbook.SAGAS));
        return host != null && isOfRoute ? alert.withFact(AlertWording.RECEIVER, host) : alert;
    }

    @Override
    public void raise(Alert raised) {
        Alert alert = withReceiver(raised);
        log.raise(alert);
        endings.remove(alert.key());
        synchronized (open) {
            ActiveAlert before = open.get(alert.key());
            if (before != null
                    || open.size() < OPEN_MAX
                    || openOfKind(alert.kind()).count() < RESERVED_PER_KIND) {
                open.put(
                        alert.key(),
                        before == null
                                ? new ActiveAlert(alert, nanos.getAsLong())
                                : new ActiveAlert(withFactsOf(before.alert(), alert), before.sinceNanos()));
            }
        }
    }

    /** Carries over the undelivered money, the fault's start and the first failed order to an alert raised again. */
    private static Alert withFactsOf(Alert before, Alert alert) {
        Map<String, String> facts = new HashMap<>(alert.facts());
        for (String name : COUNTED_APART) {
            Optional.ofNullable(before.facts().get(name)).ifPresent(value -> facts.putIfAbsent(name, value));
        }
        Optional.ofNullable(before.facts().get(AlertWording.BEGAN)).ifPresent(at -> facts.put(AlertWording.BEGAN, at));
        if (alert.kind().equals(AlertKind.TASK_FAILED.code())) {
            Optional.ofNullable(before.facts()
                            .getOrDefault(FIRST_ORDER, before.facts().get(AlertWording.ORDER)))
                    .filter(first -> !first.equals(facts.get(AlertWording.ORDER)))
                    .ifPresent(first -> facts.put(FIRST_ORDER, first));
        }
        return alert.withFacts(facts);
    }

    @Override
    public void resolve(String kind, String subject) {
        log.resolve(kind, subject);
        synchronized (open) {
            open.remove(Alert.key(kind, subject));
        }
        recordResolution(kind, subject, "");
    }

    /** Makes the coming resolution say that nothing was repaired. The alert's {@code reason} selects the text. */
    public void explainEnd(Alert ending) {
        endings.put(ending.key(), ending.withFact(AlertWording.UNREPAIRED, "true"));
    }

    void recordResolution(String kind, String subject, String cause) {
        shared.ifPresent(coordinator -> coordinator.resolved(kind, subject, cause));
    }

    @Override
    public Alerts forCause(String cause) {
        return causes.of(cause);
    }

    @Override
    public void divide(AlertKind kind, String subject, List<Alert> into) {
        parts.put(Alert.key(kind.code(), subject), List.copyOf(into));
    }

    /** Raises these alerts and resolves all others of their kind. */
    public void replace(AlertKind kind, List<Alert> current) {
        Set<String> subjects = current.stream().map(Alert::subject).collect(Collectors.toSet());
        current.forEach(this::raise);
        openOfKind(kind.code())
                .filter(alert -> !subjects.contains(alert.subject()))
                .forEach(alert -> resolve(kind.code(), alert.subject()));
    }

    /** Adds facts that another job counts, such as undelivered money, by subject. They survive a repeated raise. */
    public void addFacts(AlertKind kind, Function<String, Map<String, String>> facts) {
        for (Alert alert : openOfKind(kind.code()).toList()) {
            Map<String, String> waiting = facts.apply(alert.subject());
            synchronized (open) {
                waiting.forEach((name, value) -> open.computeIfPresent(
                        alert.key(),
                        (_, active) -> new ActiveAlert(active.alert().withFact(name, value), active.sinceNanos())));
            }
        }
    }

    /**
     * The alerts of a kind that are open on this node, plus those that any node has sent and not yet resolved, also
     * before a restart. The latter have no facts.
     */
    public Collection<Alert> unresolved(AlertKind kind) {
        Map<String, Alert> bySubject = new LinkedHashMap<>();
        Stream.concat(openOfKind(kind.code()), shared.stream().flatMap(ClusterAlertCoordinator::sent))
                .filter(alert -> alert.kind().equals(kind.code()))
                .forEach(alert -> bySubject.putIfAbsent(alert.subject(), alert));
        return bySubject.values();
    }

    private Stream<Alert> openOfKind(String kind) {
        return open().stream().filter(alert -> alert.kind().equals(kind));
    }

    /** The active alerts, oldest first. */
    public List<Alert> open() {
        synchronized (open) {
            return open.values().stream().map(ActiveAlert::alert).toList();
        }
    }

    /** The open incidents of all nodes, as of the latest round, without the alerts that belong to none. */
    public List<Incident> incidents() {
        return active;
    }

    /** Merges the alerts of all nodes, groups them into incidents and sends what is due. Call about once a second. */
    public void round() throws InterruptedException {
        takeNextChannels();
        Optional<ClusterAlertCoordinator> cluster = shared;
        boolean speaksForAll =
                cluster.map(ClusterAlertCoordinator::sharesSendersView).orElse(false);
        List<Aged> own;
        synchronized (open) {
            own = open.values().stream()
                    .map(each -> new Aged(
                            speaksForAll ? each.alert() : asOfThisNode(each.alert()),
                            Duration.ofNanos(nanos.getAsLong() - each.sinceNanos())))
                    .toList();
        }
        cluster.ifPresent(found -> found.exchange(own));
        Instant now = cluster.flatMap(ClusterAlertCoordinator::now).orElseGet(clock::instant);
        boolean isComplete = cluster.map(ClusterAlertCoordinator::isComplete).orElse(true);
        List<TrackedIncident> all = incidents.all();
        // Collects the incidents that this round may change. Only the node that sends for the cluster stores them.
        Set<TrackedIncident> changed =
                all.stream().filter(incident -> incident.endedAt().isEmpty()).collect(Collectors.toSet());
        incidents.update(
                cluster.map(found -> found.withOthers(own)).orElse(own).stream()
                        .flatMap(whole -> partsOf(whole, now))
                        .toList(),
                now,
                gather,
                isComplete);
        active = all.stream()
                .filter(incident -> incident.isActive() && incident.key.kind() != IncidentKind.NONE)
                .map(TrackedIncident::latest)
                .toList();
        boolean isSender = cluster.map(ClusterAlertCoordinator::isSender).orElse(true);
        for (ChannelNotifier notifier : notifiers) {
            String channel = notifier.channel().name();
            if (isSender) {
                all.stream()
                        .filter(one ->
                                one.endedAt().isEmpty() || one.toldTo(channel).isPresent())
                        .forEach(changed::add);
                boolean hasSent = notifier.round(all, isComplete, now, nanos.getAsLong());
                cluster.filter(_ -> hasSent).ifPresent(found -> {
                    found.keep(List.copyOf(changed));
                    found.save();
                });
            } else {
                notifier.standBy(all);
                cluster.ifPresent(found -> found.assumeTold(channel, now));
            }
            notifier.reportTo(this, all);
        }
        all.stream().filter(TrackedIncident::isActive).forEach(changed::add);
        cluster.filter(_ -> isSender).ifPresent(found -> found.keep(List.copyOf(changed)));
        allSentNanos =
                all.stream().anyMatch(this::isUnsent) ? OptionalLong.empty() : OptionalLong.of(nanos.getAsLong());
    }

    /** Marks database-down as this node's own fault if it has refused no webhook: other nodes may be recording all. */
    private static Alert asOfThisNode(Alert alert) {
        return alert.is(AlertKind.DATABASE_DOWN)
                        && !alert.fact("node").isEmpty()
                        && Set.of("", "0").contains(alert.fact("refused"))
                ? alert.withFact(AlertWording.REASON, AlertWording.ONE_NODE).withoutFacts("refused")
                : alert;
    }

    /** Replaces an alert by the parts that {@link #divide} has set for it, if there are any. */
    private Stream<Aged> partsOf(Aged whole, Instant now) {
        return parts.getOrDefault(whole.alert().key(), List.of(whole.alert())).stream()
                .map(part -> {
                    // A part may be younger than its alert.
                    Duration age = Duration.between(part.since(Instant.MAX), now);
                    boolean isYounger = !part.equals(whole.alert()) && age.abs().compareTo(whole.age()) < 0;
                    return new Aged(part, isYounger ? age.abs() : whole.age());
                });
    }

    private void takeNextChannels() {
        List<ChannelNotifier> next = nextNotifiers.getAndSet(null);
        if (next != null) {
            notifiers.stream()
                    .map(before -> before.channel().name())
                    .filter(name -> next.stream()
                            .noneMatch(kept -> kept.channel().name().equals(name)))
                    .forEach(removed -> resolve(AlertKind.ALERTS_NOT_DELIVERED, removed));
            notifiers = next;
        }
    }

    private boolean isUnsent(TrackedIncident incident) {
        List<ChannelNotifier> takers = notifiers.stream()
                .filter(notifier -> incident.isActive() && notifier.takes(incident.latest(), nanos.getAsLong()))
                .toList();
        return !takers.isEmpty() && takers.stream().noneMatch(one -> one.hasGot(incident));
    }

    /** Whether, as of a recent round, every open alert has reached one of the channels that should take it. */
    public boolean hasSentAll() {
        return allSentNanos.stream().anyMatch(at -> nanos.getAsLong() - at <= ROUND_MAX.toNanos());
    }
}
