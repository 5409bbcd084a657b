package tallygate.callback.outbound;

import java.util.Set;
import java.util.stream.Collectors;
import tallygate.signature.LetterCase;

/**
 * The allow list of internal hosts. A URL from outside may name these, with HTTP or HTTPS, although their addresses are
 * private.
 *
 * @param hosts {@code host:port}, compared exactly and without regard to case
 */
public record InsideHosts(Set<String> hosts) {
    public static final InsideHosts NONE = new InsideHosts(Set.of());

    public InsideHosts {
        hosts = hosts.stream().map(host -> LetterCase.lower(host)).collect(Collectors.toUnmodifiableSet());
        for (String host : hosts) {
            if (!host.matches("[^/@\\s]+:[0-9]{1,5}")) {
                throw new IllegalArgumentException("an internal host must be host:port, was '" + host + "'");
            }
        }
    }

    boolean holds(HttpTarget target) {
        return hosts.contains(LetterCase.lower((target.host() + ":" + target.port())));
    }
}
