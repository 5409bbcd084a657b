package tallygate.gateway.task.store;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Passes to a node's worker what {@link RouteRefusals} has found for the alerts. Thread-safe. */
public final class KnownRefusals {
    private final Map<String, Set<String>> unwanted = new ConcurrentHashMap<>();

    public void set(String route, Set<String> types) {
        unwanted.put(route, Set.copyOf(types));
    }

    /** Whether the route's shop is known to refuse every event of the type. */
    public boolean isUnwanted(String route, String type) {
        return unwanted.getOrDefault(route, Set.of()).contains(type);
    }
}
