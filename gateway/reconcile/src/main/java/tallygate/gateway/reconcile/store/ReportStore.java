package tallygate.gateway.reconcile.store;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.statement.PayoutRecord;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatedBalance;
import tallygate.gateway.reconcile.statement.StatementFormat;

/** Queries an account's statements across days, for payouts and the reports of a period. */
public interface ReportStore {
    /** @param bankMinor the amount as entered by a user */
    record PayoutFacts(PayoutRecord record, OptionalLong bankMinor) {}

    /** An upload. Its days are those within the period that was asked for. */
    record SourceFile(String name, String sha256, Period days, String importedBy, Instant importedAt) {}

    /** @param totals by currency and figure, such as {@code EUR settled.fees} */
    record Closing(String closedBy, Instant closedAt, Map<String, BigDecimal> totals) {}

    /** A ledger entry that was made after a given time. */
    record LaterEntry(
            Instant occurredAt, Instant enteredAt, String order, String effect, long minor, String currency) {}

    /** Sums the period's files that have changed since they were last summed. */
    void refreshGroups(String source, Period period);

    /** The rows of the period's fully imported trade statements, in groups. */
    List<RowGroup> groups(String source, Period period);

    /** The groups of all summed files, and the withdrawals in fund bills, that belong to these payouts. */
    List<RowGroup> groupsOfPayouts(String source, Collection<String> payouts);

    List<PayoutFacts> payoutFacts(String source, Collection<String> payouts);

    /** The payouts that are dated within the period. */
    List<PayoutFacts> payoutFacts(String source, Period period);

    /** Adds to what is known about these payouts. */
    void savePayouts(String source, List<PayoutRecord> payouts);

    /** Stores the amount that reached the bank, with an audit entry. */
    void enterBankAmount(String source, PayoutRecord payout, long minor, Actor actor);

    List<StatedBalance> balances(String source, Period period);

    /** Each replaces the balance of the same day, side, origin and currency. */
    void saveBalances(String source, long file, List<StatedBalance> balances);

    /** Replaces the balances that the day's rows state. */
    void saveColumnBalances(String source, LocalDate day, List<StatedBalance> balances);

    /** Replaces the opening and closing balance that a user entered for the period, with an audit entry. */
    void enterBalances(String source, Period period, String currency, List<StatedBalance> balances, Actor actor);

    /** The uploads that are imported for days of the period, oldest first. */
    List<SourceFile> sourceFiles(String source, Period period);

    /** Keeps the period's totals, with an audit entry. */
    void close(String source, Period period, Map<String, BigDecimal> totals, Actor actor);

    /** The latest closing of exactly this period. */
    Optional<Closing> closing(String source, Period period);

    /** The day's live entries that were made after this time. */
    List<LaterEntry> entriesSince(String source, StatementFormat.Day day, Instant since, int limit);

    /** The time of the account's first entry in this range. */
    Optional<Instant> firstEntry(String source, Instant from, Instant until);

    /** The period's discrepancies that a user has resolved, oldest first. */
    List<DiscrepancyRow> accepted(String source, Period period);

    /** The discrepancies with these references that a user has resolved, on whichever day. */
    List<DiscrepancyRow> accepted(String source, Collection<String> references);

    /** The account's latest certificate of each endpoint and day. */
    List<StoredCertificate> certificates(String source, Period period);

    /** The latest certificates that are not complete, of the days that were reconciled within the last 100 days. */
    List<StoredCertificate> incompleteCertificates();

    /** The latest day whose certificates are complete, and that has no open discrepancy. */
    Optional<LocalDate> lastCompleteDay(String source);

    /** Whether the ledger has booked or corrected a movement of the day since this time. */
    boolean isBookedSince(String source, StatementFormat.Day day, Instant since);

    /**
     * Gives the open discrepancies that other components found the statement day of their task, or else of their
     * opening.
     */
    void dateDiscrepancies(String source, Function<Instant, LocalDate> dayOf);

    /** Counts by statement day. */
    Map<LocalDate, Long> openDiscrepancies(String source, Period period);

    /** The open discrepancies whose delivery is approved. */
    List<DiscrepancyRow> approvedDeliveries();

    /**
     * @param changedAt of the latest change
     * @param lacksMoney the day has an open discrepancy about a movement that a run might recover
     */
    record ChangedDay(String source, LocalDate day, Instant changedAt, boolean lacksMoney) {}

    /** The days with an open discrepancy whose movement or order has changed since a run last found it. */
    List<ChangedDay> changedDays();

    /** The reconciled days that may have got an entry since their last run; {@link #isBookedSince} knows for certain. */
    List<ChangedDay> daysNearLateEntries();

    /**
     * Withdraws an approval that could not be carried out, and says why in the discrepancy's note and the audit log.
     * Does nothing if the discrepancy has changed since it was read.
     */
    void withdrawApproval(DiscrepancyRow approved, Sentence why);
}
