package tallygate.gateway.payment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Fact.Admission;
import tallygate.gateway.ledger.Subscriptions;

/**
 * Tells whether a webhook contradicts an operator's move or void, and so must not be forwarded to a plugin. A plugin
 * reads the order number from the provider's webhook, so it would book a moved payment on the old order. The class adds
 * up the payment twice, with and without the operators' facts, and compares the orders.
 *
 * <p>Example: an operator moves a payment from order A to order B. Its webhook names A, and a later refund's leads
 * there too. Booking cancels both, and resends and replays refuse them.
 */
public final class ProvidersOrders {
    private final List<Fact> facts;
    private final Set<String> assigned;
    private final Map<String, String> decided;
    private final Map<String, String> named = new HashMap<>();

    public ProvidersOrders(List<Fact> facts) {
        this.facts = facts;
        this.assigned = facts.stream()
                .filter(fact -> fact.source() == Fact.Source.OPERATOR)
                .map(fact -> fact.reference().order())
                .collect(Collectors.toSet());
        // An additional route can forward an event that is still held on the main one.
        this.decided = assigned.isEmpty() ? Map.of() : orders(facts, fact -> !fact.isVoided());
        // A renewal that names no order is found by its subscription, whichever order an earlier period had.
        // A void does not change the order on which the shop has the payment.
        Subscriptions.periods(facts).forEach(period -> named.putAll(orders(period, ProvidersOrders::isOfProvider)));
    }

    private static Map<String, String> orders(List<Fact> facts, Predicate<Fact> counts) {
        return Balance.of(facts.stream()
                        .filter(counts)
                        .map(fact -> fact.with(Admission.ADMITTED))
                        .toList())
                .orders();
    }

    private static boolean isOfProvider(Fact fact) {
        return fact.source() != Fact.Source.OPERATOR
                && !fact.isAdjustment()
                && !fact.eventId().startsWith(Fact.BY_HAND_PREFIX);
    }

    /** Empty if no event of the provider names one. */
    String named(Fact fact) {
        return named.getOrDefault(fact.eventId(), "");
    }

    /** Whether forwarding the event would tell the shop what an operator has since voided or moved. */
    public boolean isOutdated(String eventId) {
        return Payment.isVoided(facts, eventId) || isMoved(eventId);
    }

    /**
     * Whether the event would bring money to another order than the operator's. Filling in an order that the provider
     * never named contradicts no webhook.
     */
    public boolean isMoved(String eventId) {
        String order = decided.getOrDefault(eventId, "");
        return assigned.contains(order)
                && !List.of("", order).contains(named.getOrDefault(eventId, ""))
                && facts.stream()
                        .anyMatch(fact -> fact.eventId().equals(eventId)
                                && !fact.isOpening()
                                && !fact.reference().order().equals(order)
                                && fact.report()
                                        .filter(report -> report.effect().sign() != 0)
                                        .isPresent());
    }
}
