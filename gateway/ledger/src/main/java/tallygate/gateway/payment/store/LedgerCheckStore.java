package tallygate.gateway.payment.store;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.payment.check.PaymentCheck;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.query.RebuildPreview;
import tallygate.gateway.payment.query.VerifyCursor;

/**
 * Runs {@link PaymentCheck} over stored payments. Every method may throw {@link tallygate.gateway.runtime.StoreException}.
 */
public interface LedgerCheckStore {
    /** The ways to come upon payments. The names are stored. */
    enum Scan {
        /** Those with new tasks, oldest first, and those with a log that have changed. */
        CHANGED,
        /** All, in the order of their arrival. */
        PAYMENTS,
        /** Those that a row of {@code ledger_entry} names, which finds rows that no payment has. */
        ROWS,
        /** Those that a task names, which finds booked events that no payment has. */
        TASKS;

        /** Together these find every difference. */
        public static final List<Scan> COMPLETE = List.of(PAYMENTS, ROWS, TASKS);
    }

    /**
     * A payment that does not add up.
     *
     * @param payment its key, {@code account:id}
     * @param order an order under which it has rows; may be empty
     */
    record Difference(String payment, String order, List<Sentence> details) {
        /** The key of a detail that names a {@code correction-undelivered} discrepancy. */
        public static final String SHOP_DIFFERS = "check.shop-differs";

        /** The key of a detail that names an event which may be forged. */
        public static final String HALF_REJECTED = "check.half-rejected";

        /** False if the payment adds up, so that a rebuild would change nothing. */
        public boolean isDamage() {
            return details.stream()
                    .anyMatch(detail -> !List.of(SHOP_DIFFERS, HALF_REJECTED).contains(detail.key()));
        }
    }

    /** @param cursor where the next page starts */
    record Page(List<Difference> differences, String cursor, boolean isLast) {}

    /** @param next empty at the end */
    record Verified(int payments, int entries, List<Difference> differences, Optional<VerifyCursor> next) {}

    /** Checks the next part of the whole ledger. The parts find what {@link Scan#COMPLETE} does, with fewer reads. */
    Verified verify(VerifyCursor cursor, Period period);

    /**
     * Checks one page. Like every check, it stores only the reports of corrections that a shop has missed, and the first
     * record of a payment that an earlier release has corrected.
     *
     * @param cursor empty for the first page
     * @throws IllegalArgumentException if the cursor is none of this scan
     */
    Page check(Scan scan, String cursor, Period period);

    /** Checks one payment again; empty if it adds up. */
    Optional<Difference> check(String payment, String order);

    /**
     * The cursor of a background scan whose next page is due. Other nodes get none until {@link #advance} or a timeout.
     */
    Optional<String> claim(Scan scan);

    void advance(Scan scan, String cursor, Duration pause);

    /**
     * Stores nothing.
     *
     * @param order an order under which the payment may have further rows; may be empty
     * @throws tallygate.gateway.runtime.StoreException REFUSED if nothing is stored under the key
     */
    RebuildPreview previewRebuild(String payment, String order);

    /** How long the longest-waiting event has been due for booking; zero if none is. */
    Duration bookingDelay();

    /** The stored events that wait for booking. Reads at most 10,000 tasks. */
    long awaitingBooking();
}
