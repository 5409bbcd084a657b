package tallygate.gateway.mysql.reconcile;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.task.LeasedRows;
import tallygate.gateway.reconcile.Inquiry;
import tallygate.gateway.reconcile.InquiryStore;
import tallygate.gateway.task.TaskId;

/** Stores provider inquiries. Each is leased to one node at a time. */
public final class MySqlInquiryStore implements InquiryStore {
    private static final String[] STATES = {"open", "answered", "given-up"};

    private final Transactor transactor;

    public MySqlInquiryStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public boolean open(Inquiry inquiry, Duration first, Duration until) {
        return transactor.run("open inquiry", Transactor.Mode.AUTOCOMMIT, session -> {
            Params params = session.prepare(InquirySql.OPEN)
                    .add(IdColumns.column(inquiry.source()))
                    .add(inquiry.reason().code())
                    .add(IdColumns.column(inquiry.reference()))
                    .add(inquiry.endpoint())
                    .add(IdColumns.column(inquiry.transaction()))
                    .add(IdColumns.column(inquiry.order()))
                    .add(inquiry.amountMinor())
                    .add(inquiry.currency())
                    .add(inquiry.task().map(TaskId::value).map(OptionalLong::of).orElse(OptionalLong.empty()))
                    .add(micros(first))
                    .add(micros(until));
            return params.update() > 0;
        });
    }

    @Override
    public List<Leased> leaseDue(int limit, Duration lease) {
        return transactor.run("lease inquiries", Transactor.Mode.TRANSACTION, session -> {
            List<Leased> due = new ArrayList<>();
            try (ResultSet rows = session.prepare(InquirySql.DUE).add(limit).query()) {
                while (rows.next()) {
                    due.add(new Leased(rows.getLong(1), inquiry(rows), rows.getInt(11) + 1, rows.getBoolean(16)));
                }
            }
            for (Leased one : due) {
                int leased = session.prepare(InquirySql.LEASE)
                        .add(micros(lease))
                        .add(one.id())
                        .add(one.attempts() - 1)
                        .update();
                if (leased != 1) {
                    throw new IllegalStateException(leased + " questions " + one.id() + " changed under their lock");
                }
            }
            return due;
        });
    }

    private static Inquiry inquiry(ResultSet row) throws SQLException {
        long amount = row.getLong(8);
        OptionalLong minor = row.wasNull() ? OptionalLong.empty() : OptionalLong.of(amount);
        long task = row.getLong(10);
        Optional<TaskId> of = row.wasNull() ? Optional.empty() : Optional.of(new TaskId(task));
        return new Inquiry(
                DiscrepancyRows.text(row, 2),
                Inquiry.Reason.of(row.getString(3)),
                DiscrepancyRows.text(row, 4),
                row.getString(5),
                DiscrepancyRows.text(row, 6),
                DiscrepancyRows.text(row, 7),
                minor,
                row.getString(9),
                of);
    }

    @Override
    public boolean reschedule(Leased leased, Duration delay, String answer, String detail) {
        return transactor.run(
                "reschedule inquiry",
                Transactor.Mode.AUTOCOMMIT,
                session -> isOne(session.prepare(InquirySql.RESCHEDULE)
                        .add(micros(delay))
                        .add(answer)
                        .add(TextColumns.truncate(detail, TextColumns.ERROR_MAX))
                        .add(leased.id())
                        .add(leased.attempts())
                        .update()));
    }

    @Override
    public boolean end(Leased leased, Outcome end, String answer, String detail) {
        return transactor.run(
                "end inquiry",
                Transactor.Mode.AUTOCOMMIT,
                session -> isOne(session.prepare(InquirySql.END)
                        .add(end.code())
                        .add(answer)
                        .add(TextColumns.truncate(detail, TextColumns.ERROR_MAX))
                        .add(leased.id())
                        .add(leased.attempts())
                        .update()));
    }

    private static boolean isOne(int changed) {
        if (changed > 1) {
            throw new IllegalStateException(changed + " inquiries share an id");
        }
        return changed == 1;
    }

