package tallygate.gateway.ledger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tallygate.gateway.ledger.OrderReference.Tier;

/**
 * Chooses the order number of an event from all that its payment's events name, by rank and never by arrival. Example:
 * a refund names credit note C-7 and its payment names order A. The payment's claim ranks higher, so the refund is
 * booked on A. If equal claims disagree, the earliest wins and a conflict is recorded. Among an operator's assignments,
 * the latest wins.
 *
 * <p>The events may belong to several payments that share an id, such as the periods of one subscription. What another
 * payment names is a <em>foreign</em> claim. It helps where this payment names no order, as a renewal often does not.
 */
final class OrderRules {
    /** The order that one event names. See {@link OrderReference} for its tier and rank. */
    private record Claim(Fact fact, boolean isForeign) {
        OrderReference reference() {
            return fact.reference();
        }

        boolean isProvisional() {
            return reference().isProvisional();
        }

        String order() {
            return reference().order();
        }

        boolean is(Tier tier) {
            return reference().tier() == tier;
        }

        boolean isFromOrderField() {
            return reference().rank() == 0;
        }

        boolean reportsMovement() {
            return fact.report().isPresent();
        }
    }

    /** Best first. Each line decides only where those above it are equal. */
    private static final Comparator<Claim> BY_RANK = preferring(claim -> !claim.isProvisional())
            .thenComparing(preferring(claim -> !claim.isForeign()))
            .thenComparing(preferring(claim -> claim.is(Tier.OPERATOR)))
            .thenComparing(preferring(claim -> claim.is(Tier.DELIVERED)))
            .thenComparing(preferring(Claim::isFromOrderField))
            .thenComparing(claim -> claim.reference().tier())
            .thenComparingInt(claim -> claim.reference().rank())
            .thenComparing(preferring(Claim::reportsMovement));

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
        if (!best.isEmpty() && !best.getFirst().isForeign() && best.getFirst().is(Tier.OPERATOR)) {
            return best.getLast().order();
        }
        // An event that an earlier version has delivered itself stays on that order, unless an operator moves it.
        String delivered = event.report().map(Report::deliveredOrder).orElse("");
        if (!delivered.isEmpty() || best.isEmpty()) {
            return delivered;
        }
        Claim first = best.getFirst();
        Optional<Claim> rival = best.stream()
                .filter(claim -> !claim.order().equals(first.order()))
                .findFirst();
        if (rival.isPresent() && first.isForeign()) {
            // Other payments name different orders, so none of them says anything about this one.
            return event.reference().isProvisional() ? event.reference().order() : "";
        }
        if (rival.isPresent() && event.report().isPresent()) {
            conflicts.putIfAbsent(
                    payments.of(event),
                    new Conflict(
                            Conflict.Subject.ORDER, first.fact(), rival.get().fact()));
        }
        return first.order();
    }

    private static Comparator<Claim> preferring(Predicate<Claim> isBetter) {
        return Comparator.comparing(claim -> !isBetter.test(claim));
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

    /**
     * Two events that both report a payment belong to different ones unless they report the same movement. Any other
     * event, such as a refund, is foreign only if it is known to belong to another payment that was made.
     */
    private boolean isForeign(Fact event, Fact other) {
        if (isPayment(event) && isPayment(other)) {
            return !other.reports(event.report().orElseThrow().effect());
        }
        return payments.isCollected(other) && !payments.of(other).equals(payments.of(event));
    }

    /** A capture also brings money in, but as one part of a payment that may have several. */
    private static boolean isPayment(Fact fact) {
        return fact.collects() && fact.reference().tier() != Tier.CAPTURE;
    }

    /** The ties that {@link #orderOf} has met so far, one per payment. */
    List<Conflict> conflicts() {
        return List.copyOf(conflicts.values());
    }
}
