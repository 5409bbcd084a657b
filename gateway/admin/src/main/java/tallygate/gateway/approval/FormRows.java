package tallygate.gateway.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.callback.EffectKind;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.encryption.ContentColumn;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.response.FormReport;
import tallygate.gateway.response.FormReport.Affected;
import tallygate.gateway.response.Responder;
import tallygate.gateway.response.StoredForm;
import tallygate.gateway.response.StoredForm.Verdict;
import tallygate.gateway.task.EffectKeys;

/**
 * The SQL for learning which 2xx responses mean success, inside the caller's transaction.
 *
 * <p>A <em>responder</em> is a route or a saga's step, and a <em>form</em> is a response's body without the values that
 * vary. {@code response_form} has each responder's forms with their verdict: success, failure or doubted.
 * {@code doubted_response} has a row for each delivery or saga that counted as done on a doubted form. A discrepancy
 * lists those rows, and asks an operator for the verdict.
 */
public final class FormRows {
    static final String COLUMNS = "is_step, sender, number, form, verdict, is_first, source, payload_key";

    public static final ContentColumn FORM = ContentColumn.of(
            "response_form", "form", List.of("id"), row -> formAad(row.getString("sender"), row.getInt("number")));
    public static final ContentColumn SAMPLE = ContentColumn.of(
            "doubted_response",
            "sample",
            List.of("form_id", "task_id", "saga_id"),
            row -> sampleAad(row.getLong("task_id"), row.getString("saga_id")));

    /** How many deliveries or sagas are looked up when a form ceases to be a success. */
    private static final int HISTORY_MAX = 10_000;

    private static final String OF_RESPONDER =
            "SELECT " + COLUMNS + " FROM response_form WHERE is_step = ? AND sender = ? ORDER BY number";

    private static final String ID = "SELECT id FROM response_form WHERE is_step = ? AND sender = ? AND number = ?";

    private static final String MARK_REPORTED =
            "UPDATE doubted_response FORCE INDEX (k_unreported) SET is_reported = TRUE WHERE form_id = ? AND"
                    + " is_reported = FALSE";

    private static final String DECIDE =
            "UPDATE response_form SET verdict = ?, is_first = ? WHERE id = ? AND verdict = ?";

    /**
     * The deliveries that still count as done on a form. Their row is written just before the outcome, so the task may
     * still be processing. A task that was sent again since has another epoch, and is left out.
     */
    private static final String DELIVERIES = """
        SELECT d.task_id, d.saga_id, d.sample, d.payload_key, t.biz_id, t.source, t.amount_minor, t.currency, t.payment_flags, t.payment_facts,
               CONCAT(t.status, '.', t.lease_epoch, '.', t.retry_count) AS version
          FROM doubted_response d FORCE INDEX (PRIMARY)
          STRAIGHT_JOIN async_task t FORCE INDEX (PRIMARY) ON t.id = d.task_id
         WHERE d.form_id = ? AND t.lease_epoch = d.lease_epoch AND t.status IN ({task.processing}, {task.success})
         ORDER BY d.task_id
         LIMIT ?
        """;

    private static final String SAGAS = """
        SELECT d.task_id, d.saga_id, d.sample, d.payload_key, s.biz_id, t.source, t.amount_minor, t.currency, t.payment_flags, t.payment_facts,
               '' AS version
          FROM (SELECT task_id, saga_id, sample, payload_key FROM doubted_response WHERE form_id = ? LIMIT ?) d
          STRAIGHT_JOIN saga_instance s ON s.saga_id = d.saga_id
          LEFT JOIN async_task t ON t.id = s.task_id
         ORDER BY s.id
        """;

    /**
     * Adds the rows for a form that had counted as success. A success leaves no row, so this takes the route's
     * deliveries of live money since the form was learnt, except those that got a doubted response.
     */
    private static final String DELIVERIES_OF_SUCCESS = """
        INSERT INTO doubted_response (form_id, task_id, saga_id, lease_epoch)
        SELECT ?, t.id, '', t.lease_epoch
          FROM async_task t FORCE INDEX (k_due)
         WHERE t.status = {task.success} AND t.lane = (SELECT lane FROM lane WHERE route = ?)
           AND t.next_retry_time >= (SELECT created_at FROM response_form WHERE id = ?)
           AND t.attempts > 0 AND t.payment_flags & {flag.test} = 0
           AND (t.effect_key IS NOT NULL OR t.effect_of IS NOT NULL AND t.payment_flags & {flag.original_format} <> 0)
           AND NOT EXISTS (SELECT 1 FROM doubted_response d WHERE d.task_id = t.id AND d.lease_epoch = t.lease_epoch)
         ORDER BY t.next_retry_time DESC
         LIMIT ?
        ON DUPLICATE KEY UPDATE lease_epoch = t.lease_epoch, is_reported = FALSE
        """;

