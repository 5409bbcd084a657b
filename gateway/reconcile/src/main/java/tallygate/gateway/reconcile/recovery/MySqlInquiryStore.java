package tallygate.gateway.reconcile.recovery;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.IdWindow;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.reconcile.store.ReconcileCodes;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.LongIds;
import tallygate.gateway.task.store.TaskRows;

/**
 * The SQL of {@link InquiryStore}: the queue of status queries about payments and refunds of unknown outcome, in
 * {@code provider_question}. A node leases an inquiry by moving {@code next_ask_time} ahead and increasing
 * {@code asked}. Its later updates require that count, so a node that has lost the lease changes nothing.
 */
public final class MySqlInquiryStore implements InquiryStore {
    private static final String[] STATES = {"open", "answered", "given-up"};

    private static final String COLUMNS =
            "id, source, reason, reference, endpoint, txn, order_no, amount_minor, currency,"
                    + " task_id, asked, next_ask_time, status, answer, detail, ends_at <= UTC_TIMESTAMP(3) AS is_last";

    private static final String IS_NEW_ATTEMPT =
            "reason = 'unfinished' AND answer IN ('ended-unpaid', 'attempt-failed') AND VALUES(task_id) > task_id";

    /** Reopens an abandoned inquiry, and an answered one only if a failed payment is tried again. */
    private static final String OPEN = """
        INSERT INTO provider_question (source, reason, reference, endpoint, txn, order_no, amount_minor, currency, task_id,
                                       next_ask_time, ends_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND,
                UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND)
            ON DUPLICATE KEY UPDATE
               next_ask_time = IF(status = {inquiry.given_up} OR %1$s, VALUES(next_ask_time), next_ask_time),
               ends_at = IF(status = {inquiry.given_up} OR %1$s, VALUES(ends_at), ends_at),
               status = IF(status = {inquiry.given_up} OR %1$s, {inquiry.open}, status),
               task_id = IF(%1$s, VALUES(task_id), task_id)
        """.formatted(IS_NEW_ATTEMPT);

    private static final String EVENTS = """
        SELECT id, event_type, occurred_at
          FROM async_task FORCE INDEX (k_txn)
         WHERE provider_txn_id = ? AND source = ?
         ORDER BY id DESC LIMIT 20
        """;

    private static final String DUE = "SELECT " + COLUMNS + " FROM provider_question"
            + " WHERE status = {inquiry.open} AND next_ask_time <= UTC_TIMESTAMP(3) ORDER BY next_ask_time LIMIT ?"
            + " FOR UPDATE SKIP LOCKED";

    private static final String LEASE = """
        UPDATE provider_question
           SET asked = asked + 1, next_ask_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE id = ? AND status = {inquiry.open} AND asked = ?
        """;

    private static final String RESCHEDULE = """
        UPDATE provider_question
           SET next_ask_time = LEAST(UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, ends_at), answer = ?, detail = ?,
               %s
         WHERE id = ? AND status = {inquiry.open} AND asked = ?
        """.formatted(JdbcSession.TOUCH);

    private static final String EXTEND = """
        UPDATE provider_question
           SET ends_at = GREATEST(ends_at, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND)
         WHERE id = ? AND status = {inquiry.open} AND asked = ?
        """;

    private static final String END = """
        UPDATE provider_question
           SET status = ?, answer = ?, detail = ?, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = {inquiry.open} AND asked = ?
        """;

    private static final String LEASE_CURSOR = """
        UPDATE reconcile_mark
           SET next_step_time = UTC_TIMESTAMP(3) + INTERVAL 1 MINUTE
         WHERE name = 'unfinished' AND next_step_time <= UTC_TIMESTAMP(3)
        """;

    private static final String ADVANCE_CURSOR = """
        UPDATE reconcile_mark
           SET last_id = GREATEST(last_id, ?), next_step_time = UTC_TIMESTAMP(3)
         WHERE name = 'unfinished'
        """;

    /** The first task id of the time that lies the given interval before now. Task ids begin with a timestamp. */
    private static final String ID_AT = """
        ((TIMESTAMPDIFF(MICROSECOND, '2020-01-01 00:00:00', UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND) DIV 1000) << 22)
        """;

