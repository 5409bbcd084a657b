package tallygate.gateway.alert;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * One notification to a channel.
 *
 * @param incidents new, worse, or due for a reminder
 * @param id stays the same when the message is retried
 * @param omitted the number of incidents that are only counted
 */
public record AlertMessage(UUID id, List<Incident> incidents, List<Ending> endings, int omitted) {
    /**
     * The end of an incident.
     *
     * @param until when it last had an alert
     * @param resolved its sent alerts, unless another incident that the channel knows still has them
     * @param stillOpen the other incidents of its routes and accounts
     */
    public record Ending(Incident worst, Instant until, List<Alert> resolved, List<Incident> stillOpen) {}

    public AlertMessage {
        incidents = List.copyOf(incidents);
        endings = List.copyOf(endings);
    }

    /** Has an incident for each alert. */
    public static AlertMessage of(List<Alert> raised, List<Alert> resolved, int omitted, Instant now) {
        return new AlertMessage(
                UUID.nameUUIDFromBytes((now + " " + raised + resolved).getBytes(StandardCharsets.UTF_8)),
                raised.stream()
                        .map(alert -> Incident.of(alert, alert.since(now)))
                        .toList(),
                resolved.stream()
                        .map(alert -> new Ending(Incident.of(alert, now), now, List.of(alert), List.of()))
                        .toList(),
                omitted);
    }

    /** The highest severity raised; NOTICE if the message only resolves alerts. */
    public Alert.Severity severity() {
        return incidents.stream().map(Incident::severity).max(Enum::compareTo).orElse(Alert.Severity.NOTICE);
    }
}
