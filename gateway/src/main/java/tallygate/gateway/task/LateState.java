package tallygate.gateway.task;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An event that reaches a plugin after a newer one, and so may set its state back.
 *
 * @param newest the latest of the delivered events that replace it
 * @param canRepeatNewest sending that event again restores the state and involves no money
 * @param needsReport a direct webhook might have come in order. The repeat is not enough then, because many shops skip ids that they know
 */
public record LateState(RelatedTask late, RelatedTask newest, boolean canRepeatNewest, boolean needsReport) {
    /** Providers reorder prompt webhooks every day, for a direct shop too. */
    private static final Duration PROMPT = Duration.ofMinutes(1);

    private static final Comparator<RelatedTask> BY_AGE = Comparator.comparing(
                    (RelatedTask one) -> one.event().time())
            .thenComparing(one -> !one.event().isCreation())
            .thenComparing(RelatedTask::task);

    /** @param related the route's events about the same object, payment or order */
    public static Optional<LateState> of(RelatedTask next, List<RelatedTask> related) {
        List<RelatedTask> delivered = related.stream()
                .filter(other -> other.isDelivered() && !other.task().equals(next.task()))
                .toList();
        List<RelatedTask> newer =
                delivered.stream().filter(other -> isNewer(other, next)).toList();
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
        RelatedTask newest = Collections.max(newer, BY_AGE);
        boolean wasOvertaken = newer.stream().anyMatch(other -> other.task().compareTo(next.task()) > 0);
        return Optional.of(new LateState(
                next,
                newest,
                !newest.hasAmount() && !newest.event().isOfMoney(),
                wasOvertaken || next.receivedAt().isAfter(next.event().time().plus(PROMPT))));
    }

    /** Within one second, a creation comes first, and otherwise what arrived first. */
    private static boolean isNewer(RelatedTask other, RelatedTask next) {
        return other.event().replaces(next.event()) && BY_AGE.compare(other, next) > 0;
    }
}
