package tallygate.gateway.alert;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers notifications to one channel and tracks what it has received. */
final class ChannelNotifier {
    private static final Logger log = LoggerFactory.getLogger(ChannelNotifier.class);
    private static final Duration RETRY_FIRST = Duration.ofSeconds(10);
    private static final Duration RETRY_MAX = Duration.ofMinutes(10);
    private static final Duration UPDATE_INTERVAL = Duration.ofMinutes(1);
    private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

    private final AlertChannel channel;
    private final AlertIntervals intervals;
    private final Counter delivered;
    private final Counter failed;
    /** Alerts that were sent and are not resolved. */
    private final Map<String, SentAlert> sentAlerts = new HashMap<>();

    private final Deque<Long> sentNanos = new ArrayDeque<>();
    private int failures;
    private long retryNanos;

    /** An active alert. */
    record ActiveAlert(Alert alert, long sinceNanos) {}

    record SentAlert(Alert alert, long atNanos) {}

    /** What one round sent. */
    record SentBatch(List<Alert> raised, List<Alert> ended) {
        static final SentBatch NOTHING = new SentBatch(List.of(), List.of());

        boolean isNothing() {
            return raised.isEmpty() && ended.isEmpty();
        }
    }

    ChannelNotifier(AlertChannel channel, AlertIntervals intervals, MeterRegistry meters) {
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

    /** Replaces the record of sent alerts, which another node may have added to. */
    void sentAlerts(Map<String, SentAlert> byAll) {
        sentAlerts.clear();
        sentAlerts.putAll(byAll);
    }

    Map<String, SentAlert> sent() {
        return Map.copyOf(sentAlerts);
    }

    /**
     * Sends what is due, and returns it.
     *
     * @param mayResolve whether an alert that is missing from {@code active} is known to have ended
     */
    SentBatch round(Map<String, ActiveAlert> active, Predicate<String> mayResolve, long nowNanos)
            throws InterruptedException {
        if (failures > 0 && nowNanos - retryNanos < 0) {
            return SentBatch.NOTHING;
        }
        List<Map.Entry<String, ActiveAlert>> due = due(active, nowNanos);
        List<Map.Entry<String, SentAlert>> resolved = sentAlerts.entrySet().stream()
                .filter(sent -> !active.containsKey(sent.getKey()) && mayResolve.test(sent.getKey()))
                .map(Map.Entry::copyOf)
                .toList();
        if ((due.isEmpty() && resolved.isEmpty()) || sentInLastHour(nowNanos) >= intervals.messagesPerHour()) {
            return SentBatch.NOTHING;
        }
        var raised = due.subList(0, Math.min(due.size(), intervals.alertsPerMessage()));
        var ended = resolved.subList(0, Math.min(resolved.size(), intervals.alertsPerMessage()));
        AlertMessage message = new AlertMessage(
                raised.stream().map(entry -> entry.getValue().alert()).toList(),
                ended.stream().map(entry -> entry.getValue().alert()).toList(),
                due.size() - raised.size() + resolved.size() - ended.size());
        return switch (send(message)) {
            case AlertChannel.SendResult.Delivered _ -> {
                failures = 0;
                delivered.increment();
                sentNanos.add(nowNanos);
                due.forEach(entry -> sentAlerts.put(
                        entry.getKey(), new SentAlert(entry.getValue().alert(), nowNanos)));
                resolved.forEach(entry -> sentAlerts.remove(entry.getKey()));
                yield new SentBatch(
                        due.stream().map(entry -> entry.getValue().alert()).toList(),
                        resolved.stream().map(entry -> entry.getValue().alert()).toList());
            }
            case AlertChannel.SendResult.Failed(String why) -> {
                failed(why, nowNanos);
                yield SentBatch.NOTHING;
            }
        };
    }

    /** A channel that throws must not keep the others from being served. Its message could contain the URL's token. */
    private AlertChannel.SendResult send(AlertMessage message) throws InterruptedException {
        try {
            return channel.send(message);
        } catch (RuntimeException e) {
            return new AlertChannel.SendResult.Failed(
                    e.getClass().getSimpleName() + "; check the channel's url and secret");
        }
    }

    /** A refused type is sent once, and again if it turns out to move money. */
    private boolean needsReminder(Alert alert, SentAlert before, long nowNanos) {
        return nowNanos - before.atNanos() >= intervals.remind().toNanos()
                && !(alert.kind().equals(AlertKind.EVENT_TYPE_REFUSED.code())
                        && alert.summary().equals(before.alert().summary()));
    }

    /** The task-failed alert stays open for days, so it is sent again when it names another task, within half the hourly limit. */
    private boolean namesAnotherTask(Alert alert, SentAlert before, long nowNanos) {
        return alert.kind().equals(AlertKind.TASK_FAILED.code())
                && !alert.summary().equals(before.alert().summary())
                && nowNanos - before.atNanos() >= UPDATE_INTERVAL.toNanos()
                && sentInLastHour(nowNanos) < intervals.messagesPerHour() / 2;
    }

    private void failed(String why, long nowNanos) {
        failed.increment();
        Duration pause = RETRY_FIRST.multipliedBy(1L << Math.min(failures, 10));
        retryNanos = nowNanos + (pause.compareTo(RETRY_MAX) < 0 ? pause : RETRY_MAX).toNanos();
        failures++;
        log.warn(
                "channel={} failures={} alert delivery failed; retrying with backoff: {}",
                channel.name(),
                failures,
                why);
    }

    /** New alerts whose grouping window has passed, and those due for a reminder. */
    private List<Map.Entry<String, ActiveAlert>> due(Map<String, ActiveAlert> active, long nowNanos) {
        List<Map.Entry<String, ActiveAlert>> due = new ArrayList<>();
        boolean isGroupDue = false;
        for (Map.Entry<String, ActiveAlert> each : active.entrySet()) {
            if (each.getValue().alert().severity().compareTo(channel.minSeverity()) < 0
                    || !Incidents.isWorthSending(each.getValue(), nowNanos)) {
                continue;
            }
            SentAlert before = sentAlerts.get(each.getKey());
            if (before == null) {
                due.add(each);
                isGroupDue |= nowNanos - each.getValue().sinceNanos()
                        >= intervals.gather().toNanos();
            } else if (needsReminder(each.getValue().alert(), before, nowNanos)
                    || namesAnotherTask(each.getValue().alert(), before, nowNanos)) {
                due.add(each);
                isGroupDue = true;
            }
        }
        // A message lists only so many alerts, so the most urgent come first.
        due.sort(Comparator.comparing(entry -> entry.getValue().alert().severity(), Comparator.reverseOrder()));
        return isGroupDue ? due : List.of();
    }

    private int sentInLastHour(long nowNanos) {
        while (!sentNanos.isEmpty() && nowNanos - sentNanos.peek() > HOUR_NANOS) {
            sentNanos.remove();
        }
        return sentNanos.size();
    }
}
