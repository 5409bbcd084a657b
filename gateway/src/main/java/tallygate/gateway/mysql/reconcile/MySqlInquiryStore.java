package tallygate.gateway.mysql.reconcile;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.IdColumns;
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
        return transactor.autocommit(
                "open inquiry",
                session -> session.prepare(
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
                                        micros(first),
                                        micros(until))
                                .update()
                        > 0);
    }

    @Override
    public List<Leased> leaseDue(int limit, Duration lease) {
        return transactor.transaction("lease inquiries", session -> {
            List<Leased> due = session.prepare(InquirySql.DUE, limit)
                    .list(row -> new Leased(
                            row.getLong("id"), inquiry(row), row.getInt("asked") + 1, row.getBoolean("is_last")));
            for (Leased one : due) {
                int leased = session.update(InquirySql.LEASE, micros(lease), one.id(), one.attempts() - 1);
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
        return transactor.autocommit(
                "reschedule inquiry",
                session -> isOne(session.update(
                        InquirySql.RESCHEDULE,
                        micros(delay),
                        answer,
                        TextColumns.truncate(detail, TextColumns.ERROR_MAX),
                        leased.id(),
                        leased.attempts())));
    }

    @Override
    public boolean end(Leased leased, Outcome end, String answer, String detail) {
        return transactor.autocommit(
                "end inquiry",
                session -> isOne(session.update(
                        InquirySql.END,
                        end.code(),
                        answer,
                        TextColumns.truncate(detail, TextColumns.ERROR_MAX),
                        leased.id(),
                        leased.attempts())));
    }

    private static boolean isOne(int changed) {
        if (changed > 1) {
            throw new IllegalStateException(changed + " inquiries share an id");
        }
        return changed == 1;
    }

    @Override
    public Optional<Scan> scan(Collection<String> eventTypes, Duration settle, Duration oldest, int rowsMax) {
        return transactor.transaction("scan tasks", session -> {
            if (session.update(InquirySql.LEASE_CURSOR) != 1) {
                return Optional.empty();
            }
            long from = session.prepare(InquirySql.READ_CURSOR).number();
            long to;
            int seen;
            try (Row window = session.prepare(InquirySql.WINDOW, from, micros(oldest), micros(settle), rowsMax)
                    .rows()) {
                window.next();
                to = window.getLong("last_id");
                seen = window.getInt("total");
            }
            List<Candidate> found = seen == 0 ? List.of() : candidates(session, eventTypes, from, to);
            return Optional.of(new Scan(new ScanResult(seen, found), to));
        });
    }

    private static List<Candidate> candidates(JdbcSession session, Collection<String> types, long from, long to)
            throws SQLException {
        List<String> all = new ArrayList<>(types);
        // An IN list cannot be empty. The caller filters out types that it did not request.
        all.add("");
        List<Candidate> found = new ArrayList<>();
        Batches.forEach(session, InquirySql.CANDIDATES, all, row -> found.add(candidate(row)), from, to);
        return found;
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

    private static long micros(Duration duration) {
        return duration.toMillis() * 1000;
    }
}
