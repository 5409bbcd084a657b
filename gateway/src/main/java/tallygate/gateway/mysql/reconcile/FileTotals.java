package tallygate.gateway.mysql.reconcile;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;

/** The row groups of statement files. They are summed when first needed, and again after a file's rows have changed. */
final class FileTotals {
    static final String COLUMNS =
            "SELECT bill_day, kind, verdict, currency, fee_currency, net_currency, payout, row_count, gross_minor,"
                    + " fee, net FROM statement_total";

    /** Imports and runs take the same lock before they change the file's rows. */
    private static final String LOCK = "SELECT is_summed FROM statement_file WHERE id = ? AND status <> 2 FOR UPDATE";

    private static final String SUM = """
        SELECT MIN(source) AS account, MIN(bill_day) AS bill_day, kind, verdict, currency, fee_currency, net_currency, payout,
               COUNT(*) AS row_count, SUM(gross_minor) AS gross_minor, SUM(fee) AS fee, SUM(net) AS net
          FROM statement_row FORCE INDEX (PRIMARY)
         WHERE file_id = ? AND line > ? AND line <= ?
         GROUP BY kind, verdict, currency, fee_currency, net_currency, payout, SIGN(statement_row.net)
        """;

    private static final MultiRowSql INSERT = MultiRowSql.of("""
        INSERT INTO statement_total (file_id, position, source, bill_day, kind, verdict, currency, fee_currency, net_currency, payout,
                                     row_count, gross_minor, fee, net)
        VALUES (…)
        """, "(?" + ", ?".repeat(13) + ")");

    private static final String MARK = "UPDATE statement_file SET is_summed = 1 WHERE id = ?";

    private FileTotals() {}

    /** Needs a transaction. */
    static List<RowGroup> of(JdbcSession session, long file) throws SQLException {
        refresh(session, file);
        return DayCounts.list(session.prepare(COLUMNS + " WHERE file_id = ?").add(file), FileTotals::group);
    }

    /** Needs a transaction. */
    static void refresh(JdbcSession session, long file) throws SQLException {
        if (!DayCounts.list(session.prepare(LOCK).add(file), row -> row.getBoolean("is_summed"))
                .contains(false)) {
            return;
        }

        session.prepare(StatementSql.DELETE_TOTALS).add(file).update();
        int position = 0;
        for (DayCounts.Range range : DayCounts.rowRanges(session, file)) {
            List<Map.Entry<String, RowGroup>> groups = DayCounts.list(
                    session.prepare(SUM).add(file).add(range.after()).add(range.last()),
                    row -> Map.entry(DiscrepancyRows.text(row, "account"), group(row)));
            for (int from = 0; from < groups.size(); ) {
                int size = MultiRowSql.roundDown(groups.size() - from);
                Params params = session.prepare(INSERT.exactly(size));
                for (var entry : groups.subList(from, from + size)) {
                    bind(params.add(file).add(position++).addBytes(entry.getKey()), entry.getValue());
                }
                params.update();
                from += size;
            }
        }
        session.prepare(MARK).add(file).update();
    }

    private static void bind(Params to, RowGroup group) throws SQLException {
        to.add(group.day().toString())
                .add(group.kind().code())
                .add(group.result())
                .add(group.currency())
                .add(group.fee().currency())
                .add(group.settlement().currency())
                .addBytes(group.settlement().payout())
                .add(group.count())
                .add(group.grossMinor())
                .addOrNull(group.fee().amount().map(BigDecimal::toPlainString).orElse(null))
                .addOrNull(
                        group.settlement().net().map(BigDecimal::toPlainString).orElse(null));
    }

    static RowGroup group(ResultSet row) throws SQLException {
        return new RowGroup(
                LocalDate.parse(row.getString("bill_day")),
                RowKind.of(row.getInt("kind")),
                row.getString("verdict"),
                row.getLong("row_count"),
                row.getLong("gross_minor"),
                row.getString("currency"),
                new Fee(Optional.ofNullable(row.getBigDecimal("fee")), row.getString("fee_currency")),
                new Settlement(
                        Optional.ofNullable(row.getBigDecimal("net")),
                        row.getString("net_currency"),
                        DiscrepancyRows.text(row, "payout")));
    }
}
