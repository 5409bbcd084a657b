package tallygate.gateway.selection;

import java.util.List;
import java.util.Optional;
import tallygate.callback.Delivery;
import tallygate.callback.handler.SelectExpression;
import tallygate.callback.handler.SelectExpression.Result;

/**
 * The results of one route's {@code select} condition for each stored event of a payment, from which
 * {@link SelectionRules} decides whether the route gets the payment. A result is true, false, or unknown if the event
 * lacks a field that the condition reads.
 */
record Evidence(List<Answer> answers) {
    /** @param isFollowOn a refund, dispute or reversal, which does not decide against its payment */
    record Event(Delivery delivery, boolean isFollowOn) {}

    /**
     * @param result empty if the expression failed
     * @param error why it failed; otherwise empty
     */
    public record Answer(String eventId, String eventType, boolean isFollowOn, Optional<Result> result, String error) {}

    static Evidence of(SelectExpression expression, List<Event> events) {
        return new Evidence(
                events.stream().map(event -> answer(expression, event)).toList());
    }

    private static Answer answer(SelectExpression expression, Event event) {
        Delivery delivery = event.delivery();
        try {
            return new Answer(
                    delivery.eventId(),
                    delivery.eventType(),
                    event.isFollowOn(),
                    Optional.of(expression.test(delivery)),
                    "");
        } catch (IllegalArgumentException e) {
            return new Answer(
                    delivery.eventId(),
                    delivery.eventType(),
                    event.isFollowOn(),
                    Optional.empty(),
                    String.valueOf(e.getMessage()));
        }
    }

    /** Only the answers for the payment's own events, without its refunds, disputes and reversals. */
    Evidence ofPayment() {
        return new Evidence(
                answers.stream().filter(answer -> !answer.isFollowOn()).toList());
    }

    boolean has(Result result) {
        return answers.stream().anyMatch(answer -> answer.result().equals(Optional.of(result)));
    }

    boolean isFalse() {
        return has(Result.FALSE) && !has(Result.TRUE);
    }

    Optional<String> error() {
        return answers.stream()
                .filter(answer -> answer.result().isEmpty())
                .map(answer -> answer.error() + " (event " + answer.eventId() + ")")
                .findFirst();
    }
}
