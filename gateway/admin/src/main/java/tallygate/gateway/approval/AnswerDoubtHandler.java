package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction.AnswerDoubt;
import tallygate.gateway.operations.OperatorAction.AnswerDoubt.Answer;
import tallygate.gateway.payment.store.Corrections;
import tallygate.gateway.response.FormReport;
import tallygate.gateway.response.Responder;
import tallygate.gateway.response.StoredForm;
import tallygate.gateway.response.StoredForm.Verdict;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.store.OperatorUpdates;

/**
 * Stores an operator's answer to the discrepancy {@code success-doubted}: whether a 2xx response with an unfamiliar
 * <em>form</em> (its body without the values that vary) is a success or a failure.
 *
 * <p>A success resolves the discrepancy. A failure is retried from now on, and its discrepancy stays open while
 * deliveries or sagas still count as done on it; the answer can have those deliveries resent. {@code FIRST_FAILURE}
 * makes this form the success, and the first form of the route or step, which was assumed to be one, a failure.
 */
final class AnswerDoubtHandler extends ActionHandler<AnswerDoubt> {
    private static final String NAME = "discrepancy-answer";
    private static final String RESEND = " resend";

    private final PayloadCipher cipher;

    AnswerDoubtHandler(PayloadCipher cipher) {
        super(AnswerDoubt.class, List.of(NAME), Permission.OPERATE);
        this.cipher = cipher;
    }

    @Override
    public Proposal propose(JdbcSession session, AnswerDoubt action) throws SQLException {
        FormReport report = lockReport(session, action.discrepancy())
                .filter(found ->
                        action.answer() != Answer.FIRST_FAILURE || found.first().isPresent())
                .orElseThrow(() -> refused("the answer does not apply to discrepancy " + action.discrepancy()));
        String name = report.form().responder().name();
        Sentence form = report.form().quoted();
        Sentence summary = switch (action.answer()) {
            case SUCCESS ->
                Sentence.of("effect.form-success", name, form, report.count(), report.sums(), report.orders());
            case FAILURE ->
                action.resends()
                        ? Sentence.of("effect.form-resend", name, form, report.count(), report.sums(), report.orders())
                        : Sentence.of("effect.form-failure", name, form);
            case FIRST_FAILURE ->
                Sentence.of(
                        "effect.form-first-failure",
                        name,
                        form,
                        report.first().orElseThrow().quoted());
        };
        return new Proposal(
                new Approval.Action(NAME, "discrepancy", Long.toString(action.discrepancy())),
                action.answer().name() + (action.resends() ? RESEND : ""),
                summary);
    }

    /** Another answer about this form or the first one outdates a request. Further deliveries do not. */
    @Override
    String fingerprint(JdbcSession session, Approval.Action target, String detail) throws SQLException {
        return lockReport(session, Long.parseLong(target.objectId())).stream()
                .flatMap(report -> report.forms().stream().filter(form -> form.isFirst() || form.equals(report.form())))
                .map(form -> form.number() + " " + form.verdict())
                .collect(Collectors.joining(","));
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        Optional<FormReport> found = lockReport(session, approved.objectId());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        FormReport report = found.get();
        StoredForm form = report.form();
        Answer answer = Answer.valueOf(approved.detail().replace(RESEND, ""));
        Verdict verdict = answer == Answer.FAILURE ? Verdict.FAILURE : Verdict.SUCCESS;
        var rows = new FormRows(session, cipher);
        if (answer == Answer.FIRST_FAILURE) {
            rows.decide(report.first().orElseThrow(), Verdict.FAILURE);
        }
        rows.decide(form, verdict);
        rows.markReported(form);
        String after = "verdict=" + verdict;
        if (approved.detail().endsWith(RESEND)) {
            after += " resent=" + resend(session, report, approved) + " of " + report.count();
        }
        if (verdict == Verdict.SUCCESS || !rows.openDiscrepancy(form)) {
            // The discrepancy names the approver, whose reason this is not.
            String author = approved.requestedBy().equals(approved.by().name()) ? "" : approved.requestedBy() + ": ";
            MySqlDiscrepancyStore.resolve(
                    session,
                    approved.objectId(),
                    TextColumns.truncate(author + approved.reason(), 1000),
                    approved.by());
        }
        if (answer == Answer.FIRST_FAILURE) {
            StoredForm first = report.first().orElseThrow();
            rows.markReported(first);
            rows.openDiscrepancy(first);
            after += " first=" + Verdict.FAILURE;
        }
        return Optional.of(new Change("verdict=" + form.verdict(), after));
    }

    /** Leaves out what a single resend would refuse. */
    private static int resend(JdbcSession session, FormReport report, Approved approved) throws SQLException {
        int resent = 0;
        for (FormReport.Affected delivery : report.affected()) {
            var task = new TaskId(delivery.task());
            if (!Corrections.isOutdatedWebhook(session, task)
                    && OperatorUpdates.resend(session, task, delivery.version(), false)) {
                AuditSql.write(
                        session,
                        approved.by(),
                        new AuditSql.Entry(
                                "task-force",
                                "task",
                                task.toString(),
                                "status=" + TaskStatus.SUCCESS,
                                "status=" + TaskStatus.PENDING,
                                approved.reason()));
                resent++;
            }
        }
        return resent;
    }

    private Optional<FormReport> lockReport(JdbcSession session, long discrepancy) throws SQLException {
        Optional<DiscrepancyRow> row = MySqlDiscrepancyStore.find(session, discrepancy);
        Optional<Responder> responder = row.map(DiscrepancyRow::finding).flatMap(FormReport::responderOf);
        if (responder.isEmpty()) {
            return Optional.empty();
        }
        var rows = new FormRows(session, cipher);
        rows.lock(responder.get());
        return rows.report(responder.get(), row.orElseThrow().finding().reference());
    }
}
