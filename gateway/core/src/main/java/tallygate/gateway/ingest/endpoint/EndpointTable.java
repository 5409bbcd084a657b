package tallygate.gateway.ingest.endpoint;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tallygate.callback.handler.DeliveryMark;
import tallygate.signature.RawRequest;

/**
 * All endpoints of a configuration, checked against each other. Immutable: a reload is another table.
 *
 * @param ownMarks the {@link DeliveryMark}s of the configuration's forwarding routes
 */
public record EndpointTable(List<Endpoint> endpoints, Set<String> ownMarks) {
    public static final String PREFIX = "/callbacks/";

    public EndpointTable(List<Endpoint> endpoints) {
        this(endpoints, Set.of());
    }

    public EndpointTable {
        ownMarks = Set.copyOf(ownMarks);
        endpoints = List.copyOf(endpoints);
        Set<String> names = new HashSet<>();
        Set<String> paths = new HashSet<>();
        for (Endpoint endpoint : endpoints) {
            if (!names.add(endpoint.name())) {
                throw new IllegalArgumentException("two endpoints are called " + endpoint.name());
            }
            for (String alias : endpoint.aliases()) {
                if (!paths.add(alias)) {
                    throw new IllegalArgumentException("two endpoints have the path " + alias);
                }
                if (alias.startsWith(PREFIX)) {
                    throw new IllegalArgumentException("endpoint " + endpoint.name() + ": path " + alias
                            + " lies below " + PREFIX + ", which belongs to endpoint names");
                }
            }
        }
    }

    /** Whether this gateway forwarded the request itself. Acknowledged as a duplicate, it would count as delivered. */
    public boolean isOwnDelivery(RawRequest request) {
        return !ownMarks.isEmpty()
                && request.headerValues(DeliveryMark.HEADER).stream()
                        .anyMatch(via -> ownMarks.stream().anyMatch(via::contains));
    }
}
