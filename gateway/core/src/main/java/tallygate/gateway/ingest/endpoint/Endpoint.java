package tallygate.gateway.ingest.endpoint;

import java.util.List;
import java.util.Set;
import tallygate.callback.provider.BoundProvider;
import tallygate.gateway.task.routing.EventRouting;

/**
 * A URL that a provider calls.
 *
 * @param name the last part of {@code /callbacks/{name}}
 * @param account the scope of event ids: two endpoints may share one
 * @param provider the definition's name, for example {@code stripe}
 * @param routing which routes get its events
 * @param bound the definition with this endpoint's keys
 * @param methods HTTP methods that the provider uses; others get a fixed response without verification
 * @param aliases paths that were registered with the provider before, each exactly as registered
 * @param bodyBytesMax body limit of this endpoint, in addition to the listener's
 * @param clientNames accepted client certificate names, in lower case; empty if no certificate is required
 */
public record Endpoint(
        String name,
        String account,
        String provider,
        EventRouting routing,
        BoundProvider bound,
        Set<String> methods,
        List<String> aliases,
        IpAllowList allowed,
        int bodyBytesMax,
        Set<String> clientNames) {

    public Endpoint {
        methods = Set.copyOf(methods);
        aliases = List.copyOf(aliases);
        clientNames = Set.copyOf(clientNames);
        if (name.isEmpty() || !name.chars().allMatch(Endpoint::isPlain)) {
            throw new IllegalArgumentException("endpoint name must be letters, digits, '-', '_' or '.', was " + name);
        }
        if (bodyBytesMax < 0) {
            throw new IllegalArgumentException("endpoint " + name + ": bodyBytesMax is negative, " + bodyBytesMax);
        }
        if (methods.isEmpty()) {
            throw new IllegalArgumentException("endpoint " + name + " needs a method");
        }
        for (String alias : aliases) {
            if (!CanonicalPath.is(alias)) {
                throw new IllegalArgumentException("endpoint " + name + ": path " + alias
                        + " must start with '/' and hold no '%', '//', '/.', '\\', ';' or '?'");
            }
        }
    }

    public Endpoint withRouting(EventRouting other) {
        return new Endpoint(
                name, account, provider, other, bound, methods, aliases, allowed, bodyBytesMax, clientNames);
    }

    /** The name of the main route. */
    public String route() {
        return routing.main().route();
    }

    /** @param names in the certificate that the client showed */
    public boolean admits(List<String> names) {
        return clientNames.isEmpty() || names.stream().anyMatch(clientNames::contains);
    }

    private static boolean isPlain(int c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_' || c == '.';
    }
}