    @Override
    public Optional<Scan> scan(Collection<String> eventTypes, Duration settle, Duration oldest, int rowsMax) {
        return transactor.run("scan tasks", Transactor.Mode.TRANSACTION, session -> {
            if (session.prepare(InquirySql.LEASE_CURSOR).update() != 1) {
                return Optional.empty();
            }
            long from = number(session.prepare(InquirySql.READ_CURSOR));
            long to;
            int seen;
            try (ResultSet window = session.prepare(InquirySql.WINDOW)
                    .add(from)
                    .add(micros(oldest))
                    .add(micros(settle))
                    .add(rowsMax)
                    .query()) {
                window.next();
                to = window.getLong(1);
                seen = window.getInt(2);
            }
            List<Candidate> found = seen == 0 ? List.of() : candidates(session, eventTypes, from, to);
            return Optional.of(new Scan(new ScanResult(seen, found), to));
        });
    }

    private static long number(Params query) throws SQLException {
        try (ResultSet row = query.query()) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    private static List<Candidate> candidates(JdbcSession session, Collection<String> types, long from, long to)
            throws SQLException {
        List<String> all = new ArrayList<>(types);
        // An IN list cannot be empty. The caller filters out types that it did not request.
        all.add("");
        int size = MultiRowSql.roundUp(all.size());
        Params params =
                session.prepare(InquirySql.CANDIDATES.exactly(size)).add(from).add(to);
        for (int i = 0; i < size; i++) {
            params.add(all.get(Math.min(i, all.size() - 1)));
        }
        List<Candidate> found = new ArrayList<>();
        try (ResultSet rows = params.query()) {
            while (rows.next()) {
                found.add(candidate(rows));
            }
        }
        return found;
    }

    private static Candidate candidate(ResultSet row) throws SQLException {
        byte[] overlong = row.getBytes(11);
        long amount = row.getLong(8);
        OptionalLong minor = row.wasNull() ? OptionalLong.empty() : OptionalLong.of(amount);
        return new Candidate(
                new TaskId(row.getLong(1)),
                LeasedRows.key(row, 2, "source", overlong),
                row.getString(3),
                LeasedRows.key(row, row.findColumn("event_id"), "event_id", overlong),
                row.getString(4),
                row.getString(5),
                LeasedRows.key(row, 6, "biz_id", overlong),
                LeasedRows.key(row, 7, "provider_txn_id", overlong),
                minor,
                row.getString(9),
                row.getBoolean(10));
    }

    @Override
    public void advanceCursor(Scan walk) {
        transactor.run(
                "advance task cursor",
                Transactor.Mode.AUTOCOMMIT,
                session -> session.prepare(InquirySql.ADVANCE_CURSOR)
                        .add(walk.to())
                        .update());
    }

    @Override
    public Set<String> known(String source, Collection<String> references) {
        return transactor.run(
                "known inquiries",
                Transactor.Mode.READ,
                session -> RelatedMovementQueries.knownKeys(session, InquirySql.KNOWN, source, references));
    }

    @Override
    public long countOpen() {
        return transactor.run(
                "count inquiries", Transactor.Mode.READ, session -> number(session.prepare(InquirySql.COUNT_OPEN)));
    }

    @Override
    public List<View> list(Optional<String> source, boolean isOpenOnly, long beforeId, int limit) {
        byte[] of = source.map(IdColumns::column).orElse(new byte[0]);
        return transactor.run("list inquiries", Transactor.Mode.READ, session -> {
            List<View> found = new ArrayList<>();
            try (ResultSet rows = session.prepare(InquirySql.LIST)
                    .add(beforeId)
                    .add(of)
                    .add(of)
                    .add(isOpenOnly ? 1 : 0)
                    .add(limit)
                    .query()) {
                while (rows.next()) {
                    found.add(new View(
                            rows.getLong(1),
                            inquiry(rows),
                            rows.getInt(11),
                            Params.instant(rows, 12),
                            STATES[rows.getInt(13)],
                            rows.getString(14),
                            rows.getString(15)));
                }
            }
            return found;
        });
    }

    private static long micros(Duration duration) {
        return duration.toMillis() * 1000;
    }
}
