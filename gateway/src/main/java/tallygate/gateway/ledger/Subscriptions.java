package tallygate.gateway.ledger;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentFacts;

/** The periods of a subscription share a record, so that they can take the order it began with. Otherwise each is a payment of its own. */
public final class Subscriptions {
    private Subscriptions() {}

    /** The groups of facts that more than a subscription connects. There is one group if they name none. */
    public static List<List<Fact>> periods(List<Fact> facts) {
        if (!anyNames(facts)) {
            return List.of(facts);
        }
        Map<String, String> parents = new HashMap<>();
        for (Fact fact : facts) {
            String root = root(parents, fact.paymentKey());
            fact.keys().stream()
                    .filter(key -> !key.startsWith(PaymentFacts.SUBSCRIPTION))
                    .forEach(key -> parents.put(root(parents, key), root));
        }
        return List.copyOf(facts.stream()
                .collect(Collectors.groupingBy(
                        fact -> root(parents, fact.paymentKey()), LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    private static boolean anyNames(List<Fact> facts) {
        for (Fact fact : facts) {
            for (String id : fact.ids()) {
                if (id.startsWith(PaymentFacts.SUBSCRIPTION)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static String root(Map<String, String> parents, String key) {
        String parent = parents.getOrDefault(key, key);
        return parent.equals(key) ? key : root(parents, parent);
    }

    /** The claims of the events that began the subscription, ranked after every reference of a period's own payment. */
    static List<Fact> inheritedClaims(List<Fact> facts) {
        return facts.stream()
                .flatMap(fact -> fact.ids().stream()
                        .filter(id -> id.startsWith(PaymentFacts.SUBSCRIPTION_START))
                        .map(id -> new Fact(
                                fact.eventId(),
                                fact.account(),
                                List.of(id),
                                Optional.empty(),
                                new OrderReference(
                                        fact.reference().order(),
                                        OrderReference.Tier.PAYMENT,
                                        PaymentFacts.PROVISIONAL_RANK - 1),
                                fact.time(),
                                fact.mode(),
                                fact.source(),
                                fact.admission(),
                                Announcement.NOTHING)))
                .toList();
    }
}
