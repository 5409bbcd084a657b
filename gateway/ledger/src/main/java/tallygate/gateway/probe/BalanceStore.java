package tallygate.gateway.probe;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.callback.handler.BalanceProbe;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.payment.query.OrderRecords;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.runtime.StoreException;

/** Stores the questions about orders' balances. Every method may throw {@link StoreException}. */
public interface BalanceStore {
    /** The ordinals are stored. */
    enum State {
        /** It has not been asked yet, or the order's money is not at rest. */
        WAITING,
        DIFFERS,
        FAILING,
        /** An operator has accepted the difference. */
        ACCEPTED,
        INCOMPARABLE,
        /** See {@link BalanceResult#REFUND_UNNOTIFIED}. */
        REFUNDED
    }

    /**
     * What the last round has found out about an order.
     *
     * @param since when it got this state
     * @param asked the rounds since the order's last movement
     */
    record Progress(State state, Instant since, int asked, long ledgerMinor, long shopMinor, Sentence error) {}

    /** One stored question. */
    record Question(String route, int version, Progress progress, long discrepancy) {}

    /**
     * @param key the order as it is stored, which for a long one is a digest
     * @param questions at most one for each route; the first speaks for all
     * @param report that question's {@code shop-differs}
     * @param now by the database's clock
     */
    record Order(
            String key, OrderRecords records, List<Question> questions, Optional<DiscrepancyRow> report, Instant now) {}

    /**
     * @param givesBalances its latest answers about orders had balances
     * @param hasAgreed it has once given the ledger's sum, and that was not 0
     * @param routes all that have ever had the probe
     */
    record Standing(boolean givesBalances, boolean hasAgreed, Set<String> routes, Recent recent) {}

    /**
     * Counts a probe's last hundred or so orders.
     *
     * @param uncompared how many of them cannot be compared
     * @param reason that of the latest such order
     */
    record Recent(int orders, int uncompared, Optional<BalanceResult> reason) {
        public static final Recent NONE = new Recent(0, 0, Optional.empty());

        public Recent plus(Recent other) {
            return new Recent(orders + other.orders, uncompared + other.uncompared, other.reason.or(() -> reason));
        }

        /** Why, if more than one in so many orders go uncompared. Two orders show nothing. */
        Optional<BalanceResult> reasonIfOneIn(int share) {
            return reason.filter(_ -> uncompared > 2 && share * uncompared > orders);
        }
    }

    /** @param next empty after the period's oldest entry */
    record Keys(List<String> orders, Optional<LedgerStore.Cursor> next) {}

    /** The orders of so many entries of a period, newest first. Each comes once, with its latest entry there. */
    Keys ordersOf(Instant from, Instant until, Optional<LedgerStore.Cursor> after, int entries);

    /**
     * Returns the keys of the due orders.
     *
     * @param again when they become due again unless this node records a result
     */
    List<String> claim(String route, int limit, Duration again);

    /** @param orders their numbers or keys */
    List<Order> read(Set<String> routes, Collection<String> orders, boolean withTests);

    boolean hasPendingRefund(Order order);

    /** Deletes their questions, unless a movement or a report has come since they were read. */
    void forget(Collection<Order> orders);

    /** Closes the order's {@code shop-differs}, and any {@code effect-missing} that a query for a yes or no has left. */
    void close(Order order, Sentence how, boolean includesMissing);

    /**
     * @param route gets the question if there is none yet
     * @param delay empty to ask again only after the next movement
     * @param finding is opened or updated in the same transaction; if the order has got another report meanwhile, nothing is stored
     */
    void keep(
            String route,
            Order order,
            Progress progress,
            Optional<Duration> delay,
            Optional<DiscrepancyFinding> finding);

    /** Turns the questions that the route's earlier probe has left into questions about their orders. */
    void takeOver(String route, int limit);

    /** @param digest see {@link BalanceProbe#digest} */
    Standing standing(String digest);

    void count(String route, String digest, Recent more);

    /** For a URL that has stopped giving balances. */
    void recordNoBalance(String digest);

    /** At the probe's first agreement, the route's differing and failing orders become due. */
    void recordBalance(String route, String digest, boolean hasAgreed);

    /** For a probe that this node has not run yet. It may have been edited, so differing and failing orders become due. */
    void register(String route, String digest);

    List<Progress> someDifferences(String route);

    /** The error of an order that has failed twice. */
    Optional<Sentence> lastingError(String route);

    /** Stops counting at 10,000. */
    long countIncomparable(String route);
}
