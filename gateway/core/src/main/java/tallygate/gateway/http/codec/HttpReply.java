package tallygate.gateway.http.codec;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import tallygate.signature.Header;

/**
 * An HTTP response.
 *
 * @param status 200 to 599; 204 and 304 have no body
 * @param headers besides Content-Type, Content-Length, Date and Connection, which the listener writes; names are
 *     tokens, values visible ASCII, blanks and tabs
 * @param contentType empty for none
 * @param body must not be modified
 */
public record HttpReply(int status, List<Header> headers, String contentType, byte[] body) {
    private static final byte[] NOTHING = {};
    private static final Set<String> WRITTEN_BY_LISTENER =
            Set.of("content-type", "content-length", "date", "connection", "transfer-encoding", "keep-alive");

    public HttpReply {
        headers = List.copyOf(headers);
        if (status < 200 || status > 599) {
            throw new IllegalArgumentException("status must be 200..599, was " + status);
        }
        if ((status == 204 || status == 304) && body.length > 0) {
            throw new IllegalArgumentException(
                    "a response with status " + status + " has no body, this one has " + body.length + " bytes");
        }
        headers.forEach(HttpReply::check);
        if (!Ascii.isFieldValue(contentType)) {
            throw new IllegalArgumentException("content type holds a control or non-ASCII character");
        }
    }

    public static HttpReply empty(int status) {
        return new HttpReply(status, List.of(), "", NOTHING);
    }

    private static void check(Header header) {
        if (!Ascii.isToken(header.name()) || !Ascii.isFieldValue(header.value())) {
            throw new IllegalArgumentException("header " + header.name().length()
                    + " characters long: its name is no token or its value holds a control or non-ASCII character");
        }
        if (WRITTEN_BY_LISTENER.contains(header.name().toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException("header " + header.name() + " is written by the listener");
        }
    }
}
