package tallygate.gateway.reconcile.store;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.discrepancy.store.DiscrepancyRows;
import tallygate.gateway.discrepancy.store.DiscrepancySql;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.NoteColumns;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.PayoutRecord;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatedBalance;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.store.LongIds;

/**
 * The queries and records of reconciliation that span days: the sums of statement rows, payouts, balances and closed
 * periods for the finance reports, and the searches for days that need another run. In all methods, {@code source} is
 * the account's name.
 *
 * <p>A <em>certificate</em> is the stored result of reconciling one endpoint's day. A discrepancy is <em>accepted</em>
 * if a user has resolved it, and its delivery is <em>approved</em> if an operator has asked for its row to be
 * delivered.
 */
public final class ReportStore {
    private static final String STALE_FILES = """
        SELECT id FROM statement_file
         WHERE source = ? AND bill_day BETWEEN ? AND ? AND status = {file.imported} AND is_summed = 0 AND format NOT LIKE '%-fund'
        """;

    private static final String GROUPS = FileTotals.COLUMNS + " WHERE source = ? AND bill_day BETWEEN ? AND ?";
    private static final MultiRowSql OF_PAYOUTS =
            MultiRowSql.of(FileTotals.COLUMNS + " FORCE INDEX (k_payout) WHERE source = ? AND payout IN ((…))", "?");
    /** Fund bills are in fen. */
    private static final MultiRowSql WITHDRAWALS = MultiRowSql.of("""
        SELECT bill_day, kind, '' AS verdict, currency, '' AS fee_currency, currency AS net_currency, flow AS payout, 1 AS row_count,
          ABS(amount_minor) AS gross_minor, NULL AS fee, amount_minor * 0.01 AS net, NULL AS booked_day
        FROM fund_row FORCE INDEX (uk_flow) WHERE source = ? AND kind = {row.payout} AND flow IN ((…))
        """, "?");

    private static final String FACT_COLUMNS =
            "SELECT payout, currency, paid_on, bank_reference, is_whole, bank_minor FROM statement_payout";
    private static final MultiRowSql FACTS =
            MultiRowSql.of(FACT_COLUMNS + " WHERE source = ? AND payout IN ((…))", "?");
    private static final String DATED_FACTS = FACT_COLUMNS + " WHERE source = ? AND paid_on BETWEEN ? AND ?";
    private static final MultiRowSql SAVE_PAYOUTS = MultiRowSql.of("""
        INSERT INTO statement_payout (source, payout, currency, paid_on, bank_reference, is_whole, bank_minor)
        VALUES (…)
            ON DUPLICATE KEY UPDATE paid_on = COALESCE(VALUES(paid_on), paid_on),
               bank_reference = IF(VALUES(bank_reference) = '', bank_reference, VALUES(bank_reference)),
               is_whole = GREATEST(is_whole, VALUES(is_whole)), bank_minor = COALESCE(VALUES(bank_minor), bank_minor)
        """, "(?, ?, ?, ?, ?, ?, ?)");
    private static final String BALANCES = "SELECT bill_day, is_closing, origin, currency, minor FROM statement_balance"
            + " WHERE source = ? AND bill_day BETWEEN ? AND ?";
    private static final MultiRowSql SAVE_BALANCES = MultiRowSql.of("""
        INSERT INTO statement_balance (source, bill_day, is_closing, origin, currency, minor, file_id)
            VALUES (…)
            ON DUPLICATE KEY UPDATE minor = VALUES(minor), file_id = VALUES(file_id)
        """, "(?, ?, ?, ?, ?, ?, ?)");
    private static final String DELETE_BALANCES =
            "DELETE FROM statement_balance WHERE source = ? AND bill_day = ? AND origin = ?";
    private static final String DELETE_BALANCE = DELETE_BALANCES + " AND is_closing = ? AND currency = ?";
    private static final String SOURCE_FILES = """
        SELECT MIN(file_name) AS name, LOWER(HEX(sha256)) AS digest, MIN(bill_day) AS first_day, MAX(bill_day) AS last_day,
               MIN(taken_by) AS imported_by, MAX(ended_at) AS imported_at
          FROM statement_file
         WHERE source = ? AND bill_day BETWEEN ? AND ? AND status = {file.imported}
         GROUP BY sha256
         ORDER BY imported_at
        """;
    private static final String CLOSE =
            "INSERT INTO period_close (source, first_day, last_day, closed_by, totals) VALUES (?, ?, ?, ?, ?)";
    private static final String CLOSING = "SELECT closed_by, closed_at, totals FROM period_close"
            + " WHERE source = ? AND first_day = ? AND last_day = ? ORDER BY id DESC LIMIT 1";
    private static final String ENTRIES =
            " FROM ledger_entry FORCE INDEX (PRIMARY) WHERE occurred_at >= ? AND occurred_at < ? AND account = ?";
    private static final String ENTRIES_SINCE =
            "SELECT occurred_at, entered_at, order_id, effect_key, overlong, delta_minor, currency" + ENTRIES
                    + " AND entered_at >= ? AND delta_minor <> 0 AND NOT is_test ORDER BY occurred_at LIMIT ?";
    private static final String FIRST_ENTRY = "SELECT occurred_at" + ENTRIES + " ORDER BY occurred_at LIMIT 1";
    private static final String IS_ACCEPTED =
            " AND status = {discrepancy.resolved} AND resolved_by <> '" + DiscrepancyStore.RECONCILE.name() + "'";
    private static final String ACCEPTED_IN_PERIOD = DiscrepancySql.COLUMNS + " FORCE INDEX (k_day)"
            + " WHERE source = ? AND bill_day BETWEEN ? AND ?" + IS_ACCEPTED + " ORDER BY id";
    private static final MultiRowSql ACCEPTED_BY_REFERENCE = MultiRowSql.of(
            DiscrepancySql.COLUMNS + " FORCE INDEX (uk_finding) WHERE source = ? AND reference IN ((…))" + IS_ACCEPTED,
            "?");
    private static final String CERTIFICATES =
            CertificateSql.LATEST + " AND c.source = ? AND c.bill_day BETWEEN ? AND ? ORDER BY c.bill_day, c.endpoint";

