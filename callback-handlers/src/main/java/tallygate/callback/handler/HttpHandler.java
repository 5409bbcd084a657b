package tallygate.callback.handler;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Delivery;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.CallResult;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpCalls;
import tallygate.callback.outbound.HttpTarget;
import tallygate.config.text.Decoding;
import tallygate.signature.Header;

/** Posts each task to the merchant's service and maps the response to an outcome. */
final class HttpHandler implements NonBlockingHandler {
    private static final Logger log = LoggerFactory.getLogger(HttpHandler.class);
    private static final int RESPONSE_BYTES_MAX = 64 * 1024;

    private final HttpConfig config;
    private final HttpTarget target;
    private final HandlerTools tools;
    private final WebhookSigner signer;
    private final ResponseClassifier classifier;
    private final StatusUrls statusUrls;
    private final HttpCalls calls;
    private final Consumer<CallResult.Answered> observer;

    HttpHandler(HttpConfig config, HandlerTools tools) {
        this(config, tools, _ -> {});
        if (config.secrets().isEmpty() && config.format() instanceof HttpConfig.Format.Envelope) {
            log.warn(
                    "url={} is called without a signature; set a secret so that the receiver can authenticate"
                            + " deliveries",
                    target.shown());
        }
    }

    /** @param observer sees every response */
    HttpHandler(HttpConfig config, HandlerTools tools, Consumer<CallResult.Answered> observer) {
        this.observer = observer;
        this.config = config;
        this.target = HttpTarget.of(config.url());
        this.tools = tools;
        this.signer = new WebhookSigner(config.secrets());
        this.classifier = new ResponseClassifier(config.answers(), tools.clock());
        this.statusUrls = new StatusUrls(config.url());
        HttpConfig.Timeouts timeouts = config.timeouts();
        this.calls = new HttpCalls(
                new HttpCalls.Limits(timeouts.connect(), timeouts.silence(), timeouts.total(), RESPONSE_BYTES_MAX),
                config.client().withDefaults(tools.clientDefaults()),
                tools.nanos());
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        return forward(delivery, Optional.empty());
    }

    @Override
    public Outcome forward(Delivery delivery, Optional<Predicate<String>> successTest) throws InterruptedException {
        HttpConfig.SuccessWhen success = success(FailedCall.LISTENER.orElse(_ -> {}));
        return switch (config.format()) {
            case HttpConfig.Format.Envelope _ -> sendEnvelope(delivery, success);
            case HttpConfig.Format.Original _ -> forwardOriginal(delivery, success, successTest);
        };
    }

    /** The route's success rule. It accepts an HTML page if the listener says that a page may be its success. */
    private HttpConfig.SuccessWhen success(Consumer<FailedCall> listener) {
        HttpConfig.SuccessWhen rule = config.format().success();
        return listener instanceof ResponseListener responses && responses.acceptsPage()
                ? new HttpConfig.SuccessWhen(rule.statuses(), rule.body(), false, rule.retriesErrorBody())
                : rule;
    }

