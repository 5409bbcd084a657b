package tallygate.gateway.alert;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers notifications to one channel and tracks what it has received. */
final class ChannelNotifier {
    private static final Logger log = LoggerFactory.getLogger(ChannelNotifier.class);
    private static final Duration RETRY_FIRST = Duration.ofSeconds(10);
    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?Z");
    private static final Duration RETRY_MAX = Duration.ofMinutes(10);
    private static final int FAILURES_TO_ALERT = 3;

    /** By then the alert about a failure has ended, also if a stopped node raised it. */
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

    private final AlertChannel channel;
    private final AlertIntervals intervals;
    private final UnaryOperator<Alert> asEnded;
    private final Counter delivered;
    private final Counter failed;
    /** Alerts that were sent and are not resolved. */
    private final Map<String, SentAlert> sentAlerts = new HashMap<>();

    private final Recurrences recurrences = new Recurrences();
    private final Deque<Long> sentNanos = new ArrayDeque<>();
    private int failures;
    private String lastError = "";
    private boolean hasDelivered;
    private long retryNanos;

    /** An active alert. */
    record ActiveAlert(Alert alert, long sinceNanos) {}

    record SentAlert(Alert alert, String incident, long atNanos) {}

    /** What one round sent. */
    record SentBatch(List<Alert> raised, List<Alert> ended) {
        static final SentBatch NOTHING = new SentBatch(List.of(), List.of());

