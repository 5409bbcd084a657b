package tallygate.callback.provider;

import java.util.Set;

/**
 * Declares that an event announces a movement of money which other events book. If none of those arrives for the payment,
 * the webhook is probably not subscribed to them, and the gateway reports the event.
 *
 * @param type the announcing event's type
 * @param statuses the statuses in which it moves money; empty for all
 * @param bookedBy the types of the events that book the movement
 */
public record CompanionRule(String type, Set<String> statuses, Set<String> bookedBy) {
    public CompanionRule {
        statuses = Set.copyOf(statuses);
        bookedBy = Set.copyOf(bookedBy);
    }
}
