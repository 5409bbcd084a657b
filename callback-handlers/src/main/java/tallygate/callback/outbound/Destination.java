package tallygate.callback.outbound;

import java.net.URI;
import java.util.Set;
import tallygate.signature.LetterCase;

/** A URL and its origin, which determines the addresses it may resolve to. */
public sealed interface Destination {
    URI url();

    /** A URL from the configuration. Plain HTTP, private and loopback addresses are allowed. */
    record Configured(URI url) implements Destination {
        @Override
        public String toString() {
            return shown(url);
        }
    }

    /**
     * A URL from outside, given by a callback, a participant or an API caller. It must use HTTPS and resolve to a
     * public address, unless the operator has listed its host as internal.
     */
    record Foreign(URI url) implements Destination {
        @Override
        public String toString() {
            return shown(url);
        }
    }

    /**
     * A URL of a provider's server. It must name one of these hosts, use HTTPS on port 443 and resolve to a public
     * address.
     *
     * @param hosts names in lower case, compared exactly
     */
    record Listed(URI url, Set<String> hosts) implements Destination {
        public Listed {
            hosts = Set.copyOf(hosts);
            for (String host : hosts) {
                if (host.isEmpty() || !host.equals(LetterCase.lower(host))) {
                    throw new IllegalArgumentException("a listed host must be a lower-case name, was '" + host + "'");
                }
            }
        }

        @Override
        public String toString() {
            return shown(url);
        }
    }

    /** Omits path and query, which may contain credentials. */
    private static String shown(URI url) {
        return url.getScheme() + "://" + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }
}
