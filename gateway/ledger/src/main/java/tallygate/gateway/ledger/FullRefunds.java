package tallygate.gateway.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tallygate.callback.EffectKind;

/**
 * Tells whether a recovered payment has been refunded in full. A <em>copy</em> is a payment that was recovered from a
 * statement or a query, because its webhook never came. On a route that forwards original webhooks, a copy is held and
 * does not count in the ledger, so these rules add it up as if it did. Once all its money has gone back, the shop has
 * nothing to fulfil, and the callers book the copy without sending it.
 */
public final class FullRefunds {
    private FullRefunds() {}

    /** Whether the fact is a payment or capture that was recovered from a statement or a query. */
    public static boolean isCopy(Fact fact) {
        return fact.source() == Fact.Source.RECOVERED && fact.collects() && !fact.isAdjustment();
    }

    /**
     * Whether the booked refunds of the copy's own payment, less their reversals, equal what that payment collected.
     * False while an amount is unknown.
     */
    public static boolean cover(Fact copy, List<Fact> facts) {
        if (!isCopy(copy)) {
            return false;
        }
        List<Position> positions = withCopies(facts).counted();
        List<String> payment = positions.stream()
                .filter(position -> copy.reports(position.effect()))
                .map(Position::paymentKey)
                .toList();
        List<Position> own = positions.stream()
                .filter(position -> payment.contains(position.paymentKey()))
                .filter(position -> position.effect().collects()
                        || position.effect().is(EffectKind.REFUNDED)
                        || position.effect().is(EffectKind.REFUND_REVERSED))
                .toList();
        Map<String, Long> net = own.stream()
                .flatMap(position -> position.amount().stream())
                .collect(Collectors.toMap(Money::currency, Money::minor, Long::sum));
        return own.stream().anyMatch(position -> position.effect().is(EffectKind.REFUNDED))
                && own.stream().noneMatch(Position::lacksAmount)
                && net.values().stream().allMatch(minor -> minor == 0);
    }

    /** Whether the copy counts, its refunds do not cover it, and its webhook has still not come. */
    public static boolean isKeptWithoutWebhook(Fact copy, List<Fact> facts) {
        Balance balance = Balance.of(facts);
        return balance.admits(copy.eventId())
                && !cover(copy, facts)
                && facts.stream()
                        .noneMatch(other -> other.source() == Fact.Source.WEBHOOK
                                && !other.isAdjustment()
                                && balance.admits(other.eventId())
                                && copy.isSameMovement(other));
    }

    /** Whether these are the facts of a refund that has no id but its own, so that only its order leads to its payment. */
    public static boolean nameOnlyAnOrder(List<Fact> facts) {
        List<String> refunds = facts.stream()
                .flatMap(fact -> fact.report().stream())
                .map(Report::effect)
                .filter(effect -> effect.is(EffectKind.REFUNDED))
                .map(EffectKey::reference)
                .toList();
        return !refunds.isEmpty()
                && facts.stream().allMatch(fact -> !fact.collects() && refunds.containsAll(fact.ids()));
    }

    /** The orders that the facts name, those of held copies included. */
    public static List<String> orders(List<Fact> facts) {
        return withCopies(facts).orders().values().stream()
                .filter(order -> !order.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * The payment's facts, with each refund that names only an order which had no other payment by then.
     *
     * @param others the facts of the order's other payments and refunds
     */
    public static List<Fact> withRefundsOfOrder(List<Fact> payment, List<List<Fact>> others) {
        List<Fact> facts = new ArrayList<>(payment);
        for (List<Fact> refund : others) {
            if (!nameOnlyAnOrder(refund)) {
                continue;
            }
            List<String> own = paidBefore(refund, payment);
            if (own.size() == 1
                    && others.stream()
                            .allMatch(other -> paidBefore(refund, other).isEmpty())) {
                refund.forEach(fact -> facts.add(fact.withIds(own)));
            }
        }
        return facts;
    }

    /** The keys of the payments that the refund's order had when the refund was made. */
    private static List<String> paidBefore(List<Fact> refund, List<Fact> facts) {
        List<String> orders = orders(refund);
        Map<String, String> orderByEvent = withCopies(facts).orders();
        return facts.stream()
                .filter(fact -> fact.collects() && !fact.isVoided())
                .filter(fact -> orders.contains(orderByEvent.getOrDefault(
                        fact.eventId(), fact.reference().order())))
                .filter(fact ->
                        refund.stream().noneMatch(refunded -> refunded.time().isBefore(fact.time())))
                .map(Fact::paymentKey)
                .distinct()
                .toList();
    }

    private static Balance withCopies(List<Fact> facts) {
        return Balance.of(facts.stream()
                .map(fact -> isCopy(fact) && !fact.isVoided() ? fact.with(Fact.Admission.ADMITTED) : fact)
                .toList());
    }
}
