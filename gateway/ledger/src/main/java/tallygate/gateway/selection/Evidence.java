package tallygate.gateway.selection;

import java.util.List;
import java.util.Optional;
import tallygate.callback.Delivery;
import tallygate.callback.handler.SelectExpression;
import tallygate.callback.handler.SelectExpression.Result;

/** What one route's expression gives for each stored event of a payment. */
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
