package tallygate.gateway.payment.store;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.EffectKind;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.payment.HandQuestion;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.query.LoggedCorrection;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.task.TaskId;

/** Reads the ledger. Every method may throw {@link tallygate.gateway.runtime.StoreException}. */
public interface LedgerStore {
    /**
     * @param until exclusive
     * @param accounts empty for all
     * @param currency empty for all
     * @param entered when the entries were entered, which for a correction is long after its time
     */
    record Filter(Instant from, Instant until, List<String> accounts, String currency, boolean isTest, Period entered) {
        public Filter(Instant from, Instant until, List<String> accounts, String currency, boolean isTest) {
            this(from, until, accounts, currency, isTest, Period.ALWAYS);
        }
    }

    /** The last entry of the previous page. */
    record Cursor(Instant time, String effectKey) {
        public static Cursor after(LedgerRow row) {
            return new Cursor(row.time(), row.effectKey());
        }

        /** @throws IllegalArgumentException if the text is not what {@link #text} returns */
        public static Cursor parse(String text) {
            String[] parts = text.split("_", 2);
            if (parts.length != 2 || !parts[0].matches("\\d{1,14}")) {
                throw new IllegalArgumentException("not a cursor of the ledger");
            }
            return new Cursor(Instant.ofEpochMilli(Long.parseLong(parts[0])), parts[1]);
        }

        public String text() {
            return time.toEpochMilli() + "_" + effectKey;
        }
    }

    record Sum(String account, EffectKind kind, Money amount, long entries) {}

    LedgerState state();

    /** Whether there are test entries and no live ones. False if there are too many test entries to tell quickly. */
    boolean hasOnlyTestEntries();

    /** Oldest first. */
    List<LedgerRow> ofOrder(String order);

    /** The latest corrections that have changed the order, oldest first. */
    List<LoggedCorrection> correctionsOf(String order);

    /** Leaves out the tasks that no correction applies to. */
    Map<TaskId, Correction.Target> correctionTargets(List<TaskId> tasks);

    /** Oldest first. */
    List<LedgerRow> page(Filter filter, Optional<Cursor> after, int limit);

    /**
     * The sums of each period. An account, kind and currency may have several.
     *
     * @param periods in ascending order. One that is not summarised yet is read with one statement, so keep each to a day.
     */
    Map<Period, List<Sum>> sums(List<Period> periods, boolean isTest);

    /** Reads the period's entries, and makes sure that {@link #sums} agrees with them. */
    void checkSums(Period period);

    /** By currency, how many of the order's effects have no entry because their amount is not known. */
    Map<String, Long> unknownAmounts(String order);

    /**
     * The payments that are known under these keys.
     *
     * @param keys any id of a payment, or {@link tallygate.gateway.ledger.EffectKey#lookupKey} of one of its effects
     * @throws IllegalArgumentException if one of them is damaged
     */
    Map<String, Payment> payments(String account, Collection<String> keys);

    /** The question that a {@code booked-by-hand} discrepancy asks; empty for one of version 0.5.0. */
    Optional<HandQuestion> question(String account, String reference);

    /**
     * What a correction of the task's payment would enter. Nothing is stored.
     *
     * @throws tallygate.gateway.runtime.StoreException REFUSED if it does not apply to the task
     */
    Correction.Preview preview(TaskId task, Correction correction);
}
