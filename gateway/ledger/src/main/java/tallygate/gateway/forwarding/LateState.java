package tallygate.gateway.forwarding;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.Announcement.Direction;
import tallygate.gateway.forwarding.StripeEvents.Billing;
import tallygate.gateway.task.TaskId;
import tallygate.signature.LetterCase;

/**
 * An event that reaches a plugin after a newer one and may set the shop's state back, where a direct webhook might have
 * come in order. {@link LateStateHandler} reports it after the delivery. Example: the plugin refuses
 * {@code invoice.paid}, gets the subscription's cancellation, and then accepts the invoice's retry, which activates the
 * subscription again.
 *
 * @param late the event that is being delivered
 * @param newest the latest of the sent events that it may undo
 */
public record LateState(RelatedTask late, RelatedTask newest) {
    /** Providers reorder prompt webhooks every day, for a direct shop too. */
    private static final Duration PROMPT = Duration.ofMinutes(1);

    private static final Pattern CANCELLATION =
            Pattern.compile("(?i).*subscription[._](deleted|cancell?ed|paused|suspended|expired)");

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
     * Present if the plugin has had a newer event that {@code next} may undo, and the order is not the provider's
     * everyday reordering: the gateway let the newer event overtake, {@code next} arrived over a minute late, or it may
     * undo a cancellation.
     *
     * @param related the route's events about the same object, payment, order or subscription
     * @param billing by task, whether the event says paid or unpaid: for {@code next} if it is a Stripe invoice or
     *     Checkout, and for the newer events of its subscription
     */
    public static Optional<LateState> of(
            RelatedTask next, boolean wasDelayed, List<RelatedTask> related, Map<TaskId, Billing> billing) {
        List<RelatedTask> delivered = related.stream()
                .filter(other -> other.isSent() && !other.task().equals(next.task()))
                .toList();
        Optional<Billing> own = Optional.ofNullable(billing.get(next.task()));
        boolean saysPaid = own.filter(Billing::isPaid).isPresent();
        List<RelatedTask> newer = Stream.concat(
                        delivered.stream().filter(other -> undoes(next, saysPaid, other)),
                        own.flatMap(said -> undoneInSubscription(next.event(), said, delivered, billing)).stream())
                .toList();
        // Some providers date every notice by its payment, as Alipay does the end of a trade. Such a time says nothing
        // about later money, unless the event itself says that it is unpaid.
        boolean hasPaymentTime = (own.isEmpty() || saysPaid)
                && delivered.stream()
                        .map(RelatedTask::event)
                        .anyMatch(other -> other.isSimultaneous(next.event()) && !other.isCreation());
        if (newer.isEmpty()
                || (hasPaymentTime
                        && newer.stream().allMatch(other -> other.event().isOfMoney()))) {
            return Optional.empty();
        }
        boolean wasOvertaken =
                wasDelayed && newer.stream().anyMatch(other -> next.arrival().isBefore(other.arrival()));
        RelatedTask newest = Collections.max(newer, BY_AGE);
        boolean undoesCancellation = mayUndoCancellation(next.event().type())
                && CANCELLATION.matcher(newest.event().type()).matches()
                && newest.event().time().isAfter(next.event().time());
        return wasOvertaken || undoesCancellation || arrivedLate(next.event().time(), next.arrival())
                ? Optional.of(new LateState(next, newest))
                : Optional.empty();
    }

    /** No event follows a cancellation that would put the shop right, so here even seconds count. */
    static boolean mayUndoCancellation(String type) {
        return type.startsWith("invoice.")
                ? StripeEvents.setsSubscription(type)
                : LetterCase.lower(type).contains("subscription")
                        && !CANCELLATION.matcher(type).matches();
    }

    /** Whether sending the newest event again restores the state and involves no money. */
    public boolean canRepeatNewest() {
        return !newest.hasAmount() && !newest.event().isOfMoney();
    }

    /**
     * True if {@code next} would undo the newer event {@code other}. Within one second, a creation counts as the older
     * event, and otherwise the one that arrived first.
     */
    private static boolean undoes(RelatedTask next, boolean saysPaid, RelatedTask other) {
        String type = next.event().type();
        boolean bothSayPaid = saysPaid
                && (other.event().money() == Direction.IN
                        || StripeEvents.confirmsPayment(other.event().type()));
        return other.event().replaces(next.event())
                && BY_AGE.compare(other, next) > 0
                && !bothSayPaid
                && !StripeEvents.preparesPayment(type)
                && !StripeEvents.isReminder(other.event().type());
    }

    /**
     * The newest state of its subscription that an invoice or Checkout undoes. Example: a shop activates on May's
     * {@code invoice.paid}, and gets it after the cancellation, or after June's payment has failed. The subscription's
     * own event is preferred to an invoice, because it can be sent again.
     */
    private static Optional<RelatedTask> undoneInSubscription(
            RelatedEvent next, Billing own, List<RelatedTask> delivered, Map<TaskId, Billing> billing) {
        if (own.subscription().isEmpty()) {
            return Optional.empty();
        }
        Billing opposite = new Billing(own.subscription(), !own.isPaid());
        List<RelatedTask> contradicting = delivered.stream()
                .filter(other -> other.event().time().isAfter(next.time()))
                .filter(other -> own.equals(billing.get(other.task())) || opposite.equals(billing.get(other.task())))
                .sorted(BY_AGE.reversed())
                .takeWhile(other -> opposite.equals(billing.get(other.task())))
                .toList();
        return delivered.stream()
                .filter(other -> other.event().object().equals(own.subscription()))
                .filter(other -> contradicting.contains(other) || isSeparateChange(other.event(), next))
                .max(BY_AGE)
                .or(() -> contradicting.stream().findFirst());
    }

    /** An update right after an invoice is that invoice's own result. A later one may have changed the plan too. */
    private static boolean isSeparateChange(RelatedEvent subscription, RelatedEvent invoice) {
        return StripeEvents.stopsSubscription(subscription.type())
                ? !subscription.time().isBefore(invoice.time())
                : StripeEvents.changesSubscription(subscription.type())
                        && subscription.time().isAfter(invoice.time().plus(PROMPT));
    }
}
