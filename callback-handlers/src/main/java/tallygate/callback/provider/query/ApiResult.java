package tallygate.callback.provider.query;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundAnswer;
import tallygate.callback.outbound.OutboundAnswer.Answered;
import tallygate.callback.outbound.OutboundLimits;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.callback.provider.Webhooks;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Header;

/** The result of an API call, before its body is parsed. */
sealed interface ApiResult {
    /** A page of 100 events with large objects takes several megabytes. */
    OutboundLimits PAGE_LIMITS = new OutboundLimits(Duration.ofSeconds(3), Duration.ofSeconds(60), 8 * 1024 * 1024);

    /** A 2xx response, or a 4xx that concerns the requested resource. */
    record Response(int status, List<Header> headers, byte[] body) implements ApiResult {
        /** Those that a message names in each language. Others are the provider's own terms. */
        private static final Set<String> OBJECTS =
                Set.of("payment", "refund", "order", "completed order", "event or its object");

        public Response {
            headers = List.copyOf(headers);
        }

        /** The header's only value; empty when it is missing or appears twice. */
        String header(String name) {
            List<String> values = headers.stream()
                    .filter(header -> header.isNamed(name))
                    .map(Header::value)
                    .toList();
            return values.size() == 1 ? values.getFirst() : "";
        }

        boolean isSuccess() {
            return status >= 200 && status < 300;
        }

        /** Whether the status is 404 or 410. Only the body tells whether that concerns the object or the address. */
        boolean isMissing() {
            return status == 404 || status == 410;
        }

        /** @throws UnreadableException if the body is not JSON, such as a proxy's error page */
        JsonValue json() throws UnreadableException {
            return JsonReader.read(body);
        }

        /** A temporary failure: the response lacks the requested object, but does not say that there is none. */
        Found.Failed without(String provider, String object) {
            return Found.Failed.later(Sentence.of(
                    "outcome.query.without",
                    provider,
                    Sentence.status(status),
                    OBJECTS.contains(object)
                            ? Sentence.of("outcome.query.object." + object.replace(' ', '-'))
                            : object));
        }
    }

    /**
     * No usable response.
     *
     * @param needsOperator whether it lasts until our credentials or settings are corrected
     * @param notBefore the provider's Retry-After
     */
    record Failure(Sentence why, boolean needsOperator, Optional<Duration> notBefore) implements ApiResult {
        Found.Failed asStateResult() {
            return new Found.Failed(why, needsOperator, notBefore);
        }

        EventList.Failed asListResult() {
            return new EventList.Failed(why, needsOperator, notBefore);
        }
    }

    /** Reads the state of a payment or refund. */
    @FunctionalInterface
    interface Reader {
        Found read(Response response) throws UnreadableException;
    }

    /** Reads a list of webhooks. */
    @FunctionalInterface
    interface WebhookReader {
        List<Webhooks.Webhook> read(JsonValue list) throws UnreadableException;
    }

    /** Reads a page of events. */
    @FunctionalInterface
    interface PageReader {
        EventList.Listed read(Response response) throws UnreadableException;
    }

    /**
     * Sends a state query. A 404 that the reader does not recognise as "no such object" means that the URL is wrong.
     */
    static Found queryState(OutboundRequest request, QueryTools tools, Reader reader) throws InterruptedException {
        return readState(send(request, tools), reader);
    }

    static Found readState(ApiResult result, Reader reader) {
        return switch (result) {
            case Failure failure -> failure.asStateResult();
            case Response response -> {
                Found found = read(response, reader);
                yield response.isMissing() && found instanceof Found.Failed failed && !failed.isOurs()
                        ? Found.Failed.misconfigured(Sentence.of("outcome.query.check-url", failed.why()))
                        : found;
            }
        };
    }

    private static Found read(Response response, Reader reader) {
        try {
            return reader.read(response);
        } catch (UnreadableException e) {
            return Found.Failed.later(unreadable(response));
        }
    }

