package tallygate.gateway.reconcile.recovery;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.routing.EventRouting;

/**
 * Payments and refunds made after the gateway first started, but before the account's opening (the time from which the
 * gateway is responsible). The opening moves forward for as long as the provider still sends its webhooks elsewhere,
 * and so skips them.
 *
 * <p>Example: the gateway starts on 1 May, and the shop switches its webhook URL on 4 May. The shop probably got a
 * payment of 2 May directly, so {@link SkippedMoney} reports that payment and nothing delivers it. If the shop lacks
 * it, the operator sets the endpoint's {@code opened} to 2 May, and {@link SkippedEventCheck} recovers it.
 *
 * <p>Such movements are found in imported statements, in the provider's event list, and in responses to queries.
 */
public interface SkippedStore {
    /**
     * The skipped time: 1 to 4 May in the example.
     *
     * @param since the first start, or the endpoint's {@code opened} if that is later
     * @param until the time to which the opening has moved; exclusive
     * @param directUntil later than {@code until} if older orders may still have notified the shop after the switch
     * @param isStartKept false if the first start is an estimate, because version 0.5.0 overwrote it; movements are
     *     then reported but never recovered
     * @param awaitsSwitch whether the webhook URL has yet to be switched, so that {@code until} still moves
     * @param listedUntil the time up to which the event list was read; the epoch if it never was
     * @param recoveredFrom events from this time on have been recovered; equal to {@code until} if none were
     */
    record Interval(
            Instant since,
            Instant until,
            Instant directUntil,
            boolean isStartKept,
            boolean awaitsSwitch,
            Instant listedUntil,
            Instant recoveredFrom) {
        public boolean contains(Instant time) {
            return !time.isBefore(since) && time.isBefore(directUntil);
        }
    }

    /**
     * A payment, refund or chargeback that the provider has and the ledger lacks.
     *
     * @param effect its effect key, such as {@code paid:pi_1}
     * @param amount negative if money leaves the merchant; empty if unknown
     * @param day the day of the statement that lists it; for an event, its day in UTC
     */
    record Movement(String effect, String order, Optional<Money> amount, Instant time, LocalDate day) {}

    /** Empty if no time was skipped: the opening has not moved, or {@code opened} is not before it. */
    Optional<Interval> interval(String source, EventRouting routing);

    /** Records the account's first start, which moving the opening would otherwise overwrite. */
    void keepStart(String source);

    /** Stores movements from the event list or a query, each effect once, and sets {@link Interval#listedUntil}. */
    void addListed(String source, Collection<Movement> movements, Instant until);

    /** Sets {@link Interval#recoveredFrom}, so that the same time is not recovered again. */
    void markRecovered(String source, Instant from);

    /** The interval's movements from {@link #addListed} that the ledger still lacks. */
    List<Movement> listed(String source, Interval interval);

    /** The interval's statement rows that were set aside as {@code before-opening} and that the ledger still lacks. */
    List<Movement> rows(String source, Interval interval);
}