    private static final String INCOMPLETE =
            CertificateSql.LATEST + " AND c.is_complete = 0 AND c.confirmed_at > UTC_TIMESTAMP(3) - INTERVAL 100 DAY";

    /** The two halves of {@link #changedDays}. A delivery that is merely retried does not count as a change. */
    private static final String CHANGED_DAYS = """
        SELECT d.source, d.bill_day, MAX(IF(c.changed_at > d.seen_at, c.changed_at, NULL)) AS last_change
          FROM (SELECT o.id, GREATEST(
                       COALESCE((SELECT MAX(t.updated_at) FROM async_task t FORCE INDEX (k_biz) WHERE t.biz_id = o.biz_id AND o.biz_id <> '' AND %1$s), o.seen_at),
                       COALESCE((SELECT t.updated_at FROM async_task t WHERE t.id = o.task_id AND %1$s), o.seen_at),
                       COALESCE((SELECT t.updated_at FROM async_task t WHERE t.effect_key = CONCAT(o.source, ':', o.reference) AND %1$s), o.seen_at)) AS changed_at
                  FROM discrepancy o
                 WHERE o.status IN ({discrepancy.open}, {discrepancy.in_work}) AND o.bill_day IS NOT NULL
                 LIMIT 100000) c
          STRAIGHT_JOIN discrepancy d ON d.id = c.id
         GROUP BY d.source, d.bill_day
        HAVING last_change IS NOT NULL
         UNION ALL
        SELECT d.source, d.bill_day, MAX(d.updated_at)
          FROM (%2$s) l
          STRAIGHT_JOIN discrepancy d FORCE INDEX (k_day) ON d.bill_day = l.bill_day AND d.source = l.source
         WHERE d.updated_at > GREATEST(l.confirmed_at, UTC_TIMESTAMP(3) - INTERVAL 1 DAY) AND d.status = {discrepancy.resolved}
         GROUP BY d.source, d.bill_day
        """.formatted(
            "(t.status IN ({task.success}, {task.compensated}) OR t.attempts = 0)", INCOMPLETE.replace("c.body, ", ""));

