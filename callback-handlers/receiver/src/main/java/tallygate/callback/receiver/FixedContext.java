package tallygate.callback.receiver;

import java.sql.Connection;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

final class FixedContext implements HandlerContext {
    private final @Nullable Connection transaction;
    private final Map<String, String> settings;

    FixedContext(@Nullable Connection transaction, Map<String, String> settings) {
        this.transaction = transaction;
        this.settings = Collections.unmodifiableMap(settings);
    }

    @Override
    public Connection transaction() {
        if (transaction == null) {
            throw new IllegalStateException("there is no transaction; add database to the route's handler");
        }
        return transaction;
    }

    @Override
    public Map<String, String> settings() {
        return settings;
    }
}
