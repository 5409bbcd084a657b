package tallygate.config;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;

/**
 * Headers, credentials, TLS and proxy of an HTTP handler, probe or saga participant.
 *
 * @param headers including the Authorization header made from {@code auth}
 */
public record HttpClientConfig(Map<String, Secret> headers, Optional<Secret> proxy, Tls tls) {
    /** PEM files. The certificate and the key are both present or both absent. */
    public record Tls(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
        public boolean hasFiles() {
            return ca.isPresent() || certificate.isPresent();
        }
    }

    public static final HttpClientConfig DEFAULT = new HttpClientConfig(
            Map.of(), Optional.empty(), new Tls(Optional.empty(), Optional.empty(), Optional.empty()));

    static final Key<Map<String, Secret>> HEADERS = Key.optional("http-client.headers", new HeadersKind());
    static final Key<Secret> PROXY =
            Key.of("http-client.proxy", BrokerUrl.kind(List.of("http"))).orAbsent(BilingualText.same("outbound.proxy"));
    private static final Key<String> USERNAME = Key.optional("http-client.username", Kinds.line(255));
    private static final Key<Secret> PASSWORD = Key.optional("http-client.password", Kinds.secretOrEmpty());
    private static final Key<Secret> BEARER = Key.optional("http-client.bearer", HeadersKind.VALUE);
    private static final Key<Path> CA = Key.optional("http-client.ca", Kinds.pemFile("CERTIFICATE"));
    private static final Key<Path> CERTIFICATE = Key.optional("http-client.certificate", Kinds.pemFile("CERTIFICATE"));
    private static final Key<Path> KEY = Key.optional("http-client.key", Kinds.pemFile("PRIVATE KEY"));

    static final Group.Branch AUTH =
            Group.Branch.one("auth", Group.of("auth", "http-client.auth.section", USERNAME, PASSWORD, BEARER));
    static final Group.Branch TLS =
            Group.Branch.one("tls", Group.of("client-tls", "http-client.tls.section", CA, CERTIFICATE, KEY));

    public HttpClientConfig {
        headers = Collections.unmodifiableMap(new TreeMap<>(headers));
    }

    boolean authenticates() {
        return tls.certificate().isPresent() || headers.keySet().stream().anyMatch("Authorization"::equalsIgnoreCase);
    }

    static HttpClientConfig from(Section section, Optional<URI> url) {
        Map<String, Secret> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        section.optional(HEADERS).ifPresent(headers::putAll);
        Optional<Secret> authorization = section.one("auth", HttpClientConfig::authorization);
        if (authorization.isPresent() && headers.put("Authorization", authorization.get()) != null) {
            section.problem("auth", "conflicts with Authorization in headers; remove one of them");
        }
        if (section.isWritten("tls")
                && url.isPresent()
                && "http".equals(url.get().getScheme())) {
            section.problem("tls", "needs an https:// url");
        }
        return new HttpClientConfig(headers, section.optional(PROXY), section.one("tls", HttpClientConfig::readTls));
    }

    private static Optional<Secret> authorization(Section auth) {
        Optional<String> username = auth.optional(USERNAME);
        Optional<Secret> password = auth.optional(PASSWORD);
        Optional<Secret> bearer = auth.optional(BEARER);
        requireTogether(auth, "username", "password");
        if (username.isEmpty() || password.isEmpty()) {
            return bearer.map(token -> new Secret("Bearer " + token.reveal()));
        }
        if (bearer.isPresent()) {
            auth.problem("bearer", "cannot be combined with username and password");
        }
        if (username.get().contains(":")) {
            auth.problem("username", "must not contain a colon (RFC 7617)");
        }
        byte[] pair = (username.get() + ":" + password.get().reveal()).getBytes(StandardCharsets.UTF_8);
        return Optional.of(new Secret("Basic " + Base64.getEncoder().encodeToString(pair)));
    }

    private static Tls readTls(Section tls) {
        requireTogether(tls, "certificate", "key");
        return new Tls(tls.optional(CA), tls.optional(CERTIFICATE), tls.optional(KEY));
    }

    private static void requireTogether(Section section, String first, String second) {
        if (section.isWritten(first) != section.isWritten(second)) {
            section.problem(
                    section.isWritten(first) ? second : first,
                    "is missing; " + first + " and " + second + " go together");
        }
    }
}
