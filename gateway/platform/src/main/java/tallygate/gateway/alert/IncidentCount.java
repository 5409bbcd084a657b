package tallygate.gateway.alert;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.gateway.text.AmountText;

/**
 * How many orders and how much money an incident affects, added up from its alerts. Several alerts may count the same
 * orders, and then only the largest counts. Example: two alerts say that 12 and 10 orders wait on route A, and a third
 * that 5 wait on route B. The incident affects 17.
 *
 * @param orders the number of orders; for {@link IncidentKind#NOT_RECORDED}, of webhooks
 * @param isPartial there may be more orders, so the number is shown as a minimum
 * @param money sums in the stored form, such as {@code 90.00 EUR, -5.00 EUR}; may be empty
 */
public record IncidentCount(long orders, boolean isPartial, String money, String newestOrder) {
    /** The group of all alerts about sagas that wait for a shop. No route has this name. */
    private static final String SAGAS = "";

    /** @param alerts oldest first */
    static IncidentCount of(Incident.Key key, List<Alert> alerts) {
        Map<String, Alert> largest = largestPerGroup(key.kind(), alerts);
        List<String> namedOrders = namedOrders(alerts);
        long all = largest.values().stream().mapToLong(IncidentCount::count).sum();
        long ofSagas =
                key.kind() == IncidentKind.NOT_DELIVERED && largest.containsKey(SAGAS) ? count(largest.get(SAGAS)) : 0;
        long ofOthers = all - ofSagas;

        // If no alert has a count, each names one order at most.
        boolean hasCounts = !largest.isEmpty() || key.kind() == IncidentKind.NOT_RECORDED;
        // Orders whose sagas wait for a shop are mostly those whose deliveries do, so the two are not added.
        long orders = hasCounts
                ? Math.max(ofSagas, ofOthers)
                : Set.copyOf(namedOrders).size();
        boolean isPartial = (ofSagas > 0 && ofOthers > 0)
                || largest.values().stream().anyMatch(alert -> countText(alert).startsWith(AlertWording.AT_LEAST))
                || alerts.stream().anyMatch(IncidentCount::seesOnlyAPart);
        return new IncidentCount(
                orders, isPartial, money(largest.values()), namedOrders.isEmpty() ? "" : namedOrders.getLast());
    }

    /** Alerts of another kind of incident are only evidence in this one, and count something else. */
    private static Map<String, Alert> largestPerGroup(IncidentKind kind, List<Alert> alerts) {
        Map<String, Alert> largest = new HashMap<>();
        for (Alert alert : alerts) {
            if (Incident.Key.of(alert).kind() == kind && !countText(alert).isEmpty()) {
                largest.merge(group(kind, alert), alert, (one, other) -> count(other) > count(one) ? other : one);
            }
        }
        return largest;
    }

    /** A key that is equal for alerts which count the same orders. */
    private static String group(IncidentKind kind, Alert alert) {
        return switch (kind) {
            case NOT_RECORDED -> alert.facts().getOrDefault("node", alert.subject());
            case NOT_DELIVERED ->
                alert.is(known -> known.runbook() == AlertKind.Runbook.SAGAS) ? SAGAS : alert.subject();
            case NEEDS_DECISION, NONE -> alert.subject();
            case NOT_ARRIVING -> Incident.Key.of(alert).scope();
        };
    }

    /** The order numbers that the alerts name, with that of the newest delivery last. */
    private static List<String> namedOrders(List<Alert> alerts) {
        return alerts.stream()
                .sorted(Comparator.comparingLong(alert -> digits(alert.fact(AlertWording.NEWEST_TASK))))
                .map(alert -> alert.fact(
                        alert.fact(AlertWording.NEWEST_ORDER).isEmpty()
                                ? AlertWording.ORDER
                                : AlertWording.NEWEST_ORDER))
                .filter(order -> !order.isEmpty())
                .toList();
    }

    /** A conflict's alert knows only the latest conflict, and a node without its database only its own webhooks. */
    private static boolean seesOnlyAPart(Alert alert) {
        return alert.is(AlertKind.EVENT_CONFLICT) || alert.is(AlertKind.DATABASE_DOWN);
    }

    /** An alert has its money in one of two facts, depending on its kind. */
    private static String money(Collection<Alert> alerts) {
        return AmountText.sumsOfPlain(alerts.stream()
                .sorted(Comparator.comparing(Alert::key))
                .flatMap(alert -> Stream.of(alert.fact(AlertWording.WAITING), alert.fact(AlertWording.AMOUNT)))
                .toList());
    }

    /** The alert's count as it is stored, which may be marked as a minimum. Empty if it has none. */
    private static String countText(Alert alert) {
        if (alert.is(AlertKind.PARTICIPANT_FAILING)) {
            return Long.toString(Stream.of("sagas", "dead_letters", "rolled_back")
                    .map(alert::fact)
                    .mapToLong(IncidentCount::digits)
                    .sum());
        }
        return alert.fact(alert.knownKind().map(IncidentCount::countFact).orElse(AlertWording.ORDERS));
    }

    private static String countFact(AlertKind kind) {
        return switch (kind) {
            case DATABASE_DOWN, CALLBACKS_NOT_STORED -> "refused";
            case BOOKING_STALLED -> "events";
            case SAGA_WAITING, SAGA_COMPENSATION_STUCK, SAGA_UNKNOWN_KIND -> "sagas";
            default -> AlertWording.ORDERS;
        };
    }

    private static long count(Alert alert) {
        return digits(countText(alert));
    }

    private static long digits(String text) {
        String digits = text.replaceAll("\\D", "");
        return digits.isEmpty() ? 0 : Long.parseLong(digits);
    }

    String ordersText() {
        return (isPartial ? AlertWording.AT_LEAST : "") + orders;
    }
}
