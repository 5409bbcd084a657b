package tallygate.gateway.selection;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.handler.SelectExpression.Result;

/**
 * Decides whether a route with a {@code select} expression gets a payment, without I/O. The decision is for the whole
 * payment, so that a refund goes where its payment went. The first rule that applies wins:
 *
 * <ol>
 *   <li>A route that has the payment keeps it.
 *   <li>The payment's own events decide, which leaves out its refunds and disputes. One true result is enough.
 *   <li>If those events lack the fields, the route waits for further events while it may.
 *   <li>Then it decides <em>by default</em>: from all events, and at last as plain JMESPath treats a missing field.
 * </ol>
 *
 * <p>Example: a route selects {@code metadata.shop == 'eu'}. A charge without metadata waits. When its checkout session
 * arrives with {@code eu}, the route gets both, and every later refund.
 *
 * @param evidence the expression's result for each event, by route; only routes with an expression
 * @param stored the earlier decisions, by route
 * @param waiting the routes that may still wait for further events
 */
record SelectionRules(Map<String, Evidence> evidence, Map<String, Decision> stored, Set<String> waiting) {
    sealed interface Verdict {
        /** @param isDefault the payment's own events lack the fields */
        record Decided(Decision decision, boolean isDefault) implements Verdict {}

        /** No event has the fields yet, and a later one may. */
        record Wait() implements Verdict {}

        /** The expression could not be evaluated for an event. */
        record Failed(String error) implements Verdict {}

        /** The payment belongs to this route, but stays with the one that has already taken it. */
        record TakenBy(String route, boolean wasByDefault) implements Verdict {}
    }

    Verdict verdict(String route) {
        Decision earlier = stored.get(route);
        if (earlier != null && earlier.isSelected()) {
            return new Verdict.Decided(earlier, false);
        }
        Evidence ownEvents = evidenceOf(route).ofPayment();
        if (ownEvents.has(Result.TRUE)) {
            return takenByAnotherRoute().orElse(new Verdict.Decided(Decision.SELECTED, false));
        }
        if (ownEvents.error().isPresent()) {
            return new Verdict.Failed(ownEvents.error().get());
        }
        if (ownEvents.isFalse() || defersToAnotherRoute(route, ownEvents)) {
            return new Verdict.Decided(Decision.NOT_SELECTED, false);
        }
        boolean mayWait = earlier == null && waiting.contains(route);
        return mayWait ? new Verdict.Wait() : byDefault(evidenceOf(route));
    }

    /**
     * True if another route has the payment, and this one has declined it before or sees none of its own events. The
     * events that decided may have expired, and a late refund must not go to a second route by default.
     */
    private boolean defersToAnotherRoute(String route, Evidence ownEvents) {
        boolean isTaken = stored.values().stream().anyMatch(Decision::isSelected);
        return isTaken && (stored.containsKey(route) || ownEvents.answers().isEmpty());
    }

    private static Verdict byDefault(Evidence allEvents) {
        if (allEvents.has(Result.TRUE)) {
            return new Verdict.Decided(Decision.SELECTED_BY_DEFAULT, true);
        }
        if (allEvents.error().isPresent()) {
            return new Verdict.Failed(allEvents.error().get());
        }
        boolean isTrueWithoutFields = allEvents.has(Result.UNKNOWN_TRUE) && !allEvents.has(Result.FALSE);
        return new Verdict.Decided(isTrueWithoutFields ? Decision.SELECTED_BY_DEFAULT : Decision.NOT_SELECTED, true);
    }

    /** A route that has the payment although its expression is false now. Moving the payment would book it twice. */
    private Optional<Verdict> takenByAnotherRoute() {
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
