package tallygate.gateway.admin.console.view;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tallygate.gateway.admin.api.IncidentsApi;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Incident;
import tallygate.gateway.alert.IncidentWording;
import tallygate.gateway.alert.TrackedIncident;

/**
 * What the console shows for an incident whose alerts have all closed, in the reader's language.
 *
 * @param anchor its id on the page
 * @param isQuietTime the incident has not ended for good: if an alert returns soon, it reopens without a new message
 * @param lines its cause and newest order, its time, and who was told
 */
public record EndedIncident(
        String anchor, boolean isQuietTime, String title, List<String> lines, String runbook, String href) {
    public static List<EndedIncident> of(PageContext context, List<IncidentsApi.Recorded> recorded) {
        return recorded.stream()
                .flatMap(one -> one.until().map(until -> of(context, one.incident(), until)).stream())
                .toList();
    }

    public static String anchorOf(TrackedIncident incident) {
        return "incident-" + incident.openedAt().toEpochMilli() + "-"
                + Integer.toHexString(incident.worst().key().scope().hashCode());
    }

    private static EndedIncident of(PageContext context, TrackedIncident incident, Instant until) {
        IncidentWording wording = context.incidentWording();
        Incident worst = incident.worst();
        List<String> lines = new ArrayList<>();
        lines.add(context.label("severity", worst.severity().name().toLowerCase(Locale.ROOT)) + " · "
                + context.text(
                        incident.endedAt().isPresent() ? "incident.lasted" : "incident.quiet",
                        context.time(worst.since()),
                        context.time(until),
                        context.span(Duration.between(worst.since(), until).abs())));
        lines.add(Attention.causeOf(context, worst));
        lines.add(whoWasTold(context, incident));
        return new EndedIncident(
                anchorOf(incident),
                incident.endedAt().isEmpty(),
                wording.pastTitle(worst),
                lines,
                worst.lead().kind(),
                AlertKind.pageOf(
                        worst.lead().kind(),
                        worst.lead().subject(),
                        worst.lead().facts()));
    }

    /**
     * Names the alert channels that got the incident, grouped by minute. For a critical incident, it marks those that
     * got only the earlier warning.
     */
    static String whoWasTold(PageContext context, TrackedIncident incident) {
        boolean isCritical = incident.worst().severity() == Alert.Severity.CRITICAL;
        String channels = incident.sentAt().entrySet().stream()
                .collect(Collectors.groupingBy(
                        sent -> sent.getValue().truncatedTo(ChronoUnit.MINUTES),
                        TreeMap::new,
                        Collectors.mapping(
                                sent -> isCritical && incident.lacksCritical(sent.getKey())
                                        ? context.text("incident.only-warning", sent.getKey())
                                        : sent.getKey(),
                                Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(sent -> context.text("incident.channel", sent.getValue(), context.minute(sent.getKey())))
                .collect(Collectors.joining("; "));
        return channels.isEmpty() ? context.text("incident.not-sent") : context.text("incident.sent", channels);
    }
}
