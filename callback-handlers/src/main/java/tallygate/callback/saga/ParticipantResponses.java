package tallygate.callback.saga;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import tallygate.callback.HtmlPage;
import tallygate.callback.handler.ErrorBody;
import tallygate.callback.handler.HttpConfig;
import tallygate.callback.outbound.Called;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;

/** Maps a participant's HTTP response to a reply, as documented in the saga guide. Has no side effects. */
final class ParticipantResponses {
    private ParticipantResponses() {}

    static Reply ofSend(Called called) {
        return switch (called) {
            case Called.NotSent notSent -> new Reply.Later(notSent.why(), Duration.ZERO);
            case Called.NoAnswer(String why) -> new Reply.Unknown(why);
            case Called.Answered answer -> answered(answer);
        };
    }

    /**
     * Applies the participant's {@code success-when}. A 202 still means "running" if only the range 2xx includes it.
     */
    static Reply ofSend(Called.Answered answer, HttpConfig.SuccessWhen success) {
        String body = new String(answer.body(), StandardCharsets.UTF_8)
                .replaceFirst("^\uFEFF", "")
                .strip();
        boolean isRunning = answer.status() == 202 && success.statuses().contains(299);
        if (!isRunning
                && success.statuses().contains(answer.status())
                && !answer.isCut()
                && success.body().map(wanted -> wanted.strip().equals(body)).orElseGet(() -> !HtmlPage.matches(body))) {
            String json = json(answer);
            return new Reply.Done(json.isEmpty() ? "{}" : json);
        }
        return answer.status() / 100 == 2 && answer.status() != 202
                ? new Reply.Unknown("HTTP " + answer.status() + ", which does not match success-when")
                : answered(answer);
    }

    private static Reply answered(Called.Answered answer) {
        int status = answer.status();
        String description = "HTTP " + status;
        return switch (status) {
            case 202 -> new Reply.Accepted(answer.header("Location").orElse(""), atLeastDefault(retryAfter(answer)));
            case 408 -> new Reply.Unknown(description);
            case 502, 504 -> Reply.Unknown.unavailable(description);
            case 425, 429, 503 -> new Reply.Later(description, retryAfter(answer));
            case 401, 403, 404 ->
                new Reply.Later(description + ": check the participant's credentials and path", Duration.ZERO);
            default ->
                switch (status / 100) {
                    case 2 -> errorInBody(answer).orElseGet(() -> done(answer));
                    case 4 -> new Reply.Failed(reason(description, answer), json(answer));
                    case 3 ->
                        new Reply.Later(
                                description + ", redirects are not followed" + answer.redirectNote(), Duration.ZERO);
                    default -> new Reply.Unknown(description);
                };
        };
    }

    private static Duration atLeastDefault(Duration requested) {
        return requested.isPositive() ? requested : Duration.ofSeconds(1);
    }

    private static Optional<Reply> errorInBody(Called.Answered answer) {
        return ErrorBody.describe(answer).map(Reply.Unknown::new);
    }

    /** A success with an unparsable result is unknown, so it is queried or resent. */
    private static Reply done(Called.Answered answer) {
        if (answer.body().length == 0) {
            return new Reply.Done("{}");
        }
        String json = json(answer);
        return json.isEmpty()
                ? new Reply.Unknown("HTTP " + answer.status() + " with a body that is not JSON, or too long")
                : new Reply.Done(json);
    }

    /** Empty when it is not JSON. */
    private static String json(Called.Answered answer) {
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
    private static String reason(String description, Called.Answered answer) {
        String reason = JsonReader.readOrNothing(
                        new String(answer.body(), StandardCharsets.UTF_8).replaceFirst("^\uFEFF", ""))
                .scalarAt("/reason");
        return reason.isEmpty() ? description : description + " " + reason.substring(0, Math.min(200, reason.length()));
    }

    private static Duration retryAfter(Called.Answered answer) {
        return answer.header("Retry-After")
                .map(String::strip)
                .filter(value -> value.matches("[0-9]{1,6}"))
                .map(value -> Duration.ofSeconds(Long.parseLong(value)))
                .orElse(Duration.ZERO);
    }

    /** {@code {"state": "done" | "failed" | "running", "result": …, "reason": …}}, or 404 for a request never seen. */
    static Reply ofStatusQuery(Called called, Duration pollInterval) {
        if (!(called instanceof Called.Answered answer)) {
            // A status query that fails says nothing about the step, even if it was never sent.
            Reply failure = ofSend(called);
            return failure instanceof Reply.Later later ? Reply.Unknown.unavailable(later.error()) : failure;
        }
        if (answer.status() == 404 || answer.status() == 410) {
            return new Reply.NotSeen();
        }
        if (answer.status() == 202) {
            return new Reply.Accepted("", pollInterval);
        }
        if (answer.status() != 200) {
            String error = "HTTP " + answer.status() + " to a status query" + answer.redirectNote();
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
            return new Reply.Unknown("HTTP 200 to a status query, with a body that is not JSON");
        }
    }

    private static Reply parseStatus(JsonValue answer, Duration pollInterval) {
        String state = answer.scalarAt("/state");
        return switch (state) {
            case "done", "compensated" ->
                new Reply.Done(JsonWriter.write(
                        answer.members().getOrDefault("result", new JsonValue.Fields(new LinkedHashMap<>()))));
            case "failed", "refused" -> new Reply.Failed(answer.scalarAt("/reason"), "");
            case "running" -> new Reply.Accepted("", pollInterval);
            case "unknown" -> new Reply.NotSeen();
            default -> new Reply.Unknown("the status query returned a state other than done, failed or running");
        };
    }
}
