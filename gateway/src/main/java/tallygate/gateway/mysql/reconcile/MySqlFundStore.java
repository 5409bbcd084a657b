package tallygate.gateway.mysql.reconcile;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.reconcile.FundStore;
import tallygate.gateway.reconcile.StatementStore.StoredFile;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;

/** Stores balance movements . */
public final class MySqlFundStore implements FundStore {
    private final Transactor transactor;

    public MySqlFundStore(Transactor transactor) {
        this.transactor = transactor;
    }

    static void bind(Params to, StoredFile file, String source, StatementRow row) throws SQLException {
        to.add(file.id())
                .add(row.line())
                .add(IdColumns.column(source))
                .add(file.day().toString())
                .add(IdColumns.column(row.ids().transaction()))
                .add(IdColumns.column(row.ids().original()))
                .add(IdColumns.column(row.ids().order()))
                .add(row.kind().code())
                .add(row.settlement().net().orElse(BigDecimal.ZERO).signum() < 0 ? -row.grossMinor() : row.grossMinor())
                .add(row.settlement().balanceMinor().orElse(0))
                .add(row.currency())
                .add(row.occurredAt());
    }

    @Override
    public List<Movement> movements(String source, LocalDate day, long afterFile, long afterLine, int limit) {
        return transactor.run("movements of a day", Transactor.Mode.READ, session -> {
            List<Movement> found = new ArrayList<>();
            try (ResultSet rows = session.prepare(FundSql.ROWS)
                    .add(IdColumns.column(source))
                    .add(day.toString())
                    .add(afterFile)
                    .add(afterFile)
                    .add(afterLine)
                    .add(limit)
                    .query()) {
                while (rows.next()) {
                    found.add(new Movement(
                            rows.getLong(1),
                            rows.getLong(2),
                            RowKind.of(rows.getInt(3)),
                            DiscrepancyRows.text(rows, 4),
                            DiscrepancyRows.text(rows, 5),
                            rows.getLong(6),
                            rows.getLong(7),
                            rows.getString(8),
                            Params.instant(rows, 9)));
                }
            }
            return found;
        });
    }

    @Override
    public OptionalLong lastBalance(String source, LocalDate day) {
        return transactor.run("balance of a day", Transactor.Mode.READ, session -> {
            try (ResultSet rows = session.prepare(FundSql.LAST_BALANCE)
                    .add(IdColumns.column(source))
                    .add(day.toString())
                    .query()) {
                return rows.next() ? OptionalLong.of(rows.getLong(1)) : OptionalLong.empty();
            }
        });
    }

    @Override
    public Map<String, Map<RowKind, Moved>> moved(String source, Collection<String> businesses) {
        return transactor.run("movements of payments", Transactor.Mode.READ, session -> {
            Map<String, Map<RowKind, Moved>> found = new HashMap<>();
            each(
                    session,
                    FundSql.MOVED,
                    source,
                    businesses,
                    row -> kinds(found, row).put(RowKind.of(row.getInt(2)), new Moved(row.getLong(3), row.getLong(4))));
            return found;
        });
    }

    @Override
    public Map<String, Map<RowKind, Booked>> booked(
            String source, Collection<String> businesses, boolean refundsByPayment) {
        return transactor.run("rows of payments", Transactor.Mode.READ, session -> {
            Map<String, Map<RowKind, Booked>> found = new HashMap<>();
            each(session, FundSql.BOOKED_BY_TRANSACTION, source, businesses, row -> book(found, row));
            if (refundsByPayment) {
                each(session, FundSql.BOOKED_BY_PAYMENT, source, businesses, row -> book(found, row));
            }
            return found;
        });
    }

    /** A sum is known only if every row states its value. */
    private static void book(Map<String, Map<RowKind, Booked>> found, ResultSet row) throws SQLException {
        long rows = row.getLong(5);
        boolean isNetWhole = row.getLong(6) == rows;
        boolean isFeeWhole = row.getLong(7) == rows;
        kinds(found, row)
                .put(
                        RowKind.of(row.getInt(2)),
                        new Booked(
                                Optional.ofNullable(row.getBigDecimal(3)).filter(_ -> isNetWhole),
                                Optional.ofNullable(row.getBigDecimal(4)).filter(_ -> isFeeWhole),
                                rows,
                                row.getString(8)));
    }

    private static <T> Map<RowKind, T> kinds(Map<String, Map<RowKind, T>> found, ResultSet row) throws SQLException {
        return found.computeIfAbsent(DiscrepancyRows.text(row, 1), _ -> new EnumMap<>(RowKind.class));
    }

    private interface RowHandler {
        void take(ResultSet row) throws SQLException;
    }

    private static void each(
            JdbcSession session, MultiRowSql shapes, String source, Collection<String> keys, RowHandler handler)
            throws SQLException {
        for (List<byte[]> part : RelatedMovementQueries.parts(keys)) {
            Params params = session.prepare(shapes.exactly(part.size())).add(IdColumns.column(source));
            for (byte[] key : part) {
                params.add(key);
            }
            try (ResultSet rows = params.query()) {
                while (rows.next()) {
                    handler.take(rows);
                }
            }
        }
    }
}
