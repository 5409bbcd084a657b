package tallygate.gateway.admin.api;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.FormReports;
import tallygate.gateway.operations.OperatorAction.AnswerDoubt;
import tallygate.gateway.response.FormReport;
import tallygate.gateway.response.Responder;
import tallygate.gateway.response.StoredForm;

/**
 * Lets an operator say whether a receiver's unfamiliar 2xx response means success or failure.
 *
 * <p>A response's <em>form</em> is its body without the values that vary. The first form of a route or saga step
 * normally counts as its success. If a route whose JSON has {@code "code":0} starts to answer {@code "code":500},
 * those deliveries still count as done, but the new form is <em>doubted</em> and opens the discrepancy
 * {@code success-doubted}. This API shows that discrepancy's responses, and takes the answer.
 */
public final class ResponseFormsApi {
    /**
     * A form of a 2xx response.
     *
     * @param verdict doubted, success or failure
     * @param isFirst it was the first form of its route or step, and no operator has called it a success
     */
    public record FormView(String form, String verdict, boolean isFirst) {
        static FormView of(StoredForm form) {
            return new FormView(form.form(), form.verdict().name().toLowerCase(Locale.ROOT), form.isFirst());
        }
    }

    /** A delivery or a saga that counts as done on the response. */
    public record AffectedView(
            Optional<String> taskId, Optional<String> sagaId, String bizId, OptionalLong deltaMinor, String currency) {
        static AffectedView of(FormReport.Affected one) {
            return new AffectedView(
                    Optional.of(one.task()).filter(task -> task != 0).map(String::valueOf),
                    Optional.of(one.saga()).filter(saga -> !saga.isEmpty()),
                    one.order(),
                    one.money().stream().mapToLong(Money::minor).findFirst(),
                    one.money().map(Money::currency).orElse(""));
        }
    }

    /**
     * The responses that a {@code success-doubted} is about.
     *
     * @param successes the forms of the same route or step that count as success
     */
    public record DoubtView(
            FormView form, List<FormView> successes, String sample, List<AffectedView> affected, boolean hasMore) {
        static DoubtView of(FormReport report, String sample) {
            return new DoubtView(
                    FormView.of(report.form()),
                    report.successes().stream().map(FormView::of).toList(),
                    sample,
                    report.affected().stream().map(AffectedView::of).toList(),
                    report.hasMore());
        }
    }

    /**
     * @param version of the discrepancy, for optimistic locking
     * @param answer success; failure, so that such responses are retried from now on; or first-failure, which means
     *     that this form is the success and the first one a failure
     * @param resend also sends the affected deliveries again; only for a route, and with the answer failure
     */
    public record DoubtAnswer(
            Optional<Integer> version, Optional<String> answer, Optional<Boolean> resend, Optional<String> reason) {}

    private final FormReports forms;
    private final DiscrepancyStore discrepancies;
    private final ApprovalStore approvals;

    public ResponseFormsApi(FormReports forms, DiscrepancyStore discrepancies, ApprovalStore approvals) {
        this.forms = forms;
        this.discrepancies = discrepancies;
        this.approvals = approvals;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                                "/api/v1/lanes/{route}/responses",
                                Permission.READ,
                                "routes.responses",
                                call -> AdminResponse.list(forms.forms(Responder.route(call.path("route"))).stream()
                                        .map(FormView::of)
                                        .toList()))
                        .lists(FormView.class),
                AdminRoute.get(
                                "/api/v1/discrepancies/{id}/responses",
                                Permission.READ,
                                "discrepancies.responses",
                                this::show)
                        .responseType(DoubtView.class),
                AdminRoute.post(
                                "/api/v1/discrepancies/{id}/answer",
                                Permission.OPERATE,
                                "discrepancies.answer",
                                call -> TasksApi.requested(approvals, answer(call, call.body(DoubtAnswer.class))))
                        .body(DoubtAnswer.class)
                        .responseType(TasksApi.Asked.class)
                        .requiringConfirmation());
    }

    private AdminResponse show(AdminRequest call) {
        FormReport report = requireReport(find(call));
        return AdminResponse.ok(DoubtView.of(report, sample(call, report)));
    }

    /** Empty for a caller who may not view payloads. */
    public String sample(AdminRequest call, FormReport report) {
        if (report.sample().isEmpty() || !call.caller().may(Permission.PAYLOAD)) {
            return "";
        }
        forms.auditSampleRead(call.id("id"), call.actor());
        return report.sample();
    }

    public Optional<FormReport> report(DiscrepancyRow discrepancy) {
        return forms.find(discrepancy.finding());
    }

    /** @return the id of the approval request */
    public long answer(AdminRequest call, DoubtAnswer body) {
        int version = body.version().orElseThrow(() -> ProblemException.badRequest("version", "error.required"));
        AnswerDoubt.Answer answer = Stream.of(AnswerDoubt.Answer.values())
                .filter(known -> body.answer().orElse("").equals(known.code()))
                .findFirst()
                .orElseThrow(() -> ProblemException.badRequest("answer", "error.doubt-answer"));
        DiscrepancyRow discrepancy = find(call);
        FormReport report = requireReport(discrepancy);
        boolean resends = body.resend().orElse(false);
        if (resends
                && (answer != AnswerDoubt.Answer.FAILURE
                        || report.form().responder().isStep())) {
            throw ProblemException.badRequest("resend", "error.doubt-resend");
        }
        if (discrepancy.version() != version) {
            throw ProblemException.conflict("error.discrepancy-state", discrepancy.id(), discrepancy.stateLine());
        }
        if (answer == AnswerDoubt.Answer.FIRST_FAILURE && report.first().isEmpty()) {
            throw ProblemException.conflict("error.no-first-form");
        }
        return approvals.request(
                new AnswerDoubt(discrepancy.id(), answer, resends),
                call.actor(),
                body.reason().orElse(""));
    }

    private DiscrepancyRow find(AdminRequest call) {
        return discrepancies.find(call.id("id")).orElseThrow(() -> ProblemException.notFound("error.no-discrepancy"));
    }

    private FormReport requireReport(DiscrepancyRow discrepancy) {
        return report(discrepancy).orElseThrow(() -> ProblemException.conflict("error.no-form", discrepancy.id()));
    }
}
