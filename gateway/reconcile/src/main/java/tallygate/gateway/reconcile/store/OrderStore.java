package tallygate.gateway.reconcile.store;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.provider.AskableAccounts;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.task.TaskId;

/** Order data across accounts: states reported by the shop, and payments through other accounts. */
public interface OrderStore {
    /**
     * A delivered payment of the order through another account.
     *
     * @param task its task id; ids grow with time
     * @param collected by currency, with the order's later payments through other accounts
     */
    record Elsewhere(String source, String transaction, long task, Map<String, Long> collected) {
        /** The earlier of the two, with the money of both. */
        public Elsewhere plus(Elsewhere other) {
            Map<String, Long> both = new HashMap<>(collected);
            other.collected.forEach((currency, minor) -> both.merge(currency, minor, Long::sum));
            Elsewhere first = other.task < task ? other : this;
            return new Elsewhere(first.source, first.transaction, first.task, both);
        }

        /** True also if this account has no task. */
        public boolean isBefore(Optional<TaskId> local) {
            return local.isEmpty() || task < local.get().value();
        }
    }

    /**
     * @param account that is to have its payment; empty for any
     * @param paidAt empty for now
     * @param file that lists it; 0 for none
     */
    record Report(String order, ShopOrder state, String account, Optional<Instant> paidAt, long file) {}

    /**
     * An order that the shop calls paid.
     *
     * @param collected by currency, what the ledger has collected for it through any account, before refunds
     */
    record Unverified(String order, boolean namesAccount, Instant paidAt, Map<String, Long> collected) {}

    /** Stores the orders' states. The latest report wins. A paid order stays unverified until {@link #markVerified}. */
    void save(List<Report> reports);

    /** Why no provider is asked about a reported order. */
    enum NotAsked {
        /** It is not reported as open. */
        NOT_OPEN,
        /** {@code asking.open-orders} is off. */
        OFF,
        /** The account that is named cannot be asked, no account can, or the number is too long. */
        NOT_ASKABLE,
        /** Too many accounts can be asked, and none is named. */
        ACCOUNT_NEEDED,
        /** It was reported as open before the upgrade, or its queries have ended. */
        REPORTED_EARLIER;

        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Whether providers are asked about a reported order. */
    sealed interface Asking {
        record At(List<String> accounts) implements Asking {}

        record None(NotAsked why) implements Asking {}
    }

    /** Like {@link #save}, for a report through the API. It also opens or ends the queries about the order. */
    Asking report(Report report, AskableAccounts askable);

    /** A page of those that name this account or none, by order number. */
    List<Unverified> unverified(String source, String afterOrder, int limit);

    void markVerified(Collection<String> orders);

    /** Gives an unverified order to this account, so that no other reports it too. False if another was first. */
    boolean claim(String order, String source);

    /** By order number. The account's days decide when a list ends. */
    Map<String, ShopOrder> find(Account account, Collection<String> orders);

    /** The first payment of each order through any other account. */
    Map<String, Elsewhere> elsewhere(String source, Collection<String> orders);

    /** Those of the orders on which another account has collected more than it has refunded. */
    Set<String> heldElsewhere(Account account, Collection<String> orders);

    /** By order number and then currency, the amounts that the order's sagas have awaited and received. */
    Map<String, Map<String, Long>> sagaTotals(Collection<String> orders);
}