        boolean isNothing() {
            return raised.isEmpty() && ended.isEmpty();
        }
    }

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
                .tag("channel", channel)
                .tag("result", result)
                .register(meters);
    }

    AlertChannel channel() {
        return channel;
    }

    /** Replaces the records of sent and of resolved alerts, which another node may have added to. */
    void sentAlerts(Map<String, SentAlert> byAll, Map<String, SentAlert> ended) {
        sentAlerts.clear();
        sentAlerts.putAll(byAll);
        recurrences.ended(ended);
    }

    void takeOver(ChannelNotifier before) {
        sentAlerts(before.sent(), before.recurrences.ended());
        recurrences.keepQuietTimes(before.recurrences);
    }

    Map<String, SentAlert> sent() {
        return Map.copyOf(sentAlerts);
    }

    /**
     * Sends what is due, and returns it.
     *
     * @param mayResolve whether an alert that is missing from {@code open} is known to have ended
     */
    SentBatch round(Map<String, ActiveAlert> open, Predicate<String> mayResolve, long nowNanos)
            throws InterruptedException {
        Map<String, ActiveAlert> active = new LinkedHashMap<>(open);
        active.replaceAll((_, each) -> joinOutage(each));
        List<Alert> due = due(active, nowNanos);
        Set<String> openIncidents = active.values().stream()
                .map(ActiveAlert::alert)
                .filter(alert -> !Incidents.isSymptom(alert.facts()))
                .map(Incidents::incidentOf)
                .collect(Collectors.toSet());
        List<SentAlert> over = recurrences.resolvable(
                sentAlerts.values().stream()
                        .filter(sent -> !openIncidents.contains(sent.incident()))
                        .filter(sent -> !active.containsKey(sent.alert().key())
                                && mayResolve.test(sent.alert().key()))
                        .toList(),
                nowNanos);
        List<Alert> resolved = over.stream()
                .map(sent -> asEnded.apply(
                        sent.alert().withoutFacts(Recurrences.CAUSES, Recurrences.OF_OUTAGE, AlertWording.RECURRING)))
                .toList();
        if ((due.isEmpty() && resolved.isEmpty())
                || (failures > 0 && nowNanos - retryNanos < 0)
                || sentInLastHour(nowNanos) >= intervals.messagesPerHour()) {
            return SentBatch.NOTHING;
        }
        List<Alert> raised = due.stream()
                .limit(intervals.alertsPerMessage())
                .map(alert -> alert.withoutFacts(Recurrences.CAUSES, Recurrences.OF_OUTAGE))
                .toList();
        var ended = resolved.subList(0, Math.min(resolved.size(), intervals.alertsPerMessage()));
        Map<String, Duration> ages = new HashMap<>();
        active.forEach((key, each) -> ages.put(key, Duration.ofNanos(nowNanos - each.sinceNanos())));
        Set<AlertProblem> lasting = active.values().stream()
                .map(ActiveAlert::alert)
                .filter(alert -> sentAlerts.containsKey(alert.key()))
                .flatMap(alert -> AlertProblem.of(alert).stream())
                .collect(Collectors.toSet());
        var message = new AlertMessage(
                raised, ended, due.size() - raised.size() + resolved.size() - ended.size(), ages, lasting);
        return switch (channel.trySend(message)) {
            case AlertChannel.SendResult.Delivered _ -> {
                failures = 0;
                hasDelivered = true;
                delivered.increment();
                sentNanos.add(nowNanos);
                due.forEach(alert ->
                        sentAlerts.put(alert.key(), new SentAlert(alert, Incidents.incidentOf(alert), nowNanos)));
                for (SentAlert sent : over) {
                    sentAlerts.remove(sent.alert().key());
                    recurrences.recordEnd(sent, nowNanos);
                }
                yield new SentBatch(due, resolved);
            }
            case AlertChannel.SendResult.Failed(String why) -> {
                failed(why, nowNanos);
                yield SentBatch.NOTHING;
            }
        };
    }

    private ActiveAlert joinOutage(ActiveAlert active) {
        return new ActiveAlert(
                recurrences.joinOutage(active.alert(), active.sinceNanos(), sentAlerts.values()), active.sinceNanos());
    }

    /**
     * A refused type is sent once, and again if it turns out to move money. A sandbox is no fault, so it is sent once
     * too.
     */
    private boolean needsReminder(Alert alert, SentAlert before, long nowNanos) {
        return nowNanos - before.atNanos() >= intervals.remind().toNanos()
                && !(List.of(AlertKind.EVENT_TYPE_REFUSED.code(), AlertKind.TEST_ENVIRONMENT.code())
                                .contains(alert.kind())
                        && alert.summary().equals(before.alert().summary()));
    }

    private static boolean isFurtherLoss(Alert alert, Alert sent) {
        return alert.kind().equals(AlertKind.WEBHOOKS_LOST.code())
                && alert.key().equals(sent.key())
                && latestTime(alert).isAfter(latestTime(sent));
    }

    /** URLs that fail only some checks reach the alert one by one, although their fault is the same. */
    private static boolean hasFurtherUrl(Alert alert, Alert sent) {
        boolean isSamePartialFault = Stream.of(alert, sent)
                        .allMatch(each -> each.fact(AlertWording.REASON).equals(AlertWording.SOME_FAIL))
                && FaultIdentity.of(alert).equals(FaultIdentity.of(sent));
        return alert.is(AlertKind.ENDPOINT_UNREACHABLE)
                && !sent.fact(Incidents.ENDPOINTS).isEmpty()
                && !isSamePartialFault
                && !Incidents.subjects(sent).containsAll(Incidents.subjects(alert));
    }

    /** An earlier version's record of a sent alert has no facts, so the time of the latest loss stands in its summary, in any wording. */
    private static Instant latestTime(Alert alert) {
        return INSTANT.matcher(alert.summary())
                .results()
                .map(time -> Instant.parse(time.group()))
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }

    private void failed(String why, long nowNanos) {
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

    /** One alert for each incident that is new and has been gathered, or is due for a reminder. */
    private List<Alert> due(Map<String, ActiveAlert> active, long nowNanos) {
        Map<String, List<ActiveAlert>> incidents = active.values().stream()
                .filter(each -> takes(each.alert(), nowNanos) && Incidents.isWorthSending(each, nowNanos))
                .collect(Collectors.groupingBy(
                        each -> Incidents.incidentOf(each.alert()), LinkedHashMap::new, Collectors.toList()));
        List<Alert> due = new ArrayList<>();
        boolean isGroupDue = false;
        for (List<ActiveAlert> incident : incidents.values()) {
            ActiveAlert lead = Collections.max(
                    incident,
                    Comparator.comparing((ActiveAlert each) -> each.alert().severity())
                            .thenComparing(
                                    each -> sentAlerts.containsKey(each.alert().key())));
            Optional<SentAlert> before = sentAbout(lead);
            Alert alert = lead.alert();
            if (before.isEmpty() || isNews(alert, before.get(), nowNanos)) {
                Alert marked =
                        recurrences.mark(withOtherRoutes(alert, incident), lead.sinceNanos(), sentAlerts.values());
                due.add(marked);
                // After RESOLVED even a brief return must be sent, or that would be the last word.
                isGroupDue |= before.isPresent()
                        || Recurrences.isRecurring(marked)
                        || nowNanos - lead.sinceNanos() >= intervals.gather().toNanos();
            }
        }
        if (due.size() > 1) {
            due.removeIf(alert -> alert.key().equals(failureKey()));
        }
        // A message lists only so many alerts, so the most urgent come first.
        due.sort(Comparator.comparing(Alert::severity)
                .reversed()
                .thenComparingInt(alert -> AlertProblem.rankOf(alert.kind())));
        return isGroupDue ? due : List.of();
    }

    private boolean isNews(Alert alert, SentAlert before, long nowNanos) {
        return needsReminder(alert, before, nowNanos)
                || isFurtherLoss(alert, before.alert())
                || hasFurtherUrl(alert, before.alert())
                || Recurrences.hasAnotherCause(alert, before.alert());
    }

    /** Names the other routes, and their orders and undelivered money too. */
    private static Alert withOtherRoutes(Alert lead, List<ActiveAlert> incident) {
        String others = incident.stream()
                .map(ActiveAlert::alert)
                .filter(alert -> !alert.equals(lead) && alert.facts().containsKey(AlertWording.RECEIVER))
                .map(Alert::subject)
                .collect(Collectors.joining(Incidents.SEPARATOR));
        if (others.isEmpty()) {
            return lead;
        }
        String waiting = incident.stream()
                .map(each -> each.alert().facts().getOrDefault(AlertWording.WAITING, ""))
                .filter(amounts -> !amounts.isEmpty())
                .collect(Collectors.joining(Incidents.SEPARATOR));
        Alert alert = lead.withFact(AlertWording.OTHER_ROUTES, others);
        List<String> orders = incident.stream()
                .map(each -> each.alert().fact(AlertWording.ORDERS))
                .filter(count -> !count.isEmpty())
                .toList();
        if (!orders.isEmpty()) {
            long sum = orders.stream()
                    .mapToLong(count -> Long.parseLong(count.replace(AlertWording.AT_LEAST, "")))
                    .sum();
            boolean isCapped = orders.stream().anyMatch(count -> count.startsWith(AlertWording.AT_LEAST));
            alert = alert.withFact(AlertWording.ORDERS, (isCapped ? AlertWording.AT_LEAST : "") + sum);
        }
        return waiting.isEmpty() ? alert : alert.withFact(AlertWording.WAITING, waiting);
    }

    /**
     * Only a message shows that a channel works again. Unless another just has, that is the alert about its failure.
     */
    boolean takes(Alert alert, long nowNanos) {
        return alert.key().equals(failureKey())
                ? sentNanos.isEmpty() || nowNanos - sentNanos.getLast() > RECOVERY.toNanos()
                : alert.severity().compareTo(channel.minSeverity()) >= 0;
    }

    /** The last message about this alert, or else about another of its incident. A less severe one does not count. */
    Optional<SentAlert> sentAbout(ActiveAlert active) {
        Alert alert = joinOutage(active).alert();
        String incident = Incidents.incidentOf(alert);
        Predicate<SentAlert> isAsSevere = sent -> sent.alert().severity().compareTo(alert.severity()) >= 0;
        return Optional.ofNullable(sentAlerts.get(alert.key()))
                .filter(isAsSevere)
                .or(() -> sentAlerts.values().stream()
                        .filter(sent -> sent.incident().equals(incident) && isAsSevere.test(sent))
                        .max(Comparator.comparingLong(SentAlert::atNanos)));
    }

    private String failureKey() {
        return Alert.key(AlertKind.ALERTS_NOT_DELIVERED.code(), channel.name());
    }

    /** Called while another node sends. Its success ends this node's failures. */
    void standBy() {
        recurrences.forgetQuietTimes();
        if (sentAlerts.containsKey(failureKey())) {
            failures = 0;
        }
    }

    /**
     * Raises the alert about this channel after three failures in a row, and resolves it once a message has arrived.
     */
    void reportTo(Alerts alerts) {
        if (failures >= FAILURES_TO_ALERT) {
            alerts.raise(new Alert(
                    AlertKind.ALERTS_NOT_DELIVERED,
                    channel.name(),
                    Alert.Severity.WARNING,
                    "An alert channel takes no messages. Check its URL, its secret and the bot's security settings."
                            + " The messages are retried.",
                    Map.of("error", lastError)));
        } else if (failures == 0 && (hasDelivered || sentAlerts.containsKey(failureKey()))) {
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
