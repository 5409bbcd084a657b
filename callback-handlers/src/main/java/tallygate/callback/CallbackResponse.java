package tallygate.callback;

import java.nio.charset.StandardCharsets;

/**
 * An HTTP response to a provider's callback, in the exact form that the provider expects.
 *
 * @param contentType empty for none
 * @param body must not be modified
 */
public record CallbackResponse(int status, String contentType, byte[] body) {
    public static CallbackResponse of(int status, String contentType, String body) {
        return new CallbackResponse(status, contentType, body.getBytes(StandardCharsets.UTF_8));
    }

    public static CallbackResponse empty(int status) {
        return new CallbackResponse(status, "", new byte[0]);
    }
}