    /** A day may lie 14 hours either side of UTC. */
    private static final String WITH_LATE_ENTRIES = """
        SELECT c.source, c.bill_day, MAX(h.last_entered_at) AS last_change
          FROM (SELECT hour_number, last_entered_at FROM ledger_hour FORCE INDEX (k_entered)
                 WHERE last_entered_at > UTC_TIMESTAMP(3) - INTERVAL 1 DAY) h
          JOIN (SELECT source, bill_day, MAX(confirmed_at) AS confirmed_at FROM completeness_certificate
                 WHERE bill_day > UTC_DATE() - INTERVAL 100 DAY
                 GROUP BY source, bill_day) c
            ON h.hour_number - DATEDIFF(c.bill_day, '1970-01-01') * 24 BETWEEN -14 AND 38 AND h.last_entered_at > c.confirmed_at
         GROUP BY c.source, c.bill_day
        """;

    private static final String IS_OPEN = "d.status <> {discrepancy.resolved}";
    private static final String HOLDS_DAY = Stream.of(DiscrepancyKind.values())
            .filter(kind -> !kind.holdsDay())
            .map(DiscrepancyKind::code)
            .collect(Collectors.joining("', '", " AND d.kind NOT IN ('", "')"));
    private static final String LAST_COMPLETE_DAY =
            "SELECT l.bill_day FROM (" + CertificateSql.LATEST.replace("c.body, ", "")
                    + " AND c.source = ? AND c.bill_day > UTC_DATE() - INTERVAL 400 DAY) l"
                    + " WHERE NOT EXISTS (SELECT 1 FROM discrepancy d FORCE INDEX (k_source) WHERE d.source = l.source"
                    + " AND d.status IN ({discrepancy.open}, {discrepancy.in_work}) AND d.bill_day = l.bill_day"
                    + HOLDS_DAY + ")"
                    + " GROUP BY l.bill_day HAVING MIN(l.is_complete) ORDER BY l.bill_day DESC LIMIT 1";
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
                    + IS_OPEN + HOLDS_DAY + " GROUP BY d.bill_day";

    private static final String APPROVED = DiscrepancySql.COLUMNS
            + " d FORCE INDEX (k_delivery) WHERE d.delivery = {delivery.approved} AND " + IS_OPEN + " LIMIT 1000";
    /**
     * Entering the history of an earlier version changes nothing that a run has seen, and its tasks are older than the
     * run.
     */
    private static final String BOOKED_SINCE = """
        SELECT 1 FROM ledger_entry FORCE INDEX (PRIMARY)
         WHERE occurred_at >= ? AND occurred_at < ? AND account = ? AND delta_minor <> 0 AND entered_at > ?
           AND NOT is_test AND (corrects IS NOT NULL OR task_id >= ?)
         LIMIT 1
        """;

    private static final String WITHDRAW = """
        UPDATE discrepancy
           SET delivery = {delivery.available}, note = ?, note_sentence = ?, version = version + 1, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND version = ? AND delivery = {delivery.approved}
        """;

    /** @param bankMinor the amount as entered by a user */
    public record PayoutFacts(PayoutRecord record, OptionalLong bankMinor) {}

    /** An upload. Its days are those within the period that was asked for. */
    public record SourceFile(String name, String sha256, Period days, String importedBy, Instant importedAt) {}

    /** @param totals by currency and figure, such as {@code EUR settled.fees} */
    public record Closing(String closedBy, Instant closedAt, Map<String, BigDecimal> totals) {}

    /** A ledger entry that was made after a given time. */
    public record LaterEntry(
            Instant occurredAt, Instant enteredAt, String order, String effect, long minor, String currency) {}

    /** @param changedAt of the latest change */
    public record ChangedDay(String source, LocalDate day, Instant changedAt) {}

    private final Transactor transactor;

    public ReportStore(Transactor transactor) {
        this.transactor = transactor;
    }

