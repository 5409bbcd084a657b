package tallygate.gateway.ingest;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tallygate.callback.CallbackResponse;
import tallygate.callback.handler.DeliveryMark;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.signature.Header;

/** Builds HTTP responses, including those for a provider's {@link CallbackResponse}. */
final class CallbackResponses {
    static final HttpReply NOT_FOUND = HttpReply.empty(404);
    static final HttpReply NOT_OPEN = HttpReply.empty(503);
    static final HttpReply LOOP = HttpReply.empty(DeliveryMark.LOOP_STATUS);

    private CallbackResponses() {}

    static HttpReply of(CallbackResponse answer) {
        return new HttpReply(answer.status(), List.of(), answer.contentType(), answer.body());
    }

    /** The response to a check of the public URL. */
    static HttpReply toCheck(String body) {
        return new HttpReply(200, List.of(), "text/plain", body.getBytes(StandardCharsets.US_ASCII));
    }

    static HttpReply retryLater(CallbackResponse answer, int seconds) {
        return new HttpReply(
                answer.status(),
                List.of(new Header("Retry-After", Integer.toString(seconds))),
                answer.contentType(),
                answer.body());
    }

    /**
     * The response to a method that the provider does not use. HEAD and OPTIONS get 200, because some providers probe a
     * URL before saving it. GET gets 405: a redirecting proxy turns a POST into a GET without a body, and a 200 would
     * lose the payment.
     */
    static HttpReply otherMethod(String method, Set<String> methods) {
        List<Header> allow = List.of(new Header("Allow", String.join(", ", new TreeSet<>(methods))));
        int status = method.equals("HEAD") || method.equals("OPTIONS") ? 200 : 405;
        return new HttpReply(status, allow, "", new byte[0]);
    }
}
