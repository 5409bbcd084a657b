package tallygate.gateway.mysql.reconcile;

import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.reconcile.ReportStore;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatementFormat;

/** Queries statement totals, payouts and discrepancies by period. */
public final class MySqlReportStore implements ReportStore {
    private static final String STALE_FILES = """
        SELECT id FROM statement_file
         WHERE source = ? AND bill_day BETWEEN ? AND ? AND status = 1 AND is_summed = 0 AND format NOT LIKE '%-fund'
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

    private static final String IS_OPEN = "d.status <> " + DiscrepancyStatus.RESOLVED.code();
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

    private static final String APPROVED = DiscrepancySql.COLUMNS + " d FORCE INDEX (k_delivery) WHERE d.delivery = "
            + DiscrepancyFinding.Delivery.APPROVED.ordinal() + " AND " + IS_OPEN + " LIMIT 1000";
    /** Entering the history of an earlier version changes nothing that a run has seen, and its tasks are older than the run. */
    private static final String BOOKED_SINCE = """
        SELECT 1 FROM ledger_entry FORCE INDEX (PRIMARY)
         WHERE occurred_at >= ? AND occurred_at < ? AND account = ? AND delta_minor <> 0 AND entered_at > ?
           AND (corrects IS NOT NULL OR task_id >= ?)
         LIMIT 1
        """;

    private static final String WITHDRAW =
            "UPDATE discrepancy SET delivery = " + DiscrepancyFinding.Delivery.AVAILABLE.ordinal()
                    + " WHERE id = ? AND delivery = " + DiscrepancyFinding.Delivery.APPROVED.ordinal();

    private final Transactor transactor;

    public MySqlReportStore(Transactor transactor) {
        this.transactor = transactor;
    }

    static Params bind(Params params, String source, Period period) throws SQLException {
        return params.add(IdColumns.column(source))
                .add(period.first().toString())
                .add(period.last().toString());
    }

    private <T> List<T> list(String what, String sql, String source, Period period, DayCounts.RowMapper<T> mapper) {
        return transactor.run(
                what,
                Transactor.Mode.READ,
                session -> DayCounts.list(bind(session.prepare(sql), source, period), mapper));
    }

    private <T> List<T> byPayouts(
            MultiRowSql sql, String source, Collection<String> payouts, DayCounts.RowMapper<T> mapper) {
        return transactor.run("payouts", Transactor.Mode.READ, session -> {
            List<T> found = new ArrayList<>();
            RelatedMovementQueries.forEachRow(session, sql, source, payouts, row -> found.add(mapper.map(row)));
            return found;
        });
    }

    @Override
    public void refreshGroups(String source, Period period) {
        for (long file : list("changed statements", STALE_FILES, source, period, row -> row.getLong("id"))) {
            transactor.run("sum statement", Transactor.Mode.TRANSACTION, session -> {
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
                        DiscrepancyRows.text(row, "payout"),
                        row.getString("currency"),
                        DiscrepancyRows.optional(row, "bank_minor"),
                        DiscrepancyRows.optional(row, "opening_minor"),
                        DiscrepancyRows.optional(row, "closing_minor")));
    }

    @Override
    public void enterBankAmount(String source, String payout, String currency, long minor, Actor actor) {
        transactor.run("enter payout amount", Transactor.Mode.TRANSACTION, session -> {
            session.prepare(ENTER)
                    .add(IdColumns.column(source))
                    .add(IdColumns.column(payout))
                    .add(currency)
                    .add(minor)
                    .update();
            AuditSql.write(
                    session,
                    actor,
                    new AuditSql.Entry(
                            "payout-amount", "account", source, "", payout + ": " + Amounts.text(minor, currency), ""));
            return minor;
        });
    }

    @Override
    public void assignToWithdrawals(String source, Period period, int reachDays) {
        Period reach = period.widened(reachDays, reachDays);
        refreshGroups(source, reach);
        transactor.run(
                "assign rows to withdrawals",
                Transactor.Mode.AUTOCOMMIT,
                session -> new Withdrawals(session, source).assign(period, reach));
    }

    @Override
    public List<StoredCertificate> certificates(String source, Period period) {
        return list("certificates", CERTIFICATES, source, period, MySqlStatementStore::certificate);
    }

    @Override
    public boolean isBookedSince(String source, StatementFormat.Day day, Instant since) {
        return transactor.read(
                "entries since a run",
                session -> session.prepare(
                                BOOKED_SINCE,
                                day.from(),
                                day.to(),
                                IdColumns.column(source),
                                since,
                                DayTasks.firstIdAt(since))
                        .exists());
    }

    @Override
    public void dateDiscrepancies(String source, Function<Instant, LocalDate> dayOf) {
        transactor.run("date discrepancies", Transactor.Mode.AUTOCOMMIT, session -> {
            List<Map.Entry<Long, String>> undated = DayCounts.list(
                    session.prepare(UNDATED).add(IdColumns.column(source)),
                    row -> Map.entry(
                            row.getLong("id"),
                            Objects.requireNonNullElse(
                                    row.getString("named_day"),
                                    dayOf.apply(Params.instant(row, row.findColumn("occurred_at")))
                                            .toString())));
            for (var one : undated) {
                session.prepare(SET_DAY).add(one.getValue()).add(one.getKey()).update();
            }
            return undated.size();
        });
    }

    @Override
    public Map<LocalDate, Long> openDiscrepancies(String source, Period period) {
        return list(
                        "open discrepancies by day",
                        OPEN_BY_DAY,
                        source,
                        period,
                        row -> Map.entry(LocalDate.parse(row.getString("bill_day")), row.getLong("open_count")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public List<DiscrepancyRow> approvedDeliveries() {
        return transactor.run(
                "approved deliveries",
                Transactor.Mode.READ,
                session -> DiscrepancyRows.read(session.prepare(APPROVED)));
    }

    @Override
    public void withdrawApproval(long discrepancy) {
        transactor.run(
                "withdraw approval",
                Transactor.Mode.AUTOCOMMIT,
                session -> session.prepare(WITHDRAW).add(discrepancy).update());
    }
}
