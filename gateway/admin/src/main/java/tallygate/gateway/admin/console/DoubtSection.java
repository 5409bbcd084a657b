package tallygate.gateway.admin.console;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Field;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.SagaWording;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.operations.OperatorAction.AnswerDoubt.Answer;
import tallygate.gateway.response.FormReport;
import tallygate.gateway.response.StoredForm.Verdict;
import tallygate.gateway.saga.SagaId;

/**
 * The extra rows and answers on the page of a discrepancy {@code success-doubted}. That discrepancy opens when a
 * receiver or saga participant responds 2xx with an unfamiliar <em>form</em>: a body that, apart from ids and messages,
 * differs from its known successes. The operator says whether the form means success or failure.
 *
 * @param report the form, and the deliveries or sagas that count as done because of it
 * @param sample the masked start of one such body; empty if the reader may not view payloads
 */
record DoubtSection(PageContext context, DiscrepancyRow discrepancy, FormReport report, String sample) {
    List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        String verdict = switch (report.form().verdict()) {
            case DOUBTED -> context.text("doubt.doubted");
            case SUCCESS -> context.text("doubt.success");
            case FAILURE -> context.text("doubt.failure");
        };
        rows.add(
                Row.field(context.text("doubt.form"), context.text(report.form().shown()), verdict));
        rows.add(Row.field(
                context.text("doubt.successes"),
                report.successes().stream()
                        .map(form -> context.text(form.shown()))
                        .collect(Collectors.joining(" · ")),
                ""));
        rows.add(Row.field(context.text("doubt.sample"), sample, ""));
        report.affected().forEach(one -> rows.add(row(one)));
        return rows;
    }

    private Row row(FormReport.Affected one) {
        Cell money = Cell.of(one.money().map(Money::text).orElse("–"), one.order());
        return one.saga().isEmpty()
                ? new Row(
                        "",
                        "/tasks/" + one.task(),
                        Cell.of(context.text("doubt.delivery", Long.toString(one.task()))),
                        money)
                : new Row(
                        "",
                        SagaWording.address(new SagaId(one.saga())),
                        Cell.of(context.text("doubt.saga", one.saga())),
                        money);
    }

    /** Offers each answer that would change something, also after the discrepancy is resolved. */
    void addAnswers(Listing list) {
        Verdict verdict = report.form().verdict();
        if (verdict != Verdict.SUCCESS) {
            offer(
                    list,
                    context.text("doubt.is-success"),
                    context.text(report.form().isOthers() ? "doubt.is-success-others" : "doubt.is-success-lead"),
                    Answer.SUCCESS,
                    false);
        }
        if (!report.form().responder().isStep() && !report.affected().isEmpty()) {
            offer(list, context.text("doubt.resend"), context.text("doubt.resend-lead"), Answer.FAILURE, true);
        }
        if (verdict != Verdict.FAILURE) {
            offer(list, context.text("doubt.is-failure"), context.text("doubt.is-failure-lead"), Answer.FAILURE, false);
        }
        // The first form was only assumed to be the success, so the operator may say that it is the failure.
        report.first()
                .filter(_ -> verdict != Verdict.FAILURE)
                .ifPresent(first -> offer(
                        list,
                        context.text("doubt.first-failure"),
                        context.text("doubt.first-failure-lead", context.text(first.shown())),
                        Answer.FIRST_FAILURE,
                        false));
    }

    private void offer(Listing list, String button, String consequence, Answer answer, boolean resends) {
        list.choice(
                button,
                consequence,
                "/discrepancies/" + discrepancy.id() + "/answer",
                Field.preset("", "version", Integer.toString(discrepancy.version())),
                Field.preset("", "answer", answer.code()),
                Field.preset("", "resend", Boolean.toString(resends)),
                Field.text(context.text("common.reason"), "reason"));
    }
}
