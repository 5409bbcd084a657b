package tallygate.gateway.alert;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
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
import tallygate.gateway.alert.ChannelNotifier.ActiveAlert;

/**
 * Tracks active alerts and sends each channel grouped, rate-limited notifications, reminders and resolutions. Failed
 * deliveries are retried. With a shared ledger, one node notifies for the cluster. Thread-safe, but only one thread may
 * call {@link #round}.
 */
public final class AlertManager implements Alerts {
    private static final int OPEN_MAX = 1_000;

    /** Admitted beyond that limit, so that a flood of one kind cannot hide another. */
    private static final int RESERVED_PER_KIND = 20;

    /** A round takes longer only if several channels time out. */
    private static final Duration ROUND_MAX = Duration.ofMinutes(2);

    private static final String ORDER = "biz_id";
    private static final String FIRST_ORDER = "first_order";

    private final Alerts log;
    private final LongSupplier nanos;
    private final MeterRegistry meters;
    private final Map<String, ActiveAlert> open = new LinkedHashMap<>();
    private final AlertCauses causes = new AlertCauses(this, this::recordResolution);
    private final Map<String, Alert> endings = new ConcurrentHashMap<>();
    private final Incidents incidents = new Incidents();
    private final AtomicReference<@Nullable List<ChannelNotifier>> nextNotifiers = new AtomicReference<>();
    private List<ChannelNotifier> notifiers = List.of();
    private volatile OptionalLong allSentNanos = OptionalLong.empty();
    private volatile Map<String, String> receivers = Map.of();
    private volatile Optional<ClusterAlertCoordinator> shared = Optional.empty();

