package tallygate.gateway.http;

import java.util.Optional;
import java.util.Set;
import tallygate.gateway.http.codec.Budget;
import tallygate.gateway.http.codec.HttpRejection;
import tallygate.gateway.http.codec.RequestHead;
import tallygate.gateway.http.codec.RequestHead.Coding;
import tallygate.gateway.http.codec.RequestHead.Expects;
import tallygate.gateway.http.codec.RequestLimits;

/** Decides from a well-formed request head whether to read its body. */
final class Admission {
    private final Set<String> methods;
    private final Budget inFlight;

    Admission(Set<String> methods, Budget inFlight) {
        this.methods = methods;
        this.inFlight = inFlight;
    }

    Optional<HttpRejection> check(RequestHead head, RequestLimits limits) {
        if (!methods.contains(head.method())) {
            return Optional.of(HttpRejection.METHOD);
        }
        if (head.framing().hasBody() && (head.isMethod("GET") || head.isMethod("HEAD"))) {
            return Optional.of(HttpRejection.BODY_UNEXPECTED);
        }
        if (head.framing().length() > limits.bodyBytes()) {
            return Optional.of(HttpRejection.BODY_TOO_LARGE);
        }
        if (head.coding() != Coding.PLAIN) {
            return Optional.of(head.coding() == Coding.CODED ? HttpRejection.CONTENT_CODING : HttpRejection.MULTIPART);
        }
        if (head.expects() == Expects.OTHER) {
            return Optional.of(HttpRejection.EXPECTATION);
        }
        return inFlight.isExhausted(limits.inFlight()) ? Optional.of(HttpRejection.IN_FLIGHT) : Optional.empty();
    }
}