    /** A cursor that is behind the maximum age skips forward; otherwise one step would read all older tasks. */
    private static final String READ_CURSOR =
            "SELECT GREATEST(last_id, " + ID_AT + ") FROM reconcile_mark WHERE name = 'unfinished'";

    private static final String WINDOW =
            "SELECT COALESCE(MAX(w.id), 0) AS last_id, COUNT(*) AS total FROM (SELECT id FROM async_task WHERE id > ?"
                    + " AND id <= " + ID_AT + " ORDER BY id LIMIT ?) w";

    private static final MultiRowSql CANDIDATES = MultiRowSql.of("""
        SELECT id, source, endpoint, event_type, biz_type, biz_id, provider_txn_id, amount_minor, currency,
               wait_reason = {wait.held} AND status = {task.pending} AS is_held, overlong, event_id,
                   payment_flags, payment_facts
          FROM async_task
         WHERE id > ? AND id <= ? AND effect_of IS NULL AND endpoint <> '' AND LOCATE('@', source) = 0
           AND (wait_reason = {wait.held} AND status = {task.pending} OR effect_key IS NULL AND event_type IN ((…)))
         ORDER BY id
        """, "?");

    private static final String COUNT_OPEN = "SELECT COUNT(*) FROM provider_question WHERE status = {inquiry.open}";

    private static final String LIST =
            "SELECT " + COLUMNS + " FROM provider_question WHERE id < ? AND (? = '' OR source = ?)"
                    + " AND (? = 0 OR status = {inquiry.open}) ORDER BY id DESC LIMIT ?";

    private final Transactor transactor;
    private final PayloadCipher cipher;

    public MySqlInquiryStore(Transactor transactor, PayloadCipher cipher) {
        this.transactor = transactor;
        this.cipher = cipher;
    }

    @Override
    public boolean open(Inquiry inquiry, Duration first, Duration until) {
        return transactor.update(
                        "open inquiry",
                        OPEN,
                        IdColumns.column(inquiry.source()),
                        inquiry.reason().code(),
                        IdColumns.column(inquiry.reference()),
                        inquiry.endpoint(),
                        IdColumns.column(inquiry.transaction()),
                        IdColumns.column(inquiry.order()),
                        inquiry.amountMinor(),
                        inquiry.currency(),
                        inquiry.task(),
                        first,
                        until)
                > 0;
    }

    @Override
    public List<Leased> leaseDue(int limit, Duration lease) {
        return transactor.transaction("lease inquiries", session -> {
            List<Leased> due = session.prepare(DUE, limit)
                    .list(row -> new Leased(
                            row.getLong("id"), inquiry(row), row.getInt("asked") + 1, row.getBoolean("is_last")));
            for (Leased one : due) {
                int leased = session.update(LEASE, lease, one.id(), one.attempts() - 1);
                if (leased != 1) {
                    throw new IllegalStateException(leased + " questions " + one.id() + " changed under their lock");
                }
            }
            return due;
        });
    }

    private static Inquiry inquiry(Row row) throws SQLException {

        return new Inquiry(
                row.text("source"),
                Inquiry.Reason.of(row.getString("reason")),
                row.text("reference"),
                row.getString("endpoint"),
                row.text("txn"),
                row.text("order_no"),
                row.optionalLong("amount_minor"),
                row.getString("currency"),
                row.optionalId("task_id", TaskId::new));
    }

    @Override
    public boolean reschedule(Leased leased, Duration delay, String answer, String detail) {
        return updateLeased("reschedule inquiry", RESCHEDULE, leased, delay, answer, detail);
    }

    @Override
    public void extend(Leased leased, Duration until) {
        transactor.update("extend inquiry", EXTEND, until, leased.id(), leased.attempts());
    }

    @Override
    public boolean end(Leased leased, Outcome end, String answer, String detail) {
        int status = ReconcileCodes.Inquiry.valueOf(end.name()).ordinal();
        return updateLeased("end inquiry", END, leased, status, answer, detail);
    }

