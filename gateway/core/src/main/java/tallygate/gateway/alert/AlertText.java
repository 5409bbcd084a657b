package tallygate.gateway.alert;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;

/**
 * Formats alert messages, with enough business context to act without searching the logs.
 *
 * @param node the sending node
 * @param console where the console is, for links
 */
public record AlertText(String node, Optional<URI> console, Language language) {
    private static final int FACT_CHARS_MAX = 300;

    /** One line that says how many, and how urgent. */
    public String title(AlertMessage message) {
        int raised = message.raised().size() + message.omitted();
        if (raised == 0) {
            return translate("title.resolved", message.resolved().size());
        }
        return translate(raised == 1 ? "title.one" : "title.many", severity(message.severity()), raised);
    }

    /** The whole message as plain text. */
    public String body(AlertMessage message) {
        return body(message, UnaryOperator.identity());
    }

    /** @param escape applied to every part that may hold a sender's text, such as an order number */
    String body(AlertMessage message, UnaryOperator<String> escape) {
        StringBuilder text = new StringBuilder(title(message)).append('\n');
        message.raised().forEach(alert -> raised(alert, text, escape));
        for (Alert alert : message.resolved()) {
            text.append('\n')
                    .append(translate("resolved", alert.kind(), escape.apply(subject(alert))))
                    .append('\n');
        }
        if (message.omitted() > 0) {
            text.append('\n').append(translate("omitted", message.omitted())).append('\n');
        }
        return text.append('\n').append(translate("node", node)).append('\n').toString();
    }

    private void raised(Alert alert, StringBuilder text, UnaryOperator<String> escape) {
        var wording = new AlertWording(language);
        text.append("\n[")
                .append(severity(alert.severity()))
                .append("] ")
                .append(alert.kind())
                .append(' ')
                .append(escape.apply(subject(alert)))
                .append('\n')
                .append(escape.apply(wording.describe(alert.kind(), alert.subject(), alert.summary(), alert.facts())
                        .replaceAll("\\s+", " ")))
                .append('\n');
        List<String> facts = wording.facts(alert.facts());
        if (!facts.isEmpty()) {
            text.append(facts.stream().map(AlertText::shortened).map(escape).collect(Collectors.joining(" · ")))
                    .append('\n');
        }
        link(alert).ifPresent(url -> text.append(url).append('\n'));
        text.append(translate("runbook", runbook(alert))).append('\n');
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

    /** The severity in lower case. */
    static String word(Alert.Severity severity) {
        return severity.name().toLowerCase(Locale.ROOT);
    }
}
