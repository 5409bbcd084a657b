package tallygate.gateway.alert;

import java.net.URI;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;

/**
 * Formats alert messages, with enough business context to act without searching the logs.
 *
 * @param node the sending node
 * @param zone of the times in a message
 * @param console where the console is, for links
 */
public record AlertText(String node, Optional<URI> console, Language language, ZoneId zone) {
    private static final int FACT_CHARS_MAX = 300;
    private static final int PROBLEMS_IN_TITLE = 3;
    private static final int EVIDENCE_NAMED = 6;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);
    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?Z");

    /** The subject line: the number of incidents and their urgency, on which mail rules rely, then their titles. */
    public String title(AlertMessage message) {
        boolean isRaised = !message.incidents().isEmpty();
        int raised = message.incidents().size() + message.omitted();
        String count = isRaised
                ? translate(raised == 1 ? "title.one" : "title.many", severity(message.severity()), raised)
                : translate("title.resolved", message.endings().size() + message.omitted());
        if (isRaised) {
            return translate("title.problem", count, outcomes(message.incidents().stream()));
        }
        String ended = translate(
                "title.past-problem", count, outcomes(message.endings().stream().map(AlertMessage.Ending::worst)));
        String lasting = outcomes(message.endings().stream().flatMap(ending -> ending.stillOpen().stream()));
        return lasting.isEmpty() ? ended : translate("title.lasting-problem", ended, lasting);
    }

    private String outcomes(Stream<Incident> incidents) {
        return incidents
                .map(wording()::title)
                .distinct()
                .limit(PROBLEMS_IN_TITLE)
                .reduce((one, other) -> translate("title.and", one, other))
                .orElse("")
                .replaceAll("\\s+", " ");
    }

    IncidentWording wording() {
        return new IncidentWording(language);
    }

    /** The whole message as plain text. */
    public String body(AlertMessage message) {
        return body(message, UnaryOperator.identity());
    }

    /** @param escape applied to every part that may hold a sender's text, such as an order number */
    String body(AlertMessage message, UnaryOperator<String> escape) {
        List<String> lines = new ArrayList<>(List.of(escape.apply(title(message))));
        message.incidents().forEach(incident -> raised(incident, lines, escape));
        for (AlertMessage.Ending ending : message.endings()) {
            lines.add("");
            lines.add(translate("resolved", escape.apply(heading(ending.worst()))));
            ending.resolved().stream()
                    .filter(alert -> alert.facts().containsKey(AlertWording.UNREPAIRED))
                    .forEach(alert -> lines.add(describe(alert, escape)));
            whatIsLeft(ending).forEach(line -> lines.add(escape.apply(line)));
        }
        if (message.omitted() > 0) {
            lines.addAll(List.of("", translate("omitted", message.omitted())));
        }
        lines.addAll(List.of("", translate("node", node), ""));
        return String.join("\n", lines);
    }

    private String heading(Incident incident) {
        return incident.key().kind() == IncidentKind.NONE
                ? name(incident.lead())
                : shortened(wording().title(incident));
    }

    private String name(Alert alert) {
        return shortened(alert.kind() + " " + subject(alert));
    }

    /** How long an incident lasted, and what is still missing after it. */
    List<String> whatIsLeft(AlertMessage.Ending ending) {
        IncidentKind kind = ending.worst().key().kind();
        List<String> lines = new ArrayList<>();
        if (kind != IncidentKind.NONE) {
            lines.add(wording().text("lasted", time(ending.worst().since()), time(ending.until())));
        }
        // The alert about genuine rejections knows which are still missing, and says so itself.
        if ((kind == IncidentKind.NOT_RECORDED || kind == IncidentKind.NOT_ARRIVING)
                && !ending.worst().lead().is(AlertKind.WEBHOOKS_REJECTED)) {
            lines.add(wording().text("missing"));
        }
        ending.stillOpen().stream()
                .limit(EVIDENCE_NAMED)
                .forEach(other -> lines.add(wording().text("still-open", heading(other))));
        if (ending.stillOpen().size() > EVIDENCE_NAMED) {
            lines.add(translate("omitted", ending.stillOpen().size() - EVIDENCE_NAMED));
        }
        return lines;
    }

    private void raised(Incident incident, List<String> lines, UnaryOperator<String> escape) {
        Alert lead = incident.advice();
        lines.addAll(List.of("", "[" + severity(lead.severity()) + "] " + escape.apply(heading(incident))));
        wording().firstLines(incident).forEach(line -> lines.add(escape.apply(shortened(line))));
        lines.add(describe(lead, escape));
        lines.add(new AlertWording(language)
                .facts(lead.withoutFacts(AlertWording.ERROR, AlertWording.ORDER).facts()).stream()
                        .map(fact -> INSTANT.matcher(fact).replaceAll(found -> time(Instant.parse(found.group()))))
                        .map(fact -> " · " + escape.apply(shortened(fact)))
                        .reduce(translate("since", time(incident.since())), String::concat));
        if (incident.key().kind() != IncidentKind.NONE || incident.evidence().size() > 1) {
            String named = incident.evidence().stream()
                    .limit(EVIDENCE_NAMED)
                    .map(this::name)
                    .collect(Collectors.joining("; "));
            int more = incident.evidence().size() - EVIDENCE_NAMED;
            lines.add(escape.apply(
                    wording().text("evidence", more > 0 ? wording().text("more", named, more) : named)));
        }
        link(lead).ifPresent(url -> lines.add(url.toString()));
        lines.add(translate("runbook", runbook(lead)));
    }

    private String time(Instant instant) {
        ZonedDateTime time = instant.atZone(zone);
        return TIME.format(time) + (zone.normalized().equals(ZoneOffset.UTC) ? " UTC" : " " + zone.getId());
    }

    /** A setting that the channel's escaping would change cannot be pasted, so the reader is sent to the console for it. */
    private String describe(Alert alert, UnaryOperator<String> escape) {
        String setting = alert.facts().getOrDefault(AlertWording.SETTING, "");
        Alert shown = escape.apply(setting).equals(setting)
                ? alert
                : alert.withFact(AlertWording.SETTING, translate("setting-in-console"));
        return escape.apply(new AlertWording(language)
                .describe(shown.kind(), shown.subject(), shown.summary(), shown.facts())
                .replaceAll("\\s+", " "));
    }

    /** The console's copy of the runbook, or else its file in the distribution. */
    String runbook(Alert alert) {
        return console.map(base -> base.toString().replaceAll("/+$", "") + "/alerts/runbooks/" + alert.kind())
                .orElseGet(() -> "config/docs/" + language.locale().getLanguage() + "/runbooks/"
                        + AlertKind.runbookOf(alert.kind()));
    }

    /** A route is often named after its provider, whom the bare name would seem to blame. */
    private String subject(Alert alert) {
        String receiver = alert.facts().getOrDefault(AlertWording.RECEIVER, "");
        if (!receiver.isEmpty()) {
            return translate("subject.receiver", receiver, alert.subject());
        }
        return AlertKind.of(alert.kind()).filter(AlertKind::delaysRoute).isPresent()
                ? translate("subject.route", alert.subject())
                : alert.subject();
    }

    private String severity(Alert.Severity severity) {
        return translate("severity." + word(severity));
    }

    private String translate(String key, Object... arguments) {
        return Messages.of("alerts", language).get(key, arguments);
    }

    private static String shortened(String fact) {
        String line = fact.replaceAll("\\s+", " ");
        return line.length() <= FACT_CHARS_MAX ? line : line.substring(0, FACT_CHARS_MAX) + "…";
    }

    /** The console page of the alert's subject. */
    Optional<URI> link(Alert alert) {
        // The fact "saga" may name a definition. A dead letter's subject is a request id, which starts with its saga's
        // id.
        String page = alert.kind().equals(AlertKind.SAGA_DEAD_LETTER.code())
                ? "/sagas/" + alert.subject().replaceFirst(":.*", "")
                : AlertKind.pageNamedBy(alert.facts(), "task")
                        .orElseGet(() -> AlertKind.pageOf(alert.kind(), alert.subject(), alert.facts()));
        return console.map(base -> URI.create(base.toString().replaceAll("/+$", "") + page));
    }

    static String word(Alert.Severity severity) {
        return severity.name().toLowerCase(Locale.ROOT);
    }
}
