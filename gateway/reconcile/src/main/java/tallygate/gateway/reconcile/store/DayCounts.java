package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.reconcile.DayTotals;
import tallygate.gateway.reconcile.RowAccounting;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;

/**
 * Collects the {@link DayTotals} of one account and day, from which a run decides whether the day is complete: its
 * tasks, its statement rows, and what is booked for those rows. It works in ranges of the primary key, so that no query
 * outgrows the statement timeout.
 */
final class DayCounts {

    private static final int RANGE_ROWS = 5_000;

    record Range(long after, long last) {}

    private DayCounts() {}

    static DayTotals of(
            JdbcSession session,
            String source,
            StatementFormat.Day day,
            Map<StatementStore.StoredFile, List<DayTotals.RowTotal>> files)
            throws SQLException {
        List<DayTotals.TaskTotal> tasks = DayTasks.totals(session, source, day);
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
                StatementStore.StoredFile.listEverything(files.keySet()));
    }

    static List<Range> rowRanges(JdbcSession session, long file) throws SQLException {
        return ranges(session, 0, Long.MAX_VALUE, CertificateSql.ROW_RANGE_END, file);
    }

    /**
     * Splits the keys after {@code start}, up to {@code last}, into ranges of about {@link #RANGE_ROWS} rows.
     *
     * @param endSql finds the key at an offset after a given key; its first parameters are {@code leading}
     */
    static List<Range> ranges(JdbcSession session, long start, long last, String endSql, Object... leading)
            throws SQLException {
        List<Range> ranges = new ArrayList<>();
        for (long after = start; after < last; after = ranges.getLast().last()) {
            long end = session.prepare(endSql, leading)
                    .addAll(after, RANGE_ROWS)
                    .first(row -> row.getLong("range_end"))
                    .orElse(last);
            ranges.add(new Range(after, Math.min(last, end)));
        }
        return ranges;
    }

    private static DayTotals.Booked booked(Row row) throws SQLException {
        return new DayTotals.Booked(
                RowKind.of(row.getInt("kind")), row.getString("in_currency"), row.getLong("sum_minor"));
    }
}
