package tallygate.gateway.selection;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.handler.SelectExpression.Result;

/**
 * Decides about one payment for the routes of its endpoint, without I/O.
 *
 * @param evidence by route; only routes with an expression
 * @param stored the earlier decisions, by route
 * @param waiting the routes that may still wait for further events
 */
record SelectionRules(Map<String, Evidence> evidence, Map<String, Decision> stored, Set<String> waiting) {
    sealed interface Verdict {
        /** @param isDefault the payment's own events lack the fields */
        record Decided(Decision decision, boolean isDefault) implements Verdict {}

        record Wait() implements Verdict {}

        record Failed(String error) implements Verdict {}

        /** The payment belongs to this route, but stays with the one that has already taken it. */
        record TakenBy(String route, boolean wasByDefault) implements Verdict {}
    }

    Verdict verdict(String route) {
        Decision before = stored.get(route);
        if (before != null && before.isSelected()) {
            return new Verdict.Decided(before, false);
        }
        Evidence all = evidenceOf(route);
        Evidence own = all.ofPayment();
        if (own.has(Result.TRUE)) {
            return formerOwner().orElse(new Verdict.Decided(Decision.SELECTED, false));
        }
        if (own.error().isPresent()) {
            return new Verdict.Failed(own.error().get());
        }
        boolean isTaken = stored.values().stream().anyMatch(Decision::isSelected);
        // The events that another route's decision was based on may have expired.
        if (own.isFalse() || (isTaken && (before != null || own.answers().isEmpty()))) {
            return new Verdict.Decided(Decision.NOT_SELECTED, false);
        }
        return before == null && waiting.contains(route) ? new Verdict.Wait() : byDefault(all);
    }

    private static Verdict byDefault(Evidence all) {
        if (!all.has(Result.TRUE) && all.error().isPresent()) {
            return new Verdict.Failed(all.error().get());
        }
        boolean isSelected = all.has(Result.TRUE) || (!all.isFalse() && all.has(Result.UNKNOWN_TRUE));
        return new Verdict.Decided(isSelected ? Decision.SELECTED_BY_DEFAULT : Decision.NOT_SELECTED, true);
    }

    /** A route that has the payment although its expression is false now. Moving the payment would book it twice. */
    private Optional<Verdict> formerOwner() {
        return evidence.keySet().stream()
                .filter(other ->
                        hasTaken(other) && evidenceOf(other).ofPayment().isFalse())
                .<Verdict>map(other -> new Verdict.TakenBy(other, stored.get(other) == Decision.SELECTED_BY_DEFAULT))
                .findFirst();
    }

    private boolean hasTaken(String route) {
        return stored.getOrDefault(route, Decision.NOT_SELECTED).isSelected();
    }

    private Evidence evidenceOf(String route) {
        return Optional.ofNullable(evidence.get(route)).orElseThrow();
    }
}
