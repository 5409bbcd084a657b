package tallygate.gateway.selection;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.TaskStatus;

/**
 * Reads a payment's stored decisions in the light of the present configuration.
 *
 * @param formerMains the names that the main route had for this payment and no longer has
 * @param served the routes that got one of the payment's entries before they had {@code select}
 */
record EarlierDecisions(String main, Set<String> formerMains, Set<String> served) {
    static EarlierDecisions of(
            SelectingRoutes routes, Payment payment, Map<String, Decision> stored, StoredPayments tasks) {
        Set<String> formerMains = payment.members().stream()
                .filter(member ->
                        member.scope().equals(Payment.MAIN) && !routes.fed().contains(member.route()))
                .map(Payment.Member::route)
                .collect(Collectors.toSet());
        // An expired carrier was delivered if nothing was ever decided about its payment.
        Set<String> served = routes.byRoute().keySet().stream()
                .filter(route -> !stored.containsKey(route))
                .filter(route -> payment.carriers().stream()
                        .filter(carrier -> carrier.scope().equals(routes.scopeOf(route)))
                        .flatMap(carrier -> carrier.task().stream())
                        .anyMatch(task -> tasks.task(task)
                                .map(row -> row.status() == TaskStatus.SUCCESS)
                                .orElse(stored.isEmpty())))
                .collect(Collectors.toSet());
        return new EarlierDecisions(routes.main(), formerMains, served);
    }

    Map<String, Decision> complete(Map<String, Decision> stored) {
        Map<String, Decision> decisions = new HashMap<>(stored);
        for (String former : formerMains) {
            Decision decision = decisions.remove(former);
            if (decision != null) {
                decisions.merge(main, decision, (one, other) -> one.isSelected() ? one : other);
            }
        }
        served.forEach(route -> decisions.putIfAbsent(route, Decision.SELECTED));
        return decisions;
    }
}
