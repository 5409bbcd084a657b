package tallygate.gateway.alert;

import java.time.Duration;

/**
 * Grouping and rate limits for notifications.
 *
 * @param gather alerts within this window share a message
 * @param remind interval between reminders of an active alert
 * @param messagesPerHour per channel; further alerts are delayed and grouped
 * @param alertsPerMessage further alerts are only counted
 */
public record AlertIntervals(Duration gather, Duration remind, int messagesPerHour, int alertsPerMessage) {
    /** 15 s, 4 h, 60, 20. */
    public static final AlertIntervals STANDARD =
            new AlertIntervals(Duration.ofSeconds(15), Duration.ofHours(4), 60, 20);
}
