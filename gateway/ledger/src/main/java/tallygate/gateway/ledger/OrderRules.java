package tallygate.gateway.ledger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tallygate.gateway.ledger.OrderReference.Tier;

/**
 * Chooses the order number of an event from all that its payment's events name, by rank and never by arrival. Example:
 * a refund names credit note C-7 and its payment names order A. The payment's claim ranks higher, so the refund is
 * booked on A. If equal claims disagree, the earliest wins and a conflict is recorded. Among an operator's assignments,
 * the latest wins.
 */
final class OrderRules {
    /** @param isForeign made by another payment that merely shares an id with this one */
    private record Claim(Fact fact, boolean isForeign) {
        OrderReference reference() {
            return fact.reference();
        }

        boolean isProvisional() {
            return reference().isProvisional();
        }
    }

    /**
     * Best first: a shop's number before a provider's stand-in id, and this payment's claims before another's. Then
     * come an operator's choice, an order that was already delivered, the endpoint's {@code order-field}, and last the
     * other references by tier and rank.
     */
    private static final Comparator<Claim> BY_RANK = Comparator.comparing(Claim::isProvisional)
            .thenComparing(Claim::isForeign)
            .thenComparing(claim -> claim.reference().tier() != Tier.OPERATOR)
            .thenComparing(claim -> claim.reference().tier() != Tier.DELIVERED)
            .thenComparing(claim -> claim.reference().rank() != 0)
            .thenComparing(claim -> claim.reference().tier())
            .thenComparingInt(claim -> claim.reference().rank())
            .thenComparing(claim -> claim.fact().report().isEmpty());

    private final List<Fact> naming;
    private final Payments payments;
    private final Map<String, Conflict> conflicts = new LinkedHashMap<>();

    /** @param facts sorted by time */
    OrderRules(List<Fact> facts, Payments payments) {
        this.naming = facts.stream()
                .filter(fact -> !fact.reference().order().isEmpty())
                .toList();
        this.payments = payments;
    }

    /** Returns the order, or empty text if none is known. */
    String orderOf(Fact event) {
        List<Claim> best = bestClaims(event);
        if (!best.isEmpty()
                && !best.getFirst().isForeign()
                && best.getFirst().reference().tier() == Tier.OPERATOR) {
            return best.getLast().reference().order();
        }
        String delivered = event.report().map(Report::deliveredOrder).orElse("");
        if (!delivered.isEmpty() || best.isEmpty()) {
            return delivered;
        }
        Claim first = best.getFirst();
        for (Claim rival : best) {
            if (!rival.reference().order().equals(first.reference().order())) {
                if (first.isForeign()) {
                    return event.reference().isProvisional() ? event.reference().order() : "";
                }
                if (event.report().isPresent()) {
                    conflicts.putIfAbsent(
                            payments.of(event), new Conflict(Conflict.Subject.ORDER, first.fact(), rival.fact()));
                }
            }
        }
        return first.reference().order();
    }

    /** The claims of the best rank, earliest first. */
    private List<Claim> bestClaims(Fact event) {
        List<Claim> best = new ArrayList<>();
        for (Fact other : naming) {
            var claim = new Claim(other, isForeign(event, other));
            int comparison = best.isEmpty() ? 0 : BY_RANK.compare(claim, best.getFirst());
            if (comparison < 0) {
                best.clear();
            }
            if (comparison <= 0) {
                best.add(claim);
            }
        }
        return best;
    }

    private boolean isForeign(Fact event, Fact other) {
        if (isPayment(event) && isPayment(other)) {
            return !other.reports(event.report().orElseThrow().effect());
        }
        return payments.isCollected(other) && !payments.of(other).equals(payments.of(event));
    }

    private static boolean isPayment(Fact fact) {
        return fact.collects() && fact.reference().tier() != Tier.CAPTURE;
    }

    /** The ties that {@link #orderOf} has met so far, one per payment. */
    List<Conflict> conflicts() {
        return List.copyOf(conflicts.values());
    }
}
