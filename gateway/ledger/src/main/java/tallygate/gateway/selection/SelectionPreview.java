package tallygate.gateway.selection;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import tallygate.callback.handler.SelectExpression;
import tallygate.gateway.selection.SelectionRules.Verdict;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskRow;

/**
 * What an expression gives for a stored payment once {@code select-wait} is over. Nothing is stored or sent.
 *
 * @param result selected, selected-by-default, not-selected or failed
 */
public record SelectionPreview(String task, String select, String result, List<SelectionEvent> events) {
    /** @param result true, false, unknown or failed */
    public record SelectionEvent(String eventId, String eventType, String result, Optional<String> error) {}

    /**
     * @param mask applied to each payload before the expression sees it
     * @throws IllegalArgumentException if the expression does not compile
     */
    public static SelectionPreview of(
            StoredPayments payments, TaskRow task, String select, UnaryOperator<TaskContent> mask) {
        Evidence evidence = Evidence.of(
                SelectExpression.compile(select),
                payments.events(payments.find(task.source(), task.payment()), task.id(), mask));
        Verdict verdict = new SelectionRules(Map.of(task.route(), evidence), Map.of(), Set.of()).verdict(task.route());
        String result = verdict instanceof Verdict.Decided decided
                ? switch (decided.decision()) {
                    case SELECTED -> "selected";
                    case SELECTED_BY_DEFAULT -> "selected-by-default";
                    case NOT_SELECTED -> "not-selected";
                }
                : "failed";
        return new SelectionPreview(
                task.id().toString(),
                select,
                result,
                evidence.answers().stream().map(SelectionPreview::event).toList());
    }

    private static SelectionEvent event(Evidence.Answer answer) {
        String result = answer.result()
                .map(known -> switch (known) {
                    case TRUE -> "true";
                    case FALSE -> "false";
                    case UNKNOWN_TRUE, UNKNOWN_FALSE -> "unknown";
                })
                .orElse("failed");
        return new SelectionEvent(
                answer.eventId(),
                answer.eventType(),
                result,
                Optional.of(answer.error()).filter(error -> !error.isEmpty()));
    }
}
