package tallygate.gateway.task.routing;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import tallygate.callback.PaymentEvent;

/**
 * A query returns an object's whole history. What is older than the account's opening, and was not asked for, is an
 * opening fact: it supplies the order and the target of reversals, but is neither delivered nor entered into the
 * ledger.
 */
public final class OpeningFacts {
    /**
     * An id of its own, so that the same event can still be stored as news if a notification or a backfill brings it.
     */
    private static final String ID_PREFIX = "tallygate-opening:";

    private OpeningFacts() {}

    /** @param isWanted whether an event is news whatever its age */
    public static List<PaymentEvent> mark(
            List<PaymentEvent> events, Instant opening, Predicate<PaymentEvent> isWanted) {
        return events.stream()
                .map(event -> event.occurredAt().filter(opening::isAfter).isPresent() && !isWanted.test(event)
                        ? event.withIds(ID_PREFIX + event.eventId(), event.bizId())
                        : event)
                .toList();
    }

    public static boolean isOpeningFact(String eventId) {
        return eventId.startsWith(ID_PREFIX);
    }

    /** The id that the event has as news. */
    public static String providerId(String eventId) {
        return isOpeningFact(eventId) ? eventId.substring(ID_PREFIX.length()) : eventId;
    }
}
