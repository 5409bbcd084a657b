package tallygate.gateway.reconcile.store;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.reconcile.StatementStore.StoredFile;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Stores and reads the rows of <em>fund statements</em>, in which WeChat Pay and Alipay list every movement of the
 * merchant's balance. Reconciliation compares them with the <em>trade statements</em>, which list payments and refunds:
 * {@link #moved} and {@link #booked} give the two sides of a transaction. Neither reads the ledger.
 */
public final class FundStore {

    /**
     * A movement of the balance.
     *
     * @param flow the provider's id of this movement
     * @param business the id of its payment or refund; may be empty
     * @param amountMinor negative for a debit
     * @param balanceMinor after the movement
     */
    public record Movement(
            long file,
            long line,
            RowKind kind,
            String flow,
            String business,
            long amountMinor,
            long balanceMinor,
            String currency,
            Instant occurredAt) {}

    /** The total of one transaction's movements of one kind. */
    public record Moved(long sumMinor, long rows) {}

    /**
     * The total of one transaction's trade rows over all days, in major units. A value is empty if any row lacks it.
     */
    public record Booked(Optional<BigDecimal> net, Optional<BigDecimal> fee, long rows, String currency) {}

    private final Transactor transactor;

    public FundStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /** Returns how many rows the account did not have. */
    static int add(JdbcSession session, StoredFile file, String source, List<StatementRow> rows) throws SQLException {
        return Batches.update(session, FundSql.ADD, rows, (to, row) -> bind(to, file, source, row));
    }

    private static void bind(Params to, StoredFile file, String source, StatementRow row) throws SQLException {
        to.addAll(
                file.id(),
                row.line(),
                IdColumns.column(source),
                file.day(),
                IdColumns.column(row.ids().transaction()),
                IdColumns.column(row.ids().original()),
                IdColumns.column(row.ids().order()),
                row.kind().code(),
                row.settlement().net().orElse(BigDecimal.ZERO).signum() < 0 ? -row.grossMinor() : row.grossMinor(),
                row.settlement().balanceMinor().orElse(0),
                row.currency(),
                row.occurredAt());
    }

    /** A page of the day's movements, ordered by file and line. */
    public List<Movement> movements(String source, LocalDate day, long afterFile, long afterLine, int limit) {
        return transactor.read(
                "movements of a day",
                session -> session.prepare(
                                FundSql.ROWS, IdColumns.column(source), day, afterFile, afterFile, afterLine, limit)
                        .list(FundStore::movement));
    }

    /** The day's movements that no trade statement has: withdrawals, transfers and top-ups. */
    public List<Movement> transfers(String source, LocalDate day) {
        return transactor.list(
                "transfers of a day", FundStore::movement, FundSql.TRANSFERS, IdColumns.column(source), day);
    }

    private static Movement movement(Row row) throws SQLException {
        return new Movement(
                row.getLong("file_id"),
                row.getLong("line"),
                RowKind.of(row.getInt("kind")),
                row.text("flow"),
                row.text("business"),
                row.getLong("amount_minor"),
                row.getLong("balance_minor"),
                row.getString("currency"),
                row.instant("occurred_at"));
    }

    /** Balance movements by transaction id and kind. */
    public Map<String, Map<RowKind, Moved>> moved(String source, Collection<String> businesses) {
        return transactor.read("movements of payments", session -> {
            Map<String, Map<RowKind, Moved>> found = new HashMap<>();
            Row.Handler collect = row -> kinds(found, row)
                    .put(RowKind.of(row.getInt("kind")), new Moved(row.getLong("sum_minor"), row.getLong("total")));
            Batches.forEach(session, FundSql.MOVED, IdColumns.columns(businesses), collect, IdColumns.column(source));
            return found;
        });
    }

    /**
     * Trade rows by the transaction id that fund statements use.
     *
     * @param refundsByPayment whether refund movements carry the payment's id
     */
    public Map<String, Map<RowKind, Booked>> booked(
            String source, Collection<String> businesses, boolean refundsByPayment) {
        return transactor.read("rows of payments", session -> {
            Map<String, Map<RowKind, Booked>> found = new HashMap<>();
            List<byte[]> keys = IdColumns.columns(businesses);
            Batches.forEach(
                    session, FundSql.BOOKED_BY_TRANSACTION, keys, row -> book(found, row), IdColumns.column(source));
            if (refundsByPayment) {
                Batches.forEach(
                        session, FundSql.BOOKED_BY_PAYMENT, keys, row -> book(found, row), IdColumns.column(source));
            }
            return found;
        });
    }

    /** What the day's movements add up to, by kind. */
    public Map<RowKind, Long> sums(String source, LocalDate day) {
        return transactor.read(
                "sum movements",
                session -> session.prepare(FundSql.SUMS, IdColumns.column(source), day)
                        .map(row -> RowKind.of(row.getInt("kind")), row -> row.getLong("sum_minor")));
    }

    /** A sum is known only if every row states its value. */
    private static void book(Map<String, Map<RowKind, Booked>> found, Row row) throws SQLException {
        long rows = row.getLong("total");
        boolean isNetWhole = row.getLong("with_net") == rows;
        boolean isFeeWhole = row.getLong("with_fee") == rows;
        var booked = new Booked(
                row.optionalDecimal("net_sum").filter(_ -> isNetWhole),
                row.optionalDecimal("fee_sum").filter(_ -> isFeeWhole),
                rows,
                row.getString("any_currency"));
        kinds(found, row).put(RowKind.of(row.getInt("kind")), booked);
    }

    private static <T> Map<RowKind, T> kinds(Map<String, Map<RowKind, T>> found, Row row) throws SQLException {
        return found.computeIfAbsent(row.text("business"), _ -> new EnumMap<>(RowKind.class));
    }
}
