package tallygate.gateway.mysql.reconcile;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.IdWindow;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.task.LongIds;
import tallygate.gateway.reconcile.Inquiry;
import tallygate.gateway.reconcile.InquiryStore;

/** Stores provider inquiries. Each is leased to one node at a time. */
public final class MySqlInquiryStore implements InquiryStore {
    private static final String[] STATES = {"open", "answered", "given-up"};

    private final Transactor transactor;

    public MySqlInquiryStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public boolean open(Inquiry inquiry, Duration first, Duration until) {
        return transactor.update(
                        "open inquiry",
                        InquirySql.OPEN,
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
            List<Leased> due = session.prepare(InquirySql.DUE, limit)
                    .list(row -> new Leased(
                            row.getLong("id"), inquiry(row), row.getInt("asked") + 1, row.getBoolean("is_last")));
            for (Leased one : due) {
                int leased = session.update(InquirySql.LEASE, lease, one.id(), one.attempts() - 1);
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
                row.optionalTaskId("task_id"));
    }

    @Override
    public boolean reschedule(Leased leased, Duration delay, String answer, String detail) {
        return updateLeased("reschedule inquiry", InquirySql.RESCHEDULE, leased, delay, answer, detail);
    }

    @Override
    public boolean end(Leased leased, Outcome end, String answer, String detail) {
        return updateLeased("end inquiry", InquirySql.END, leased, end.code(), answer, detail);
    }

    /** Returns false if the inquiry has been leased again meanwhile. */
    private boolean updateLeased(String what, String sql, Leased leased, Object first, String answer, String detail) {
        return transactor.update(what, sql, first, answer, TextColumns.error(detail), leased.id(), leased.attempts())
                == 1;
    }

    @Override
    public Optional<Scan> scan(Collection<String> eventTypes, Duration settle, Duration oldest, int rowsMax) {
        return transactor.transaction("scan tasks", session -> {
            if (session.update(InquirySql.LEASE_CURSOR) != 1) {
                return Optional.empty();
            }
            long from = session.prepare(InquirySql.READ_CURSOR).number();
            IdWindow window = session.prepare(InquirySql.WINDOW, from, oldest, settle, rowsMax)
                    .one(IdWindow::read);
            List<Candidate> found =
                    window.isEmpty() ? List.of() : candidates(session, eventTypes, from, window.lastId());
            return Optional.of(new Scan(new ScanResult(window.rows(), found), window.lastId()));
        });
    }

    private static List<Candidate> candidates(JdbcSession session, Collection<String> types, long from, long to)
            throws SQLException {
        List<String> all = new ArrayList<>(types);
        // An IN list cannot be empty. The caller filters out types that it did not request.
        all.add("");
        return Batches.list(session, InquirySql.CANDIDATES, all, MySqlInquiryStore::candidate, from, to);
    }

    private static Candidate candidate(Row row) throws SQLException {

        return new Candidate(
                row.taskId("id"),
                LongIds.text(row, "source"),
                row.getString("endpoint"),
                LongIds.text(row, "event_id"),
                row.getString("event_type"),
                row.getString("biz_type"),
                LongIds.text(row, "biz_id"),
                LongIds.text(row, "provider_txn_id"),
                row.optionalLong("amount_minor"),
                row.getString("currency"),
                row.getBoolean("is_held"));
    }

    @Override
    public void advanceCursor(Scan walk) {
        transactor.update("advance task cursor", InquirySql.ADVANCE_CURSOR, walk.to());
    }

    @Override
    public long countOpen() {
        return transactor.read(
                "count inquiries",
                session -> session.prepare(InquirySql.COUNT_OPEN).number());
    }

    @Override
    public List<View> list(Optional<String> source, boolean isOpenOnly, long beforeId, int limit) {
        byte[] of = source.map(IdColumns::column).orElse(new byte[0]);
        return transactor.read(
                "list inquiries",
                session -> session.prepare(InquirySql.LIST, beforeId, of, of, isOpenOnly, limit)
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
