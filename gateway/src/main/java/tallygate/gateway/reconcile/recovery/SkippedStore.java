package tallygate.gateway.reconcile.recovery;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.EventRouting;

/** What lies between an account's first start and an opening that has moved. */
public interface SkippedStore {
    /**
     * The time that the opening has passed.
     *
     * @param isStartKept false if {@code since} is only the earliest possible start, because an earlier version moved the opening
     * @param listedUntil how far it was compared with the event list
     * @param recoveredFrom from where a stated opening has had it recovered
     */
    record Interval(
            Instant since,
            Instant until,
            boolean isStartKept,
            boolean awaitsSwitch,
            Instant listedUntil,
            Instant recoveredFrom) {
        public boolean contains(Instant time) {
            return !time.isBefore(since) && time.isBefore(until);
        }
    }

    /**
     * A movement that only the provider has.
     *
     * @param amount with its sign; empty if unknown
     * @param day that of its statement, or else in UTC
     */
    record Movement(String effect, String order, Optional<Money> amount, Instant time, LocalDate day) {}

    /** Empty if the opening has not moved. A stated opening cuts off what is older. */
    Optional<Interval> interval(String source, EventRouting routing);

    /** Stores the first start of an account that lacks it. */
    void keepStart(String source);

    /** Adds what the event list has up to this time. An effect is stored once. */
    void addListed(String source, Collection<Movement> movements, Instant until);

    void markRecovered(String source, Instant from);

    /** The interval's movements from the event list that the ledger lacks. */
    List<Movement> listed(String source, Interval interval);

    /** The interval's statement rows that were set aside and that the ledger lacks. */
    List<Movement> rows(String source, Interval interval);
}
