package tallygate.gateway.admin.console.view;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Field;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.HandQuestion;
import tallygate.gateway.payment.HandQuestion.Side;
import tallygate.gateway.payment.hand.HandFindings;
import tallygate.gateway.task.TaskRow;

/**
 * The page of a discrepancy that asks whether a hand booking and a movement are the same money. Example: an operator
 * entered a refund of 7.00 by hand, and later a webhook reports a refund of 7.00 for that order.
 *
 * <p>The page shows both side by side, and what each answer would deliver. "Same money" resolves the discrepancy, and
 * "Another movement" releases the held delivery.
 */
public final class QuestionView {
    private QuestionView() {}

    /** @param waiting the delivery that waits for the answer */
    public static Listing of(
            PageContext context, DiscrepancyRow discrepancy, HandQuestion question, Optional<TaskRow> waiting) {
        BiFunction<String, Function<Side, Cell>, Row> row = (label, cell) -> new Row(
                "", "", Cell.of(context.text(label)), cell.apply(question.booking()), cell.apply(question.movement()));
        Listing list = new Listing(
                        context,
                        context.text(
                                question.isUndoing()
                                        ? "question.title-undoes"
                                        : question.isPart() ? "question.title-includes" : "question.title"),
                        context.text("discrepancy.discrepancy-named", discrepancy.id()) + " · " + question.account(),
                        List.of(
                                row.apply(
                                        "common.order",
                                        side -> side.order().isEmpty()
                                                ? Cell.of("–")
                                                : Cell.link(side.order(), PaymentWording.address(side.order()))),
                                row.apply(
                                        "common.amount",
                                        side -> Cell.of(side.amount()
                                                .map(amount -> context.money(amount.minor(), amount.currency()))
                                                .orElse("–"))),
                                row.apply("common.time", side -> Cell.of(context.time(side.time()))),
                                row.apply("discrepancy.reference", side -> Cell.of(reference(side)))))
                .columns(
                        "common.field",
                        question.isOfAdjustment() ? "question.adjusted" : "question.accepted",
                        question.outcome() == HandQuestion.Outcome.DROP_ADJUSTMENT
                                        || question.outcome() == HandQuestion.Outcome.NOTHING
                                ? "question.entered"
                                : "question.reported")
                .parent(context.text("common.discrepancies"), "/discrepancies");
        String resolve = "/discrepancies/" + discrepancy.id() + "/resolve";
        Field version = Field.preset("", "version", Integer.toString(discrepancy.version()));
        Field reason = Field.text(context.text("common.reason"), "reason");
        // No delivery could be held, so the operator can only check the shop and resolve the discrepancy.
        boolean isTooLate = question.outcome() == HandQuestion.Outcome.NOTHING;
        if (context.may("reconcile")) {
            list.choice(
                    context.text(isTooLate ? "answer.shop-is-right" : "question.same"),
                    context.text(HandFindings.ifSame(question))
                            + (isTooLate ? "" : "\n" + context.text("answer.take-back-on-order")),
                    resolve,
                    version,
                    Field.text(context.text("common.resolution-note"), "reason"));
        }
        if (context.may("operate") && !isTooLate) {
            waiting.ifPresent(task -> list.choice(
                    context.text("question.another"),
                    context.text(HandFindings.ifAnother(question)),
                    "/tasks/" + task.id() + "/change",
                    Field.preset("", "version", TaskView.of(task).version()),
                    Field.preset("", "to", "release"),
                    Field.preset("", "discrepancy", Long.toString(discrepancy.id())),
                    reason));
        }
        // Whoever cannot give both answers still reads what they are.
        return list.forms.size() < (isTooLate ? 1 : 2)
                ? list.note(context.text(discrepancy.finding().sentence()), "wait")
                        .remark(context.text(isTooLate ? "answer.who" : "question.who"))
                : list;
    }

    private static String reference(Side side) {
        return side.effect().reference().startsWith(Fact.ADJUSTMENT_PREFIX)
                ? "–"
                : side.effect().reference();
    }
}
