package tallygate.gateway.reconcile.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import tallygate.gateway.probe.BalanceContext;
import tallygate.gateway.provider.AskableAccounts;

/** Asks about an order at once, for an operator. This also works for an order that was never reported. Thread-safe. */
public final class OrderQueryService {
    /** @param account that was asked */
    public record Result(String account, OrderAnswer answer) {}

    private final OrderQuestionStore store;
    private final OrderLookup lookup;
    private final MerchantProofs proofs;
    private final Supplier<AskableAccounts> accounts;

    public OrderQueryService(
            OrderQuestionStore store, OrderLookup lookup, MerchantProofs proofs, Supplier<AskableAccounts> accounts) {
        this.store = store;
        this.lookup = lookup;
        this.proofs = proofs;
        this.accounts = accounts;
    }

    /** The accounts that can be asked, by name. */
    public List<String> accounts() {
        return accounts.get().endpoints().keySet().stream().sorted().toList();
    }

    /**
     * The accounts to ask if the operator names none: all of them if they are few, and otherwise those that have been
     * asked about the order. Empty if an account must be named, or none can be asked.
     */
    public List<String> accountsFor(String order) {
        AskableAccounts askable = accounts.get();
        List<String> all = askable.choose(List.of());
        return all.isEmpty()
                ? askable.choose(history(order).stream()
                        .map(OrderQuestionStore.View::account)
                        .toList())
                : all;
    }

    /**
     * Queries the accounts in turn, and recovers a payment however young it is. The caller audits this.
     *
     * @param isNamed the operator has chosen the account, and so says which one was to get the webhook
     * @throws IllegalArgumentException unless each is one of {@link #accounts}
     */
    public List<Result> ask(String order, List<String> asked, boolean isNamed) throws InterruptedException {
        Map<String, String> endpoints = new TreeMap<>(accounts.get().endpoints());
        if (!endpoints.keySet().containsAll(asked)) {
            throw new IllegalArgumentException("not all of " + asked + " can be asked by order number");
        }
        endpoints.keySet().retainAll(asked);
        List<Result> results = new ArrayList<>();
        for (var one : endpoints.entrySet()) {
            var subject = new OrderLookup.Subject(
                    order, one.getKey(), one.getValue(), () -> isNamed ? endpoints.keySet() : Set.of(), false);
            OrderAnswer answer = lookup.settle(subject, lookup.query(one.getValue(), order), false);
            store.record(order, one.getKey(), one.getValue(), answer);
            if (answer.kind() == OrderAnswer.Kind.UNKNOWN && accounts.get().isOn()) {
                proofs.request(one.getKey(), one.getValue());
            }
            results.add(new Result(one.getKey(), answer));
        }
        return results;
    }

    /** Asks those of the accounts that can be asked, unless queries are left to operators. */
    public BalanceContext.Refund unbookedRefund(String order, Set<String> paidAt) throws InterruptedException {
        AskableAccounts askable = accounts.get();
        List<String> asked = paidAt.stream()
                .filter(account -> askable.isOn() && askable.endpoints().containsKey(account))
                .toList();
        List<OrderAnswer.Kind> answers = ask(order, asked, true).stream()
                .map(result -> result.answer().kind())
                .toList();
        if (answers.contains(OrderAnswer.Kind.REFUND_MISSING)) {
            return BalanceContext.Refund.UNBOOKED;
        }
        return answers.contains(OrderAnswer.Kind.NO_ANSWER)
                ? BalanceContext.Refund.NO_ANSWER
                : BalanceContext.Refund.NONE;
    }

    /** The queries about the order in the last week, scheduled or not, by account. */
    public List<OrderQuestionStore.View> history(String order) {
        return store.ofOrder(order);
    }
}