    /** Posts a plain envelope on an idle connection. An empty result makes the caller use {@link #handle} instead. */
    @Override
    public CompletionStage<Optional<Outcome>> tryHandle(
            Delivery delivery, CompletionStage<?> cancelled, Consumer<FailedCall> onFailedCall) {
        if (!(config.format() instanceof HttpConfig.Format.Envelope)
                || config.body().isPresent()
                || !delivery.statusUrl().isEmpty()
                || !tools.tokens().isKeyLoaded()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        long started = tools.nanos().getAsLong();
        return calls.tryCall(() -> post(delivery, EnvelopeJson.of(delivery)), cancelled)
                .thenApply(called -> called.map(result -> outcome(
                        result,
                        answer -> classifyEnvelopeResponse(delivery, answer, false, success(onFailedCall)),
                        target,
                        List.of(),
                        started,
                        onFailedCall)));
    }

    @Override
    public CompletionStage<Optional<Outcome>> tryForward(
            Delivery delivery,
            Optional<Predicate<String>> successTest,
            CompletionStage<?> cancelled,
            Consumer<FailedCall> onFailedCall) {
        if (!(config.format() instanceof HttpConfig.Format.Original)) {
            return tryHandle(delivery, cancelled, onFailedCall);
        }
        HttpCall call;
        try {
            call = OriginalRequest.of(delivery, target, commonHeaders(delivery));
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(Optional.of(cannotForward(e)));
        }
        long started = tools.nanos().getAsLong();
        return calls.tryCall(() -> call, cancelled)
                .thenApply(called -> called.map(result -> outcome(
                        result,
                        answer -> classifier.ofOriginal(answer, success(onFailedCall), successTest),
                        call.target(),
                        call.headers(),
                        started,
                        onFailedCall)));
    }

    private static Outcome cannotForward(IllegalArgumentException e) {
        return new Outcome.Permanent(Sentence.of("outcome.not-forwarded", e));
    }

    private Outcome forwardOriginal(
            Delivery delivery, HttpConfig.SuccessWhen success, Optional<Predicate<String>> successTest)
            throws InterruptedException {
        HttpCall call;
        try {
            call = OriginalRequest.of(delivery, target, commonHeaders(delivery));
        } catch (IllegalArgumentException e) {
            return cannotForward(e);
        }
        return send(call, answer -> classifier.ofOriginal(answer, success, successTest));
    }

    private Outcome sendEnvelope(Delivery delivery, HttpConfig.SuccessWhen success) throws InterruptedException {
        Optional<HttpTarget> status =
                delivery.statusUrl().isEmpty() ? Optional.empty() : statusUrls.target(delivery.statusUrl());
        if (status.isPresent()) {
            return send(
                    pollStatus(delivery, status.get()),
                    answer -> classifyEnvelopeResponse(delivery, answer, true, success));
        }
        byte[] body;
        try {
            body = DeliveryPreview.body(delivery, config.body());
        } catch (IllegalArgumentException e) {
            return new Outcome.Permanent(Sentence.of("outcome.not-sent", e));
        }
        return send(post(delivery, body), answer -> classifyEnvelopeResponse(delivery, answer, false, success));
    }

    private Outcome send(HttpCall call, Function<CallResult.Answered, Outcome> classifier) throws InterruptedException {
        long started = tools.nanos().getAsLong();
        return outcome(
                calls.call(call),
                classifier,
                call.target(),
                call.headers(),
                started,
                FailedCall.LISTENER.orElse(_ -> {}));
    }

    /**
     * Maps a call's result to an outcome, and reports the exchange unless it succeeded.
     *
     * @param sent the request's headers, whose credentials are removed from the report
     */
    private Outcome outcome(
            CallResult result,
            Function<CallResult.Answered, Outcome> classifier,
            HttpTarget called,
            List<Header> sent,
            long started,
            Consumer<FailedCall> onFailedCall) {
        Outcome outcome = switch (result) {
            case CallResult.Answered answer -> {
                observer.accept(answer);
                yield classifier.apply(answer);
            }
            case CallResult.NotSent notSent -> notSentOutcome(notSent);
            case CallResult.NoAnswer(Sentence why) -> new Outcome.Unknown(why);
        };
        long millis = (tools.nanos().getAsLong() - started) / 1_000_000;
        if (!(outcome instanceof Outcome.Done)) {
            onFailedCall.accept(describe(called.shown(), result, sent, millis));
        } else if (onFailedCall instanceof ResponseListener listener
                && result instanceof CallResult.Answered answer
                && this.classifier.hasForm(answer, config.format().success())) {
            listener.acceptSuccess(answer.body(), () -> describe(called.shown(), result, sent, millis));
        }
        return outcome;
    }

    private FailedCall describe(String url, CallResult result, List<Header> sent, long millis) {
        if (!(result instanceof CallResult.Answered response)) {
            return new FailedCall(url, 0, millis, "", false);
        }
        Charset charset = Decoding.charsetOf(response.header("Content-Type").orElse(""));
        // Redact before truncating, which could otherwise leave the start of a credential.
        byte[] body = EchoedCredentials.remove(new String(response.body(), charset), config, sent)
                .getBytes(StandardCharsets.UTF_8);
        int length = Math.min(body.length, FailedCall.BODY_BYTES_MAX);
        return new FailedCall(
                url,
                response.status(),
                millis,
                new String(body, 0, length, StandardCharsets.UTF_8),
                length < body.length);
    }

    /** A 202 with a status URL parks the task, and later attempts poll that URL instead of posting again. */
    private Outcome classifyEnvelopeResponse(
            Delivery delivery, CallResult.Answered answer, boolean isStatusPoll, HttpConfig.SuccessWhen success) {
        if (answer.status() == 202) {
            Optional<String> location = answer.header("Location");
            if (location.isPresent() || isStatusPoll) {
                return parkUntilDone(delivery, answer, location);
            }
        }
        if (isStatusPoll && (answer.status() == 404 || answer.status() == 410)) {
            return new Outcome.Unknown(Sentence.of("outcome.forgotten", Sentence.status(answer.status())));
        }
        return ReceiverFailure.outcome(answer).orElseGet(() -> classifier.ofEnvelope(answer, success));
    }

    private Outcome parkUntilDone(Delivery delivery, CallResult.Answered answer, Optional<String> location) {
        Duration requestedDelay = classifier.retryAfter(answer).orElse(Duration.ZERO);
        String url = location.map(statusUrls::toStored).orElse(delivery.statusUrl());
        if (url.isEmpty()) {
            return new Outcome.Park(Sentence.of("outcome.foreign-status-url"), requestedDelay);
        }
        return new Outcome.Park(Sentence.of("outcome.polling"), requestedDelay, url);
    }

    private static Outcome notSentOutcome(CallResult.NotSent notSent) {
        return notSent.isDeployFault()
                ? new Outcome.Misconfigured(notSent.why())
                : new Outcome.Retry(notSent.why(), Optional.empty());
    }

    private HttpCall post(Delivery delivery, byte[] body) {
        var headers = new ArrayList<Header>();
        headers.add(new Header("Content-Type", "application/json"));
        headers.addAll(signature(delivery, body));
        headers.addAll(commonHeaders(delivery));
        tools.tokenHeader(delivery).ifPresent(headers::add);
        return new HttpCall("POST", target, headers, body);
    }

    private HttpCall pollStatus(Delivery delivery, HttpTarget status) {
        byte[] emptyBody = new byte[0];
        var headers = new ArrayList<>(signature(delivery, emptyBody));
        headers.addAll(commonHeaders(delivery));
        return new HttpCall("GET", status, headers, emptyBody);
    }

    private List<Header> signature(Delivery delivery, byte[] body) {
        return signer.headers(
                "msg_" + delivery.taskId() + delivery.keySuffix(),
                tools.clock().instant().getEpochSecond(),
                body);
    }

    private List<Header> commonHeaders(Delivery delivery) {
        return List.of(
                new Header("Idempotency-Key", delivery.idempotencyKey()),
                tools.trace(delivery),
                new Header("User-Agent", "Tallygate"));
    }

    @Override
    public void close() {
        calls.close();
    }
}
