package tallygate.gateway.cli.restore;

import java.io.IOException;
import tallygate.config.text.Messages;
import tallygate.gateway.cli.support.Terminal;

/** The inputs cannot give a complete restore. The message is for the operator. */
final class RestoreException extends IOException {
    private static final long serialVersionUID = 1L;

    RestoreException(String key, Object... arguments) {
        super(message(key, arguments));
    }

    static String message(String key, Object... arguments) {
        return Messages.of("restore", Terminal.language()).get(key, arguments);
    }
}
