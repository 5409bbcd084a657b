package tallygate.gateway.mysql.reconcile;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.reconcile.DayTotals;
import tallygate.gateway.reconcile.RowAccounting;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;

/** Sums one day of an account. It works in ranges of the primary key, so that no query outgrows the statement timeout. */
final class DayCounts {

    private static final DayTasks.Query TASK_TOTALS = DayTasks.Query.of(CertificateSql.TASK_TOTALS);

    private static final int RANGE_ROWS = 5_000;

    record Range(long after, long last) {}

    interface RangeQuery {
        Params prepare() throws SQLException;
    }

    private DayCounts() {}

    static DayTotals of(
            JdbcSession session,
            String source,
            StatementFormat.Day day,
            Map<StatementStore.StoredFile, List<DayTotals.RowTotal>> files)
            throws SQLException {
        List<DayTotals.TaskTotal> tasks = new ArrayList<>();
        for (DayTasks.Slice slice : DayTasks.slices(session, source, day)) {
            tasks.addAll(slice.prepare(session, TASK_TOTALS).list(DayCounts::taskTotal));
        }
        List<DayTotals.Booked> listed = new ArrayList<>();
        List<DayTotals.RowTotal> rows = new ArrayList<>();
        List<RowAccounting> imported = new ArrayList<>();
        List<String> unfinished = new ArrayList<>();
        for (StatementStore.StoredFile file : files.keySet()) {
            if (file.isImported()) {
                List<DayTotals.RowTotal> ofFile = files.getOrDefault(file, List.of());
                rows.addAll(ofFile);
                imported.add(RowAccounting.of(file, ofFile));
                for (Range range : rowRanges(session, file.id())) {
                    listed.addAll(session.prepare(CertificateSql.LISTED_SUMS, file.id(), range.after(), range.last())
                            .list(DayCounts::booked));
                }
            } else {
                unfinished.add(file.name());
            }
        }
        return new DayTotals(
                tasks,
                DayTotals.RowTotal.merged(rows),
                listed,
                imported,
                unfinished,
                files.keySet().stream().anyMatch(StatementStore.StoredFile::isStatementOfDay));
    }

    static List<Range> rowRanges(JdbcSession session, long file) throws SQLException {
        return ranges(0, Long.MAX_VALUE, () -> session.prepare(CertificateSql.ROW_RANGE_END, file));
    }

    static List<Range> ranges(long start, long last, RangeQuery query) throws SQLException {
        List<Range> ranges = new ArrayList<>();
        for (long after = start; after < last; after = ranges.getLast().last()) {
            long end = query.prepare()
                    .addAll(after, RANGE_ROWS)
                    .first(row -> row.getLong("range_end"))
                    .orElse(last);
            ranges.add(new Range(after, Math.min(last, end)));
        }
        return ranges;
    }

    private static DayTotals.TaskTotal taskTotal(Row row) throws SQLException {
        return new DayTotals.TaskTotal(
                row.getString("endpoint"),
                row.getString("state"),
                row.getBoolean("linked"),
                row.getBoolean("recovered"),
                row.getLong("tasks"));
    }

    private static DayTotals.Booked booked(Row row) throws SQLException {
        return new DayTotals.Booked(
                RowKind.of(row.getInt("kind")), row.getString("in_currency"), row.getLong("sum_minor"));
    }
}
