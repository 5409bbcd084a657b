package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import tallygate.gateway.reconcile.recovery.OrderAnswer.Kind;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore.Next;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore.Question;

/**
 * Decides whether and when a provider is asked again about an open order. An unpaid order is asked about after each of
 * the configured delays, for as long as the shop or a saga waits for it. A final answer ends the queries.
 *
 * <p>A query is <em>urgent</em> if a saga waits for its answer before rolling back. If it fails, or the buyer is just
 * paying, it is repeated every ten seconds until the saga's time is up. This class has no side effects.
 */
final class OrderSchedule {
    private static final Duration URGENT_RETRY = Duration.ofSeconds(10);
    private static final Duration FIRST_RETRY = Duration.ofMinutes(1);
    private static final Duration LATER_RETRY = Duration.ofMinutes(10);

    /** So many quick retries outlast the ten minutes for which an account's queries must fail to raise its alert. */
    private static final int FIRST_RETRIES = 12;

    /** About a day. The statement has the payment by then. */
    private static final int FAILURES_MAX = 150;

    private OrderSchedule() {}

    /**
     * A failure uses up no delay, so the last query of an order is one that was answered.
     *
     * @param isAwaited a saga waits for the order's payment
     */
    static Next next(Question question, OrderAnswer answer, boolean isAwaited, List<Duration> delays) {
        boolean isUrgent = question.urgentFor().isPresent();
        boolean isUndecided = answer.kind() == Kind.NO_ANSWER || answer.kind() == Kind.PAYING;
        if (isUrgent && isUndecided) {
            Duration left = question.urgentFor().get();
            return left.isPositive()
                    ? new Next.Urgent(Collections.min(List.of(left, URGENT_RETRY)))
                    : new Next.Scheduled(FIRST_RETRY, question.step());
        }
        int step = question.step() + 1;
        // After an urgent answer the saga rolls back, so only the shop's report keeps the order open.
        boolean isOpen = question.isReported() || (isAwaited && !isUrgent);
        return switch (answer.kind()) {
            case NO_ANSWER ->
                question.failures() < FAILURES_MAX
                        ? new Next.Scheduled(
                                question.failures() < FIRST_RETRIES ? FIRST_RETRY : LATER_RETRY, question.step())
                        : new Next.Ended();
            // A refunded payment is delivered once its refund has come.
            case UNKNOWN, UNPAID, PAYING, REFUNDED ->
                isOpen && step < delays.size() ? new Next.Scheduled(delays.get(step), step) : new Next.Ended();
            case PAID_RECENTLY -> new Next.AwaitWebhook(answer.pause().orElse(Duration.ZERO));
            case CLOSED, RECOVERED, KNOWN, REFUND_MISSING, BEFORE_OPENING, ACCEPTED, AMBIGUOUS -> new Next.Ended();
        };
    }
}
