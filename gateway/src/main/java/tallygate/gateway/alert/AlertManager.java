package tallygate.gateway.alert;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks active alerts and sends each channel grouped, rate-limited notifications, reminders and resolutions. Failed
 * deliveries are retried. With a shared ledger, one node notifies for the cluster. Thread-safe, but only one thread may
 * call {@link #round}.
 */
public final class AlertManager implements Alerts {
    private static final int OPEN_MAX = 1_000;

    /** Admitted beyond that limit, so that a flood of one kind cannot hide another. */
    private static final int RESERVED_PER_KIND = 20;

    private final Alerts log;
    private final LongSupplier nanos;
    private final MeterRegistry meters;
    private final Map<Key, Open> open = new LinkedHashMap<>();
    private volatile List<ChannelNotifier> lines = List.of();
    private volatile Optional<ClusterAlertCoordinator> shared = Optional.empty();

    private record Key(String kind, String subject) {
        static Key of(Alert alert) {
            return new Key(alert.kind(), alert.subject());
        }
    }

    private record Open(Alert alert, long sinceNanos) {}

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

    /** Replaces the channels. New channels receive the active alerts. */
    public void channels(List<AlertChannel> channels, AlertIntervals intervals) {
        lines = channels.stream()
                .map(channel -> new ChannelNotifier(channel, intervals, meters))
                .toList();
    }

    /** Starts coordinating notifications with the other nodes. */
    public void share(AlertLedger ledger) {
        shared = Optional.of(new ClusterAlertCoordinator(ledger, nanos));
    }

    @Override
    public void raise(Alert alert) {
        log.raise(alert);
        synchronized (open) {
            Open before = open.get(Key.of(alert));
            if (before != null
                    || open.size() < OPEN_MAX
                    || openOfKind(alert.kind()).count() < RESERVED_PER_KIND) {
                open.put(Key.of(alert), new Open(alert, before == null ? nanos.getAsLong() : before.sinceNanos()));
            }
        }
    }

    @Override
    public void resolve(String kind, String subject) {
        log.resolve(kind, subject);
        synchronized (open) {
            open.remove(new Key(kind, subject));
        }
    }

    /** Raises these alerts and resolves all others of their kind. */
    public void replace(String kind, List<Alert> current) {
        Set<String> subjects = current.stream().map(Alert::subject).collect(Collectors.toSet());
        current.forEach(this::raise);
        openOfKind(kind)
                .filter(alert -> !subjects.contains(alert.subject()))
                .forEach(alert -> resolve(kind, alert.subject()));
    }

    /** The alerts of a kind that are open here, or that any node has sent and not resolved, also before a restart. */
    public Collection<Alert> unresolved(String kind) {
        Map<String, Alert> bySubject = new LinkedHashMap<>();
        Stream.concat(openOfKind(kind), shared.stream().flatMap(ClusterAlertCoordinator::sent))
                .filter(alert -> alert.kind().equals(kind))
                .forEach(alert -> bySubject.putIfAbsent(alert.subject(), alert));
        return bySubject.values();
    }

    private Stream<Alert> openOfKind(String kind) {
        return open().stream().filter(alert -> alert.kind().equals(kind));
    }

    /** The active alerts, oldest first. */
    public List<Alert> open() {
        synchronized (open) {
            return open.values().stream().map(Open::alert).toList();
        }
    }

    /** Sends due notifications. Call about once a second. */
    public void round() throws InterruptedException {
        Map<String, ChannelNotifier.ActiveAlert> own = new LinkedHashMap<>();
        synchronized (open) {
            open.forEach((key, alert) -> own.put(
                    key.kind() + '\n' + key.subject(),
                    new ChannelNotifier.ActiveAlert(alert.alert(), alert.sinceNanos())));
        }
        Optional<ClusterAlertCoordinator> coordinator = shared;
        if (coordinator.isPresent()) {
            coordinator.get().round(own, lines);
            return;
        }
        for (ChannelNotifier notifier : lines) {
            notifier.round(own, _ -> true, nanos.getAsLong());
        }
    }

    /** Sends a test alert to one channel. */
    public AlertChannel.SendResult test(String channel) throws InterruptedException {
        for (ChannelNotifier notifier : lines) {
            if (notifier.channel().name().equals(channel)) {
                var trial = new Alert(
                        "test",
                        channel,
                        Alert.Severity.NOTICE,
                        "This is a test: Tallygate alerts arrive here.",
                        Map.of());
                return notifier.channel().send(new AlertMessage(List.of(trial), List.of(), 0));
            }
        }
        return new AlertChannel.SendResult.Failed("there is no channel " + channel);
    }
}
