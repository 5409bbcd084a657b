package tallygate.gateway.ledger;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells apart the payments among connected facts. There is usually one, but two payments can share an id, such as that
 * of a PayPal order with two purchase units.
 */
final class Payments {
    private static final String SHARED = "";

    /** For each key of a collected payment, that payment, or {@link #SHARED}. */
    private final Map<String, String> byKey = new HashMap<>();

    Payments(List<Fact> facts) {
        List<Fact> collecting = facts.stream().filter(Fact::collects).toList();
        for (Fact fact : collecting) {
            for (String key : fact.keys()) {
                byKey.merge(key, fact.paymentKey(), (one, other) -> one.equals(other) ? one : SHARED);
            }
        }
        collecting.forEach(fact -> byKey.put(fact.paymentKey(), fact.paymentKey()));
    }

    /**
     * The payment that the fact belongs to. A dispute that names only the charge gets the id of the charge's payment.
     */
    String of(Fact fact) {
        return isCollected(fact) ? byKey.getOrDefault(fact.paymentKey(), SHARED) : fact.paymentKey();
    }

    boolean isCollected(Fact fact) {
        return !byKey.getOrDefault(fact.paymentKey(), SHARED).equals(SHARED);
    }
}
