package tallygate.callback.provider.recipe;

import java.util.Map;
import tallygate.callback.provider.EndpointOptions;

/** An endpoint's options and the settings that templates read as {@code key:NAME}. */
record Endpoint(EndpointOptions options, Map<String, String> settings) {
    Endpoint {
        settings = Map.copyOf(settings);
    }

    @Override
    public String toString() {
        return "Endpoint[" + options.endpoint() + "]";
    }
}