    private static Params bind(Params params, String source, Period period) throws SQLException {
        return params.addAll(IdColumns.column(source), period.first(), period.last());
    }

    private <T> List<T> list(String what, String sql, String source, Period period, Row.Mapper<T> mapper) {
        return transactor.read(
                what, session -> bind(session.prepare(sql), source, period).list(mapper));
    }

    private <T> List<T> byKeys(
            String what, MultiRowSql sql, String source, Collection<String> keys, Row.Mapper<T> mapper) {
        return transactor.read(what, session -> {
            List<T> found = new ArrayList<>();
            AccountKeys.forEach(session, sql, source, keys, row -> found.add(mapper.map(row)));
            return found;
        });
    }

    /** Sums the period's files that have changed since they were last summed. */
    public void refreshGroups(String source, Period period) {
        for (long file : list("changed statements", STALE_FILES, source, period, row -> row.getLong("id"))) {
            transactor.transaction("sum statement", session -> {
                FileTotals.refresh(session, file);
                return file;
            });
        }
    }

    /** The rows of the period's fully imported trade statements, in groups. */
    public List<RowGroup> groups(String source, Period period) {
        refreshGroups(source, period);
        return list("statement totals", GROUPS, source, period, FileTotals::group);
    }

    /** The groups of all summed files, and the withdrawals in fund bills, that belong to these payouts. */
    public List<RowGroup> groupsOfPayouts(String source, Collection<String> payouts) {
        return Stream.of(OF_PAYOUTS, WITHDRAWALS)
                .flatMap(sql -> byKeys("payouts", sql, source, payouts, FileTotals::group).stream())
                .toList();
    }

    public List<PayoutFacts> payoutFacts(String source, Collection<String> payouts) {
        return byKeys("payouts", FACTS, source, payouts, ReportStore::facts);
    }

    /** The payouts that are dated within the period. */
    public List<PayoutFacts> payoutFacts(String source, Period period) {
        return list("payouts of a period", DATED_FACTS, source, period, ReportStore::facts);
    }

    private static PayoutFacts facts(Row row) throws SQLException {
        return new PayoutFacts(
                new PayoutRecord(
                        row.text("payout"),
                        row.getString("currency"),
                        StatementRows.optionalDay(row, "paid_on"),
                        row.getString("bank_reference"),
                        row.getBoolean("is_whole")),
                row.optionalLong("bank_minor"));
    }

    /** Adds to what is known about these payouts. */
    public void savePayouts(String source, List<PayoutRecord> payouts) {
        transactor.transaction("save payouts", session -> savePayouts(session, source, payouts, OptionalLong.empty()));
    }

    private static int savePayouts(
            JdbcSession session, String source, List<PayoutRecord> payouts, OptionalLong bankMinor)
            throws SQLException {
        return Batches.update(
                session,
                SAVE_PAYOUTS,
                payouts,
                (to, payout) -> to.addAll(
                        IdColumns.column(source),
                        IdColumns.column(payout.id()),
                        payout.currency(),
                        payout.day(),
                        TextColumns.truncate(payout.bankReference(), 255),
                        payout.isWhole(),
                        bankMinor));
    }

    /** Stores the amount that reached the bank, with an audit entry. */
    public void enterBankAmount(String source, PayoutRecord payout, long minor, Actor actor) {
        transactor.transaction("enter payout amount", session -> {
            audit(session, actor, "payout-amount", source, payout.id() + ": " + Amounts.text(minor, payout.currency()));
            return savePayouts(session, source, List.of(payout), OptionalLong.of(minor));
        });
    }

    private static void audit(JdbcSession session, Actor actor, String action, String source, String after)
            throws SQLException {
        AuditSql.write(session, actor, new AuditSql.Entry(action, "account", source, "", after, ""));
    }

    public List<StatedBalance> balances(String source, Period period) {
        return list(
                "balances",
                BALANCES,
                source,
                period,
                row -> new StatedBalance(
                        row.date("bill_day"),
                        row.getBoolean("is_closing"),
                        StatedBalance.Origin.values()[row.getInt("origin")],
                        row.getString("currency"),
                        row.getLong("minor")));
    }

