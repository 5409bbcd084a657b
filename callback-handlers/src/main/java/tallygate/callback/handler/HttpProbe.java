package tallygate.callback.handler;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.JsonTags;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.CallResult;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpCalls;
import tallygate.callback.outbound.HttpTarget;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.saga.Reply;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;

/**
 * Asks a receiver over HTTP whether effects were applied. It posts
 * {@code {"questions":[{"taskId","idempotencyKey","bizType","bizId","eventId","since"}]}}, signed like a delivery, and expects
 * {@code {"answers":[{"taskId","applied":true|false|null,"balanceMinor"}]}}, where the balance is optional. A null
 * may come with {@code "otherName":true}. An answer repeats {@code since} if its balance leaves out earlier money.
 */
public final class HttpProbe implements BalanceProbe, OutcomeProbe {
    private static final Logger log = LoggerFactory.getLogger(HttpProbe.class);
    private static final JsonFactory JSON = new JsonFactory();
    private static final int ANSWER_BYTES_MAX = 256 * 1024;
    private static final int OK = 200;

    /** The key and event id of a question that is only about the balance. */
    private static final String NO_DELIVERY = "tallygate:balance";

    /** @param failure why there are no replies; otherwise empty */
    private record Response(Map<Long, Reply> replies, Sentence failure) {}

    private final String digest;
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
        this.digest = digestOf(settings.url());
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
        Map<Long, Answer> answers = new HashMap<>();
        askWithBalances(questions)
                .forEach((task, reply) -> answers.put(task, reply.applied().orElse(Answer.UNKNOWN)));
        return answers;
    }

    @Override
    public Map<Long, Reply> askWithBalances(List<Question> questions) throws InterruptedException {
        return post(questions).replies();
    }

    @Override
    public Map<String, ShopBalance> balances(Map<String, Instant> orders) throws InterruptedException {
        List<Question> questions = new ArrayList<>();
        orders.forEach((order, since) ->
                questions.add(new Question(questions.size() + 1L, NO_DELIVERY, "payment", order, NO_DELIVERY, since)));
        if (questions.isEmpty()) {
            return Map.of();
        }
        Response response = post(questions);
        var missing = new Reply(
                Optional.empty(),
                new ShopBalance.Failed(
                        response.failure().isEmpty() ? Sentence.of("outcome.probe.no-answer") : response.failure()));
        Map<String, ShopBalance> balances = new HashMap<>();
        for (Question question : questions) {
            balances.put(
                    question.bizId(),
                    response.replies().getOrDefault(question.taskId(), missing).balance());
        }
        return Map.copyOf(balances);
    }

    @Override
    public boolean knowsDeliveries() {
        return true;
    }

    @Override
    public String digest() {
        return digest;
    }

    /** The {@link #digest} of any probe with this URL. */
    public static String digestOf(URI url) {
        return HashAlgorithm.SHA256.hex(url.toString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String description() {
        return target.shown();
    }

    private Response post(List<Question> questions) throws InterruptedException {
        byte[] body = body(questions);
        var headers = new ArrayList<Header>();
        headers.add(new Header("Content-Type", "application/json"));
        headers.addAll(signer.headers(
                "probe_" + questions.getFirst().taskId(),
                tools.clock().instant().getEpochSecond(),
                body));
        headers.add(new Header("User-Agent", "Tallygate"));
        return switch (calls.call(new HttpCall("POST", target, headers, body))) {
            case CallResult.Answered answer
            when answer.status() == OK && !answer.isCut() ->
                ErrorBody.describe(answer).map(this::noResults).orElseGet(() -> read(answer.body(), questions));
            case CallResult.Answered answer ->
                noResults(Sentence.http(answer.status()).append(answer.redirectNote()));
            case CallResult.NotSent notSent -> noResults(notSent.why());
            case CallResult.NoAnswer(Sentence why) -> noResults(why);
        };
    }

    private Response noResults(Sentence why) {
        log.warn("probe={} failed: {}; will retry", target.shown(), why);
        return new Response(Map.of(), why);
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
                json.writeStringField("since", question.since().toString());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return JsonTags.escape(bytes.toByteArray());
    }

    private Response read(byte[] body, List<Question> questions) {
        Map<String, Question> asked = new HashMap<>();
        questions.forEach(question -> asked.put(Long.toString(question.taskId()), question));
        try {
            Map<Long, Reply> answers = new HashMap<>();
            if (JsonReader.read(new String(body, StandardCharsets.UTF_8)) instanceof JsonValue.Fields(var fields)
                    && fields.get("answers") instanceof JsonValue.Items(var items)) {
                for (JsonValue item : items) {
                    addAnswer(item, asked, answers);
                }
                return new Response(answers, Sentence.EMPTY);
            }
            return noResults(Sentence.of("outcome.probe.no-array"));
        } catch (UnreadableException e) {
            return noResults(Sentence.of("outcome.probe.not-json"));
        }
    }

    /** Conflicting results for one task count as unknown. */
    private static void addAnswer(JsonValue item, Map<String, Question> asked, Map<Long, Reply> to) {
        if (item instanceof JsonValue.Fields(var fields)
                && fields.get("taskId") instanceof JsonValue.Text(String id)
                && asked.containsKey(id)) {
            Optional<Answer> applied = Optional.ofNullable(fields.get("applied"))
                    .map(value -> value instanceof JsonValue.Truth(boolean isApplied)
                            ? (isApplied ? Answer.APPLIED : Answer.NOT_APPLIED)
                            : new JsonValue.Truth(true).equals(fields.get("otherName"))
                                    ? Answer.OTHER_NAME
                                    : Answer.UNKNOWN);
            ShopBalance balance = switch (fields.get("balanceMinor")) {
                case null -> new ShopBalance.Unchecked();
                case JsonValue.Nothing _ -> new ShopBalance.Null();
                case JsonValue value -> ShopBalance.parse(value.scalar());
            };
            Question question = asked.get(id);
            boolean isSince = new JsonValue.Text(question.since().toString()).equals(fields.get("since"));
            to.merge(question.taskId(), new Reply(applied, balance.withSince(isSince)), HttpProbe::merge);
        }
    }

    private static Reply merge(Reply one, Reply other) {
        return new Reply(
                one.applied().equals(other.applied()) ? one.applied() : Optional.of(Answer.UNKNOWN),
                one.balance().equals(other.balance())
                        ? one.balance()
                        : new ShopBalance.Failed(Sentence.of("outcome.probe.two-balances")));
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
