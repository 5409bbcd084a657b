package tallygate.callback;

import java.util.function.Consumer;

/**
 * The HTTP exchange of an attempt that did not succeed. It is kept apart from {@link Outcome}, whose text is logged and
 * stored unencrypted.
 *
 * @param url without credentials or query
 * @param status 0 if there was no response
 * @param body the first {@link #BODY_BYTES_MAX} bytes of the response
 */
public record FailedCall(String url, int status, long durationMillis, String body, boolean isTruncated) {
    public static final int BODY_BYTES_MAX = 4096;

    /** Bound by the worker for the duration of one attempt. */
    public static final ScopedValue<Consumer<FailedCall>> LISTENER = ScopedValue.newInstance();

    public FailedCall withBody(String replacement) {
        return new FailedCall(url, status, durationMillis, replacement, isTruncated);
    }

    /**
     * Whether the receiver's own code may have turned this event down. No response, a redirect, a maintenance page, a
     * rate limit and a proxy's error concern every event. The worker puts off the retries of an event type that the
     * receiver always refuses.
     */
    public boolean isRefusal() {
        return status / 100 == 2
                ? !HtmlPage.matches(body)
                : status >= 400 && status <= 501 && status != 408 && status != 429;
    }

    /** Whether a proxy has stopped waiting for the receiver. 524 is Cloudflare's status for that. */
    public boolean isGatewayTimeout() {
        return status == 504 || status == 524;
    }

    /** Omits the body, which must not reach a log. */
    @Override
    public String toString() {
        return "FailedCall[status=" + status + "]";
    }
}
