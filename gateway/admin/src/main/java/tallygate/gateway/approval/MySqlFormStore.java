package tallygate.gateway.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadCipher.Ciphertext;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.operations.FormReports;
import tallygate.gateway.response.FormReport;
import tallygate.gateway.response.FormStore;
import tallygate.gateway.response.Responder;
import tallygate.gateway.response.StoredForm;
import tallygate.gateway.response.StoredForm.Verdict;

/**
 * Stores the <em>forms</em> of the 2xx responses of routes and saga steps: their bodies without the values that vary.
 * {@code response_form} says whether each form is a success, a failure or doubted. {@code doubted_response} has the
 * <em>doubts</em>: the deliveries and sagas that counted as done on a doubted form, which a discrepancy reports to an
 * operator.
 *
 * <p>Doubts are written and reported under a shared lock on their form's row, so an operator's answer sees all of them.
 */
public final class MySqlFormStore implements FormStore, FormReports {
    private static final String ALL = """
        SELECT %s,
               (SELECT 1 FROM doubted_response d FORCE INDEX (k_unreported)
                 WHERE d.form_id = response_form.id AND d.is_reported = FALSE LIMIT 1) AS unreported
          FROM response_form
         ORDER BY is_step, sender, number
        """.formatted(FormRows.COLUMNS);

    private static final String ADD = """
        INSERT INTO response_form (is_step, sender, number, form, verdict, is_first, source, payload_key) VALUES (?, ?, ?, ?, ?, ?, ?, ?)
        ON DUPLICATE KEY UPDATE id = id
        """;

    private static final String LOCK_SHARED = """
        SELECT id, verdict FROM response_form WHERE is_step = ? AND sender = ? AND number = ? LOCK IN SHARE MODE
        """;

    private static final String ADD_DOUBT = """
        INSERT INTO doubted_response (form_id, task_id, saga_id, lease_epoch, sample, payload_key) VALUES (?, ?, ?, ?, ?, ?)
        ON DUPLICATE KEY UPDATE lease_epoch = GREATEST(lease_epoch, ?), is_reported = FALSE
        """;

    private record Locked(long id, Verdict verdict) {}

    private final Transactor transactor;
    private final PayloadCipher cipher;

    public MySqlFormStore(Transactor transactor, PayloadCipher cipher) {
        this.cipher = cipher;
        this.transactor = transactor;
    }

    @Override
    public Snapshot read() {
        return transactor.read("read response forms", session -> {
            var snapshot = new Snapshot(new ArrayList<>(), new ArrayList<>());
            session.prepare(ALL).forEach(row -> {
                StoredForm form = new FormRows(session, cipher).read(row);
                snapshot.forms().add(form);
                if (row.has("unreported")) {
                    snapshot.unreported().add(form);
                }
            });
            return snapshot;
        });
    }

    @Override
    public boolean add(StoredForm form) {
        Ciphertext text = cipher.encrypt(
                form.form().getBytes(UTF_8), FormRows.formAad(form.responder().name(), form.number()));
        return transactor.update(
                        "add response form",
                        ADD,
                        form.responder().isStep(),
                        form.responder().name(),
                        form.number(),
                        text.bytes(),
                        form.verdict().ordinal(),
                        form.isFirst(),
                        TextColumns.truncate(form.source(), 255),
                        text.key())
                == 1;
    }

    @Override
    public void doubt(StoredForm form) {
        transactor.transaction("doubt response form", session -> {
            var rows = new FormRows(session, cipher);
            if (rows.lock(form.responder()).contains(form)) {
                rows.decide(form, Verdict.DOUBTED);
            }
            return form;
        });
    }

    @Override
    public boolean addDoubt(StoredForm form, Doubt doubt) {
        return transactor.transaction("record doubted response", session -> {
            Optional<Locked> doubted = lockShared(session, form).filter(row -> row.verdict() == Verdict.DOUBTED);
            if (doubted.isPresent()) {
                Ciphertext sample = cipher.encryptUnlessEmpty(
                        doubt.sample().getBytes(UTF_8), FormRows.sampleAad(doubt.task(), doubt.saga()));
                session.update(
                        ADD_DOUBT,
                        doubted.get().id(),
                        doubt.task(),
                        doubt.saga(),
                        doubt.leaseEpoch(),
                        sample.bytes(),
                        sample.key(),
                        doubt.leaseEpoch());
            }
            return doubted.isPresent();
        });
    }

    @Override
    public void report(StoredForm form) {
        transactor.transaction("report doubted responses", session -> {
            var rows = new FormRows(session, cipher);
            if (lockShared(session, form).isPresent() && rows.markReported(form)) {
                rows.openDiscrepancy(form);
            }
            return form;
        });
    }

    private static Optional<Locked> lockShared(JdbcSession session, StoredForm form) throws SQLException {
        return session.prepare(
                        LOCK_SHARED, form.responder().isStep(), form.responder().name(), form.number())
                .first(row -> new Locked(row.getLong("id"), Verdict.values()[row.getInt("verdict")]));
    }

    @Override
    public List<StoredForm> forms(Responder responder) {
        return transactor.read("list response forms", session -> new FormRows(session, cipher).forms(responder));
    }

    @Override
    public void auditSampleRead(long discrepancy, Actor actor) {
        var entry = new AuditSql.Entry("payload-read", "discrepancy", Long.toString(discrepancy), "", "sample", "");
        transactor.transaction("audit sample", session -> {
            AuditSql.write(session, actor, entry);
            return entry;
        });
    }

    @Override
    public Optional<FormReport> find(DiscrepancyFinding finding) {
        return FormReport.responderOf(finding)
                .flatMap(responder -> transactor.read(
                        "read doubted responses",
                        session -> new FormRows(session, cipher).report(responder, finding.reference())));
    }
}
