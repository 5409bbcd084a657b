package tallygate.gateway.ingest;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.ingest.commit.ActiveEndpoint;
import tallygate.gateway.ingest.endpoint.CanonicalPath;
import tallygate.gateway.ingest.endpoint.EndpointTable;

/** Maps a raw request target to its endpoint. Paths are never normalised. */
final class EndpointRouter {
    private final Map<String, ActiveEndpoint> byName;
    private final Map<String, ActiveEndpoint> byPath;

    EndpointRouter(List<ActiveEndpoint> activeEndpoints) {
        Map<String, ActiveEndpoint> names = new HashMap<>();
        Map<String, ActiveEndpoint> paths = new HashMap<>();
        for (ActiveEndpoint activeEndpoint : activeEndpoints) {
            names.put(activeEndpoint.endpoint().name(), activeEndpoint);
            activeEndpoint.endpoint().aliases().forEach(alias -> paths.put(alias, activeEndpoint));
        }
        for (ActiveEndpoint activeEndpoint : activeEndpoints) {
            activeEndpoint
                    .endpoint()
                    .aliases()
                    .forEach(alias -> paths.putIfAbsent(toggleTrailingSlash(alias), activeEndpoint));
        }
        byName = Map.copyOf(names);
        byPath = Map.copyOf(paths);
    }

    Optional<ActiveEndpoint> named(String endpoint) {
        return Optional.ofNullable(byName.get(endpoint));
    }

    /** @param target path and query; the query belongs to the provider and takes no part in routing */
    Optional<ActiveEndpoint> find(String target) {
        int query = target.indexOf('?');
        String path = query < 0 ? target : target.substring(0, query);
        if (!path.startsWith(EndpointTable.PREFIX)) {
            return Optional.ofNullable(byPath.get(path)).or(() -> belowOwnPath(path));
        }
        int from = EndpointTable.PREFIX.length();
        int slash = path.indexOf('/', from);
        Optional<ActiveEndpoint> match =
                Optional.ofNullable(byName.get(slash < 0 ? path.substring(from) : path.substring(from, slash)));
        return slash < 0 || CanonicalPath.is(path) ? match : Optional.empty();
    }

    /** Some shops put the order number after the registered path. The longest registered path wins. */
    private Optional<ActiveEndpoint> belowOwnPath(String path) {
        return byPath.entrySet().stream()
                .filter(entry -> entry.getKey().endsWith("/") && path.startsWith(entry.getKey()))
                .max(Comparator.comparingInt(entry -> entry.getKey().length()))
                .filter(_ -> CanonicalPath.is(path))
                .map(Map.Entry::getValue);
    }

    /** Toggles the trailing slash. Senders differ on it, and a redirect would lose the body. */
    private static String toggleTrailingSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path + "/";
    }
}
