package tallygate.signature;

import java.util.ArrayList;
import java.util.List;

/**
 * A request exactly as received off the wire: a re-encoded body or a re-written target no longer matches its signature.
 *
 * @param method in upper case
 * @param scheme {@code http} or {@code https}, as the sender called us (a trusted proxy may say so)
 * @param authority host and port as the sender called us, empty when unknown
 * @param target the raw request-target, path and query, never decoded or normalised
 * @param body the bytes received; must not be modified
 * @param remoteAddress the sender's address (the one before our trusted proxies), empty for recorded requests
 */
public record RawRequest(
        String method,
        String scheme,
        String authority,
        String target,
        List<Header> headers,
        byte[] body,
        String remoteAddress) {

    /** The absolute URL as the sender wrote it. */
    public String url() {
        return scheme + "://" + authority + target;
    }

    /** All values of a header, in order. */
    public List<String> headerValues(String name) {
        List<String> values = new ArrayList<>(1);
        for (Header header : headers) {
            if (header.isNamed(name)) {
                values.add(header.value());
            }
        }
        return values;
    }

    /** A copy in which the header has this one value. An existing header keeps its place and spelling. */
    public RawRequest withHeader(String name, String value) {
        List<Header> changed = new ArrayList<>(headers.size() + 1);
        boolean isSet = false;
        for (Header header : headers) {
            if (!header.isNamed(name)) {
                changed.add(header);
            } else if (!isSet) {
                changed.add(new Header(header.name(), value));
                isSet = true;
            }
        }
        if (!isSet) {
            changed.add(new Header(name, value));
        }
        return withHeaders(changed);
    }

    public RawRequest withHeaders(List<Header> other) {
        return new RawRequest(method, scheme, authority, target, other, body, remoteAddress);
    }

    public RawRequest withBody(byte[] other) {
        return new RawRequest(method, scheme, authority, target, headers, other, remoteAddress);
    }

    public RawRequest withTarget(String other) {
        return new RawRequest(method, scheme, authority, other, headers, body, remoteAddress);
    }

    /** The raw path: the target up to the question mark. */
    public String path() {
        int query = target.indexOf('?');
        return query < 0 ? target : target.substring(0, query);
    }

    /** The raw query string without the question mark, empty when there is none. */
    public String query() {
        int query = target.indexOf('?');
        return query < 0 ? "" : target.substring(query + 1);
    }
}
