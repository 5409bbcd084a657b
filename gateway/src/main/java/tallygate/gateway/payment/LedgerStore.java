package tallygate.gateway.payment;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.EffectKind;
import tallygate.gateway.ledger.Money;

/** Reads the ledger. Every method may throw {@link tallygate.gateway.task.StoreException}. */
public interface LedgerStore {
    /**
     * @param until exclusive
     * @param accounts empty for all
     * @param currency empty for all
     */
    record Filter(Instant from, Instant until, List<String> accounts, String currency, boolean isTest) {}

    /** The last entry of the previous page. */
    record Cursor(Instant time, String effectKey) {
        public static Cursor after(LedgerRow row) {
            return new Cursor(row.time(), row.effectKey());
        }
    }

    record Sum(String account, EffectKind kind, Money amount, long entries) {}

    LedgerState state();

    /** Oldest first. */
    List<LedgerRow> ofOrder(String order);

    /** Oldest first. */
    List<LedgerRow> page(Filter filter, Optional<Cursor> after, int limit);

    /** @param until exclusive */
    List<Sum> sums(Instant from, Instant until, boolean isTest);

    /** By currency, how many of the order's effects have no entry because their amount is not known. */
    Map<String, Long> unknownAmounts(String order);

    /**
     * The payments that are known under these keys.
     *
     * @param keys any id of a payment, or {@link tallygate.gateway.ledger.EffectKey#lookupKey} of one of its effects
     * @throws IllegalArgumentException if one of them is damaged
     */
    Map<String, Payment> payments(String account, Collection<String> keys);
}
