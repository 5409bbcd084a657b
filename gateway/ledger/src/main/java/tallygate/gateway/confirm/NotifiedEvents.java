package tallygate.gateway.confirm;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.task.EffectKeys;

/**
 * Tells which of the events that a query returned the notification was sent for. The others are the object's history,
 * which is not delivered if it is older than the account's opening. Example: the query for a refund's notification
 * returns today's refund and last year's payment. Only the refund counts as notified.
 */
final class NotifiedEvents {
    /** The longest expected delay between a movement and the time stated in its notification. */
    private static final Duration SENDING_DELAY = Duration.ofHours(1);

    /** The longest expected delay between a movement and the arrival of a notification that was retried. */
    private static final Duration RETRY_DELAY = Duration.ofHours(26);

    private NotifiedEvents() {}

    /**
     * Returns a test that accepts the notification's own events, the payment that it announces, whatever its date, and
     * the latest of the other events if that is recent enough to have caused the notification.
     *
     * @param claimed the events as the notification states them
     * @param fetched the events that the provider's API returned
     */
    static Predicate<PaymentEvent> of(List<PaymentEvent> claimed, Instant receivedAt, List<PaymentEvent> fetched) {
        Set<String> own = fetched.stream()
                .filter(event -> claimed.stream().anyMatch(notification -> isSameState(notification, event)))
                .map(PaymentEvent::eventId)
                .collect(Collectors.toSet());
        Instant earliest = claimed.stream()
                .map(notification -> earliestCause(notification, receivedAt))
                .min(Comparator.naturalOrder())
                .orElse(receivedAt.minus(RETRY_DELAY));
        Optional<Instant> latest = fetched.stream()
                .filter(event -> !own.contains(event.eventId()))
                .flatMap(event -> event.occurredAt().stream())
                .max(Comparator.naturalOrder())
                .filter(earliest::isBefore);
        Optional<PaymentEvent> announced = fetched.stream()
                .filter(event -> event.effect()
                        .filter(effect -> EffectKeys.collects(":" + effect.key()))
                        .isPresent())
                .max(Comparator.comparing(event -> event.occurredAt().orElse(Instant.MIN)))
                .filter(_ -> claimed.stream().anyMatch(NotifiedEvents::announcesPayment));
        return event -> own.contains(event.eventId())
                || announced.equals(Optional.of(event))
                || (latest.isPresent() && latest.equals(event.occurredAt()));
    }

    private static boolean isSameState(PaymentEvent notification, PaymentEvent fetched) {
        return notification.eventId().equals(fetched.eventId())
                || (!notification.status().isEmpty()
                        && notification.status().equals(fetched.status())
                        && notification.providerTxnId().equals(fetched.providerTxnId()));
    }

    private static boolean announcesPayment(PaymentEvent notification) {
        Announcement announcement = notification.facts().announcement();
        return announcement.direction() == Announcement.Direction.IN && !announcement.isDispute();
    }

    /** The time in a notification that merely says "changed" may be that of the object's creation. */
    private static Instant earliestCause(PaymentEvent notification, Instant receivedAt) {
        Announcement.Direction announced = notification.facts().announcement().direction();
        if (announced == Announcement.Direction.NOTHING) {
            return Instant.MAX;
        }
        Instant retried = receivedAt.minus(RETRY_DELAY);
        return notification
                .occurredAt()
                .map(time -> time.minus(SENDING_DELAY))
                .filter(time -> announced != Announcement.Direction.UNKNOWN || time.isAfter(retried))
                .orElse(retried);
    }
}
