package tallygate.callback.handler;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.CallResult;

/**
 * Recognises an error that an application reports in the body of a 2xx response: {@code {"code":500,"msg":"…"}}, or a
 * word such as {@code FAIL} as the {@code code} or as the whole body.
 *
 * <p>Add no patterns. No list is complete, and {@link ResponseForm} finds every other error by comparing it with the
 * receiver's success.
 */
public final class ErrorBody {
    private static final JsonFactory JSON = new JsonFactory();
    private static final Pattern CODE_FIELD = Pattern.compile("(?i)code|status");
    private static final Pattern ERROR_CODE = Pattern.compile("[45][0-9]{2}");

    /** Includes {@code SYSTEM_ERROR} and WeChat Pay's older {@code SYSTEMERROR}, but not {@code NO_ERROR}. */
    private static final Pattern FAILURE = Pattern.compile(
            "(?i)(\"?)(fail|failed|failure|(?!(e_|err_)?(no|not|none?|without)_?error)[\\w.]{0,60}error)\\1");

    private static final Pattern MESSAGE_FIELD =
            Pattern.compile("(?i).*(msg|messages?)|err|errors?|error.?desc(ription)?|detail|reason");

    /** A field and its value, which some applications also send with a success. */
    private static final Pattern DOUBTFUL = Pattern.compile("""
        (?ix) (code|status) \\s ([45][0-9]{2} | [45][0-9]{4} | -[1-9][0-9]{0,8})
            | (err_?code|errno) \\s (?!200$) -?[1-9][0-9]{0,8}
            | (status|result) \\s (error|fail)
            | (success|ok) \\s false
        """);

    static final Pattern NO_ERROR = Pattern.compile("(?i)0*|200|null|false|ok|success|none|no.?errors?");

    /** PHP sends status 200 with this text if it displays errors. */
    static final Pattern PHP_FAILURE = Pattern.compile("Fatal error(</b>)?: ");

    private ErrorBody() {}

    /**
     * Names a field that suggests an error but does not prove one, such as {@code code -1}. The delivery still counts
     * as done, and the ledger may ask an operator what such a response means.
     */
    static Optional<String> doubt(CallResult.Answered answer) {
        return mayReportError(answer.body()) ? doubtfulField(ResponseClassifier.trimmedBody(answer)) : Optional.empty();
    }

    /** Names a field of a saga step's result that suggests an error but does not prove one. */
    public static Optional<String> doubt(String result) {
        return mayReportError(result.getBytes(StandardCharsets.UTF_8)) ? doubtfulField(result) : Optional.empty();
    }

    private static Optional<String> doubtfulField(String body) {
        if (body.equals("false")) {
            return Optional.of(body);
        }
        if (!body.startsWith("{") && PHP_FAILURE.matcher(body).find()) {
            return Optional.of("Fatal error");
        }
        try (JsonParser json = JSON.createParser(body)) {
            boolean isObject = json.nextToken() == JsonToken.START_OBJECT;
            while (isObject && json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                String field = name + " " + (json.nextToken().isScalarValue() ? json.getText() : "");
                if (DOUBTFUL.matcher(field).matches()) {
                    return Optional.of(field);
                }
                if (name.equalsIgnoreCase("error") && holdsError(json)) {
                    return Optional.of(name);
                }
                json.skipChildren();
            }
            return Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Reads into an object or array, and so to the end of an empty one. */
    static boolean holdsError(JsonParser json) throws IOException {
        return json.currentToken().isStructStart()
                ? !json.nextToken().isStructEnd()
                : !NO_ERROR.matcher(json.getText()).matches();
    }

    /**
     * The error that the body reports, so that the response is no success; empty for none. An error is a failure word
     * as the {@code code} or the whole body, or a 4xx or 5xx code together with a message field. That message may be
     * null, as an exception's often is. Parsing stops once both fields are seen, so a stack trace that runs past the
     * size limit hides nothing. The result names the code but never quotes the body.
     */
    public static Optional<Sentence> describe(CallResult.Answered answer) {
        if (!mayReportError(answer.body())) {
            return Optional.empty();
        }
        String body = ResponseClassifier.trimmedBody(answer);
        if (FAILURE.matcher(body).matches()) {
            return Optional.of(reports(answer, body.replace("\"", "")));
        }
        try (JsonParser json = JSON.createParser(body)) {
            String code = "";
            boolean hasMessage = false;
            boolean isObject = json.nextToken() == JsonToken.START_OBJECT;
            while (isObject && json.nextToken() == JsonToken.FIELD_NAME) {
                String field = json.currentName();
                hasMessage |= MESSAGE_FIELD.matcher(field).matches();
                json.nextToken();
                // A status may repeat that of a payment which has failed.
                if (field.equalsIgnoreCase("code")
                        && FAILURE.matcher(json.getText()).matches()) {
                    return Optional.of(reports(answer, json.getText()));
                }
                if (CODE_FIELD.matcher(field).matches()
                        && ERROR_CODE.matcher(json.getText()).matches()) {
                    code = json.getText();
                }
                if (hasMessage && !code.isEmpty()) {
                    return Optional.of(reports(answer, code));
                }
                json.skipChildren();
            }
            return Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static Sentence reports(CallResult.Answered answer, String code) {
        return Sentence.of("outcome.error-body", ResponseClassifier.describe(answer), withAdvice(code));
    }

    /** Spares the usual success, such as <code>{"received":true}</code>, from being decoded and parsed. */
    private static boolean mayReportError(byte[] body) {
        for (int i = 0; i + 2 < body.length; i++) {
            if (((body[i] == '4' || body[i] == '5') && isDigit(body[i + 1]) && isDigit(body[i + 2]))
                    || (body[i] == '-' && isDigit(body[i + 1]))
                    || startsWith(body, i, "fal")
                    || startsWith(body, i, "fai")
                    || startsWith(body, i, "err")) {
                return true;
            }
        }
        return false;
    }

    /** @param letters three, in lower case; either case matches */
    private static boolean startsWith(byte[] body, int at, String letters) {
        return (body[at] | ' ') == letters.charAt(0)
                && (body[at + 1] | ' ') == letters.charAt(1)
                && (body[at + 2] | ' ') == letters.charAt(2);
    }

    private static boolean isDigit(byte character) {
        return character >= '0' && character <= '9';
    }

    private static Sentence withAdvice(String code) {
        return switch (code) {
            case "401", "403" -> Sentence.of("outcome.blocked", code);
            case "404" -> Sentence.of("outcome.unknown-path", code);
            default -> Sentence.verbatim(code);
        };
    }
}