    static EventList.Listed queryPage(OutboundRequest request, QueryTools tools, PageReader reader)
            throws InterruptedException {
        return switch (send(request.within(PAGE_LIMITS), tools)) {
            case Failure failure -> failure.asListResult();
            case Response response
            when !response.isSuccess() ->
                new EventList.Failed(
                        Sentence.of("outcome.query.list-status", Sentence.status(response.status())),
                        true,
                        Optional.empty());
            case Response response -> {
                try {
                    yield reader.read(response);
                } catch (UnreadableException e) {
                    yield new EventList.Failed(unreadable(response), true, Optional.empty());
                }
            }
        };
    }

    /** Reads one page of an account's webhooks. */
    static Webhooks queryWebhooks(OutboundRequest request, QueryTools tools, WebhookReader reader)
            throws InterruptedException {
        return readWebhooks(send(request, tools), reader);
    }

    static Webhooks readWebhooks(ApiResult result, WebhookReader reader) {
        return switch (result) {
            case Failure failure -> new Webhooks.Unknown(failure.why(), failure.needsOperator());
            case Response response
            when !response.isSuccess() ->
                new Webhooks.Unknown(Sentence.of("outcome.query.status", Sentence.status(response.status())));
            case Response response -> {
                try {
                    yield new Webhooks.Listed(reader.read(response.json()));
                } catch (UnreadableException e) {
                    yield new Webhooks.Unknown(unreadable(response));
                }
            }
        };
    }

    static ApiResult send(OutboundRequest request, QueryTools tools) throws InterruptedException {
        return switch (tools.outbound().send(request)) {
            case OutboundAnswer.NotSent(Sentence why, boolean isForbidden) ->
                new Failure(why, isForbidden, Optional.empty());
            // A response over the size limit will be just as large next time, so an operator must know.
            case OutboundAnswer.Unknown unknown -> new Failure(unknown.why(), unknown.isTooLarge(), Optional.empty());
            case Answered answer -> of(answer);
        };
    }

    private static ApiResult of(Answered answer) {
        int status = answer.status();
        Sentence message = Sentence.of("outcome.query.status", Sentence.status(status));
        if (status == 429 || (status == 403 && asksToWait(answer.body()))) {
            // This is a request to wait, even without Retry-After. Zero leaves the time to the caller's backoff.
            return new Failure(message, false, retryAfter(answer).or(() -> Optional.of(Duration.ZERO)));
        }
        if (status == 401 || status == 403) {
            return new Failure(
                    Sentence.of("outcome.query.refused", Sentence.status(status))
                            .append(Sentence.verbatim(WechatApi.refusalReason(answer.body()))),
                    true,
                    Optional.empty());
        }
        if (status == 408 || status == 425 || status >= 500) {
            return new Failure(message, false, retryAfter(answer));
        }
        if (status >= 300 && status < 400) {
            return new Failure(
                    Sentence.of("outcome.query.redirect", Sentence.status(status))
                            .append(answer.redirectNote()),
                    true,
                    Optional.empty());
        }
        return new Response(status, answer.headers(), answer.body());
    }

    /** WeChat Pay and Toss Payments limit the rate with status 403 too. */
    private static boolean asksToWait(byte[] body) {
        try {
            return JsonReader.read(body)
                    .scalarAt("/code")
                    .matches("RULE_?LIMIT|FREQUENCY_LIMIT\\w*|FORBIDDEN_CONSECUTIVE_REQUEST");
        } catch (UnreadableException _) {
            return false;
        }
    }

    private static Optional<Duration> retryAfter(Answered answer) {
        return answer.header("Retry-After")
                .filter(text -> text.matches("[0-9]{1,5}"))
                .map(text -> Duration.ofSeconds(Long.parseLong(text)));
    }

    private static Sentence unreadable(Response response) {
        return Sentence.of("outcome.query.unreadable", Sentence.status(response.status()), response.body().length);
    }
}
