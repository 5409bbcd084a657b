package tallygate.gateway.selection;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.selection.SelectionRules.Verdict;
import tallygate.gateway.task.TaskId;

/**
 * What each route of an endpoint that has a {@code select} condition says about one payment.
 *
 * @param byRoute has no entry for a route without a condition
 */
record RouteVerdicts(Map<String, Verdict> byRoute) {
    /** Evaluates the conditions on a payment's events, and stores the decisions so that its later events follow them. */
    record Decider(StoredPayments payments, SelectionStore store) {
        /**
         * Storing a decision also revives the tasks that a newly selected route has ignored so far.
         *
         * @param waiting the routes that may still wait for an event with the fields that their condition reads
         * @param storesDefaults whether to store a decision that was made without those fields. An event that moves no
         *     money must not, since it may come long before the payment is made
         */
        RouteVerdicts decide(
                SelectingRoutes routes,
                Payment payment,
                EarlierDecisions earlier,
                TaskId task,
                Set<String> waiting,
                boolean storesDefaults) {
            List<Evidence.Event> events = payments.events(payment, task, UnaryOperator.identity());
            Map<String, Evidence> evidence = new LinkedHashMap<>();
            routes.conditions()
                    .forEach((route, selector) -> evidence.put(route, Evidence.of(selector.expression(), events)));
            Function<Map<String, Decision>, SelectionRules> rulesAfter =
                    stored -> new SelectionRules(evidence, earlier.inPresentNames(stored), waiting);

            // An event that belongs to no payment leaves nothing to store.
            Map<String, Decision> before = payment.members().isEmpty()
                    ? Map.of()
                    : store.change(
                            payment.taskIds(),
                            (declined, route) -> routes.presentName(payment, declined, route),
                            stored -> earlier.toStore(payment, decisions(rulesAfter.apply(stored), storesDefaults)));
            SelectionRules rules = rulesAfter.apply(before);
            return new RouteVerdicts(
                    evidence.keySet().stream().collect(Collectors.toMap(route -> route, rules::verdict)));
        }

        private static Map<String, Decision> decisions(SelectionRules rules, boolean storesDefaults) {
            Map<String, Decision> after = new HashMap<>(rules.stored());
            for (String route : rules.evidence().keySet()) {
                if (rules.verdict(route) instanceof Verdict.Decided(Decision decision, boolean isDefault)
                        && (storesDefaults || !isDefault)) {
                    after.put(route, decision);
                }
            }
            return after;
        }
    }

    Verdict of(String route) {
        return byRoute.getOrDefault(route, new Verdict.Wait());
    }

    boolean isSelectedBy(String route) {
        return of(route) instanceof Verdict.Decided decided
                && decided.decision().isSelected();
    }

    boolean isSelectedByAny() {
        return byRoute.keySet().stream().anyMatch(this::isSelectedBy);
    }

    boolean isAnyWaiting() {
        return byRoute.containsValue(new Verdict.Wait());
    }
}
