package tallygate.callback.provider.recipe;

import java.nio.charset.StandardCharsets;
import tallygate.callback.provider.read.UnreadableException;

/** Supplies one template value from a request. An absent value is an empty string. */
@FunctionalInterface
interface Source {
    String text(Scope scope) throws UnreadableException;

    /** The value as bytes. The body overrides this so that it is never decoded. */
    default byte[] bytes(Scope scope) throws UnreadableException {
        return text(scope).getBytes(StandardCharsets.UTF_8);
    }
}
