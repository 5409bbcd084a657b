package tallygate.callback.handler;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Answer;
import tallygate.callback.Sentence;

/** An outcome probe that can ask for the balances of orders. */
public interface BalanceProbe extends OutcomeProbe {
    /** No order has this number. It fits an integer column too. */
    String NO_SUCH_ORDER = "2147483647";

    /**
     * The answer to one question.
     *
     * @param applied empty if the receiver gives only the balance
     */
    record Reply(Optional<Answer> applied, ShopBalance balance) {}

    /** Leaves out the orders that were not asked about, because the shop was slow or kept failing. */
    Map<String, ShopBalance> balances(Collection<String> orders) throws InterruptedException;

    /** Whether {@link #askWithBalances} says anything. A query on the shop's database knows only orders. */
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
     * Replaces each {@link ShopBalance.Null}. It means 0 if an invented order gives it too, as with SQL's {@code SUM},
     * and otherwise that the order is not to be checked.
     */
    default Map<String, ShopBalance> resolveNulls(Map<String, ShopBalance> balances) throws InterruptedException {
        if (!balances.containsValue(new ShopBalance.Null())) {
            return balances;
        }
        ShopBalance meaning = switch (balances(List.of(NO_SUCH_ORDER))
                .getOrDefault(NO_SUCH_ORDER, new ShopBalance.Failed(Sentence.of("outcome.probe.no-invented")))) {
            case ShopBalance.Null _ -> new ShopBalance.Amount(0);
            case ShopBalance.Amount _, ShopBalance.Unchecked _ -> new ShopBalance.Unchecked();
            case ShopBalance.Failed failed -> failed;
        };
        Map<String, ShopBalance> resolved = new HashMap<>(balances);
        resolved.replaceAll((_, balance) -> balance instanceof ShopBalance.Null ? meaning : balance);
        return resolved;
    }
}
