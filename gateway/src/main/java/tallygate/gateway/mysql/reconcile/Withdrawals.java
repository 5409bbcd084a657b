package tallygate.gateway.mysql.reconcile;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;

/** Assigns the rows of a balance to the withdrawal that follows them, and records the balances around it. */
final class Withdrawals {
    private static final String FILES_WITH_WITHDRAWALS =
            "SELECT DISTINCT file_id FROM statement_total WHERE source = ? AND bill_day BETWEEN ? AND ? AND net < 0"
                    + " AND kind = {row.payout}";
    private static final String IS_WITHDRAWAL = "(r.kind = {row.payout} AND r.net < 0)";
    private static final String IN_RANGE = " r.file_id = ? AND r.line > ? AND r.line <= ? AND ";
    private static final String WITHDRAWALS =
            StatementSql.ROW_COLUMNS + " FORCE INDEX (PRIMARY) WHERE" + IN_RANGE + IS_WITHDRAWAL;
    private static final String BETWEEN =
            IN_RANGE + "r.net_currency = ? AND r.occurred_at > ? AND r.occurred_at <= ? AND NOT " + IS_WITHDRAWAL;
    private static final String ASSIGN =
            "UPDATE statement_row r FORCE INDEX (PRIMARY) SET r.payout = ? WHERE" + BETWEEN;
    private static final String EARLIEST = StatementSql.ROW_COLUMNS + " FORCE INDEX (PRIMARY) WHERE" + BETWEEN
            + " ORDER BY r.occurred_at, r.line LIMIT 16";
    private static final String SAVE_BALANCES = """
        INSERT INTO statement_payout (source, payout, currency, opening_minor, closing_minor) VALUES (?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE opening_minor = VALUES(opening_minor), closing_minor = VALUES(closing_minor)
        """;

    private final JdbcSession session;
    private final String source;

    Withdrawals(JdbcSession session, String source) {
        this.session = session;
        this.source = source;
    }

    /** @return the number of withdrawals within reach */
    int assign(Period period, Period reach) throws SQLException {
        List<StoredStatementRow> withdrawals = new ArrayList<>();
        for (long file : MySqlReportStore.bind(session.prepare(FILES_WITH_WITHDRAWALS), source, reach)
                .list(row -> row.getLong("file_id"))) {
            for (DayCounts.Range range : DayCounts.rowRanges(session, file)) {
                withdrawals.addAll(session.prepare(WITHDRAWALS, file, range.after(), range.last())
                        .list(StatementRows::stored));
            }
        }
        withdrawals.sort(Comparator.comparing(stored -> stored.row().occurredAt()));
        Map<String, StoredStatementRow> previous = new HashMap<>();
        for (StoredStatementRow withdrawal : withdrawals) {
            Optional<StoredStatementRow> before = Optional.ofNullable(
                    previous.put(withdrawal.row().settlement().currency(), withdrawal));
            Period days = Period.of(before.map(StoredStatementRow::day).orElse(reach.first()))
                    .span(Period.of(withdrawal.day()));
            if (days.overlaps(period)) {
                assign(withdrawal.row(), before.map(StoredStatementRow::row), days.widened(1, 1));
            }
        }
        return withdrawals.size();
    }

    private void assign(StatementRow withdrawal, Optional<StatementRow> before, Period days) throws SQLException {
        String currency = withdrawal.settlement().currency();
        byte[] payout = IdColumns.column(withdrawal.ids().transaction());
        Instant after = before.map(StatementRow::occurredAt).orElse(Instant.EPOCH);
        List<StatementRow> earliest = new ArrayList<>(List.of(withdrawal));
        for (StatementStore.StoredFile file : MySqlReportStore.bind(session.prepare(StatementSql.FILES), source, days)
                .list(StatementRows::file)) {
            for (DayCounts.Range range : DayCounts.rowRanges(session, file.id())) {
                if (between(session.prepare(ASSIGN, payout), file.id(), range, withdrawal, after)
                                .update()
                        > 0) {
                    session.update(StatementSql.OUTDATE_TOTALS, file.id());
                }
                if (before.isEmpty()) {
                    between(session.prepare(EARLIEST), file.id(), range, withdrawal, after)
                            .list(StatementRows::stored)
                            .forEach(stored -> earliest.add(stored.row()));
                }
            }
        }
        session.update(
                SAVE_BALANCES,
                IdColumns.column(source),
                payout,
                currency,
                before.isPresent() ? before.get().settlement().balanceMinor() : opening(earliest, currency),
                withdrawal.settlement().balanceMinor());
    }

    private static Params between(
            Params params, long file, DayCounts.Range range, StatementRow withdrawal, Instant after)
            throws SQLException {
        return params.addAll(
                file, range.after(), range.last(), withdrawal.settlement().currency(), after, withdrawal.occurredAt());
    }

    /** Rows of one second are in no fixed order, so the first is the one that continues no other. */
    private static OptionalLong opening(List<StatementRow> rows, String currency) {
        Instant first = rows.stream()
                .map(StatementRow::occurredAt)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        List<Settlement> second = rows.stream()
                .filter(row -> row.occurredAt().equals(first))
                .map(StatementRow::settlement)
                .filter(settlement -> settlement.balanceMinor().isPresent())
                .toList();
        List<Long> openings = second.stream()
                .map(settlement -> settlement.balanceMinor().getAsLong()
                        - Amounts.minor(settlement.net().orElseThrow(), currency))
                .toList();
        return openings.stream()
                .filter(opening ->
                        second.stream().noneMatch(other -> other.balanceMinor().getAsLong() == opening))
                .findFirst()
                .or(() -> openings.stream().findFirst())
                .stream()
                .mapToLong(Long::longValue)
                .findAny();
    }
}
