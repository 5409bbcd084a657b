package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.reconcile.StatementStore.StoredFile;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatedBalance;

/**
 * Takes back what statement files brought. A removal that is cut off leaves an unfinished import, and can be repeated.
 */
final class FileRemoval {
    /** While its rows are being removed, a file counts as an unfinished import. */
    private static final String RESET_FILE =
            "UPDATE statement_file SET status = {file.importing}, is_summed = 0, lines_done = 0, rows_new = 0,"
                    + " rows_known = 0 WHERE id = ?";

    /** The digest is changed so that the same bytes can be imported again. */
    private static final String MARK_REPLACED =
            "UPDATE statement_file SET status = {file.replaced}, sha256 = UNHEX(SHA2(CONCAT(sha256, id), 256)) WHERE"
                    + " id = ?";

    private static final String DAYS = StatementSql.FILE_COLUMNS
            + " WHERE source = ? AND sha256 = UNHEX(?) AND status <> {file.replaced} ORDER BY bill_day";

    private static final String CLOSED = """
        SELECT DISTINCT c.first_day, c.last_day
        FROM statement_file f JOIN period_close c ON c.source = f.source AND f.bill_day BETWEEN c.first_day AND c.last_day
        WHERE f.source = ? AND f.sha256 = UNHEX(?)
        """;

    private static final String OF_PAYOUTS =
            "statement_payout p JOIN statement_total t ON t.source = p.source AND t.payout = p.payout AND t.file_id ="
                    + " ?";

    private static final String NOT_WHOLE = "UPDATE " + OF_PAYOUTS + " SET p.is_whole = 0";

    /** In this order. A payout stays if another file names it or a user has entered its amount. */
    private static final List<String> FORGET = List.of(
            "DELETE p FROM " + OF_PAYOUTS
                    + " WHERE p.bank_minor IS NULL AND NOT EXISTS (SELECT 1 FROM statement_total o WHERE o.source ="
                    + " t.source AND o.payout = t.payout AND o.file_id <> t.file_id)",
            StatementSql.DELETE_TOTALS,
            "DELETE FROM statement_balance WHERE file_id = ?",
            "DELETE u FROM told_order t JOIN unverified_order u ON u.order_no = t.order_no WHERE t.file_id = ?",
            "DELETE FROM told_order WHERE file_id = ?");

    private static final String UNSUMMED = """
        SELECT f.id FROM statement_file own JOIN statement_file f ON f.source = own.source
        WHERE own.id = ? AND f.status = {file.imported} AND f.is_summed = 0 AND f.format NOT LIKE '%-fund'
        """;

    private static final String DELETE_BALANCES =
            "DELETE FROM statement_balance WHERE source = ? AND bill_day = ? AND origin = ?";
    private static final String UNPOOL = "DELETE FROM statement_pool WHERE source = ? AND bill_day = ?";

    private final Transactor transactor;

    FileRemoval(Transactor transactor) {
        this.transactor = transactor;
    }

    List<Period> closedPeriods(String source, String sha256) {
        return transactor.list(
                "closed periods",
                row -> new Period(row.date("first_day"), row.date("last_day")),
                CLOSED,
                IdColumns.column(source),
                sha256);
    }

    Optional<Period> remove(String source, String sha256, String reason, Actor actor) {
        byte[] account = IdColumns.column(source);
        List<StoredFile> parts = transactor.list("days of an upload", StatementRows::file, DAYS, account, sha256);
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        Period days = new Period(parts.getFirst().day(), parts.getLast().day());
        String before = TextColumns.truncate(parts.getFirst().name(), 120) + ", " + days + ", SHA-256 " + sha256;
        String after = closedPeriods(source, sha256).isEmpty() ? "removed" : "removed from a closed period";
        transactor.transaction("audit statement removal", session -> {
            AuditSql.write(
                    session, actor, new AuditSql.Entry("statement-removed", "account", source, before, after, reason));
            return true;
        });
        for (StoredFile part : parts) {
            if (part.rowsNew() > 0) {
                // A row that two files list is stored only with the first.
                transactor
                        .list(
                                "statement files",
                                StatementRows::file,
                                StatementSql.FILES,
                                account,
                                part.day(),
                                part.day())
                        .stream()
                        .filter(other ->
                                other.id() != part.id() && other.isFund() == part.isFund() && other.rowsKnown() > 0)
                        .forEach(this::empty);
            }
            if (part.hasRows()) {
                // The next run derives both again from the files that are left.
                transactor.update(
                        "delete day balances",
                        DELETE_BALANCES,
                        account,
                        part.day(),
                        StatedBalance.Origin.COLUMN.ordinal());
                transactor.update("unpool day", UNPOOL, account, part.day());
            }
            discard(part);
        }
        return Optional.of(days);
    }

    void discard(StoredFile file) {
        empty(file);
        transactor.update("discard statement", MARK_REPLACED, file.id());
    }

    private void empty(StoredFile file) {
        // The totals tell which files name a payout.
        for (long stale : transactor.list("changed statements", row -> row.getLong("id"), UNSUMMED, file.id())) {
            transactor.transaction("sum statement", session -> FileTotals.of(session, stale));
        }
        transactor.autocommit("empty statement", session -> {
            session.update(RESET_FILE, file.id());
            if (file.contents().contains(Contents.PAYOUT_ROWS)
                    && !file.contents().contains(Contents.ACTIVITY)) {
                session.update(NOT_WHOLE, file.id());
            }
            for (String sql : FORGET) {
                session.update(sql, file.id());
            }
            deleteRows(session, file);
            return true;
        });
    }

    /**
     * In ranges, because a DELETE from the file's start would pass again over all the rows that purge has not removed
     * yet.
     */
    private static void deleteRows(JdbcSession session, StoredFile file) throws SQLException {
        String rest = " FROM " + (file.isFund() ? "fund_row" : "statement_row") + " WHERE file_id = ? AND line > ?";
        for (long after = -1; after < Long.MAX_VALUE; ) {
            long last = session.prepare("SELECT line" + rest + " ORDER BY line LIMIT 1 OFFSET 1999", file.id(), after)
                    .first(row -> row.getLong("line"))
                    .orElse(Long.MAX_VALUE);
            session.update("DELETE" + rest + " AND line <= ?", file.id(), after, last);
            after = last;
        }
    }
}
