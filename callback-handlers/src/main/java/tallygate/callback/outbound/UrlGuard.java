package tallygate.callback.outbound;

import java.net.InetAddress;
import java.util.List;
import java.util.regex.Pattern;
import tallygate.signature.LetterCase;

/** The SSRF policy: checks a URL, then its resolved addresses. No I/O. */
final class UrlGuard {
    private static final int HTTPS = 443;

    /** Non-canonical forms that some parsers accept as IPv4: 2130706433, 0x7f.1, 127.1. */
    private static final Pattern NON_CANONICAL_IPV4 =
            Pattern.compile("(0x[0-9a-f]*|[0-9]+)(\\.(0x[0-9a-f]*|[0-9]+))*\\.?");

    private static final Pattern DOTTED_DECIMAL = Pattern.compile("(0|[1-9][0-9]{0,2})(\\.(0|[1-9][0-9]{0,2})){3}");

    /** The internal hosts that the operator allows for URLs from outside the configuration. */
    private final InsideHosts inside;

    UrlGuard(InsideHosts inside) {
        this.inside = inside;
    }

    /**
     * Checks what can be checked before the DNS lookup. {@link Destination} has the rule for each origin of a URL.
     *
     * @throws IllegalArgumentException if the URL is invalid
     */
    HttpTarget target(Destination to) throws ForbiddenException {
        HttpTarget target = HttpTarget.of(to.url());
        String host = LetterCase.lower(target.host());
        if (NON_CANONICAL_IPV4.matcher(host).matches()
                && !DOTTED_DECIMAL.matcher(host).matches()) {
            throw new ForbiddenException("the host is an ambiguous numeric address");
        }
        switch (to) {
            case Destination.Configured _ -> {}
            case Destination.Foreign _ -> {
                if (!target.isTls() && !inside.holds(target)) {
                    throw new ForbiddenException(
                            "https is required; http:// is allowed only for listed internal hosts");
                }
            }
            case Destination.Listed listed -> {
                if (!target.isTls() || target.port() != HTTPS) {
                    throw new ForbiddenException("https on port 443 is required");
                }
                if (!listed.hosts().contains(host)) {
                    throw new ForbiddenException("host '" + shown(host) + "' is not one of " + listed.hosts());
                }
            }
        }
        return target;
    }

    /** Every address must be allowed, because the connection may use any of them. */
    void check(Destination to, HttpTarget target, List<InetAddress> addresses) throws ForbiddenException {
        boolean mayBeInside = switch (to) {
            case Destination.Configured _ -> true;
            case Destination.Foreign _ -> inside.holds(target);
            case Destination.Listed _ -> false;
        };
        if (addresses.isEmpty()) {
            throw new ForbiddenException("host '" + shown(target.host()) + "' has no address");
        }
        for (InetAddress address : addresses) {
            switch (AddressClass.of(address)) {
                case PUBLIC -> {}
                case INSIDE -> {
                    if (!mayBeInside) {
                        throw new ForbiddenException("host '" + shown(target.host())
                                + "' is an internal address; list it as host:port to allow it");
                    }
                }
                case NEVER ->
                    throw new ForbiddenException(
                            "host '" + shown(target.host()) + "' has a link-local or reserved address");
            }
        }
    }

    private static String shown(String host) {
        return host.length() <= 100 ? host : host.substring(0, 100) + "…";
    }
}
