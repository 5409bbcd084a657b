package tallygate.callback.provider.query;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.outbound.Destination;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.signature.Header;
import tallygate.signature.LetterCase;

/**
 * The address of a provider's API, and the headers that every request to it carries.
 *
 * @param base without a slash at its end
 * @param isConfigured true if the operator configured it, which allows any address
 * @param headers may hold credentials, and are never printed
 */
record Api(URI base, boolean isConfigured, List<Header> headers) {
    Api {
        boolean isHttp = "https".equalsIgnoreCase(base.getScheme()) || "http".equalsIgnoreCase(base.getScheme());
        if (!isHttp || base.getHost() == null || base.getRawQuery() != null || base.getRawFragment() != null) {
            throw new IllegalArgumentException("the API base must be an http or https URL");
        }
    }

    static Api ofProvider(URI base) {
        return new Api(base, false, List.of());
    }

    static Api configured(URI base) {
        return new Api(base, true, List.of());
    }

    Api withHeader(String name, String value) {
        return new Api(
                base,
                isConfigured,
                Stream.concat(headers.stream(), Stream.of(new Header(name, value)))
                        .toList());
    }

    Api withBearer(String token) {
        return withHeader("Authorization", "Bearer " + token);
    }

    OutboundRequest get(String resource) {
        return withHeaders(OutboundRequest.get(at(resource)));
    }

    OutboundRequest postForm(String resource, String form) {
        return withHeaders(OutboundRequest.post(at(resource), "application/x-www-form-urlencoded", form));
    }

    OutboundRequest postJson(String resource, String json) {
        return withHeaders(OutboundRequest.post(at(resource), "application/json", json));
    }

    OutboundRequest withHeaders(OutboundRequest request) {
        List<Header> all =
                Stream.concat(request.headers().stream(), headers.stream()).toList();
        return new OutboundRequest(request.method(), request.to(), all, request.body(), request.limits());
    }

    /**
     * A resource of the API.
     *
     * @param resource path and query, encoded, beginning with a slash
     */
    Destination at(String resource) {
        URI url = URI.create(base + resource);
        return isConfigured
                ? new Destination.Configured(url)
                : new Destination.Listed(url, Set.of(LetterCase.lower(base.getHost())));
    }

    /** The full path and query of a resource, which some providers require to be signed. */
    String signedPath(String resource) {
        String path = base.getRawPath() == null ? "" : base.getRawPath();
        return path + resource;
    }

    /** The resource of a link in a response; empty if it points outside this API. */
    Optional<String> resourceOf(String link) {
        try {
            URI url = URI.create(link);
            boolean isSameHost = base.getHost().equalsIgnoreCase(url.getHost())
                    && url.getRawUserInfo() == null
                    && url.getRawFragment() == null;
            String path = isSameHost && url.getRawPath() != null ? url.getRawPath() : "";
            String basePath = base.getRawPath() == null ? "" : base.getRawPath();
            return path.startsWith(basePath + "/")
                    ? Optional.of(path.substring(basePath.length())
                            + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Encodes an untrusted value as a single path segment or query value. */
    static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return "Api[" + base + "]";
    }
}