    /** @param log also receives every alert, immediately */
    public AlertManager(Alerts log, LongSupplier nanos, MeterRegistry meters) {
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

    /**
     * Replaces the channels. New channels receive the active alerts; one that keeps its name does not get them again.
     */
    public void channels(List<AlertChannel> channels, AlertIntervals intervals) {
        nextNotifiers.set(channels.stream()
                .map(channel -> new ChannelNotifier(
                        channel, intervals, alert -> endings.getOrDefault(alert.key(), alert), meters))
                .toList());
    }

    /** Starts coordinating notifications with the other nodes. */
    public void share(AlertLedger ledger) {
        shared = Optional.of(new ClusterAlertCoordinator(ledger, nanos, incidents));
    }

    /** Sets the host of each route's receiver, which alerts about the route then name. */
    public void receivers(Map<String, String> byRoute) {
        receivers = Map.copyOf(byRoute);
    }

    /** Whether two routes deliver to one host. */
    public boolean haveSameReceiver(String route, String other) {
        return route.equals(other)
                || receivers.containsKey(route) && Objects.equals(receivers.get(route), receivers.get(other));
    }

    private Alert withReceiver(Alert alert) {
        return AlertKind.of(alert.kind())
                .filter(kind -> kind.delaysRoute() || kind.isOfFailures() || kind == AlertKind.DELIVERY_FAILING)
                .map(_ -> receivers.get(alert.subject()))
                .map(host -> alert.withFact(AlertWording.RECEIVER, host))
                .orElse(alert);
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

    /** Keeps the undelivered money, the start of the fault, and the order that failed first, since the alert moves on to the latest. */
    private static Alert withFactsOf(Alert before, Alert alert) {
        Map<String, String> facts = new HashMap<>(alert.facts());
        for (String name : List.of(AlertWording.WAITING, AlertWording.ORDERS)) {
            Optional.ofNullable(before.facts().get(name)).ifPresent(value -> facts.putIfAbsent(name, value));
        }
        Optional.ofNullable(before.facts().get(AlertWording.BEGAN)).ifPresent(at -> facts.put(AlertWording.BEGAN, at));
        if (alert.kind().equals(AlertKind.TASK_FAILED.code())) {
            Optional.ofNullable(before.facts()
                            .getOrDefault(FIRST_ORDER, before.facts().get(ORDER)))
                    .filter(first -> !first.equals(facts.get(ORDER)))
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

    /** Has an alert's resolution say why it ends without a repair. Its text is that of its {@link AlertWording#REASON}. */
    public void explainEnd(Alert ending) {
        endings.put(ending.key(), ending.withFact(AlertWording.UNREPAIRED, "true"));
    }

    private void recordResolution(String kind, String subject, String cause) {
        shared.ifPresent(coordinator -> coordinator.resolved(kind, subject, cause));
    }

    @Override
    public Alerts forCause(String cause) {
        return causes.of(cause);
    }

    /** Raises these alerts and resolves all others of their kind. */
    public void replace(AlertKind kind, List<Alert> current) {
        Set<String> subjects = current.stream().map(Alert::subject).collect(Collectors.toSet());
        current.forEach(this::raise);
        openOfKind(kind.code())
                .filter(alert -> !subjects.contains(alert.subject()))
                .forEach(alert -> resolve(kind.code(), alert.subject()));
    }

    /**
     * Adds the undelivered money and orders to the open alerts of a kind. They stay when the alerts are raised again.
     *
     * @param facts by the alert's subject
     */
    public void addWaitingMoney(AlertKind kind, Function<String, Map<String, String>> facts) {
        for (Alert alert : openOfKind(kind.code()).toList()) {
            Map<String, String> waiting = facts.apply(alert.subject());
            synchronized (open) {
                waiting.forEach((name, value) -> open.computeIfPresent(
                        alert.key(),
                        (_, active) -> new ActiveAlert(active.alert().withFact(name, value), active.sinceNanos())));
            }
        }
    }

    /** The alerts of a kind that are open here, or that any node has sent and not resolved, also before a restart. */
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

    /** Sends due notifications. Call about once a second. */
    public void round() throws InterruptedException {
        Map<String, ActiveAlert> own;
        synchronized (open) {
            own = incidents.mark(open, nanos.getAsLong());
        }
        List<ChannelNotifier> next = nextNotifiers.getAndSet(null);
        if (next != null) {
            for (ChannelNotifier notifier : next) {
                notifiers.stream()
                        .filter(before -> before.channel()
                                .name()
                                .equals(notifier.channel().name()))
                        .forEach(notifier::takeOver);
            }
            notifiers.stream()
                    .map(before -> before.channel().name())
                    .filter(name -> next.stream()
                            .noneMatch(kept -> kept.channel().name().equals(name)))
                    .forEach(removed -> resolve(AlertKind.ALERTS_NOT_DELIVERED, removed));
            notifiers = next;
        }
        Map<String, ActiveAlert> active = send(own);
        notifiers.forEach(notifier -> notifier.reportTo(this));
        long now = nanos.getAsLong();
        incidents.recordSent(
                active.values().stream().filter(alert -> isKnown(alert, now)).toList(), now);
        allSentNanos = active.values().stream().anyMatch(alert -> isUnsent(alert, now))
                ? OptionalLong.empty()
                : OptionalLong.of(now);
    }

    /** Returns the alerts that the channels should have. */
    private Map<String, ActiveAlert> send(Map<String, ActiveAlert> own) throws InterruptedException {
        Optional<ClusterAlertCoordinator> coordinator = shared;
        if (coordinator.isPresent()) {
            return coordinator.get().round(own, notifiers);
        }
        for (ChannelNotifier notifier : notifiers) {
            notifier.round(own, _ -> true, nanos.getAsLong());
        }
        return own;
    }

    /** Whether a channel has got it or another alert of its incident. Without a channel, the log counts as one. */
    private boolean isKnown(ActiveAlert active, long nowNanos) {
        return notifiers.isEmpty()
                ? Incidents.isWorthSending(active, nowNanos)
                : notifiers.stream()
                        .anyMatch(notifier -> notifier.sentAbout(active).isPresent());
    }

    private boolean isUnsent(ActiveAlert active, long nowNanos) {
        List<ChannelNotifier> takers = notifiers.stream()
                .filter(notifier -> notifier.takes(active.alert(), nowNanos))
                .toList();
        return Incidents.isWorthSending(active, nowNanos)
                && !takers.isEmpty()
                && takers.stream()
                        .allMatch(notifier -> notifier.sentAbout(active).isEmpty());
    }

    /** Whether, as of a recent round, every open alert has reached one of the channels that should take it. */
    public boolean hasSentAll() {
        return allSentNanos.stream().anyMatch(at -> nanos.getAsLong() - at <= ROUND_MAX.toNanos());
    }
}
