package tallygate.callback.saga;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import tallygate.callback.JsonTags;
import tallygate.callback.Sentence;
import tallygate.callback.handler.HttpConfig;
import tallygate.callback.handler.ReceiverFailure;
import tallygate.callback.handler.WebhookSigner;
import tallygate.callback.outbound.CallResult;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpCalls;
import tallygate.callback.outbound.HttpTarget;
import tallygate.signature.Header;

/**
 * An HTTP participant. Each call carries its request id ({@code Idempotency-Key}), saga, sequence number and, for a
 * compensation, the request it undoes. Signed per Standard Webhooks.
 */
public final class HttpParticipant implements Participant {
    private static final int ANSWER_BYTES_MAX = 64 * 1024;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final URI base;
    private final HttpTarget server;
    private final WebhookSigner signer;
    private final HttpCalls calls;
    private final InstantSource clock;
    private final Optional<HttpConfig.SuccessWhen> success;

    /**
     * @param base its operations are paths below it
     * @param secrets {@code whsec_} + base64; empty: unsigned
     */
    public HttpParticipant(
            URI base,
            List<String> secrets,
            Duration connect,
            ClientOptions client,
            InstantSource clock,
            LongSupplier nanos) {
        this(base, secrets, connect, client, clock, nanos, Optional.empty());
    }

    /**
     * @param success which response to an action or a compensation means done; empty for any 2xx with JSON or no body
     */
    public HttpParticipant(
            URI base,
            List<String> secrets,
            Duration connect,
            ClientOptions client,
            InstantSource clock,
            LongSupplier nanos,
            Optional<HttpConfig.SuccessWhen> success) {
        this.success = success;
        this.base = base.toString().endsWith("/") ? base : URI.create(base + "/");
        this.server = HttpTarget.of(this.base);
        this.signer = new WebhookSigner(secrets);
        this.clock = clock;
        this.calls = new HttpCalls(
                new HttpCalls.Limits(connect, Duration.ofMinutes(10), Duration.ofMinutes(10), ANSWER_BYTES_MAX),
                client,
                nanos);
    }

    @Override
    public Reply send(StepCall call) throws InterruptedException {
        byte[] body = JsonTags.escape(StepMessage.of(call).getBytes(StandardCharsets.UTF_8));
        var headers = new ArrayList<Header>();
        headers.add(new Header("Content-Type", "application/json"));
        headers.addAll(headers(call, body));
        HttpTarget target = HttpTarget.of(base.resolve(withoutLeadingSlash(call.operation())));
        CallResult called = calls.call(new HttpCall("POST", target, headers, body), call.timeout());
        if (called instanceof CallResult.Answered answer && ReceiverFailure.isBookedApart(answer)) {
            return Reply.Unknown.bookedApart();
        }
        return success.isPresent() && called instanceof CallResult.Answered answer
                ? ParticipantResponses.ofSend(answer, success.get())
                : ParticipantResponses.ofSend(called);
    }

    @Override
    public Reply ask(StepCall call) throws InterruptedException {
        HttpTarget target;
        try {
            String statusUrl =
                    call.status().replace("{requestId}", call.request().requestId());
            target = HttpTarget.of(
                    base.resolve(new URI(statusUrl.contains("://") ? statusUrl : withoutLeadingSlash(statusUrl))));
        } catch (URISyntaxException | IllegalArgumentException _) {
            return new Reply.Unknown(Sentence.of("outcome.invalid-status-url"));
        }
        if (!target.isSameServerAs(server)) {
            return new Reply.Unknown(Sentence.of("outcome.status-url-not-polled"));
        }
        byte[] emptyBody = new byte[0];
        CallResult answer =
                calls.call(new HttpCall("GET", target, headers(call, emptyBody), emptyBody), call.timeout());
        return ParticipantResponses.ofStatusQuery(answer, POLL_INTERVAL);
    }

    private static String withoutLeadingSlash(String path) {
        return path.startsWith("/") ? path.substring(1) : path;
    }

    private List<Header> headers(StepCall call, byte[] body) {
        StepCall.Request request = call.request();
        var headers = new ArrayList<>(
                signer.headers(request.requestId(), clock.instant().getEpochSecond(), body));
        headers.addAll(StepMessage.headers(call));
        headers.add(new Header("User-Agent", "Tallygate"));
        return headers;
    }

    @Override
    public void close() {
        calls.close();
    }
}
