package tallygate.callback.provider.catalog;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.EndpointOptions.Environment;
import tallygate.callback.provider.Problem;
import tallygate.callback.provider.read.Moments;
import tallygate.signature.LetterCase;

/** The configuration keys that every provider accepts. */
final class CommonKeys {
    static final String KEY_VALIDITY = "key-validity";
    static final String REVOKE_FROM = "revoke-from";

    static final List<CredentialKey> ALL = List.of(
            CredentialKey.optional(
                    OrderField.KEY,
                    Kind.PLAIN,
                    "the field that holds your order number, instead of the default: a name such as metadata.cart, a"
                            + " JSON pointer, or a list of these"),
            CredentialKey.optional(
                    "environment",
                    Kind.PLAIN,
                    "live or test; a live endpoint stores test events but does not deliver them; in production, the"
                            + " default is live"),
            CredentialKey.optional(
                    "merchant-id",
                    Kind.PLAIN,
                    "reject events that name another merchant; one id or a list, whose first makes API calls"),
            CredentialKey.optional(
                    "app-id", Kind.PLAIN, "reject events that name another application; one id or a list"),
            CredentialKey.optional(
                    "public-url", Kind.PLAIN, "the URL registered with the provider, if a proxy rewrites it"),
            CredentialKey.optional(
                    "tolerance",
                    Kind.PLAIN,
                    "maximum age of a signed timestamp, 1s..7d, instead of the provider's default"),
            CredentialKey.optional(
                    KEY_VALIDITY,
                    Kind.SECRETS_BY_ID,
                    "validity period of a key, by slot or id: secrets[1]: ../2026-12-01T00:00:00Z"),
            CredentialKey.optional(
                    REVOKE_FROM,
                    Kind.SECRETS_BY_ID,
                    "revocation time of a leaked key, by slot or id: secrets[0]: 2026-12-01T00:00:00Z; earlier events"
                            + " stay, and 'tallygate keys signed' lists them"));

    private static final Pattern DURATION = Pattern.compile("([0-9]{1,6})(s|m|h|d)");

    private CommonKeys() {}

    /** Reads an endpoint's options. Invalid values are skipped and added to the problems. */
    static EndpointOptions options(String endpoint, Credentials credentials, List<Problem> problems) {
        List<String> appIds = identities("app-id", credentials, problems);
        List<String> merchantIds = identities("merchant-id", credentials, problems);
        return new EndpointOptions(
                endpoint,
                publicUrl(credentials, problems),
                merchantIds.stream().findFirst(),
                appIds.stream().findFirst(),
                tolerance(credentials, problems),
                environment(credentials, problems),
                appIds,
                merchantIds);
    }

    private static List<String> identities(String key, Credentials credentials, List<Problem> problems) {
        List<String> ids = credentials.texts(key).stream().map(String::strip).toList();
        if (ids.contains("")) {
            problems.add(new Problem(key, "must be a non-empty string or a list of them"));
        }
        return ids;
    }

    private static Optional<String> singleValue(String key, Credentials credentials, List<Problem> problems) {
        if (!credentials.names().contains(key)) {
            return Optional.empty();
        }
        Optional<String> text = credentials.text(key).map(String::strip).filter(t -> !t.isEmpty());
        if (text.isEmpty()) {
            problems.add(new Problem(key, "must be a single non-empty string"));
        }
        return text;
    }

    private static Optional<String> publicUrl(Credentials credentials, List<Problem> problems) {
        Optional<String> text = singleValue("public-url", credentials, problems);
        if (text.isPresent() && !isAbsoluteHttp(text.get())) {
            problems.add(new Problem("public-url", "must be an absolute http or https URL, was '" + text.get() + "'"));
            return Optional.empty();
        }
        return text;
    }

    private static boolean isAbsoluteHttp(String url) {
        try {
            URI uri = URI.create(url);
            boolean isHttp = "https".equalsIgnoreCase(uri.getScheme()) || "http".equalsIgnoreCase(uri.getScheme());
            return isHttp && uri.getRawAuthority() != null && uri.getRawFragment() == null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Optional<Duration> tolerance(Credentials credentials, List<Problem> problems) {
        Optional<String> text = singleValue("tolerance", credentials, problems);
        Optional<Duration> read = text.flatMap(value -> Moments.duration(value, DURATION))
                .filter(d -> d.compareTo(EndpointOptions.TOLERANCE_MIN) >= 0)
                .filter(d -> d.compareTo(EndpointOptions.TOLERANCE_MAX) <= 0);
        if (text.isPresent() && read.isEmpty()) {
            problems.add(new Problem(
                    "tolerance",
                    "must be 1s..7d, for example 300s or 10m, was '" + text.get() + "'; the check cannot be disabled"));
        }
        return read;
    }

    private static Environment environment(Credentials credentials, List<Problem> problems) {
        Optional<String> text = singleValue("environment", credentials, problems);
        if (text.isEmpty()) {
            return Environment.ANY;
        }
        return switch (LetterCase.lower(text.get())) {
            case "live" -> Environment.LIVE;
            case "test" -> Environment.TEST;
            default -> {
                problems.add(new Problem("environment", "must be live or test, was '" + text.get() + "'"));
                yield Environment.ANY;
            }
        };
    }
}
