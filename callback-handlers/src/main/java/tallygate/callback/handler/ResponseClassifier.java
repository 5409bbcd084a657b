package tallygate.callback.handler;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tallygate.callback.Cause;
import tallygate.callback.HtmlPage;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.CallResult;
import tallygate.config.text.Decoding;

/** Maps a receiver's response to an outcome, as documented in the receiver guide. Has no side effects. */
final class ResponseClassifier {
    /** {@code done} on a 409: the effect had been applied before. */
    static final String DONE_HEADER = "Idempotency-Status";
    /** {@code early} on any error response: the order does not exist yet. */
    static final String WAIT_HEADER = "Tallygate-Wait";

    /** The whole body, or a field of a flat JSON object or of WeChat Pay's XML. */
    private static final Pattern SUCCESS = Pattern.compile("""
        (?isx) "?success"?
             | \\{ [^{]* (?: "(?:code|return_code|status|result|data)" \\s*:\\s* "success" | "success" \\s*:\\s* true ) .*
             | <xml> .* <return_code> (?:<!\\[CDATA\\[)? success .*
        """);

    /** The usual tolerance of Standard Webhooks and of providers' libraries. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    private final HttpConfig.Answers answers;
    private final InstantSource clock;

    ResponseClassifier(HttpConfig.Answers answers, InstantSource clock) {
        this.answers = answers;
        this.clock = clock;
    }

    /** The caller must handle a 202 with a status URL first. */
    Outcome ofEnvelope(CallResult.Answered answer, HttpConfig.SuccessWhen success) {
        int status = answer.status();
        boolean isFinal =
                answers.alreadyDone().contains(status) || answers.permanent().contains(status);
        if (status >= 400 && !isFinal && hasHeaderValue(answer, WAIT_HEADER, "early")) {
            return early(answer);
        }
        return configured(answer, success, Optional.empty()).orElseGet(() -> byDefault(answer));
    }

    /**
     * Applies the route's settings already-done, permanent, retry and success-when, in this order, for both formats.
     * Empty if none matches, so that the caller applies the status's default meaning. With a success status, the body
     * must equal the configured one or, if there is none, pass {@code providerTest}, which the provider itself would
     * apply. Without either, an error in the body or an HTML page makes the outcome unknown, unless the route allows
     * it.
     */
    private Optional<Outcome> configured(
            CallResult.Answered answer, HttpConfig.SuccessWhen success, Optional<Predicate<String>> providerTest) {
        int status = answer.status();
        if (answers.alreadyDone().contains(status)) {
            return Optional.of(new Outcome.Done("HTTP " + status + ", which this route reads as already done"));
        }
        if (answers.permanent().contains(status)) {
            return Optional.of(new Outcome.Permanent(describe(answer).append(answer.redirectNote())));
        }
        if (answers.retry().contains(status)) {
            return Optional.of(new Outcome.Retry(describe(answer).append(answer.redirectNote()), retryAfter(answer)));
        }
        if (!success.statuses().contains(status)) {
            return Optional.empty();
        }
        Optional<Outcome> done = Optional.of(new Outcome.Done("HTTP " + status));
        if (success.body().isPresent()) {
            return !answer.isCut() && success.body().get().strip().equals(trimmedBody(answer))
                    ? done
                    : Optional.empty();
        }
        if (providerTest.isPresent()) {
            return providerTest.get().test(trimmedBody(answer))
                    ? done
                    : Optional.of(
                            new Outcome.Unknown(Sentence.of("outcome.not-success-for-provider", describe(answer))));
        }
        Optional<Sentence> error =
                success.retriesErrorBody() && status / 100 == 2 ? ErrorBody.describe(answer) : Optional.empty();
        if (error.isPresent()) {
            return Optional.of(new Outcome.Unknown(error.get()));
        }
        if (success.retriesHtmlPage() && HtmlPage.matches(trimmedBody(answer))) {
            return Optional.of(new Outcome.Unknown(Sentence.of("outcome.html", describe(answer))));
        }
        Optional<String> doubt = success.retriesErrorBody() ? ErrorBody.doubt(answer) : Optional.empty();
        return doubt.isPresent() ? doubt.map(new Outcome.Done("HTTP " + status)::doubted) : done;
    }

    /** Whether a response that counts as done has a {@link ResponseForm}: the route does not define its success. */
    boolean hasForm(CallResult.Answered answer, HttpConfig.SuccessWhen success) {
        return answer.status() / 100 == 2
                && !answers.alreadyDone().contains(answer.status())
                && success.body().isEmpty()
                && success.retriesErrorBody();
    }

    /** Names what the body is, where that shows the cause: the setting is right to refuse a login wall. */
    private static Outcome notSuccess(CallResult.Answered answer) {
        Sentence mismatch = Sentence.of("outcome.no-success", describe(answer));
        boolean isPage = answer.status() / 100 == 2 && HtmlPage.matches(trimmedBody(answer));
        return new Outcome.Unknown(ErrorBody.describe(answer)
                .orElse(isPage ? Sentence.of("outcome.html-login", mismatch) : mismatch)
                .append(answer.redirectNote()));
    }

