package tallygate.callback.handler;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.Delivery;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpTarget;
import tallygate.signature.Header;
import tallygate.signature.LetterCase;
import tallygate.signature.RawRequest;

/**
 * Forwards a callback's method, query, headers and body unchanged, so that the receiver's own signature check passes.
 * Hop-by-hop headers are dropped (RFC 9110, 7.6.1) and Host is replaced.
 */
final class OriginalRequest {
    private static final Set<String> HOP_BY_HOP_HEADERS = Set.of(
            "host",
            "content-length",
            "connection",
            "keep-alive",
            "proxy-connection",
            "proxy-authenticate",
            "proxy-authorization",
            "te",
            "trailer",
            "transfer-encoding",
            "upgrade",
            "expect");

    private static final Set<String> READABLE_ENCODINGS = Set.of("identity", "gzip", "x-gzip", "deflate");

    private OriginalRequest() {}

    /** @param extraHeaders added where the callback has no header of that name */
    static HttpCall of(Delivery delivery, HttpTarget target, List<Header> extraHeaders) {
        RawRequest request = delivery.request();
        if (request.method().isEmpty()) {
            throw new IllegalArgumentException(
                    "the task was not made from a callback, so there is no original to send");
        }
        List<String> connectionHeaders = request.headerValues("Connection").stream()
                .flatMap(value -> List.of(value.split(",")).stream())
                .map(name -> LetterCase.lower(name.strip()))
                .toList();
        var headers = new ArrayList<Header>();
        for (Header header : request.headers()) {
            String name = header.name().toLowerCase(Locale.ROOT);
            if (!HOP_BY_HOP_HEADERS.contains(name) && !connectionHeaders.contains(name)) {
                headers.add(name.equals("accept-encoding") ? decodable(header) : header);
            }
        }
        for (Header header : extraHeaders) {
            if (request.headerValues(header.name()).isEmpty()) {
                headers.add(header);
            }
        }
        headers.add(new Header(DeliveryMark.HEADER, DeliveryMark.of(target)));
        return new HttpCall(request.method(), target.withResource(resource(target, delivery)), headers, request.body());
    }

    /** Removes the encodings in which the script's response could not be read. */
    static Header decodable(Header acceptEncoding) {
        String kept = Arrays.stream(acceptEncoding.value().split(",", -1))
                .filter(entry -> READABLE_ENCODINGS.contains(LetterCase.lower(entry.split(";", 2)[0].strip())))
                .collect(Collectors.joining(","))
                .strip();
        return new Header(acceptEncoding.name(), kept.isEmpty() ? "identity" : kept);
    }

    /** Appends the path after the endpoint's name to the URL's path, and the callback's query to the URL's query. */
    private static String resource(HttpTarget target, Delivery delivery) {
        RawRequest request = delivery.request();
        String[] configured = target.resource().split("\\?", 2);
        String endpoint = "/callbacks/" + delivery.endpoint() + "/";
        String suffix = request.path().startsWith(endpoint) ? request.path().substring(endpoint.length()) : "";
        String path =
                suffix.isEmpty() || configured[0].endsWith("/") ? configured[0] + suffix : configured[0] + "/" + suffix;
        String resource = configured.length == 1 ? path : path + "?" + configured[1];
        return request.query().isEmpty() ? resource : resource + (configured.length == 1 ? "?" : "&") + request.query();
    }
}
