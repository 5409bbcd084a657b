package tallygate.gateway.alert;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.callback.handler.WebhookSigner;
import tallygate.callback.outbound.Destination;
import tallygate.callback.outbound.Outbound;
import tallygate.callback.outbound.OutboundAnswer;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.config.Mention;
import tallygate.gateway.json.PlainJson;
import tallygate.signature.Header;

/** Posts alerts to a chat bot or a JSON webhook. */
public final class HttpAlertChannel implements AlertChannel {
    private static final int EVIDENCE_MAX = 20;

    private final Settings settings;
    private final Optional<ChatKind> chat;
    private final AlertText text;
    private final Outbound outbound;
    private final InstantSource clock;

    /**
     * @param url holds a token: never shown
     * @param secret signs messages where the service asks for it; empty without
     * @param mentions whom a critical chat message mentions
     */
    public record Settings(String name, Alert.Severity minSeverity, URI url, String secret, List<Mention> mentions) {

        @Override
        public String toString() {
            return "Settings[" + name + "]";
        }
    }

    /** @param chat empty: our own JSON, signed as Standard Webhooks 1.0 says when there is a secret */
    public HttpAlertChannel(
            Settings settings, Optional<ChatKind> chat, AlertText text, Outbound outbound, InstantSource clock) {
        this.settings = settings;
        this.chat = chat;
        this.text = text;
        this.outbound = outbound;
        this.clock = clock;
    }

    @Override
    public String name() {
        return settings.name();
    }

    @Override
    public Alert.Severity minSeverity() {
        return settings.minSeverity();
    }

    @Override
    public boolean fits(AlertMessage message) {
        return chat.map(kind -> {
                    String whole = text.body(message, kind::escape);
                    return kind.cut(whole, !mentions(message).isEmpty()).equals(whole);
                })
                .orElse(true);
    }

    private List<Mention> mentions(AlertMessage message) {
        return message.severity() == Alert.Severity.CRITICAL ? settings.mentions() : List.of();
    }

    @Override
    public SendResult send(AlertMessage message) throws InterruptedException {
        OutboundRequest request = chat.map(kind -> chatRequest(kind, message)).orElseGet(() -> webhook(message));
        return switch (outbound.send(request)) {
            case OutboundAnswer.Answered response ->
                isAccepted(response)
                        ? new SendResult.Delivered()
                        : new SendResult.Failed(Sentence.http(response.status())
                                .append(Sentence.verbatim(", "))
                                .append(ChatKind.errorCode(response.body())));
            case OutboundAnswer.NotSent(Sentence why, boolean _) -> new SendResult.Failed(why);
            case OutboundAnswer.Unknown(Sentence why, boolean _) -> new SendResult.Failed(why);
        };
    }

    private boolean isAccepted(OutboundAnswer.Answered response) {
        return chat.map(kind -> kind.isAccepted(response.status(), response.body()))
                .orElseGet(response::isSuccess);
    }

    private OutboundRequest chatRequest(ChatKind kind, AlertMessage message) {
        List<Mention> mentions = mentions(message);
        String content = kind.cut(text.body(message, kind::escape), !mentions.isEmpty());
        ObjectNode body = kind.body(kind.escape(text.title(message)), content, settings.secret(), clock.instant());
        if (!mentions.isEmpty()) {
            kind.addMentions(body, mentions);
        }
        URI url = kind.url(settings.url(), settings.secret(), clock.instant());
        return OutboundRequest.post(new Destination.Configured(url), "application/json; charset=utf-8", bytes(body));
    }

    private OutboundRequest webhook(AlertMessage message) {
        ObjectNode body = PlainJson.MAPPER
                .createObjectNode()
                .put("source", "tallygate")
                .put("node", text.node())
                .put("title", text.title(message));
        ArrayNode raised = body.putArray("alerts");
        for (Incident incident : message.incidents()) {
            ObjectNode each =
                    add(incident.lead(), raised).put("since", incident.since().toString());
            describe(incident, each);
            ArrayNode evidence = each.putArray("evidence");
            incident.evidence().stream().limit(EVIDENCE_MAX).forEach(alert -> add(alert, evidence));
        }
        ArrayNode resolved = body.putArray("resolved");
        for (AlertMessage.Ending ending : message.endings()) {
            for (Alert alert : ending.resolved()) {
                describe(ending.worst(), add(alert, resolved))
                        .ifPresent(incident -> incident.put(
                                        "until",
                                        ending.until()
                                                .truncatedTo(ChronoUnit.SECONDS)
                                                .toString())
                                .put("text", String.join(" ", text.whatIsLeft(ending))));
            }
        }
        body.put("unsaid", message.omitted());
        byte[] bytes = bytes(body);
        OutboundRequest request =
                OutboundRequest.post(new Destination.Configured(settings.url()), "application/json", bytes);
        if (settings.secret().isEmpty()) {
            return request;
        }
        long now = clock.instant().getEpochSecond();
        for (Header header :
                new WebhookSigner(List.of(settings.secret())).headers("alert_" + message.id(), now, bytes)) {
            request = request.with(header.name(), header.value());
        }
        return request;
    }

    private Optional<ObjectNode> describe(Incident incident, ObjectNode alert) {
        if (incident.key().kind() == IncidentKind.NONE) {
            return Optional.empty();
        }
        return Optional.of(alert.putObject("incident")
                .put("kind", incident.key().kind().code())
                .put("scope", incident.key().scope())
                .put("topic", incident.key().topic())
                .put("title", text.wording().title(incident))
                .put("text", String.join(" · ", text.wording().firstLines(incident)))
                .put("cause", incident.cause())
                .put("since", incident.since().toString())
                .put("count", incident.count().orders())
                .put("money", incident.count().money())
                .put("newestOrder", incident.count().newestOrder()));
    }

    private ObjectNode add(Alert alert, ArrayNode to) {
        ObjectNode each = to.addObject()
                .put("kind", alert.kind())
                .put("subject", alert.subject())
                .put("severity", AlertText.word(alert.severity()))
                .put("summary", alert.summary())
                .put(
                        "text",
                        new AlertWording(text.language())
                                .describe(alert.kind(), alert.subject(), alert.summary(), alert.facts()))
                .put("runbook", text.runbook(alert));
        ObjectNode facts = each.putObject("facts");
        alert.publicFacts().forEach(facts::put);
        text.link(alert).ifPresent(url -> each.put("link", url.toString()));
        AlertProblem.of(alert).ifPresent(problem -> each.put("problem", problem.code()));
        return each;
    }

    private static byte[] bytes(ObjectNode body) {
        return body.toString().getBytes(StandardCharsets.UTF_8);
    }
}
