package tallygate.callback.handler;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.signature.Header;
import tallygate.signature.WireText;

/** Removes our credentials from a response before it is stored. Debug pages often repeat the request's headers. */
final class EchoedCredentials {
    /** A shorter value would match ordinary text. */
    private static final int LENGTH_MIN = 6;

    private static final Pattern CREDENTIAL_HEADER =
            Pattern.compile("(?i)(?!idempotency-key$).*(?:auth|token|secret|hash|key|cookie|passw).*");

    private EchoedCredentials() {}

    /** @param sent the request's own headers, besides the configured ones */
    static String remove(String body, HttpConfig config, List<Header> sent) {
        List<String> secrets = new ArrayList<>();
        config.secrets().forEach(secret -> secrets.add(secret.replaceFirst("^whsec_", "")));
        Stream.concat(
                        config.client().headers().stream(),
                        sent.stream()
                                .filter(header ->
                                        CREDENTIAL_HEADER.matcher(header.name()).matches()))
                .forEach(header -> secrets.addAll(secretsOf(header.value())));
        for (String parameter : Objects.toString(config.url().getRawQuery(), "").split("&", -1)) {
            secrets.add(parameter.substring(parameter.indexOf('=') + 1));
        }
        secrets.removeIf(secret -> secret.length() < LENGTH_MIN);
        secrets.sort(Comparator.comparingInt(String::length).reversed());
        String cleaned = body;
        for (String secret : secrets) {
            cleaned = cleaned.replace(secret, "•••")
                    .replace(secret.replace("/", "\\/"), "•••")
                    .replace(URLEncoder.encode(secret, StandardCharsets.UTF_8), "•••");
        }
        return cleaned;
    }

    /** A token without its scheme, and the password inside basic credentials. */
    private static List<String> secretsOf(String value) {
        String token = value.replaceFirst("^(?i:bearer|basic) +", "");
        Optional<String> password = WireText.BASE64
                .decode(token)
                .filter(_ -> value.regionMatches(true, 0, "basic ", 0, 6))
                .map(login -> new String(login, StandardCharsets.UTF_8))
                .map(login -> login.substring(login.indexOf(':') + 1));
        return Stream.concat(Stream.of(token), password.stream()).toList();
    }
}
