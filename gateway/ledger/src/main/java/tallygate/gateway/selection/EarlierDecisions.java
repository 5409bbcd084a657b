package tallygate.gateway.selection;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.TaskStatus;

/**
 * Translates the stored decisions about which routes have a payment to the present configuration, so that its later
 * events follow it. Decisions are stored by route name, and only for routes with a {@code select} condition. Example:
 * the main route {@code shop} took a payment and is renamed to {@code eu}. {@link #inPresentNames} gives its decision to
 * {@code eu}, which so gets the refund. A route that got the payment before it had a condition counts as having
 * selected it.
 *
 * @param main the present name of the endpoint's main route
 * @param formerMains the names that the main route had for this payment and no longer has
 * @param served the routes that got one of the payment's entries before they had {@code select}
 */
record EarlierDecisions(String main, Set<String> formerMains, Set<String> served) {
    /** Marks a stored name as the main route's. No route's name starts with it. */
    private static final String MAIN_MARK = "*";

    static EarlierDecisions of(
            SelectingRoutes routes, Payment payment, Map<String, Decision> stored, StoredPayments tasks) {
        Set<String> formerMains = Stream.concat(
                        mainNames(payment),
                        stored.keySet().stream()
                                .filter(name -> name.startsWith(MAIN_MARK))
                                .map(name -> name.substring(MAIN_MARK.length())))
                .filter(name -> !routes.all().contains(name))
                .collect(Collectors.toSet());
        // An expired carrier was delivered if nothing was ever decided about its payment.
        Set<String> served = routes.conditions().keySet().stream()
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

    private static Stream<String> mainNames(Payment payment) {
        return payment.members().stream()
                .filter(member -> member.scope().equals(Payment.MAIN))
                .map(Payment.Member::route);
    }

    /** Adds the mark if the main route was renamed after the payment's tasks were booked, so that none shows its name. */
    Map<String, Decision> toStore(Payment payment, Map<String, Decision> decisions) {
        Map<String, Decision> marked = new HashMap<>(decisions);
        if (decisions.containsKey(main) && mainNames(payment).noneMatch(main::equals)) {
            marked.put(MAIN_MARK + main, decisions.get(main));
        }
        return marked;
    }

    Map<String, Decision> inPresentNames(Map<String, Decision> stored) {
        Map<String, Decision> decisions = new HashMap<>(stored);
        decisions.keySet().removeIf(name -> name.startsWith(MAIN_MARK));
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
