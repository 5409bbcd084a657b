package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Predicate;
import tallygate.callback.CallbackResponse;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.XmlReader;

/**
 * A provider's success, rejection and retry responses.
 *
 * @param successTest which bodies the provider takes for success; empty if it reads only the status
 */
record Responses(
        CallbackResponse success,
        CallbackResponse refused,
        CallbackResponse tryAgain,
        Optional<Predicate<String>> successTest) {
    private static final int REFUSED_STATUS = 401;
    private static final int TRY_AGAIN_STATUS = 503;

    Responses(CallbackResponse success, CallbackResponse refused, CallbackResponse tryAgain) {
        this(success, refused, tryAgain, Optional.empty());
    }

    /** Responds 200 with the success body, and 401 or 503 with the failure body. */
    static Responses of(String contentType, String success, String failure) {
        return new Responses(
                CallbackResponse.of(200, contentType, success),
                CallbackResponse.of(REFUSED_STATUS, contentType, failure),
                CallbackResponse.of(TRY_AGAIN_STATUS, contentType, failure));
    }

    /** For providers that ignore the response body. */
    static Responses statusOnly() {
        return new Responses(
                CallbackResponse.empty(200),
                CallbackResponse.empty(REFUSED_STATUS),
                CallbackResponse.empty(TRY_AGAIN_STATUS));
    }

    Responses accepting(Predicate<String> body) {
        return new Responses(success, refused, tryAgain, Optional.of(body));
    }

    /** The value at a pointer in a JSON body; empty if there is none. */
    static String json(String body, String pointer) {
        return JsonReader.readOrNothing(body).scalarAt(pointer);
    }

    /** The text of a child of the root element; empty if there is none. */
    static String xml(String body, String name) {
        // The body is already decoded, so a declared encoding no longer applies.
        byte[] document = body.replaceFirst("^<\\?xml[^>]*>", "").getBytes(StandardCharsets.UTF_8);
        try {
            return XmlReader.read(document).textAt(name).strip();
        } catch (UnreadableException _) {
            return "";
        }
    }
}
