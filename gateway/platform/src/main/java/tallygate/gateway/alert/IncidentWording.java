package tallygate.gateway.alert;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.text.AmountText;

/** Words an incident for people, the same way for channels and the console. */
public record IncidentWording(Language language) {
    /** What was counted, with the orders and their money where there are any. */
    public String title(Incident incident) {
        return title(incident, "counted");
    }

    /** For an incident at its worst. More orders may have waited in turn than waited at once. */
    public String pastTitle(Incident worst) {
        IncidentKind kind = worst.key().kind();
        boolean isOfWaiting = kind == IncidentKind.NOT_DELIVERED || kind == IncidentKind.NEEDS_DECISION;
        return title(worst, isOfWaiting ? "counted.at-once" : "counted");
    }

    private String title(Incident incident, String form) {
        IncidentCount count = incident.count();
        if (count.orders() == 0 || incident.key().kind() == IncidentKind.NONE) {
            return outcome(incident);
        }
        String unit = incident.key().kind() == IncidentKind.NOT_RECORDED ? "webhooks" : "orders";
        String counted = text(unit + (count.orders() == 1 ? ".one" : ".many"), count.ordersText());
        return text(
                form,
                outcome(incident),
                count.money().isEmpty() ? counted : text("counted.money", counted, AmountText.ofPlain(count.money())));
    }

    private String outcome(Incident incident) {
        Incident.Key key = incident.key();
        Alert lead = incident.lead();
        Optional<AlertProblem> problem = AlertProblem.of(lead);
        String name = "title." + key.kind().code();
        return switch (key.kind()) {
            case NONE -> problem.map(known -> known.title(language)).orElse(lead.kind());
            case NOT_RECORDED -> text(name);
            case NOT_ARRIVING -> {
                if (lead.is(AlertKind.ENDPOINT_UNREACHABLE)) {
                    yield text(name + ".endpoints", lead.facts().getOrDefault(Incidents.ENDPOINTS, lead.subject()));
                }
                yield text(name + (key.scope().isEmpty() ? ".all" : ""), key.scope());
            }
            case NOT_DELIVERED -> {
                String variant = switch (problem.orElse(AlertProblem.NONE)) {
                    case SHOP_DOWN -> ".down";
                    case LATE_DELIVERIES -> ".late";
                    case SAGAS -> ".sagas";
                    default -> "";
                };
                yield text(name + (key.scope().isEmpty() ? ".all" : variant), key.scope());
            }
            case NEEDS_DECISION ->
                text(
                        name,
                        key.scope(),
                        messages().has("topic." + key.topic())
                                ? text("topic." + key.topic())
                                : lead.facts().getOrDefault(AlertWording.textFact("topic", language), key.topic()));
        };
    }

    /** The likeliest cause and the newest order, as far as they are known. */
    public List<String> firstLines(Incident incident) {
        return Stream.concat(
                        incident.error().stream()
                                .map(error -> text(
                                        incident.key().kind() == IncidentKind.NEEDS_DECISION
                                                        && incident.count().orders() > 1
                                                ? "cause.latest"
                                                : "cause",
                                        error.in(language))),
                        Stream.of(incident.count().newestOrder())
                                .filter(order -> !order.isEmpty())
                                .map(order -> text("newest", order)))
                .toList();
    }

    public String text(String key, Object... arguments) {
        return messages().get(key, arguments);
    }

    private Messages messages() {
        return Messages.of("incidents", language);
    }
}
