package tallygate.gateway.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Announcement.Direction;

/**
 * An event that reaches a plugin after a newer one and may set its state back, where a direct webhook might have come
 * in order.
 *
 * @param newest the latest of the sent events that it may undo
 */
public record LateState(RelatedTask late, RelatedTask newest) {
    /** Providers reorder prompt webhooks every day, for a direct shop too. */
    private static final Duration PROMPT = Duration.ofMinutes(1);

    private static final Comparator<RelatedTask> BY_AGE = Comparator.comparing(
                    (RelatedTask one) -> one.event().time())
            .thenComparing(one -> !one.event().isCreation())
            .thenComparing(RelatedTask::arrival);

    static boolean arrivedLate(Instant occurredAt, Arrival arrival) {
        return arrival.at().isAfter(occurredAt.plus(PROMPT));
    }

    /**
     * Whether the gateway has held a task up. Any other task is passed only by a webhook that came at about the same
     * time, as when two nodes commit them in the opposite order.
     */
    public static boolean wasDelayed(int earlierLeases, Duration age) {
        return earlierLeases > 0 || age.compareTo(PROMPT) > 0;
    }

    /**
     * @param subscription the one that the event bills; empty for none
     * @param related the route's events about the same object, payment, order or subscription
     */
    public static Optional<LateState> of(
            RelatedTask next, boolean wasDelayed, String subscription, List<RelatedTask> related) {
        List<RelatedTask> delivered = related.stream()
                .filter(other -> other.isSent() && !other.task().equals(next.task()))
                .toList();
        List<RelatedTask> newer = delivered.stream()
                .filter(other -> undoes(next, other) || undoesSubscription(next.event(), subscription, other.event()))
                .toList();
        // Some providers date every notice by its payment, as Alipay does the end of a trade. Such a time says nothing
        // about later money.
        boolean hasPaymentTime = delivered.stream()
                .map(RelatedTask::event)
                .anyMatch(other -> other.isSimultaneous(next.event()) && !other.isCreation());
        if (newer.isEmpty()
                || (hasPaymentTime
                        && newer.stream().allMatch(other -> other.event().isOfMoney()))) {
            return Optional.empty();
        }
        boolean wasOvertaken =
                wasDelayed && newer.stream().anyMatch(other -> next.arrival().isBefore(other.arrival()));
        return wasOvertaken || arrivedLate(next.event().time(), next.arrival())
                ? Optional.of(new LateState(next, Collections.max(newer, BY_AGE)))
                : Optional.empty();
    }

    /** Whether sending the newest event again restores the state and involves no money. */
    public boolean canRepeatNewest() {
        return !newest.hasAmount() && !newest.event().isOfMoney();
    }

    /** Within one second, a creation comes first, and otherwise what arrived first. */
    private static boolean undoes(RelatedTask next, RelatedTask other) {
        String type = next.event().type();
        boolean bothSayPaid = StripeEvents.confirmsPayment(type)
                && (other.event().money() == Direction.IN
                        || StripeEvents.confirmsPayment(other.event().type()));
        return other.event().replaces(next.event())
                && BY_AGE.compare(other, next) > 0
                && !bothSayPaid
                && !StripeEvents.preparesPayment(type)
                && !StripeEvents.isReminder(other.event().type());
    }

    /**
     * Example: a shop activates on {@code invoice.paid}, and gets it after the cancellation. An update right after the
     * invoice is that invoice's own result, so the two agree.
     */
    private static boolean undoesSubscription(RelatedEvent next, String subscription, RelatedEvent other) {
        return StripeEvents.setsSubscription(next.type())
                && other.object().equals(subscription)
                && (StripeEvents.stopsSubscription(other.type())
                        ? !other.time().isBefore(next.time())
                        : StripeEvents.changesSubscription(other.type())
                                && other.time().isAfter(next.time().plus(PROMPT)));
    }
}