    /** Each replaces the balance of the same day, side, origin and currency. */
    public void saveBalances(String source, long file, List<StatedBalance> balances) {
        transactor.transaction("save balances", session -> saveBalances(session, source, file, balances));
    }

    private static int saveBalances(JdbcSession session, String source, long file, List<StatedBalance> balances)
            throws SQLException {
        return Batches.update(
                session,
                SAVE_BALANCES,
                balances,
                (to, balance) -> to.addAll(
                        IdColumns.column(source),
                        balance.day(),
                        balance.isClosing(),
                        balance.origin().ordinal(),
                        balance.currency(),
                        balance.minor(),
                        file));
    }

    /** Replaces the balances that the day's rows state. */
    public void saveColumnBalances(String source, LocalDate day, List<StatedBalance> balances) {
        transactor.transaction("save balances of a day", session -> {
            session.update(DELETE_BALANCES, IdColumns.column(source), day, StatedBalance.Origin.COLUMN.ordinal());
            return saveBalances(session, source, 0, balances);
        });
    }

    /** Replaces the opening and closing balance that a user entered for the period, with an audit entry. */
    public void enterBalances(
            String source, Period period, String currency, List<StatedBalance> balances, Actor actor) {
        transactor.transaction("enter balances", session -> {
            int entered = StatedBalance.Origin.ENTERED.ordinal();
            session.update(DELETE_BALANCE, IdColumns.column(source), period.first(), entered, false, currency);
            session.update(DELETE_BALANCE, IdColumns.column(source), period.last(), entered, true, currency);
            audit(
                    session,
                    actor,
                    "balances-entered",
                    source,
                    period + " " + currency + ": "
                            + balances.stream()
                                    .map(balance -> (balance.isClosing() ? "closing " : "opening ") + balance.amount())
                                    .collect(Collectors.joining(", ")));
            return saveBalances(session, source, 0, balances);
        });
    }

    /** The uploads that are imported for days of the period, oldest first. */
    public List<SourceFile> sourceFiles(String source, Period period) {
        return list(
                "source files",
                SOURCE_FILES,
                source,
                period,
                row -> new SourceFile(
                        row.getString("name"),
                        row.getString("digest"),
                        new Period(row.date("first_day"), row.date("last_day")),
                        row.getString("imported_by"),
                        row.instant("imported_at")));
    }

    /** Keeps the period's totals, with an audit entry. */
    public void close(String source, Period period, Map<String, BigDecimal> totals, Actor actor) {
        String lines = totals.entrySet().stream()
                .map(total -> total.getKey() + "=" + total.getValue().toPlainString())
                .collect(Collectors.joining("\n"));
        transactor.transaction("close period", session -> {
            audit(session, actor, "period-closed", source, period.toString());
            return bind(session.prepare(CLOSE), source, period)
                    .addAll(TextColumns.truncate(actor.name(), 128), lines)
                    .update();
        });
    }

    /** The latest closing of exactly this period. */
    public Optional<Closing> closing(String source, Period period) {
        return list("closing", CLOSING, source, period, row -> {
                    Map<String, BigDecimal> totals = new LinkedHashMap<>();
                    row.getString("totals")
                            .lines()
                            .map(line -> line.split("=", 2))
                            .forEach(total -> totals.put(total[0], new BigDecimal(total[1])));
                    return new Closing(row.getString("closed_by"), row.instant("closed_at"), totals);
                })
                .stream()
                .findFirst();
    }

    /** The day's live entries that were made after this time. */
    public List<LaterEntry> entriesSince(String source, StatementFormat.Day day, Instant since, int limit) {
        return transactor.list(
                "entries since a closing",
                row -> new LaterEntry(
                        row.instant("occurred_at"),
                        row.instant("entered_at"),
                        LongIds.text(row, "order_id"),
                        Bookings.effectOf(row),
                        row.getLong("delta_minor"),
                        row.getString("currency")),
                ENTRIES_SINCE,
                day.from(),
                day.to(),
                IdColumns.column(source),
                since,
                limit);
    }

