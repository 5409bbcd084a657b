package tallygate.callback.outbound;

import java.io.IOException;
import java.io.OutputStream;

/** Sends one outbound request. {@link GuardedOutbound} is the production implementation. */
@FunctionalInterface
public interface Outbound {
    /**
     * Blocks until the response is complete or times out. Redirects are returned, not followed.
     *
     * @throws InterruptedException if interrupted; the request may have arrived
     */
    OutboundAnswer send(OutboundRequest request) throws InterruptedException;

    /**
     * Streams a 2xx response body instead of returning it. An oversized or truncated body is a failure, and the partial
     * output must be discarded. The request's own limit applies to other statuses.
     *
     * <p>This default is for test doubles: it buffers the body and ignores {@code bytesMax}. {@link GuardedOutbound}
     * overrides it.
     *
     * @throws IOException if writing to the stream fails
     */
    default OutboundAnswer download(OutboundRequest request, OutputStream into, long bytesMax)
            throws IOException, InterruptedException {
        OutboundAnswer answer = send(request);
        if (answer instanceof OutboundAnswer.Answered whole && whole.isSuccess()) {
            into.write(whole.body());
            return new OutboundAnswer.Answered(whole.status(), whole.headers(), new byte[0]);
        }
        return answer;
    }
}
