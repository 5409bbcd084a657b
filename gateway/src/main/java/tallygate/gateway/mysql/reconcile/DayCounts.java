package tallygate.gateway.mysql.reconcile;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tallygate.callback.EffectKind;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.reconcile.DayTotals;
import tallygate.gateway.reconcile.RowAccounting;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;

/** Sums one day of an account. It works in ranges of the primary key, so that no query outgrows the statement timeout. */
final class DayCounts {

    private static final DayTasks.Query TASK_TOTALS = DayTasks.Query.of(CertificateSql.TASK_TOTALS);
    private static final DayTasks.Query TO_OTHER_DAYS = DayTasks.Query.of(CertificateSql.TO_OTHER_DAYS);
    private static final int RANGE_ROWS = 5_000;

    record Range(long after, long last) {}

    interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    interface RangeQuery {
        Params prepare() throws SQLException;
    }

    private DayCounts() {}

    static DayTotals of(
            JdbcSession session,
            String source,
            LocalDate date,
            StatementFormat.Day day,
            Map<StatementStore.StoredFile, List<DayTotals.RowTotal>> files)
            throws SQLException {
        List<DayTotals.TaskTotal> tasks = new ArrayList<>();
        List<DayTotals.Shifted> shifted = new ArrayList<>();
        DayTasks selected = DayTasks.of(
                session,
                source,
                day,
                files.keySet().stream().map(StatementStore.StoredFile::id).toList());
        for (DayTasks.Slice slice : selected.slices()) {
            tasks.addAll(list(bind(slice.prepare(session, TASK_TOTALS), source, day), DayCounts::taskTotal));
            shifted.addAll(list(
                    bind(slice.prepare(session, TO_OTHER_DAYS), source, day).add(date.toString()), DayCounts::shifted));
        }
        selected.corrections().forEach((effect, correction) -> {
            EffectKey key = EffectKey.parse(effect);
            if (correction.deltaMinor() != 0 && (key.collects() || key.is(EffectKind.REFUNDED))) {
                shifted.add(new DayTotals.Shifted(
                        key.collects() ? "pay" : "refund",
                        correction.currency(),
                        key.sign() * correction.deltaMinor()));
            }
        });
        List<DayTotals.RowTotal> rows = new ArrayList<>();
        List<RowAccounting> imported = new ArrayList<>();
        List<String> unfinished = new ArrayList<>();
        for (StatementStore.StoredFile file : files.keySet()) {
            if (file.isImportedTradeStatement()) {
                List<DayTotals.RowTotal> ofFile = files.getOrDefault(file, List.of());
                rows.addAll(ofFile);
                imported.add(RowAccounting.of(file, ofFile));
                for (Range range : rowRanges(session, file.id())) {
                    shifted.addAll(list(
                            bind(
                                    session.prepare(CertificateSql.FROM_OTHER_DAYS)
                                            .add(file.id())
                                            .add(range.after())
                                            .add(range.last()),
                                    source,
                                    day),
                            DayCounts::shifted));
                }
            } else if (!file.isFund()) {
                unfinished.add(file.name());
            }
        }
        return new DayTotals(
                tasks,
                DayTotals.RowTotal.merged(rows),
                shifted,
                imported,
                unfinished,
                files.keySet().stream().anyMatch(StatementStore.StoredFile::isStatementOfDay));
    }

    static List<Range> rowRanges(JdbcSession session, long file) throws SQLException {
        return ranges(
                0,
                Long.MAX_VALUE,
                () -> session.prepare(CertificateSql.ROW_RANGE_END).add(file));
    }

    static List<Range> ranges(long start, long last, RangeQuery query) throws SQLException {
        List<Range> ranges = new ArrayList<>();
        for (long after = start; after < last; after = ranges.getLast().last()) {
            List<Long> end = list(query.prepare().add(after).add(RANGE_ROWS), row -> row.getLong(1));
            ranges.add(new Range(after, end.isEmpty() ? last : Math.min(last, end.getFirst())));
        }
        return ranges;
    }

    static Params bind(Params params, String source, StatementFormat.Day day) throws SQLException {
        return params.add(IdColumns.column(source)).add(day.from()).add(day.to());
    }

    private static DayTotals.TaskTotal taskTotal(ResultSet row) throws SQLException {
        return new DayTotals.TaskTotal(
                row.getString(1),
                Objects.requireNonNullElse(row.getString(2), ""),
                row.getString(3),
                row.getString(4),
                row.getBoolean(5),
                row.getBoolean(6),
                row.getLong(7),
                row.getLong(8));
    }

    private static DayTotals.Shifted shifted(ResultSet row) throws SQLException {
        return new DayTotals.Shifted(RowKind.of(row.getInt(1)).label(), row.getString(2), row.getLong(3));
    }

    static <T> List<T> list(Params params, RowMapper<T> mapper) throws SQLException {
        List<T> found = new ArrayList<>();
        try (ResultSet rows = params.query()) {
            while (rows.next()) {
                found.add(mapper.map(rows));
            }
        }
        return found;
    }
}
