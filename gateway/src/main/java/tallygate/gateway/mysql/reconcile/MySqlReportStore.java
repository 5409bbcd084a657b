package tallygate.gateway.mysql.reconcile;

import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.reconcile.ReportStore;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.task.TaskIds;

/** Queries statement totals, payouts and discrepancies by period. */
public final class MySqlReportStore implements ReportStore {
    private static final String STALE_FILES = """
        SELECT id FROM statement_file
         WHERE source = ? AND bill_day BETWEEN ? AND ? AND status = {file.imported} AND is_summed = 0 AND format NOT LIKE '%-fund'
        """;

    private static final String GROUPS = FileTotals.COLUMNS + " WHERE source = ? AND bill_day BETWEEN ? AND ?";
    private static final MultiRowSql OF_PAYOUTS =
            MultiRowSql.of(FileTotals.COLUMNS + " FORCE INDEX (k_payout) WHERE source = ? AND payout IN ((…))", "?");
    private static final MultiRowSql FACTS = MultiRowSql.of(
            "SELECT payout, currency, bank_minor, opening_minor, closing_minor FROM statement_payout WHERE source = ?"
                    + " AND payout IN ((…))",
            "?");

    private static final String ENTER = """
        INSERT INTO statement_payout (source, payout, currency, bank_minor) VALUES (?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE bank_minor = VALUES(bank_minor)
        """;

    private static final String CERTIFICATES =
            CertificateSql.LATEST + " AND c.source = ? AND c.bill_day BETWEEN ? AND ? ORDER BY c.bill_day, c.endpoint";

    private static final String IS_OPEN = "d.status <> {discrepancy.resolved}";
    private static final String UNDATED = """
        SELECT d.id, COALESCE(t.occurred_at, t.created_at, d.opened_at) AS occurred_at,
               IF(d.statement LIKE 'statement% of ____-__-__%', SUBSTRING(d.statement, LOCATE(' of ', d.statement) + 4, 10), NULL) AS named_day
          FROM discrepancy d FORCE INDEX (k_source) LEFT JOIN async_task t ON t.id = d.task_id
         WHERE d.source = ? AND d.bill_day IS NULL AND
        """ + IS_OPEN;
    private static final String SET_DAY = "UPDATE discrepancy SET bill_day = ? WHERE id = ? AND bill_day IS NULL";
    private static final String OPEN_BY_DAY =
            "SELECT d.bill_day, COUNT(*) AS open_count FROM discrepancy d FORCE INDEX (k_source) WHERE d.source = ?"
                    + " AND d.bill_day BETWEEN ? AND ? AND "
                    + IS_OPEN + " GROUP BY d.bill_day";

    private static final String APPROVED = DiscrepancySql.COLUMNS
            + " d FORCE INDEX (k_delivery) WHERE d.delivery = {delivery.approved} AND " + IS_OPEN + " LIMIT 1000";
    /** Entering the history of an earlier version changes nothing that a run has seen, and its tasks are older than the run. */
    private static final String BOOKED_SINCE = """
        SELECT 1 FROM ledger_entry FORCE INDEX (PRIMARY)
         WHERE occurred_at >= ? AND occurred_at < ? AND account = ? AND delta_minor <> 0 AND entered_at > ?
           AND (corrects IS NOT NULL OR task_id >= ?)
         LIMIT 1
        """;

    private static final String WITHDRAW =
            "UPDATE discrepancy SET delivery = {delivery.available} WHERE id = ? AND delivery = {delivery.approved}";

    private final Transactor transactor;

    public MySqlReportStore(Transactor transactor) {
        this.transactor = transactor;
    }

    static Params bind(Params params, String source, Period period) throws SQLException {
        return params.addAll(IdColumns.column(source), period.first(), period.last());
    }

    private <T> List<T> list(String what, String sql, String source, Period period, Row.Mapper<T> mapper) {
        return transactor.read(
                what, session -> bind(session.prepare(sql), source, period).list(mapper));
    }