    private static final String SAGAS_OF_SUCCESS = """
        INSERT INTO doubted_response (form_id, task_id, saga_id, lease_epoch)
        SELECT f.id, 0, s.saga_id, 0
          FROM response_form f
          STRAIGHT_JOIN saga_instance s ON s.saga_type = f.source
          STRAIGHT_JOIN saga_log l ON l.saga_id = s.saga_id
         WHERE f.id = ? AND l.action_status IN ({step.done}, {step.compensated}) AND l.updated_at >= f.created_at
           AND f.sender = CONCAT(s.saga_type, '/', l.step_name, IF(l.request_id LIKE '%:c:s%', '/compensation', ''))
           AND NOT EXISTS (SELECT 1 FROM doubted_response d JOIN response_form o ON o.id = d.form_id
                            WHERE d.saga_id = s.saga_id AND o.is_step AND o.sender = f.sender)
         ORDER BY s.id DESC
         LIMIT ?
        """;

    private final JdbcSession session;
    private final PayloadCipher cipher;

    public FormRows(JdbcSession session, PayloadCipher cipher) {
        this.session = session;
        this.cipher = cipher;
    }

    static byte[] formAad(String responder, int number) {
        return PayloadCipher.aad("response_form", (responder + "#" + number).getBytes(UTF_8));
    }

    static byte[] sampleAad(long task, String saga) {
        return PayloadCipher.aad("doubted_response", (task + saga).getBytes(UTF_8));
    }

    /** A form that cannot be decrypted matches no response, so the same one is asked about again. */
    StoredForm read(Row row) throws SQLException {
        return new StoredForm(
                new Responder(row.getBoolean("is_step"), row.getString("sender")),
                row.getInt("number"),
                new String(FORM.readOrEmpty(row, cipher), UTF_8),
                Verdict.values()[row.getInt("verdict")],
                row.getBoolean("is_first"),
                row.getString("source"));
    }

    List<StoredForm> forms(Responder responder) throws SQLException {
        return session.prepare(OF_RESPONDER, responder.isStep(), responder.name())
                .list(this::read);
    }

    /** Locks the responder's forms. Take this lock before that of a discrepancy. */
    public List<StoredForm> lock(Responder responder) throws SQLException {
        return session.prepare(OF_RESPONDER + " FOR UPDATE", responder.isStep(), responder.name())
                .list(this::read);
    }

    /** @param reference of the form's discrepancy */
    public Optional<FormReport> report(Responder responder, String reference) throws SQLException {
        List<StoredForm> forms = forms(responder);
        for (StoredForm form : forms) {
            if (form.reference().equals(reference)) {
                List<Affected> found = session.prepare(
                                responder.isStep() ? SAGAS : DELIVERIES, id(form), FormReport.LISTED_MAX + 1)
                        .list(this::affected);
                List<Affected> listed = found.subList(0, Math.min(found.size(), FormReport.LISTED_MAX));
                return Optional.of(new FormReport(form, forms, listed, found.size() > listed.size()));
            }
        }
        return Optional.empty();
    }

    private Affected affected(Row row) throws SQLException {
        String movement = row.getLong("task_id") + row.getString("saga_id");
        Optional<Money> money = Optional.empty();
        if (row.has("amount_minor")) {
            String effect = PaymentColumns.read(row).ledger().effect();
            int sign =
                    EffectKeys.kind("account:" + effect).map(EffectKind::sign).orElse(1);
            money = Optional.of(new Money(sign * row.getLong("amount_minor"), row.getString("currency")));
            movement = effect.isEmpty() ? movement : row.text("source") + ":" + effect;
        }
        return new Affected(
                row.getLong("task_id"),
                row.getString("saga_id"),
                row.text("biz_id"),
                movement,
                money,
                row.getString("version"),
                new String(SAMPLE.readOrEmpty(row, cipher), UTF_8));
    }

    private long id(StoredForm form) throws SQLException {
        return session.prepare(ID, form.responder().isStep(), form.responder().name(), form.number())
                .number();
    }

    /**
     * Notes that the form's discrepancy covers all its rows of {@code doubted_response}.
     *
     * @return false if all were reported already
     */
    public boolean markReported(StoredForm form) throws SQLException {
        return session.update(MARK_REPORTED, id(form)) > 0;
    }

    /**
     * Opens, updates or reopens the form's discrepancy.
     *
     * @return false, with nothing written, if no delivery or saga counts as done on this response
     */
    public boolean openDiscrepancy(StoredForm form) throws SQLException {
        Optional<FormReport> report = report(form.responder(), form.reference())
                .filter(found -> !found.affected().isEmpty());
        if (report.isPresent()) {
            MySqlDiscrepancyStore.openAgain(session, report.get().finding());
        }
        return report.isPresent();
    }

    /**
     * Stores a verdict; the caller holds the {@link #lock}. If the form had counted as success, the deliveries or sagas
     * that may have got it are now recorded as doubted, so that a discrepancy can list them.
     */
    public void decide(StoredForm form, Verdict verdict) throws SQLException {
        if (form.verdict() == verdict) {
            return;
        }
        long id = id(form);
        if (session.update(
                        DECIDE,
                        verdict.ordinal(),
                        form.isFirst() && verdict != Verdict.SUCCESS,
                        id,
                        form.verdict().ordinal())
                != 1) {
            throw new IllegalStateException("response form " + id + " changed under its lock, rolled back");
        }
        if (form.verdict() == Verdict.SUCCESS) {
            if (form.responder().isStep()) {
                session.update(SAGAS_OF_SUCCESS, id, HISTORY_MAX);
            } else {
                session.update(DELIVERIES_OF_SUCCESS, id, form.responder().name(), id, HISTORY_MAX);
            }
        }
    }
}
