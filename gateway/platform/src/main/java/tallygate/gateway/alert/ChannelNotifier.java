package tallygate.gateway.alert;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;

/** Sends one channel the incidents that are new, worse or over, within its hourly limit, and retries a failed send. */
final class ChannelNotifier {
    private static final Logger log = LoggerFactory.getLogger(ChannelNotifier.class);
    private static final Duration RETRY_FIRST = Duration.ofSeconds(10);
    private static final Duration RETRY_MAX = Duration.ofMinutes(10);
    private static final Duration FURTHER_MONEY = Duration.ofHours(1);
    private static final int FAILURES_TO_ALERT = 3;

    /** By then the alert about a failure has ended, also if a stopped node raised it. */
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

    private final AlertChannel channel;
    private final AlertIntervals intervals;
    private final UnaryOperator<Alert> asEnded;
    private final Counter delivered;
    private final Counter failed;
    private final Deque<Long> sentNanos = new ArrayDeque<>();
    /** Until a message has arrived, the same incidents give the same id. */
    private Instant firstTriedAt = Instant.EPOCH;

    private int failures;
    private Sentence lastError = Sentence.EMPTY;
    private boolean hasDelivered;
    private long retryNanos;

    /** @param asEnded gives the form in which an alert is sent as resolved */
    ChannelNotifier(
            AlertChannel channel, AlertIntervals intervals, UnaryOperator<Alert> asEnded, MeterRegistry meters) {
        this.asEnded = asEnded;
        this.channel = channel;
        this.intervals = intervals;
        this.delivered = counter(meters, channel.name(), "delivered");
        this.failed = counter(meters, channel.name(), "failed");
    }

    private static Counter counter(MeterRegistry meters, String channel, String result) {
        return Counter.builder("tallygate.alert.messages")
                .description("Messages to alert channels.")
                .tags("channel", channel, "result", result)
                .register(meters);
    }

    AlertChannel channel() {
        return channel;
    }

    /**
     * Sends what is due, and returns whether a message went out.
     *
     * @param mayResolve false holds back resolutions, because another node may still have the alert
     */
    boolean round(List<TrackedIncident> all, boolean mayResolve, Instant now, long nowNanos)
            throws InterruptedException {
        List<TrackedIncident> ending = all.stream()
                .filter(incident -> mayResolve
                        && incident.endedAt().isPresent()
                        && incident.toldTo(channel.name()).isPresent())
                .collect(Collectors.toCollection(ArrayList::new));
        List<TrackedIncident> due = due(all, now, nowNanos);
        if ((due.isEmpty() && ending.isEmpty())
                || (failures > 0 && nowNanos - retryNanos < 0)
                || sentInLastHour(nowNanos) >= intervals.messagesPerHour()) {
            return false;
        }
        firstTriedAt = failures == 0 ? now : firstTriedAt;
        int max = intervals.alertsPerMessage();
        List<TrackedIncident> shown = Stream.concat(
                        due.stream().limit(max), ending.stream().limit(max))
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        AlertMessage message = message(all, due, ending, shown);
        while (shown.size() > 1 && !channel.fits(message)) {
            // It stays due for the next round.
            TrackedIncident last = shown.removeLast();
            due.remove(last);
            ending.remove(last);
            message = message(all, due, ending, shown);
        }
        if (channel.trySend(message) instanceof AlertChannel.SendResult.Failed(Sentence why)) {
            failed(why, nowNanos);
            return false;
        }
        failures = 0;
        hasDelivered = true;
        delivered.increment();
        sentNanos.add(nowNanos);
        List<Alert> leads = due.stream()
                .map(incident -> incident.messageFor(channel.name()).lead())
                .toList();
        ending.forEach(incident -> incident.recordResolved(channel.name()));
        for (int i = 0; i < due.size(); i++) {
            due.get(i).recordSent(channel.name(), leads.get(i), now);
        }
        return true;
    }

    /** Builds a message that describes the {@code shown} incidents, and only counts the others. */
    private AlertMessage message(
            List<TrackedIncident> all,
            List<TrackedIncident> due,
            List<TrackedIncident> ending,
            List<TrackedIncident> shown) {
        List<Incident> raised = due.stream()
                .map(incident -> incident.messageFor(channel.name()))
                .toList();
        List<AlertMessage.Ending> endings = endings(all, ending, raised);
        int raisedShown = (int) due.stream().takeWhile(shown::contains).count();
        int endingsShown = (int) ending.stream().takeWhile(shown::contains).count();
        String subjects = Stream.concat(
                        raised.stream().map(incident -> incident.key() + " " + incident.severity()),
                        endings.stream().map(ended -> ended.worst().key().toString()))
                .sorted()
                .collect(Collectors.joining("\n", firstTriedAt.toString(), ""));
        return new AlertMessage(
                UUID.nameUUIDFromBytes(subjects.getBytes(StandardCharsets.UTF_8)),
                raised.subList(0, raisedShown),
                endings.subList(0, endingsShown),
                raised.size() - raisedShown + endings.size() - endingsShown);
    }