    private <T> List<T> byPayouts(MultiRowSql sql, String source, Collection<String> payouts, Row.Mapper<T> mapper) {
        return transactor.read("payouts", session -> {
            List<T> found = new ArrayList<>();
            AccountKeys.forEach(session, sql, source, payouts, row -> found.add(mapper.map(row)));
            return found;
        });
    }

    @Override
    public void refreshGroups(String source, Period period) {
        for (long file : list("changed statements", STALE_FILES, source, period, row -> row.getLong("id"))) {
            transactor.transaction("sum statement", session -> {
                FileTotals.refresh(session, file);
                return file;
            });
        }
    }

    @Override
    public List<RowGroup> groups(String source, Period period) {
        refreshGroups(source, period);
        return list("statement totals", GROUPS, source, period, FileTotals::group);
    }

    @Override
    public List<RowGroup> groupsOfPayouts(String source, Collection<String> payouts) {
        return byPayouts(OF_PAYOUTS, source, payouts, FileTotals::group);
    }

    @Override
    public List<PayoutFacts> payoutFacts(String source, Collection<String> payouts) {
        return byPayouts(
                FACTS,
                source,
                payouts,
                row -> new PayoutFacts(
                        row.text("payout"),
                        row.getString("currency"),
                        row.optionalLong("bank_minor"),
                        row.optionalLong("opening_minor"),
                        row.optionalLong("closing_minor")));
    }

    @Override
    public void enterBankAmount(String source, String payout, String currency, long minor, Actor actor) {
        transactor.transaction("enter payout amount", session -> {
            session.update(ENTER, IdColumns.column(source), IdColumns.column(payout), currency, minor);
            String after = payout + ": " + Amounts.text(minor, currency);
            AuditSql.write(session, actor, new AuditSql.Entry("payout-amount", "account", source, "", after, ""));
            return minor;
        });
    }

    @Override
    public void assignToWithdrawals(String source, Period period, int reachDays) {
        Period reach = period.widened(reachDays, reachDays);
        refreshGroups(source, reach);
        transactor.autocommit(
                "assign rows to withdrawals", session -> new Withdrawals(session, source).assign(period, reach));
    }

    @Override
    public List<StoredCertificate> certificates(String source, Period period) {
        return list("certificates", CERTIFICATES, source, period, MySqlStatementStore::certificate);
    }

    @Override
    public boolean isBookedSince(String source, StatementFormat.Day day, Instant since) {
        return transactor.exists(
                "entries since a run",
                BOOKED_SINCE,
                day.from(),
                day.to(),
                IdColumns.column(source),
                since,
                TaskIds.firstOf(since));
    }

    @Override
    public void dateDiscrepancies(String source, Function<Instant, LocalDate> dayOf) {
        transactor.autocommit("date discrepancies", session -> {
            Map<Long, String> undated = session.prepare(UNDATED, IdColumns.column(source))
                    .map(
                            row -> row.getLong("id"),
                            row -> row.optionalString("named_day")
                                    .orElse(dayOf.apply(row.instant("occurred_at"))
                                            .toString()));
            for (var one : undated.entrySet()) {
                session.update(SET_DAY, one.getValue(), one.getKey());
            }
            return undated.size();
        });
    }

    @Override
    public Map<LocalDate, Long> openDiscrepancies(String source, Period period) {
        return transactor.read(
                "open discrepancies by day",
                session -> bind(session.prepare(OPEN_BY_DAY), source, period)
                        .map(row -> row.date("bill_day"), row -> row.getLong("open_count")));
    }

    @Override
    public List<DiscrepancyRow> approvedDeliveries() {
        return transactor.list("approved deliveries", DiscrepancyRows::row, APPROVED);
    }

    @Override
    public void withdrawApproval(long discrepancy) {
        transactor.update("withdraw approval", WITHDRAW, discrepancy);
    }
}