    /** Returns false if the inquiry has been leased again meanwhile. */
    private boolean updateLeased(String what, String sql, Leased leased, Object first, String answer, String detail) {
        return transactor.update(what, sql, first, answer, TextColumns.error(detail), leased.id(), leased.attempts())
                == 1;
    }

    @Override
    public Optional<Scan> scan(Collection<String> eventTypes, Duration settle, Duration oldest, int rowsMax) {
        return transactor.transaction("scan tasks", session -> {
            if (session.update(LEASE_CURSOR) != 1) {
                return Optional.empty();
            }
            long from = session.prepare(READ_CURSOR, oldest).number();
            IdWindow window = session.prepare(WINDOW, from, settle, rowsMax).one(IdWindow::read);
            List<Candidate> found =
                    window.isEmpty() ? List.of() : candidates(session, eventTypes, from, window.lastId());
            return Optional.of(new Scan(window.rows(), found, window.lastId()));
        });
    }

    private static List<Candidate> candidates(JdbcSession session, Collection<String> types, long from, long to)
            throws SQLException {
        List<String> all = new ArrayList<>(types);
        // An IN list cannot be empty. The caller filters out types that it did not request.
        all.add("");
        return Batches.list(session, CANDIDATES, all, MySqlInquiryStore::candidate, from, to);
    }

    private static String paymentId(Row row) throws SQLException {
        try {
            return PaymentColumns.read(row).paymentId();
        } catch (IllegalArgumentException _) {
            // A damaged row must not stop the scan.
            return "";
        }
    }

    private static Candidate candidate(Row row) throws SQLException {

        return new Candidate(
                new TaskId(row.getLong("id")),
                LongIds.text(row, "source"),
                row.getString("endpoint"),
                LongIds.text(row, "event_id"),
                row.getString("event_type"),
                row.getString("biz_type"),
                LongIds.text(row, "biz_id"),
                LongIds.text(row, "provider_txn_id"),
                paymentId(row),
                row.optionalLong("amount_minor"),
                row.getString("currency"),
                row.getBoolean("is_held"));
    }

    @Override
    public void advanceCursor(Scan walk) {
        transactor.update("advance task cursor", ADVANCE_CURSOR, walk.to());
    }

    @Override
    public List<StoredEvent> events(Inquiry inquiry) {
        if (inquiry.transaction().isEmpty()) {
            return List.of();
        }
        record Head(TaskId id, String type, Optional<Instant> occurredAt) {}
        return transactor.read("events of an inquiry", session -> {
            List<Head> heads = session.prepare(
                            EVENTS, IdColumns.column(inquiry.transaction()), IdColumns.column(inquiry.source()))
                    .list(row -> new Head(
                            new TaskId(row.getLong("id")),
                            row.getString("event_type"),
                            row.optionalInstant("occurred_at")));
            List<StoredEvent> events = new ArrayList<>();
            for (Head head : heads) {
                events.add(new StoredEvent(head.type(), head.occurredAt(), content(session, head.id())));
            }
            return events;
        });
    }

    private byte[] content(JdbcSession session, TaskId task) throws SQLException {
        try {
            return TaskRows.content(session, task, cipher)
                    .map(TaskContent::content)
                    .orElse(new byte[0]);
        } catch (StoreException _) {
            // A lost payload key must not stop the inquiry.
            return new byte[0];
        }
    }

    @Override
    public long countOpen() {
        return transactor.read(
                "count inquiries", session -> session.prepare(COUNT_OPEN).number());
    }

    @Override
    public List<View> list(Optional<String> source, boolean isOpenOnly, long beforeId, int limit) {
        byte[] of = source.map(IdColumns::column).orElse(new byte[0]);
        return transactor.read(
                "list inquiries",
                session -> session.prepare(LIST, beforeId, of, of, isOpenOnly, limit)
                        .list(row -> new View(
                                row.getLong("id"),
                                inquiry(row),
                                row.getInt("asked"),
                                row.instant("next_ask_time"),
                                STATES[row.getInt("status")],
                                row.getString("answer"),
                                row.getString("detail"))));
    }
}
