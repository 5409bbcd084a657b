package tallygate.gateway.local;

import org.jspecify.annotations.Nullable;

/** A local handler cannot run as it is installed. The message names cause and remedy, and is safe to log. */
final class HandlerSetupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    HandlerSetupException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
