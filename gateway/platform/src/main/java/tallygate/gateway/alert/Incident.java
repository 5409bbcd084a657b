package tallygate.gateway.alert;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;

/**
 * A snapshot of one problem that operators are notified of, such as "the shop is down", with all its alerts.
 *
 * @param since when its fault began, or else when its first alert opened
 * @param evidence its alerts, the likeliest cause first
 */
public record Incident(Key key, Alert.Severity severity, Instant since, List<Alert> evidence, IncidentCount count) {
    /**
     * @param scope a receiver, participant, account, route or saga definition; empty for the whole installation
     * @param topic what is to be decided; for an alert without an incident, its kind
     */
    public record Key(IncidentKind kind, String scope, String topic) {
        static Key of(Alert alert) {
            // Alerts with equal keys form one incident. All failing routes to one host, for example, share a key.
            AlertKind kind = alert.knownKind().orElse(AlertKind.TEST);
            IncidentKind incident = kind.incident();
            return switch (incident) {
                case NONE -> ofAlone(alert);
                case NOT_RECORDED ->
                    alert.fact(AlertWording.REASON).equals(AlertWording.ONE_NODE)
                            ? ofAlone(alert)
                            : new Key(incident, "", "");
                case NOT_DELIVERED -> {
                    if (alert.subject().startsWith(Incidents.INQUIRY_ROUTES)) {
                        yield ofAlone(alert);
                    }
                    String scope = first(alert, AlertWording.RECEIVER, "route");
                    yield scope.equals(Incidents.BOOKING_QUEUE)
                            ? new Key(IncidentKind.NOT_RECORDED, "", "")
                            : new Key(incident, kind == AlertKind.DATA_RESTORED ? "" : scope, "");
                }
                case NOT_ARRIVING -> {
                    boolean isInFront = kind == AlertKind.PROXY_NOT_TRUSTED || kind == AlertKind.ENDPOINT_UNREACHABLE;
                    yield new Key(incident, isInFront ? "" : first(alert, "account"), "");
                }
                case NEEDS_DECISION ->
                    switch (kind) {
                        case FAILED_TASK_RATIO, TASK_FAILED, ORDER_BLOCKED ->
                            new Key(incident, first(alert, "route"), "failed-deliveries");
                        case SAGA_DEAD_LETTER, SAGA_HELD, SAGA_ROLLED_BACK ->
                            new Key(incident, first(alert, "definition", "saga"), "sagas");
                        default ->
                            new Key(
                                    incident,
                                    first(alert, "account", "route"),
                                    alert.facts().getOrDefault(AlertWording.DISCREPANCY_KIND, alert.kind()));
                    };
            };
        }

        static Key ofAlone(Alert alert) {
            return new Key(IncidentKind.NONE, alert.subject(), alert.kind());
        }

        /** The first of these facts that the alert has, or else its subject. */
        private static String first(Alert alert, String... facts) {
            return Stream.of(facts)
                    .map(alert::fact)
                    .filter(value -> !value.isEmpty())
                    .findFirst()
                    .orElse(alert.subject());
        }
    }

    public Incident {
        evidence = List.copyOf(evidence);
    }

    public static Incident of(Alert alert, Instant since) {
        Key key = Key.of(alert);
        return new Incident(key, alert.severity(), since, List.of(alert), IncidentCount.of(key, List.of(alert)));
    }

    /** The first alert, with the severity of the whole incident, and the orders and money of all its routes. */
    public Alert lead() {
        Alert lead = evidence.getFirst().withSeverity(severity);
        String others = evidence.stream()
                .filter(alert -> alert.facts().containsKey(AlertWording.RECEIVER)
                        && alert.is(kind ->
                                kind.incident() == IncidentKind.NOT_DELIVERED && kind != AlertKind.PARTICIPANT_FAILING))
                .map(alert -> Key.first(alert, "route"))
                .filter(route -> !route.equals(lead.subject()))
                .distinct()
                .collect(Collectors.joining(Incidents.SEPARATOR));
        return others.isEmpty() || !lead.facts().containsKey(AlertWording.ORDERS)
                ? lead
                : lead.withFact(AlertWording.OTHER_ROUTES, others)
                        .withFact(AlertWording.ORDERS, count.ordersText())
                        .withFact(AlertWording.WAITING, count.money());
    }

    /** The leading alert without the receiver, orders and money, which the incident's title already gives. */
    public Alert advice() {
        Alert lead = lead();
        if (key.kind() == IncidentKind.NONE) {
            return lead;
        }
        Alert rest = lead.withoutFacts(AlertWording.RECEIVER, AlertWording.WAITING, AlertWording.AMOUNT);
        return lead.facts().containsKey(AlertWording.ORDERS) ? rest.withFact(AlertWording.ORDERS, "0") : rest;
    }

    /** The likeliest cause, in the words of whoever reported it. */
    public Optional<Sentence> error() {
        return evidence.stream()
                .flatMap(alert -> Stream.of(alert.error(AlertWording.ERROR), alert.error("why")))
                .filter(error -> !error.isEmpty())
                .findFirst();
    }

    /** A code for the likeliest cause; empty if no alert names one. */
    public String cause() {
        return evidence.stream()
                .map(alert -> FaultCause.of(alert).code())
                .filter(code -> !code.isEmpty())
                .findFirst()
                .orElse("");
    }

    public boolean has(String kind, String subject) {
        return evidence.stream().anyMatch(alert -> alert.key().equals(Alert.key(kind, subject)));
    }
}
