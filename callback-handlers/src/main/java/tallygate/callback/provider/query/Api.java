package tallygate.callback.provider.query;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.outbound.Destination;

/**
 * The base URL of a provider's API.
 *
 * @param base without a slash at its end
 * @param isConfigured true if the operator configured it, which allows any address
 */
record Api(URI base, boolean isConfigured) {
    Api {
        boolean isHttp = "https".equalsIgnoreCase(base.getScheme()) || "http".equalsIgnoreCase(base.getScheme());
        if (!isHttp || base.getHost() == null || base.getRawQuery() != null || base.getRawFragment() != null) {
            throw new IllegalArgumentException("the API base must be an http or https URL");
        }
    }

    static Api ofProvider(URI base) {
        return new Api(base, false);
    }

    static Api configured(URI base) {
        return new Api(base, true);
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
                : new Destination.Listed(url, Set.of(base.getHost().toLowerCase(Locale.ROOT)));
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
            boolean isHere = base.getHost().equalsIgnoreCase(url.getHost())
                    && url.getRawUserInfo() == null
                    && url.getRawFragment() == null;
            String path = isHere && url.getRawPath() != null ? url.getRawPath() : "";
            String own = base.getRawPath() == null ? "" : base.getRawPath();
            return path.startsWith(own + "/")
                    ? Optional.of(
                            path.substring(own.length()) + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Encodes an untrusted value as a single path segment or query value. */
    static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
