package tallygate.callback.handler;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.outbound.Called;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpCalls;
import tallygate.callback.outbound.HttpTarget;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Header;

/**
 * Asks a receiver over HTTP whether effects were applied. It posts
 * {@code {"questions":[{"taskId","idempotencyKey","bizType","bizId","eventId"}]}}, signed like a delivery, and expects
 * {@code {"answers":[{"taskId","applied":true|false|null}]}}.
 */
public final class HttpProbe implements OutcomeProbe {
    private static final Logger log = LoggerFactory.getLogger(HttpProbe.class);
    private static final JsonFactory JSON = new JsonFactory();
    private static final int ANSWER_BYTES_MAX = 256 * 1024;
    private static final int OK = 200;

    private final HttpTarget target;
    private final WebhookSigner signer;
    private final HandlerTools tools;
    private final HttpCalls calls;

    /**
     * The probe's address, timeout and signing secrets.
     *
     * @param url absolute http or https URL
     * @param timeout for the whole call
     * @param secrets sign the questions; empty: unsigned
     */
    public record Settings(URI url, Duration timeout, List<String> secrets, ClientOptions client) {

        public Settings {
            secrets = List.copyOf(secrets);
        }
    }

    public HttpProbe(Settings settings, HandlerTools tools) {

        this.target = HttpTarget.of(settings.url());
        this.signer = new WebhookSigner(settings.secrets());
        this.tools = tools;
        HttpConfig.Timeouts timeouts = HttpConfig.Timeouts.of(settings.timeout());
        this.calls = new HttpCalls(
                new HttpCalls.Limits(timeouts.connect(), timeouts.silence(), timeouts.total(), ANSWER_BYTES_MAX),
                settings.client().withDefaults(tools.clientDefaults()),
                tools.nanos());
    }

    @Override
    public Map<Long, Answer> ask(List<Question> questions) throws InterruptedException {
        byte[] body = body(questions);
        var headers = new ArrayList<Header>();
        headers.add(new Header("Content-Type", "application/json"));
        headers.addAll(signer.headers(
                "probe_" + questions.getFirst().taskId(),
                tools.clock().instant().getEpochSecond(),
                body));
        headers.add(new Header("User-Agent", "Tallygate"));
        return switch (calls.call(new HttpCall("POST", target, headers, body))) {
            case Called.Answered answer
            when answer.status() == OK && !answer.isCut() ->
                ErrorBody.describe(answer).map(this::noResults).orElseGet(() -> read(answer.body(), questions));
            case Called.Answered answer -> noResults("HTTP " + answer.status() + answer.redirectNote());
            case Called.NotSent notSent -> noResults(notSent.why());
            case Called.NoAnswer(String why) -> noResults(why);
        };
    }

    private Map<Long, Answer> noResults(String why) {
        log.warn("probe={} failed: {}; will retry", target.shown(), why);
        return Map.of();
    }

    private static byte[] body(List<Question> questions) {
        var bytes = new ByteArrayOutputStream(questions.size() * 160);
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartObject();
            json.writeArrayFieldStart("questions");
            for (Question question : questions) {
                json.writeStartObject();
                json.writeStringField("taskId", Long.toString(question.taskId()));
                json.writeStringField("idempotencyKey", question.idempotencyKey());
                json.writeStringField("bizType", question.bizType());
                json.writeStringField("bizId", question.bizId());
                json.writeStringField("eventId", question.eventId());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return bytes.toByteArray();
    }

    private Map<Long, Answer> read(byte[] body, List<Question> questions) {
        Map<String, Long> asked = new HashMap<>();
        questions.forEach(question -> asked.put(Long.toString(question.taskId()), question.taskId()));
        try {
            Map<Long, Answer> answers = new HashMap<>();
            if (JsonReader.read(new String(body, StandardCharsets.UTF_8)) instanceof JsonValue.Fields(var fields)
                    && fields.get("answers") instanceof JsonValue.Items(var items)) {
                for (JsonValue item : items) {
                    addAnswer(item, asked, answers);
                }
                return answers;
            }
            return noResults("the response has no 'answers' array");
        } catch (UnreadableException e) {
            return noResults("the response is not JSON");
        }
    }

    /** Conflicting results for one task count as unknown. */
    private static void addAnswer(JsonValue item, Map<String, Long> asked, Map<Long, Answer> to) {
        if (item instanceof JsonValue.Fields(var fields)
                && fields.get("taskId") instanceof JsonValue.Text(String id)
                && asked.containsKey(id)) {
            Answer answer = fields.get("applied") instanceof JsonValue.Truth(boolean isApplied)
                    ? (isApplied ? Answer.APPLIED : Answer.NOT_APPLIED)
                    : Answer.UNKNOWN;
            to.merge(asked.get(id), answer, (a, b) -> a == b ? a : Answer.UNKNOWN);
        }
    }

    @Override
    public void close() {
        calls.close();
    }

    @Override
    public String toString() {
        return "HttpProbe[" + target.host() + "]";
    }
}
