package tallygate.gateway.alert;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tallygate.gateway.text.AmountText;

/**
 * How many orders and how much money an incident affects. Of alerts about the same orders, only the largest counts.
 *
 * @param orders the number of orders; for {@link IncidentKind#NOT_RECORDED}, of webhooks
 * @param isPartial there may be more orders, so the number is shown as a minimum
 * @param money sums in the stored form, such as {@code 90.00 EUR, -5.00 EUR}; may be empty
 */
public record IncidentCount(long orders, boolean isPartial, String money, String newestOrder) {
    /** @param alerts oldest first */
    static IncidentCount of(Incident.Key key, List<Alert> alerts) {
        Map<String, Alert> largest = new HashMap<>();
        alerts.stream()
                .filter(alert -> Incident.Key.of(alert).kind() == key.kind()
                        && !text(alert).isEmpty())
                .forEach(alert -> largest.merge(
                        counted(key.kind(), alert), alert, (one, other) -> number(other) > number(one) ? other : one));
        List<String> named = alerts.stream()
                .sorted(Comparator.comparingLong(alert -> digits(alert.fact(AlertWording.NEWEST_TASK))))
                .map(alert -> alert.fact(
                        alert.fact(AlertWording.NEWEST_ORDER).isEmpty()
                                ? AlertWording.ORDER
                                : AlertWording.NEWEST_ORDER))
                .filter(order -> !order.isEmpty())
                .toList();
        boolean isCounted = !largest.isEmpty() || key.kind() == IncidentKind.NOT_RECORDED;
        long sum = largest.values().stream().mapToLong(IncidentCount::number).sum();
        // Orders whose sagas wait for a shop are mostly those whose deliveries do, so only the larger number counts.
        long sagas = key.kind() == IncidentKind.NOT_DELIVERED && largest.containsKey("") ? number(largest.get("")) : 0;
        return new IncidentCount(
                isCounted
                        ? Math.max(sagas, sum - sagas)
                        : named.stream().distinct().count(),
                (sagas > 0 && sum > sagas)
                        || largest.values().stream()
                                .anyMatch(alert -> text(alert).startsWith(AlertWording.AT_LEAST))
                        // One has only the latest conflict, and the other only the webhooks of one node.
                        || alerts.stream()
                                .anyMatch(alert ->
                                        alert.is(AlertKind.EVENT_CONFLICT) || alert.is(AlertKind.DATABASE_DOWN)),
                AmountText.sumsOfPlain(largest.values().stream()
                        .sorted(Comparator.comparing(Alert::key))
                        .map(alert -> alert.fact(AlertWording.WAITING) + " " + alert.fact(AlertWording.AMOUNT))
                        .toList()),
                named.isEmpty() ? "" : named.getLast());
    }

    /** A key that is equal for alerts which count the same orders. All saga alerts about deliveries share "". */
    private static String counted(IncidentKind kind, Alert alert) {
        return switch (kind) {
            case NOT_RECORDED -> alert.facts().getOrDefault("node", alert.subject());
            case NOT_DELIVERED -> alert.is(known -> known.runbook() == AlertKind.Runbook.SAGAS) ? "" : alert.subject();
            case NEEDS_DECISION, NONE -> alert.subject();
            case NOT_ARRIVING -> Incident.Key.of(alert).scope();
        };
    }

    private static String text(Alert alert) {
        if (alert.is(AlertKind.PARTICIPANT_FAILING)) {
            return Long.toString(Stream.of("sagas", "dead_letters", "rolled_back")
                    .map(alert::fact)
                    .mapToLong(IncidentCount::digits)
                    .sum());
        }
        return alert.fact(
                switch (alert.knownKind().orElse(AlertKind.TEST)) {
                    case DATABASE_DOWN, CALLBACKS_NOT_STORED -> "refused";
                    case BOOKING_STALLED -> "events";
                    case SAGA_WAITING, SAGA_COMPENSATION_STUCK, SAGA_UNKNOWN_KIND -> "sagas";
                    default -> AlertWording.ORDERS;
                });
    }

    private static long number(Alert alert) {
        return digits(text(alert));
    }

    private static long digits(String text) {
        String digits = text.replaceAll("\\D", "");
        return digits.isEmpty() ? 0 : Long.parseLong(digits);
    }

    String ordersText() {
        return (isPartial ? AlertWording.AT_LEAST : "") + orders;
    }
}
