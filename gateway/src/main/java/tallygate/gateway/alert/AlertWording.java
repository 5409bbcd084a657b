package tallygate.gateway.alert;

import java.util.Map;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;

/** Words an alert for people, the same way for channels and the console. The log and the API keep its English summary. */
public record AlertWording(Language language) {
    /** The fact that holds the amounts which a route has not delivered. */
    public static final String WAITING = "waiting";

    private Messages messages() {
        return Messages.of("alerts", language);
    }

    /** What alerts of this kind mean; the kind itself if it has no text. */
    public String title(String kind) {
        return messages().has("kind." + kind) ? messages().get("kind." + kind) : kind;
    }

    /** What has happened, and the money that waits. A summary without a translation follows the meaning of its kind. */
    public String describe(String kind, String subject, String summary, Map<String, String> facts) {
        Messages messages = messages();
        String text;
        if (messages.has("incident." + kind)) {
            text = messages.get("incident." + kind, subject);
        } else if (language != Language.ENGLISH && messages.has("kind." + kind)) {
            text = messages.get("untranslated", title(kind), summary);
        } else {
            text = summary;
        }
        String waiting = facts.getOrDefault(WAITING, "");
        return waiting.isEmpty() ? text : messages.get("waiting", text, waiting);
    }

    /** A fact with its name in words. */
    public String fact(String name, String value) {
        return messages()
                .get("fact", messages().has("fact." + name) ? messages().get("fact." + name) : name, value);
    }
}
