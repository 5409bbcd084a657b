package tallygate.gateway.admin.account;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** The session cookie: HttpOnly, SameSite, Secure over TLS, and bound to this host if this listener has TLS. */
public final class Cookies {
    private static final String PLAIN = "tallygate";
    private static final String ENCRYPTED = "__Host-tallygate";

    private static final String ATTEMPT = "-sign-in";

    /** The first entry is the browser's connection. */
    private static final Pattern FORWARDED_PROTO = Pattern.compile("(?i)^\\s*https\\b");

    private static final Pattern FORWARDED = Pattern.compile("(?i)^[^,]*\\bproto=\"?https\\b");

    private Cookies() {}

    public static Optional<String> session(RawRequest request) {
        return named(request, name(request));
    }

    /** The browser's time zone, as the console's script reports it; unchecked. */
    public static Optional<String> zone(RawRequest request) {
        return named(request, "tallygate-zone");
    }

    /** The language of the last page that the browser showed to a signed-in user; unchecked. */
    public static Optional<String> language(RawRequest request) {
        return named(request, "tallygate-language");
    }

    /** The theme of that page, unless it follows the system's. */
    public static Optional<String> theme(RawRequest request) {
        return named(request, "tallygate-theme").filter(List.of("light", "dark")::contains);
    }

    /** The cookie of a pending OIDC login. */
    public static Optional<String> attempt(RawRequest request) {
        return named(request, name(request) + ATTEMPT);
    }

    public static Header setAttempt(RawRequest request, String value) {
        return cookie(request, ATTEMPT, value, "; Max-Age=600");
    }

    public static Header clearAttempt(RawRequest request) {
        return cookie(request, ATTEMPT, "", "; Max-Age=0");
    }

    static Optional<String> named(RawRequest request, String wanted) {
        for (String line : request.headerValues("Cookie")) {
            for (String pair : line.split(";", -1)) {
                int equals = pair.indexOf('=');
                if (equals > 0 && pair.substring(0, equals).strip().equals(wanted)) {
                    return Optional.of(pair.substring(equals + 1).strip()).filter(value -> !value.isEmpty());
                }
            }
        }
        return Optional.empty();
    }

    public static Header set(RawRequest request, String value) {
        return cookie(request, "", value, "");
    }

    public static Header clear(RawRequest request) {
        return cookie(request, "", "", "; Max-Age=0");
    }

    private static Header cookie(RawRequest request, String suffix, String value, String more) {
        String secure = isOverTls(request) ? "; Secure" : "";
        return new Header(
                "Set-Cookie",
                name(request) + suffix + "=" + value + "; Path=/; HttpOnly; SameSite=Lax" + secure + more);
    }

    /** What the browser or a proxy says needs no trust here: a client that forges it only restricts its own cookie. */
    private static boolean isOverTls(RawRequest request) {
        return request.scheme().equals("https")
                || request.headerValues("Origin").stream().anyMatch(origin -> origin.startsWith("https://"))
                || request.headerValues("X-Forwarded-Proto").stream().anyMatch(FORWARDED_PROTO.asPredicate())
                || request.headerValues("Forwarded").stream().anyMatch(FORWARDED.asPredicate());
    }

    /** Not by a proxy's word, since a new name would end the sessions of those behind it. */
    private static String name(RawRequest request) {
        return request.scheme().equals("https") ? ENCRYPTED : PLAIN;
    }
}