    /** Several incidents can have one alert, which is then resolved with the last of them. */
    private List<AlertMessage.Ending> endings(
            List<TrackedIncident> all, List<TrackedIncident> ending, List<Incident> raised) {
        Set<String> kept = new HashSet<>();
        raised.forEach(incident -> kept.add(incident.lead().key()));
        all.stream()
                .filter(incident -> !ending.contains(incident))
                .flatMap(incident -> incident.unresolvedAt(channel.name()).stream())
                .forEach(alert -> kept.add(alert.key()));
        List<AlertMessage.Ending> endings = new ArrayList<>();
        ending.forEach(incident -> endings.add(new AlertMessage.Ending(
                incident.worst(),
                incident.activeAt(),
                incident.unresolvedAt(channel.name()).stream()
                        .filter(alert -> kept.add(alert.key()))
                        .map(asEnded)
                        .toList(),
                all.stream()
                        .filter(other -> other.isActive() && other.key.kind() != IncidentKind.NONE)
                        .filter(other -> other.places.stream().anyMatch(incident::concerns))
                        .map(TrackedIncident::latest)
                        .sorted(Comparator.comparing(Incident::severity).reversed())
                        .toList())));
        return endings;
    }

    private void failed(Sentence why, long nowNanos) {
        failed.increment();
        lastError = why;
        Duration pause = RETRY_FIRST.multipliedBy(1L << Math.min(failures, 10));
        retryNanos = nowNanos + (pause.compareTo(RETRY_MAX) < 0 ? pause : RETRY_MAX).toNanos();
        failures++;
        log.warn(
                "channel={} failures={} alert delivery failed; retrying with backoff: {}",
                channel.name(),
                failures,
                why);
    }

    /** Once one incident is due, the others that have just opened share its message. The most urgent come first. */
    private List<TrackedIncident> due(List<TrackedIncident> all, Instant now, long nowNanos) {
        List<TrackedIncident> due = all.stream()
                .filter(incident -> incident.isActive() && takes(incident.latest(), nowNanos))
                .filter(incident -> incident.toldTo(channel.name())
                        .map(told -> isNews(incident, told, now))
                        .orElse(true))
                .sorted(Comparator.comparing(
                                (TrackedIncident incident) -> incident.latest().severity())
                        .reversed()
                        .thenComparingInt(incident ->
                                AlertProblem.rankOf(incident.latest().lead().kind())))
                .collect(Collectors.toCollection(ArrayList::new));
        if (due.size() > 1) {
            due.removeIf(incident -> isAboutThisChannel(incident.latest()));
        }
        return due.stream().anyMatch(incident -> incident.announcedAt != null) ? due : new ArrayList<>();
    }

    /** An incident is sent again if it is more severe, has a new cause or more money, or is due for a reminder. */
    private boolean isNews(TrackedIncident incident, TrackedIncident.Told told, Instant now) {
        Alert lead = incident.latest().lead();
        // These are no faults, so they get no reminder unless they have something else to say.
        boolean isRepeated = (lead.is(AlertKind.EVENT_TYPE_REFUSED) || lead.is(AlertKind.TEST_ENVIRONMENT))
                && lead.summary().equals(told.unresolved().getLast().summary());
        return lead.severity().compareTo(told.severity()) > 0
                || incident.hasNewCause(told, now)
                || (incident.grownAt.isAfter(told.at()) && TrackedIncident.hasPassed(FURTHER_MONEY, told.at(), now))
                || (!isRepeated && TrackedIncident.hasPassed(intervals.remind(), told.at(), now));
    }

    /**
     * Whether the incident is severe enough for this channel. The alert about the channel's own failure is sent
     * whatever its severity, because only a message shows that the channel works again, unless another just has.
     */
    boolean takes(Incident incident, long nowNanos) {
        return isAboutThisChannel(incident)
                ? sentNanos.isEmpty() || nowNanos - sentNanos.getLast() > RECOVERY.toNanos()
                : incident.severity().compareTo(channel.minSeverity()) >= 0;
    }

    /** Whether the channel has got the incident at its present severity or a higher one. */
    boolean hasGot(TrackedIncident incident) {
        return incident.toldTo(channel.name())
                .filter(told -> told.severity().compareTo(incident.latest().severity()) >= 0)
                .isPresent();
    }

    private boolean isAboutThisChannel(Incident incident) {
        return incident.has(AlertKind.ALERTS_NOT_DELIVERED.code(), channel.name());
    }

    private boolean hasGotOwnFailure(List<TrackedIncident> all) {
        return all.stream().anyMatch(incident -> isAboutThisChannel(incident.latest()) && hasGot(incident));
    }

    /** Called while another node sends. Its success ends this node's failures. */
    void standBy(List<TrackedIncident> all) {
        if (hasGotOwnFailure(all)) {
            failures = 0;
        }
    }

    /** Raises the alert about this channel after three failures in a row, and resolves it once a message arrives. */
    void reportTo(Alerts alerts, List<TrackedIncident> all) {
        if (failures >= FAILURES_TO_ALERT) {
            alerts.raise(
                    AlertWording.alert(AlertKind.ALERTS_NOT_DELIVERED, channel.name(), Alert.Severity.WARNING, Map.of())
                            .withError(lastError));
        } else if (failures == 0 && (hasDelivered || hasGotOwnFailure(all))) {
            hasDelivered = false;
            alerts.resolve(AlertKind.ALERTS_NOT_DELIVERED, channel.name());
        }
    }

    private int sentInLastHour(long nowNanos) {
        while (!sentNanos.isEmpty() && nowNanos - sentNanos.peek() > HOUR_NANOS) {
            sentNanos.remove();
        }
        return sentNanos.size();
    }
}
