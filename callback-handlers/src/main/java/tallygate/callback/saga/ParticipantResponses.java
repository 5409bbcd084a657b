package tallygate.callback.saga;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import tallygate.callback.Cause;
import tallygate.callback.HtmlPage;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;
import tallygate.callback.handler.ErrorBody;
import tallygate.callback.handler.HttpConfig;
import tallygate.callback.outbound.CallResult;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.config.text.Decoding;

/**
 * Maps a saga participant's HTTP response to a {@link Reply}. By default a 2xx is done, a 202 is still running, and
 * most 4xx reject the step for good. A status that shows that nothing ran, such as 429, 503 or 404, means "try later".
 * After any other 5xx or a timeout, the step may or may not have run. Has no side effects.
 */
final class ParticipantResponses {
    private ParticipantResponses() {}

    static Reply ofSend(CallResult called) {
        return switch (called) {
            case CallResult.NotSent notSent -> new Reply.Later(notSent.why(), Duration.ZERO);
            case CallResult.NoAnswer(Sentence why) -> new Reply.Unknown(why);
            case CallResult.Answered answer -> answered(answer);
        };
    }

    /**
     * Applies the participant's {@code success-when}; any other 2xx but 202 is unknown. A 202 still means "running" if
     * the setting includes it only through the range 2xx, which is recognised by its including 299.
     */
    static Reply ofSend(CallResult.Answered answer, HttpConfig.SuccessWhen success) {
        String body = Decoding.utf8(answer.body()).strip();
        boolean isRunning = answer.status() == 202 && success.statuses().contains(299);
        if (!isRunning
                && success.statuses().contains(answer.status())
                && !answer.isCut()
                && success.body().map(wanted -> wanted.strip().equals(body)).orElseGet(() -> !HtmlPage.matches(body))) {
            String json = json(answer);
            return new Reply.Done(json.isEmpty() ? "{}" : json);
        }
        return answer.status() / 100 == 2 && answer.status() != 202
                ? new Reply.Unknown(
                        Sentence.of("saga-error.no-success", answer.status()).causedBy(Cause.http(answer.status())))
                : answered(answer);
    }

    private static Reply answered(CallResult.Answered answer) {
        int status = answer.status();
        Sentence description = Sentence.http(status);
        return switch (status) {
            case 202 -> new Reply.Accepted(answer.header("Location").orElse(""), atLeastDefault(retryAfter(answer)));
            case 408 -> new Reply.Unknown(description);
            case 502, 504 -> Reply.Unknown.unavailable(description);
            case 425, 429, 503 -> new Reply.Later(description, retryAfter(answer));
            case 401, 403, 404 ->
                new Reply.Later(Sentence.of("saga-error.credentials", Sentence.status(status)), Duration.ZERO);
            default ->
                switch (status / 100) {
                    case 2 -> errorInBody(answer).orElseGet(() -> done(answer));
                    case 4 -> new Reply.Failed(reason(description, answer), json(answer));
                    case 3 ->
                        new Reply.Later(
                                Sentence.of("saga-error.redirect", Sentence.status(status))
                                        .append(answer.redirectNote()),
                                Duration.ZERO);
                    default -> new Reply.Unknown(description);
                };
        };
    }

    private static Duration atLeastDefault(Duration requested) {
        return requested.isPositive() ? requested : Duration.ofSeconds(1);
    }

    private static Optional<Reply> errorInBody(CallResult.Answered answer) {
        return ErrorBody.describe(answer).map(Reply.Unknown::new);
    }

    /** A success with an unparsable result is unknown, so it is queried or resent. */
    private static Reply done(CallResult.Answered answer) {
        if (answer.body().length == 0) {
            return new Reply.Done("{}");
        }
        String json = json(answer);
        return json.isEmpty()
                ? new Reply.Unknown(
                        Sentence.of("saga-error.not-json", answer.status()).causedBy(Cause.http(answer.status())))
                : new Reply.Done(json);
    }

    /** Empty when it is not JSON. */
    private static String json(CallResult.Answered answer) {
        if (answer.isCut()) {
            return "";
        }
        try {
            return JsonWriter.write(JsonReader.read(answer.body()));
        } catch (UnreadableException _) {
            return "";
        }
    }

    /** Includes the participant's reason, if it gives one: {@code {"reason": "sold out"}}. */
    private static Sentence reason(Sentence description, CallResult.Answered answer) {
        String reason = JsonReader.readOrNothing(Decoding.utf8(answer.body())).scalarAt("/reason");
        return reason.isEmpty()
                ? description
                : description.append(Sentence.verbatim(" ")).append(ShopReason.shortened(reason));
    }

    private static Duration retryAfter(CallResult.Answered answer) {
        return answer.header("Retry-After")
                .map(String::strip)
                .filter(value -> value.matches("[0-9]{1,6}"))
                .map(value -> Duration.ofSeconds(Long.parseLong(value)))
                .orElse(Duration.ZERO);
    }

    /** {@code {"state": "done" | "failed" | "running", "result": …, "reason": …}}, or 404 for a request never seen. */
    static Reply ofStatusQuery(CallResult called, Duration pollInterval) {
        if (!(called instanceof CallResult.Answered answer)) {
            // A status query that fails says nothing about the step, even if it was never sent.
            Reply failure = ofSend(called);
            return failure instanceof Reply.Later later ? Reply.Unknown.unavailable(later.why()) : failure;
        }
        if (answer.status() == 404 || answer.status() == 410) {
            return new Reply.NotSeen();
        }
        if (answer.status() == 202) {
            return new Reply.Accepted("", pollInterval);
        }
        if (answer.status() != 200) {
            Sentence error = Sentence.of("saga-error.status-query", answer.status())
                    .causedBy(Cause.http(answer.status()))
                    .append(answer.redirectNote());
            return answer.status() >= 502 && answer.status() <= 504
                    ? Reply.Unknown.unavailable(error)
                    : new Reply.Unknown(error);
        }
        try {
            JsonValue body = JsonReader.read(new String(answer.body(), StandardCharsets.UTF_8));
            Reply reply = parseStatus(body, pollInterval);
            // A step that has failed may well give its reason beside a code.
            return reply instanceof Reply.Failed ? reply : errorInBody(answer).orElse(reply);
        } catch (UnreadableException _) {
            return new Reply.Unknown(Sentence.of("outcome.status-not-json"));
        }
    }

    private static Reply parseStatus(JsonValue answer, Duration pollInterval) {
        String state = answer.scalarAt("/state");
        return switch (state) {
            case "done", "compensated" ->
                new Reply.Done(JsonWriter.write(
                        answer.members().getOrDefault("result", new JsonValue.Fields(new LinkedHashMap<>()))));
            case "failed", "refused" -> new Reply.Failed(ShopReason.of(answer.scalarAt("/reason")), "");
            case "running" -> new Reply.Accepted("", pollInterval);
            case "unknown" -> new Reply.NotSeen();
            default -> new Reply.Unknown(Sentence.of("outcome.status-unknown"));
        };
    }
}
