package tallygate.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tallygate.config.source.Origin;
import tallygate.config.source.Paths;
import tallygate.config.source.Problem;

/**
 * An endpoint's provider-specific credentials and options. The provider definition validates them; this class keeps
 * their locations for error messages.
 */
public final class EndpointCredentials {
    private final String path;
    private final Origin origin;
    private final Map<String, Origin> keyOrigins;
    private final Map<String, Credential> values;

    /** @param keyOrigins the locations of all the endpoint's keys, including the common ones */
    EndpointCredentials(String path, Origin origin, Map<String, Origin> keyOrigins, Map<String, Credential> values) {
        this.path = path;
        this.origin = origin;
        this.keyOrigins = Map.copyOf(keyOrigins);
        this.values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** In the order of the file. */
    public Map<String, Credential> values() {
        return values;
    }

    public Optional<Credential> value(String key) {
        return Optional.ofNullable(values.get(key));
    }

    /** Creates a problem for an invalid or missing key. */
    public Problem problem(String key, String sentence) {
        return new Problem(Paths.member(path, key), keyOrigins.getOrDefault(key, origin), sentence);
    }

    @Override
    public String toString() {
        return "EndpointCredentials[" + path + ", " + values.keySet() + "]";
    }
}
