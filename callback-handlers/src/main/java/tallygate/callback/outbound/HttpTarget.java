package tallygate.callback.outbound;

import java.net.URI;
import tallygate.signature.LetterCase;

/**
 * The server and resource of an HTTP call.
 *
 * @param host a name or address, IPv6 without brackets
 * @param resource raw path and query as they stand in the request line
 */
public record HttpTarget(boolean isTls, String host, int port, String resource) {
    /** @throws IllegalArgumentException when the URL is not an absolute http or https URL that can be called */
    public static HttpTarget of(URI url) {
        String scheme = url.getScheme() == null ? "" : LetterCase.lower(url.getScheme());
        if (!scheme.equals("http") && !scheme.equals("https")) {
            throw new IllegalArgumentException("the url begins with http:// or https://");
        }
        ServerAddress server = ServerAddress.of(url);
        if (server.parsed().getRawUserInfo() != null || url.getRawFragment() != null) {
            throw new IllegalArgumentException("the url holds neither a user nor a #fragment");
        }
        boolean isTls = scheme.equals("https");
        URI ascii = URI.create(url.toASCIIString()); // percent-encodes non-ASCII characters (RFC 3987 section 3.1)
        String path = ascii.getRawPath() == null || ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath();
        String query = ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery();
        return new HttpTarget(isTls, server.host(), server.portOr(isTls ? 443 : 80), path + query);
    }

    public HttpTarget withResource(String other) {
        return new HttpTarget(isTls, host, port, other);
    }

    /** Whether scheme, host and port are equal. */
    public boolean isSameServerAs(HttpTarget other) {
        return isTls == other.isTls && port == other.port && host.equalsIgnoreCase(other.host);
    }

    /** The value of the Host header. */
    public String authority() {
        String name = host.contains(":") ? "[" + host + "]" : host;
        return port == (isTls ? 443 : 80) ? name : name + ":" + port;
    }

    /** For logs and errors: without the query, which may hold a key. */
    public String shown() {
        int query = resource.indexOf('?');
        return (isTls ? "https://" : "http://") + authority() + (query < 0 ? resource : resource.substring(0, query));
    }
}
