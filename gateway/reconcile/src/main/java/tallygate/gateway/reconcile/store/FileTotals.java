package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;

/**
 * Caches each statement file's sums in {@code statement_total}, as {@link RowGroup}s, so that reports need not read its
 * rows. Whatever changes a file's rows clears {@code is_summed}, and the sums are computed again when next needed.
 */
final class FileTotals {
    static final String COLUMNS =
            "SELECT bill_day, kind, verdict, currency, fee_currency, net_currency, payout, row_count, gross_minor,"
                    + " fee, net, booked_day FROM statement_total";

    /** Imports and runs take the same lock before they change the file's rows. */
    private static final String LOCK =
            "SELECT is_summed FROM statement_file WHERE id = ? AND status <> {file.replaced} FOR UPDATE";

    private static final String SUM = """
        SELECT MIN(source) AS account, MIN(bill_day) AS bill_day, kind, verdict, currency, fee_currency, net_currency, payout,
               COUNT(*) AS row_count, SUM(gross_minor) AS gross_minor, SUM(fee) AS fee, SUM(net) AS net, booked_day
          FROM statement_row FORCE INDEX (PRIMARY)
         WHERE file_id = ? AND line > ? AND line <= ?
         GROUP BY kind, verdict, currency, fee_currency, net_currency, payout, booked_day, SIGN(statement_row.net)
        """;

    private static final MultiRowSql INSERT = MultiRowSql.of("""
        INSERT INTO statement_total (file_id, position, source, bill_day, kind, verdict, currency, fee_currency, net_currency, payout,
                                     row_count, gross_minor, fee, net, booked_day)
        VALUES (…)
        """, "(?" + ", ?".repeat(14) + ")");

    private static final String MARK = "UPDATE statement_file SET is_summed = 1 WHERE id = ?";

    private FileTotals() {}

    /** The file's current sums. The session must be in a transaction. */
    static List<RowGroup> of(JdbcSession session, long file) throws SQLException {
        refresh(session, file);
        return session.prepare(COLUMNS + " WHERE file_id = ?", file).list(FileTotals::group);
    }

    /** Sums the file again if its rows have changed. The session must be in a transaction, which holds the lock. */
    static void refresh(JdbcSession session, long file) throws SQLException {
        if (!session.prepare(LOCK, file)
                .list(row -> row.getBoolean("is_summed"))
                .contains(false)) {
            return;
        }

        session.update(StatementSql.DELETE_TOTALS, file);
        var position = new AtomicInteger();
        for (DayCounts.Range range : DayCounts.rowRanges(session, file)) {
            List<Map.Entry<String, RowGroup>> groups = session.prepare(SUM, file, range.after(), range.last())
                    .list(row -> Map.entry(row.text("account"), group(row)));
            Batches.update(
                    session,
                    INSERT,
                    groups,
                    (to, entry) -> bind(
                            to.addAll(file, position.getAndIncrement()).addBytes(entry.getKey()), entry.getValue()));
        }
        session.update(MARK, file);
    }

    private static void bind(Params to, RowGroup group) throws SQLException {
        to.addAll(
                        group.day(),
                        group.kind().code(),
                        group.result(),
                        group.currency(),
                        group.fee().currency(),
                        group.settlement().currency())
                .addBytes(group.settlement().payout())
                .addAll(
                        group.count(),
                        group.grossMinor(),
                        group.fee().amount(),
                        group.settlement().net(),
                        group.bookedDay());
    }

    static RowGroup group(Row row) throws SQLException {
        return new RowGroup(
                row.date("bill_day"),
                RowKind.of(row.getInt("kind")),
                row.getString("verdict"),
                row.getLong("row_count"),
                row.getLong("gross_minor"),
                row.getString("currency"),
                new Fee(row.optionalDecimal("fee"), row.getString("fee_currency")),
                new Settlement(
                        row.optionalDecimal("net"),
                        row.getString("net_currency"),
                        row.text("payout"),
                        OptionalLong.empty()),
                StatementRows.optionalDay(row, "booked_day"));
    }
}
