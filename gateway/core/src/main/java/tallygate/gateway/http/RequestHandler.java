package tallygate.gateway.http;

import java.util.List;
import java.util.Set;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.signature.RawRequest;

/** Handles the requests of one listener. Runs on an event loop and must not block. */
@FunctionalInterface
public interface RequestHandler {
    /**
     * An exception thrown here is logged and answered with 500.
     *
     * @param reply to be used exactly once, from any thread; a reply after the listener's answer deadline is dropped
     */
    void handle(RawRequest request, Reply reply);

    /** Supported methods. Others get 405 before the body is read. TRACE and CONNECT are always rejected. */
    default Set<String> methods() {
        return Set.of("GET", "HEAD", "POST", "PUT", "OPTIONS");
    }

    /**
     * A per-target body limit below the listener's. Larger bodies get 413 without being read. Called on an event loop.
     *
     * @param target raw path and query
     */
    default int bodyBytesMax(String target) {
        return Integer.MAX_VALUE;
    }

    /** Sends the response to one request. */
    @FunctionalInterface
    interface Reply {
        /** @throws IllegalStateException when this request was answered before by the same handler */
        void send(HttpReply answer);

        /** The lower-case DNS names and URIs of the client certificate, or else its common name. */
        default List<String> clientNames() {
            return List.of();
        }
    }
}