    private Outcome byDefault(CallResult.Answered answer) {
        int status = answer.status();
        return switch (status) {
            case 409 ->
                hasHeaderValue(answer, DONE_HEADER, "done")
                        ? new Outcome.Done("HTTP 409, already done")
                        : new Outcome.Permanent(Sentence.of("outcome.conflict", describe(answer)));
            case 425 -> early(answer);
            case 429, 503 -> new Outcome.Retry(describe(answer), retryAfter(answer));
            case 401 -> unauthorized(answer);
            case 403, 404 -> new Outcome.Misconfigured(describe(answer));
            case 408 -> new Outcome.Unknown(describe(answer));
            default -> byClass(answer);
        };
    }

    /** Says so if the receiver's clock differs from the gateway's by more than a signature's timestamp may. */
    private Outcome unauthorized(CallResult.Answered answer) {
        return new Outcome.Misconfigured(answer.header("Date")
                .flatMap(ResponseClassifier::parseDate)
                .map(date -> Duration.between(date, clock.instant()).abs())
                .filter(difference -> difference.compareTo(CLOCK_TOLERANCE) > 0)
                .map(difference -> Sentence.of(
                                "outcome.clock-differs",
                                describe(answer),
                                difference.plusSeconds(30).toMinutes())
                        .causedBy(Cause.CLOCK))
                .orElse(describe(answer)));
    }

    private Outcome early(CallResult.Answered answer) {
        return Outcome.Park.early(describe(answer), retryAfter(answer).orElse(Duration.ZERO));
    }

    private static Outcome byClass(CallResult.Answered answer) {
        return switch (answer.status() / 100) {
            case 2 -> notSuccess(answer);
            case 3 ->
                new Outcome.Misconfigured(
                        Sentence.of("outcome.redirect", describe(answer)).append(answer.redirectNote()));
            case 4 -> new Outcome.Permanent(describe(answer));
            default -> new Outcome.Unknown(describe(answer));
        };
    }

    /**
     * Classifies the response to a webhook forwarded under {@code format: original}. Anything but the shop's success
     * response is retried, as the provider would do. A success is marked as confirmed if its body shows it too.
     */
    Outcome ofOriginal(
            CallResult.Answered answer, HttpConfig.SuccessWhen success, Optional<Predicate<String>> providerTest) {
        boolean isBodyTested = success.body().filter(body -> !body.isBlank()).isPresent()
                || (providerTest.isPresent() && !providerTest.get().test(""));
        return configured(answer, success, providerTest)
                .map(outcome -> outcome instanceof Outcome.Done done
                                && !answers.alreadyDone().contains(answer.status())
                                && (isBodyTested || saysSuccess(answer))
                        ? done.confirmed()
                        : outcome)
                .orElseGet(() -> switch (answer.status()) {
                    case DeliveryMark.LOOP_STATUS ->
                        new Outcome.Misconfigured(Sentence.of("outcome.loop", describe(answer)));
                    case 401 -> unauthorized(answer);
                    case 403, 404 -> new Outcome.Misconfigured(describe(answer));
                    case 425, 429, 503 -> new Outcome.Retry(describe(answer), retryAfter(answer));
                    default -> notSuccess(answer);
                });
    }

    /** Only the word counts. Plugins send {@code OK} or {@code {"received":true}} also for what they ignore. */
    private static boolean saysSuccess(CallResult.Answered answer) {
        return answer.body().length >= "success".length()
                && SUCCESS.matcher(trimmedBody(answer)).matches();
    }

    /** Legacy scripts print byte order marks and line breaks around their response. */
    static String trimmedBody(CallResult.Answered answer) {
        return Decoding.utf8(answer.body()).strip();
    }

    private static boolean hasHeaderValue(CallResult.Answered answer, String header, String word) {
        return answer.header(header)
                .filter(value -> value.strip().equalsIgnoreCase(word))
                .isPresent();
    }

    /** Parses seconds or an HTTP date. An invalid value is ignored. */
    Optional<Duration> retryAfter(CallResult.Answered answer) {
        return answer.header("Retry-After").map(String::strip).flatMap(this::parse);
    }

    private Optional<Duration> parse(String value) {
        if (value.matches("[0-9]{1,9}")) {
            return Optional.of(Duration.ofSeconds(Long.parseLong(value)));
        }
        return parseDate(value)
                .map(date -> Duration.between(clock.instant(), date))
                .map(until -> until.isNegative() ? Duration.ZERO : until);
    }

    private static Optional<Instant> parseDate(String value) {
        try {
            return Optional.of(ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant());
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /** Status, content type and size. Omits the body, which may be sensitive. */
    static Sentence describe(CallResult.Answered answer) {
        String kind = answer.header("Content-Type")
                .map(type -> type.split(";", 2)[0].strip())
                .filter(type -> type.matches("[A-Za-z0-9.+-]{1,64}/[A-Za-z0-9.+-]{1,64}"))
                .map(type -> " " + type)
                .orElse("");
        Sentence response = answer.body().length == 0
                ? Sentence.of("outcome.empty-response", answer.status(), kind)
                : Sentence.of(
                        answer.isCut() ? "outcome.long-response" : "outcome.response",
                        answer.status(),
                        answer.body().length,
                        kind);
        return response.causedBy(Cause.http(answer.status()));
    }
}
