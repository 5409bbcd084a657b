package tallygate.gateway.reconcile;

import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;

/** Order data across accounts: states reported by the shop, and payments through other accounts. */
public interface OrderStore {
    /**
     * A delivered payment of the order through another account.
     *
     * @param task its task id; ids grow with time
     */
    record Elsewhere(String source, String transaction, long task) {
        /** True also if this account has no task. */
        public boolean isBefore(OptionalLong local) {
            return local.isEmpty() || task < local.getAsLong();
        }
    }

    /** Stores an order's state. The latest report wins. */
    void save(String order, ShopOrder reported);

    /** By order number. */
    Map<String, ShopOrder> find(Collection<String> orders);

    /** The first payment of each order through any other account. */
    Map<String, Elsewhere> elsewhere(String source, Collection<String> orders);
}
