package tallygate.gateway.reconcile;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatementFormat;

/** Queries an account's statements across days, for payouts and the reports of a period. */
public interface ReportStore {
    /**
     * What is known about a payout besides its rows.
     *
     * @param bankMinor as entered by a user
     * @param openingMinor the balance before a withdrawal's first row
     * @param closingMinor the balance after the withdrawal
     */
    record PayoutFacts(
            String payout,
            String currency,
            OptionalLong bankMinor,
            OptionalLong openingMinor,
            OptionalLong closingMinor) {
        public static PayoutFacts none(String payout, String currency) {
            return new PayoutFacts(payout, currency, OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty());
        }
    }

    /** Sums the period's files that have changed since they were last summed. */
    void refreshGroups(String source, Period period);

    /** The rows of the period's fully imported trade statements, in groups. */
    List<RowGroup> groups(String source, Period period);

    /** The groups of all summed files that belong to these payouts. */
    List<RowGroup> groupsOfPayouts(String source, Collection<String> payouts);

    List<PayoutFacts> payoutFacts(String source, Collection<String> payouts);

    /** Stores the amount that reached the bank, with an audit entry. */
    void enterBankAmount(String source, String payout, String currency, long minor, Actor actor);

    /**
     * Gives each of the period's withdrawals, and the next one after it, the rows since the withdrawal before.
     *
     * @param reachDays how far to look for those two
     */
    void assignToWithdrawals(String source, Period period, int reachDays);

    /** The account's latest certificate of each endpoint and day. */
    List<StoredCertificate> certificates(String source, Period period);

    /** Whether the ledger has booked or corrected a movement of the day since this time. */
    boolean isBookedSince(String source, StatementFormat.Day day, Instant since);

    /** Gives the open discrepancies that other components found the statement day of their task, or else of their opening. */
    void dateDiscrepancies(String source, Function<Instant, LocalDate> dayOf);

    /** Counts by statement day. */
    Map<LocalDate, Long> openDiscrepancies(String source, Period period);

    /** The open discrepancies whose delivery is approved. */
    List<DiscrepancyRow> approvedDeliveries();

    /** Withdraws an approval that a run could not carry out. */
    void withdrawApproval(long discrepancy);
}
