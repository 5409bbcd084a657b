package tallygate.gateway.reconcile.store;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.reconcile.statement.RowKind;

/** Queries movements of the provider balance. */
public interface FundStore {

    /**
     * A movement of the balance.
     *
     * @param business the id of its payment or refund; may be empty
     * @param amountMinor negative for a debit
     * @param balanceMinor after the movement
     */
    record Movement(
            long file,
            long line,
            RowKind kind,
            String flow,
            String business,
            long amountMinor,
            long balanceMinor,
            String currency,
            Instant occurredAt) {}

    /** A page of the day's movements, ordered by file and line. */
    List<Movement> movements(String source, LocalDate day, long afterFile, long afterLine, int limit);

    /** The day's movements that no trade statement has: withdrawals, transfers and top-ups. */
    List<Movement> transfers(String source, LocalDate day);

    /** The total of one transaction's movements of one kind. */
    record Moved(long sumMinor, long rows) {}

    /**
     * The total of one transaction's trade rows over all days, in major units. A value is empty if any row lacks it.
     */
    record Booked(Optional<BigDecimal> net, Optional<BigDecimal> fee, long rows, String currency) {}

    /** Balance movements by transaction id and kind. */
    Map<String, Map<RowKind, Moved>> moved(String source, Collection<String> businesses);

    /**
     * Trade rows by the transaction id that fund statements use.
     *
     * @param refundsByPayment whether refund movements carry the payment's id
     */
    Map<String, Map<RowKind, Booked>> booked(String source, Collection<String> businesses, boolean refundsByPayment);

    /** What the day's movements add up to, by kind. */
    Map<RowKind, Long> sums(String source, LocalDate day);
}