    /** The time of the account's first entry in this range. */
    public Optional<Instant> firstEntry(String source, Instant from, Instant until) {
        return transactor.first(
                "first entry", row -> row.instant("occurred_at"), FIRST_ENTRY, from, until, IdColumns.column(source));
    }

    /** The period's discrepancies that a user has resolved, oldest first. */
    public List<DiscrepancyRow> accepted(String source, Period period) {
        return list("accepted discrepancies", ACCEPTED_IN_PERIOD, source, period, DiscrepancyRows::row);
    }

    /** The discrepancies with these references that a user has resolved, on whichever day. */
    public List<DiscrepancyRow> accepted(String source, Collection<String> references) {
        return byKeys("accepted discrepancies", ACCEPTED_BY_REFERENCE, source, references, DiscrepancyRows::row);
    }

    /** The account's latest certificate of each endpoint and day. */
    public List<StoredCertificate> certificates(String source, Period period) {
        return list("certificates", CERTIFICATES, source, period, MySqlStatementStore::certificate);
    }

    /** The latest certificates that are not complete, of the days that were reconciled within the last 100 days. */
    public List<StoredCertificate> incompleteCertificates() {
        return transactor.list("incomplete certificates", MySqlStatementStore::certificate, INCOMPLETE);
    }

    /** The latest day whose certificates are complete, and that has no open discrepancy. */
    public Optional<LocalDate> lastCompleteDay(String source) {
        return transactor.first(
                "last complete day", row -> row.date("bill_day"), LAST_COMPLETE_DAY, IdColumns.column(source));
    }

    /** Whether the ledger has booked or corrected a movement of the day since this time. */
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

    /**
     * Gives the open discrepancies that other components found the statement day of their task, or else of their
     * opening.
     */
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

    /** Counts by statement day. */
    public Map<LocalDate, Long> openDiscrepancies(String source, Period period) {
        return transactor.read(
                "open discrepancies by day",
                session -> bind(session.prepare(OPEN_BY_DAY), source, period)
                        .map(row -> row.date("bill_day"), row -> row.getLong("open_count")));
    }

    /**
     * The days with an open discrepancy whose movement or order has changed since a run last found it, and the
     * incomplete days of which one has lately been resolved.
     */
    public List<ChangedDay> changedDays() {
        return transactor.list("changed days", ReportStore::changedDay, CHANGED_DAYS);
    }

    /** The reconciled days that may have got an entry since their last run; {@link #isBookedSince} knows for certain. */
    public List<ChangedDay> daysNearLateEntries() {
        return transactor.list("days with late entries", ReportStore::changedDay, WITH_LATE_ENTRIES);
    }

    private static ChangedDay changedDay(Row row) throws SQLException {
        return new ChangedDay(row.text("source"), row.date("bill_day"), row.instant("last_change"));
    }

    /** The open discrepancies whose delivery is approved. */
    public List<DiscrepancyRow> approvedDeliveries() {
        return transactor.list("approved deliveries", DiscrepancyRows::row, APPROVED);
    }

    /**
     * Withdraws an approval that could not be carried out, and says why in the discrepancy's note and the audit log.
     * Does nothing if the discrepancy has changed since it was read.
     */
    public void withdrawApproval(DiscrepancyRow approved, Sentence why) {
        Sentence reason = Sentence.of("outcome.not-delivered", why);
        Sentence note =
                approved.note().isEmpty() ? reason : Sentence.of("outcome.not-delivered-noted", why, approved.note());
        var entry = new AuditSql.Entry(
                "discrepancy-not-delivered",
                "discrepancy",
                Long.toString(approved.id()),
                "delivery approved",
                "delivery available",
                reason);
        transactor.transaction("withdraw approval", session -> {
            int changed = session.update(
                    WITHDRAW, NoteColumns.text(note), NoteColumns.sentence(note), approved.id(), approved.version());
            if (changed == 1) {
                AuditSql.write(session, DiscrepancyStore.RECONCILE, entry);
            }
            return changed;
        });
    }
}
