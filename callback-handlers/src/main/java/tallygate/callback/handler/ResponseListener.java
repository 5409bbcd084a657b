package tallygate.callback.handler;

import java.util.function.Consumer;
import java.util.function.Supplier;
import tallygate.callback.FailedCall;

/**
 * A listener for failed calls to which an HTTP handler also shows each successful 2xx response, unless the route's
 * {@code success-when} defines success. It may be called on an I/O thread, and must not block.
 */
public interface ResponseListener extends Consumer<FailedCall> {
    /** Whether an HTML page counts as done, although the route's {@code success-when} would retry it. */
    boolean acceptsPage();

    /** @param exchange describes the call without its credentials, which takes some time */
    void acceptSuccess(byte[] body, Supplier<FailedCall> exchange);
}
