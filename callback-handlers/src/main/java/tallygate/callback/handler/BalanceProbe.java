package tallygate.callback.handler;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tallygate.callback.Sentence;

/**
 * Asks a shop how much it has booked for each order, so that the gateway can compare that balance with the ledger. The
 * shop answers over HTTP, or the gateway queries the shop's database.
 */
public interface BalanceProbe extends OutcomeProbe {
    /** No order has this number. It fits an integer column too. */
    String NO_SUCH_ORDER = "2147483647";

    /** The same for a column of UUIDs. */
    String NO_SUCH_UUID = "00000000-0000-4000-8000-000000000000";

    /**
     * The answer to one question.
     *
     * @param applied empty if the receiver gives only the balance
     */
    record Reply(Optional<Answer> applied, ShopBalance balance) {}

    /**
     * Asks for each order's balance. The result lacks the orders that were not asked about, because the shop was slow
     * or kept failing.
     *
     * @param orders each with the opening of its account, in the order in which to ask
     */
    Map<String, ShopBalance> balances(Map<String, Instant> orders) throws InterruptedException;

    /** False for a query on the shop's database, which knows only orders, so that {@link #askWithBalances} is empty. */
    boolean knowsDeliveries();

    /** Like {@link #ask}, with the balance of each question's order. */
    default Map<Long, Reply> askWithBalances(List<Question> questions) throws InterruptedException {
        return Map.of();
    }

    /** Is equal for the probes that read the same books. */
    String digest();

    /** The query, or the URL without its secrets. */
    String description();

    /**
     * Replaces each {@link ShopBalance.Null}, by asking for an order that does not exist. If that order gives null too,
     * as with SQL's {@code SUM}, null means 0. Otherwise null means that the shop does not want the order checked.
     */
    default Map<String, ShopBalance> resolveNulls(Map<String, ShopBalance> balances) throws InterruptedException {
        Map<String, ShopBalance> meanings = new HashMap<>();
        Map<String, ShopBalance> resolved = new HashMap<>(balances);
        for (Map.Entry<String, ShopBalance> balance : resolved.entrySet()) {
            if (balance.getValue() instanceof ShopBalance.Null(boolean isSince)) {
                String invented = balance.getKey().matches("\\p{XDigit}{8}(-?\\p{XDigit}{4}){3}-?\\p{XDigit}{12}")
                        ? NO_SUCH_UUID
                        : NO_SUCH_ORDER;
                if (!meanings.containsKey(invented)) {
                    meanings.put(invented, meaningOfNull(invented));
                }
                balance.setValue(Objects.requireNonNull(meanings.get(invented)).withSince(isSince));
            }
        }
        return resolved;
    }

    private ShopBalance meaningOfNull(String invented) throws InterruptedException {
        return switch (balances(Map.of(invented, Instant.EPOCH))
                .getOrDefault(invented, new ShopBalance.Failed(Sentence.of("outcome.probe.no-invented")))) {
            case ShopBalance.Null _ -> new ShopBalance.Amount(0);
            case ShopBalance.Amount _, ShopBalance.Unchecked _ -> new ShopBalance.Unchecked();
            case ShopBalance.Failed failed -> failed;
        };
    }
}
